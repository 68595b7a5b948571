// Package behaviour lists every decision in which Nacos release lines and implementations differ, as the fields of one
// struct. A release line is a value of that struct, and a mutant is a release line with one decision changed. No other code
// depends on versions.
//
// A boolean decision is true if the first sentence of its comment holds. Only mutants change the decisions that have the
// same value on all release lines.
//
// Sources are given as `nacos <version> <path>`; N/ stands for naming/src/main/java/com/alibaba/nacos/naming/ and A/
// for api/src/main/java/com/alibaba/nacos/api/. "measured" means observed on a running server of that version.
package behaviour

import "time"

// Behaviour contains all decisions, grouped by area.
type Behaviour struct {
	Server       Server
	Heartbeat    Heartbeat
	HealthChecks HealthChecks
	Registration Registration
	Deregister   Deregister
	Services     Services
	Metadata     Metadata
	View         View
	Push         Push
	Datagrams    Datagrams
	Cleaning     Cleaning
	Cluster      Cluster
	Connections  Connections
	Requests     Requests
	Watch        Watch
	Locks        Locks
	HTTP         HTTP
	V1           V1
	Texts        Texts
	Framework    Framework
	API          API
	V3           V3
	Durable      Durable
	Raft         Raft
	Namespaces   Namespaces
	Auth         Auth
	Config       Config
	Operations   Operations
	ConfigHTTP   ConfigHTTP
	Metrics      Metrics
	Upgrade      Upgrade
	Mutation     Mutation
}

// Server decides what a server reports about itself.
type Server struct {
	// The version that the server state reports. Source: measured 2.5.1.
	Version string
	// The unit of request durations in the access log.
	// Source: measured 1.4.8, 2.0.4, 2.5.1 (milliseconds), 3.0.3 (microseconds, with Tomcat 10).
	AccessLogUnit time.Duration
	// The gRPC port is open. Source: measured 1.4.8 (it is not), 2.5.1.
	GRPC bool
	// The server state contains settings, not only the version and the modes. Source: measured 1.4.8, 2.5.1.
	FullState bool
	// The server state names the default pages of the console, and says that the AI modules are on. Source: measured 3.2.2.
	StateHasModules bool
	// The default settings require authentication of clients. Source: alibaba/nacos#15357 and #15824; not measured.
	GuardsClients bool
}
