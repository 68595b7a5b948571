// Package javaclient has the timing of the official Java clients 1.4.8 and 2.5.1, for all simulated applications. The comments name
// the classes that have each value.
package javaclient

import "time"

// Clients of both generations.
const (
	// RequestTimeout limits each call over gRPC with its retries, and the read of a configuration over HTTP (RpcClient, ClientWorker).
	RequestTimeout = 3 * time.Second
	// LoginCheckInterval is how often a client looks whether it needs a new token (NamingProxy, NamingClientProxyDelegate).
	LoginCheckInterval = 5 * time.Second
	// KeepAlive is how long the JVM keeps an idle HTTP connection, following Tomcat's header Keep-Alive.
	KeepAlive = time.Minute
)

// Clients of 1.x.
const (
	// BeatInterval and ListInterval hold until the server names other intervals in its answers (BeatReactor, HostReactor).
	BeatInterval = 5 * time.Second
	ListInterval = 10 * time.Second
	// NamingTimeout limits the wait for an answer about services (NamingHttpClientManager).
	NamingTimeout = 50 * time.Second
	// LongPoll is how long the server may hold a request for changed configurations, and Penalty the pause after a failed request
	// (ClientWorker).
	LongPoll = 30 * time.Second
	Penalty  = 2 * time.Second
)

// Clients of 2.x.
const (
	// HealthCheckInterval is how long a connection is idle before a health check. The client adds a random wait of up to
	// HealthCheckJitter (RpcClient).
	HealthCheckInterval = 5 * time.Second
	HealthCheckJitter   = 500 * time.Millisecond
	// Attempts is how often a request or a health check is sent at most (RpcClient).
	Attempts = 4
	// RedoInterval is how often the client repeats the registrations and subscriptions that failed or lost their connection
	// (NamingGrpcRedoService).
	RedoInterval = 3 * time.Second
	// ListenInterval is how often the client compares all its checksums with the server (ClientWorker).
	ListenInterval = 3 * time.Minute
)

// ReconnectPause returns the wait after a failed attempt to connect. It grows with each round in which all servers have failed (RpcClient).
func ReconnectPause(failedRounds int) time.Duration {
	const step, longest = 100 * time.Millisecond, 5 * time.Second
	return min(time.Duration(1+failedRounds)*step, longest)
}

// TokenUse returns how long a client uses a token with a lifetime, before it logs in again (SecurityProxy).
func TokenUse(lifetime time.Duration) time.Duration {
	return max(lifetime-lifetime/10, LoginCheckInterval)
}
