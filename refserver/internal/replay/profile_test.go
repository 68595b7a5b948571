package replay

// Profiles are settings of the server that a scenario needs.
const (
	// Plain is a server as it is shipped, without authentication.
	Plain = "plain"
	// OwnServer is a plain server for one scenario alone, which leaves it changed.
	OwnServer = "own"
	// OlderRoutes serves the routes of earlier versions: nacos.core.api.compatibility.{client,admin,console}.enabled=true.
	OlderRoutes = "compat"
	// Authenticated has the administrator nacos, whose password is nacos, and these properties:
	//
	//	nacos.core.auth.enabled=true
	//	nacos.core.auth.admin.enabled=true
	//	nacos.core.auth.console.enabled=true
	//	nacos.core.auth.server.identity.key=serverIdentity
	//	nacos.core.auth.server.identity.value=tck
	//	nacos.core.auth.default.token.secret.key=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=
	//	nacos.core.auth.plugin.nacos.token.secret.key=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=
	Authenticated = "auth"
	// AuthenticatedFresh is Authenticated without an administrator.
	AuthenticatedFresh = "auth-fresh"
	// AuthenticatedAsShipped is Authenticated without nacos.core.auth.enabled.
	AuthenticatedAsShipped = "auth-shipped"
	// ShortTimes removes clients, services and metadata after seconds:
	//
	//	nacos.naming.expireInstance=false
	//	nacos.naming.client.expired.time=20000
	//	nacos.naming.clean.empty-service.interval=1000
	//	nacos.naming.clean.empty-service.expired-time=3000
	//	nacos.naming.clean.expired-metadata.interval=1000
	//	nacos.naming.clean.expired-metadata.expired-time=5000
	//	nacos.naming.push.pushTaskDelay=50
	ShortTimes = "flags"
)
