package replay

// Profiles are settings of the server that a scenario needs. profileProperties has their properties.
const (
	// Plain is a server as it is shipped, without authentication.
	Plain = "plain"
	// OwnServer is a plain server for one scenario alone, which leaves it changed.
	OwnServer = "own"
	// OlderRoutes serves the routes of earlier versions.
	OlderRoutes = "compat"
	// Authenticated has the administrator nacos, whose password is nacos, and asks for a login on all APIs.
	Authenticated = "auth"
	// AuthenticatedFresh is Authenticated without an administrator.
	AuthenticatedFresh = "auth-fresh"
	// AuthenticatedAsShipped is Authenticated without nacos.core.auth.enabled.
	AuthenticatedAsShipped = "auth-shipped"
	// ShortTimes removes clients, services and metadata after seconds.
	ShortTimes = "flags"
)
