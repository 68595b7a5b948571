package reports

// Route is an HTTP route or a gRPC request that the tested build declares.
type Route struct {
	// Name is the method with the path, or the payload type.
	Name string `json:"name"`
	// Checks send the ordinary request of the route. A route without a description has none.
	Checks []string `json:"checks,omitempty"`
}
