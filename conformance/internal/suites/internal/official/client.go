// Package official describes the official clients: the requests that each sends, and what it reads of the answers.
//
// Which form of a property breaks which client is measured: package tolerated has the data, and measured.go applies it. Write no rule about
// one property here. The rules in this package are about values that must fit each other, such as the name of a service in its list.
// The client for C# has no adapter, so source.go has its rules.
//
// The measurements change one property at a time, so two changes together are not covered. All clients acknowledge pushes as the Java
// client does. The clients for Rust and C# can learn of a change by their next query, after a minute; that counts as broken.
//
// All scenarios of a run use the server at once, from one address. So a task can fail although one application alone works: Polaris
// stops all pushes after a push without an acknowledgement, and gonacos pushes only to the newest connection from each address.
//
// The same scenarios run for every client, and package reports derives its table of clients from their checks. A new client needs a row
// in table.go, its name in reports/client_results.go, its variants in compat.yaml, and its mutants in refserver/mutants/clients.go.
package official

import "github.com/nacos-tck/nacos-tck/wire/api"

// Client is an official client with its default settings.
type Client struct {
	// ID begins the variants of its checks. Reports find the row of a check by it.
	ID string
	// Name is its name and version for people.
	Name string
	// API is api.V1 or api.GRPC.
	API *api.Version

	Naming, Config Module
	Requests

	// SeesEmptyLists is false for a client that keeps its last list when no instance is left.
	SeesEmptyLists bool
	// NeedsNotFound is true for a client that reads a missing configuration without an error only if the server says "not found".
	// The clients for Java and C# hide most other errors too, and the client for Rust returns an error in both cases.
	NeedsNotFound bool
	// AfterNotification is what the client does when it is notified over gRPC that a configuration has changed.
	AfterNotification Reaction
	// Tenant is the name by which it asks for configurations of the default namespace.
	Tenant string

	sdk sdk
	connecting
	reading
}

// Module is the part of a client for naming or for configurations.
type Module struct {
	// SetUp is the JSON of the ConnectionSetupRequest.
	SetUp string
	// Headers are sent with each request. Over gRPC they are in the metadata of the payload.
	Headers map[string]string
}

// Requests are written as the client sends them. A request over HTTP is its method, a space and its target below the context path, and
// after another space its body. A request over gRPC is the payload type, a space and the JSON. Values replace the names in braces.
// Every instance has the metadata a="b c".
type Requests struct {
	ServerCheck, HealthCheck string

	Register, Deregister string
	// LightBeat replaces Beat if the server allows that. A client that has it also registers again if the server asks for that.
	Beat, LightBeat string
	// Discover is what the client sends when an application asks for instances. Over HTTP, it repeats Subscribe to find changes.
	Discover, Subscribe string
	// Query asks for instances over gRPC without a subscription. It is empty for a client that always subscribes.
	Query string
	// Refresh is the query that some clients repeat beside their subscription; see RefreshInterval.
	Refresh string

	Publish, Read, Listen string

	// Logins are tried in their order, until the server has the route. A client without them sends its password with each request.
	Logins       []string
	LoginHeaders map[string]string
	// Credentials are the parameters that the client adds to its requests over HTTP.
	Credentials string
}

// Reaction is what a client does after a notification.
type Reaction int

const (
	ListenAgain   Reaction = iota // it reads the configuration only if the answer names it
	ListenAndRead                 // it reads the configuration whatever the answer names
	ReadOnly                      // it does not listen again
)

// connecting has the differences between the handshakes of clients.
type connecting struct {
	// checksLast is true for a client that sends the server check after the set-up.
	checksLast bool
	// awaitsAck is true for a client that gives up if the server announces an acknowledgement of the set-up, and sends none.
	awaitsAck bool
	// stopsAtAck is true for a client that asks for no such acknowledgement, and stops reading its stream if it gets one.
	stopsAtAck bool
}

// reading is what a client needs in answers and messages.
type reading struct {
	decoder

	// discoveredBy and notifiedBy are the names by which the client finds its service in a list.
	discoveredBy, notifiedBy nameForm
	// subscribedClusters is the value of clusters in its subscription, which lists must repeat unless it ignoresClusters.
	subscribedClusters string
	ignoresClusters    bool
	// order says which lists it drops for their lastRefTime.
	order listOrder

	// needsOutcome is true if it needs `success` or `resultCode`, except in the answer to a server check. Each alone is enough.
	needsOutcome bool
	// needsTrue is true if it takes a publication over HTTP for failed unless the body of the answer is `true`.
	needsTrue bool
	// checksAllTypes is true if it also checks the payload type of answers from which it takes no data.
	checksAllTypes bool
	// ignoresTenant is true if it finds a changed configuration by data id and group alone.
	ignoresTenant bool
}

// nameForm is the way in which a list must name its service.
type nameForm int

const (
	anyName     nameForm = iota
	groupInName          // name is group@@service
	groupApart           // name is the service, and groupName the group
	eitherForm
)

// listOrder says how lastRefTime must change from one list to the next.
type listOrder int

const (
	anyOrder listOrder = iota
	notDecreasing
	increasing
)
