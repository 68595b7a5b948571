// Package traffic makes ever new items come and go on a server, for the search for leaks.
package traffic

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Kind is an item over one transport, with one way to leave.
type Kind struct {
	// Item is a noun that can follow "for each".
	Item string
	// Count is the number of items in a round.
	Count int

	over    transport
	leaving leaving
	row     *row
}

// Way returns the transport and the way to leave: "gRPC, disconnected".
func (k Kind) Way() string { return string(k.over) + ", " + string(k.leaving) }

// Since returns the first release of Nacos with such items, or "" if that says nothing about a refusal.
func (k Kind) Since() string { return k.row.since }

type transport string

const (
	overHTTP transport = "HTTP" // in the newest version of the server
	overV1   transport = "HTTP v1"
	overGRPC transport = "gRPC"
)

type leaving string

const (
	// The connections of these items stay open, because their end would hide what the server keeps for a connection.
	deleted  leaving = "deleted"
	answered leaving = "answered"

	disconnected leaving = "disconnected"
	// The client of an expired item falls silent: it neither reads nor writes.
	expired leaving = "expired"
)

type way struct {
	over    transport
	leaving leaving
}

// step returns a request for an item.
type step func(item) api.Request

// row describes the kinds of one item.
type row struct {
	item  string
	count int
	ways  []way
	since string
	// Each step is sent for all items before the next step. Only deleted items get the steps of remove.
	create, remove []step
	// beforeEnd deletes the data that would outlast a connection that ends.
	beforeEnd []step
	// undo has the deletions over HTTP for the journal of a running server, with containers first.
	undo []step
	// perRequest is the number of items in one request, and perConnection the number of requests of a step on a connection that ends.
	perRequest, perConnection int

	// mayBeRefused is true if the request names missing data or is invalid.
	mayBeRefused bool
	// isSerial is true if concurrent writes can deadlock in the embedded database, as those of namespaces did on 1.4.8.
	isSerial bool
	// isHeld is true for long polls that the server holds. They have no steps.
	isHeld bool
	// isStalled is true for the pushes of a Stall. They have no steps.
	isStalled bool
	// ignoresPushes is true for clients that wait for a push of each item, and never acknowledge it.
	ignoresPushes bool
	// needsDisposable is true for accounts, and for writes that leave data which no request removes.
	needsDisposable bool
	needsLogin      bool
	needsUDP        bool
}

// The numbers of items in a round depend on what an item costs the server.
const (
	few  = 200
	some = 300
	many = 2000
)

var (
	deletedOverHTTP  = []way{{overHTTP, deleted}}
	deletedOverBoth  = []way{{overHTTP, deleted}, {overGRPC, deleted}}
	answeredOverBoth = []way{{overHTTP, answered}, {overGRPC, answered}}
	allOverGRPC      = []way{{overGRPC, deleted}, {overGRPC, disconnected}, {overGRPC, expired}}
)

// table begins with the items that Nacos forgets at once. Its late clean-up of services would blur the readings between those kinds.
var table = []row{
	{
		item: "listened key", count: many, perRequest: 20, ways: allOverGRPC,
		create: []step{listen(true)}, remove: []step{listen(false)},
	},
	{
		item: "listened key", count: many, perRequest: 20, ways: []way{{overV1, answered}},
		create: []step{outdatedPoll},
	},
	{
		item: "connection", count: 600, perConnection: 1, ways: []way{{overHTTP, disconnected}, {overGRPC, disconnected}},
		create: []step{getSharedConfig}, mayBeRefused: true,
	},
	{
		item: "missing configuration", count: some, ways: answeredOverBoth,
		create: []step{getConfig}, mayBeRefused: true,
	},
	{
		item: "invalid request", count: few, ways: answeredOverBoth,
		create: []step{invalidRequest}, mayBeRefused: true,
	},
	{
		item: "configuration", count: few, ways: deletedOverBoth,
		create: []step{publish, onlyOverGRPC(listen(true))}, remove: []step{deleteConfig, onlyOverGRPC(listen(false))}, undo: []step{deleteConfig},
	},
	{
		// On a connection that stays open, Nacos would retry these pushes during all scenarios.
		item: "unacknowledged push of a configuration", count: few, ways: []way{{overGRPC, disconnected}, {overGRPC, expired}}, ignoresPushes: true,
		create: []step{listen(true), publish}, beforeEnd: []step{deleteConfig}, undo: []step{deleteConfig},
	},
	{
		item: "content", count: few, ways: deletedOverHTTP,
		create: []step{publishAgain}, remove: []step{onceForEachWorker(deleteConfig)}, undo: []step{onceForEachWorker(deleteConfig)},
	},
	{
		item: "long poll", count: few, ways: []way{{overV1, answered}, {overV1, disconnected}}, isHeld: true,
		undo: []step{onceForEachGroupOfPolls(deleteConfig)},
	},
	{
		item: "gray release", count: few, ways: deletedOverHTTP, needsDisposable: true,
		create: []step{publishBeta}, remove: []step{deleteBeta},
	},
	{
		item: "role", count: few, ways: deletedOverHTTP, needsDisposable: true, needsLogin: true, isSerial: true,
		create: []step{once(createUser), createRole}, remove: []step{deleteRole, once(deleteUser)},
	},
	{
		item: "permission", count: few, ways: deletedOverHTTP, needsDisposable: true, needsLogin: true, isSerial: true,
		create: []step{once(createUser), once(createRole), createPermission},
		remove: []step{deletePermission, once(deleteRole), once(deleteUser)},
	},
	{
		item: "lock", since: "3.0.0", count: few, ways: allOverGRPC, needsDisposable: true,
		create: []step{acquireLock}, remove: []step{releaseLock},
	},
	{
		item: "fuzzy watch", since: "3.0.0", count: few, perConnection: 1, ways: []way{{overGRPC, disconnected}},
		create: []step{watchServices(sharedPattern, wire.WatchServices), watchConfigs(sharedPattern, wire.WatchServices)},
	},
	{
		// These patterns use up the limit of the server for a minute.
		item: "pattern of a fuzzy watch", since: "3.0.0", count: few, ways: []way{{overGRPC, deleted}}, needsDisposable: true,
		create: []step{watchServices(ownPattern, wire.WatchServices), watchConfigs(ownPattern, wire.WatchServices)},
		remove: []step{watchServices(ownPattern, wire.CancelWatchServices), watchConfigs(ownPattern, wire.CancelWatchServices)},
	},
	{
		item: "missing service", count: some, ways: answeredOverBoth,
		create: []step{listInstances}, mayBeRefused: true,
	},
	{
		item: "service", count: few, ways: deletedOverHTTP,
		create: []step{createService}, remove: []step{deleteService}, undo: []step{deleteService},
	},
	{
		item: "namespace and group", count: few, ways: deletedOverHTTP, isSerial: true, needsDisposable: true,
		create: []step{createNamespace, inNewNamespace(publish), inNewNamespace(register)},
		remove: []step{inNewNamespace(deregister), inNewNamespace(deleteConfig), inNewNamespace(deleteService), deleteNamespace},
	},
	{
		item: "subscription", count: some, ways: allOverGRPC,
		create: []step{subscribe(true)}, remove: []step{subscribe(false)}, undo: []step{deleteService},
	},
	{
		item: "unacknowledged push", count: few, ways: allOverGRPC, ignoresPushes: true,
		create: []step{subscribe(true), register}, remove: []step{subscribe(false), deregister}, undo: []step{deleteService},
	},
	{
		item: "unread push", count: some, ways: []way{{overGRPC, disconnected}}, isStalled: true,
	},
	{
		item: "instance", count: some, ways: slices.Concat(allOverGRPC, []way{{overHTTP, deleted}, {overHTTP, expired}}),
		create: []step{register, listInstances}, remove: []step{deregister}, undo: []step{deleteService, deregister},
	},
	{
		item: "instance with heartbeats", count: few, ways: []way{{overHTTP, deleted}, {overHTTP, expired}},
		create: []step{register, beat}, remove: []step{deregister}, undo: []step{deleteService, deregister},
	},
	{
		item: "batch of instances", count: few, ways: allOverGRPC,
		create: []step{registerBatch}, remove: []step{deregister}, undo: []step{deleteService},
	},
	{
		item: "updated instance", count: few, ways: deletedOverHTTP,
		create: []step{register, updateInstance}, remove: []step{deregister}, undo: []step{deleteService, deregister},
	},
	{
		// Nacos stores the update apart from the instance, and must remove it on each way in which the instance goes.
		item: "updated instance", count: few, ways: []way{{overHTTP, expired}}, needsDisposable: true,
		create: []step{register, updateInstance},
	},
	{
		item: "persistent instance", count: few, ways: deletedOverBoth,
		create: []step{registerPersistent}, remove: []step{deregisterPersistent}, undo: []step{deleteService, deregisterPersistent},
	},
	{
		item: "UDP subscription", count: few, ways: []way{{overV1, expired}}, needsUDP: true,
		create: []step{register, subscribeOverUDP}, undo: []step{deleteService, deregister},
	},
	{
		item: "connection", count: few, perConnection: 1, ways: []way{{overGRPC, expired}},
		create: []step{getSharedConfig}, mayBeRefused: true,
	},
	{
		item: "listened key", count: many, perRequest: many / pollsAtOnce, ways: []way{{overV1, expired}}, isHeld: true,
	},
}

// Kinds returns all kinds, in the order of a round.
func Kinds() (kinds []Kind) {
	for i, r := range table {
		for _, w := range r.ways {
			kinds = append(kinds, Kind{Item: r.item, Count: r.count, over: w.over, leaving: w.leaving, row: &table[i]})
		}
	}
	return kinds
}
