package cluster

// Load is the number of gRPC connections of a member, and of those from applications. As a message it asks for the receiver's.
type Load struct {
	Address  string
	All, SDK int
}
