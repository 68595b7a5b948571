// Package traffic makes ever new items come and go on a server, for the search for leaks.
package traffic

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Kind is an item with one way to come, to change and to leave.
type Kind struct {
	// Item is a noun that can follow "for each".
	Item string
	// Count is the number of items in a round.
	Count int

	over    transport
	leaving leaving
	row     *row
}

// Ways returns how the item comes, changes and leaves, as in "gRPC", "updated" and "disconnected".
func (k Kind) Ways() []string {
	if k.row != nil && k.row.described != nil {
		return k.row.described.ways
	}
	return []string{string(k.over), string(k.leaving)}
}

// Way returns the ways as one text.
func (k Kind) Way() string { return strings.Join(k.Ways(), ", ") }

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

// action sends a request for an item.
type action func(context.Context, *connection, item) error

func sending(steps ...step) (actions []action) {
	for _, s := range steps {
		actions = append(actions, func(ctx context.Context, c *connection, i item) error {
			return c.send(ctx, s(i), i.kind.row.mayBeRefused)
		})
	}
	return actions
}

// row describes the kinds of one item.
type row struct {
	item  string
	count int
	ways  []way
	since string
	// described is nil for a row that is written by hand.
	described *lifeCycle
	// Each action is taken for all items before the next action. Only deleted items get the actions of remove.
	create, remove []action
	// beforeEnd deletes the data that would outlast a connection that ends.
	beforeEnd []action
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
	answeredOverBoth = []way{{overHTTP, answered}, {overGRPC, answered}}
	allOverGRPC      = []way{{overGRPC, deleted}, {overGRPC, disconnected}, {overGRPC, expired}}
)

// The tables have what the description of the API cannot say: many keys in one request, requests that store nothing, locks, patterns,
// and clients that misbehave. Nacos forgets the items of the first table at once, and those of the second table only after a while.
var soonForgotten = []row{
	{
		item: "listened key", count: many, perRequest: 20, ways: allOverGRPC,
		create: sending(listen(true)), remove: sending(listen(false)),
	},
	{
		item: "listened key", count: many, perRequest: 20, ways: []way{{overV1, answered}},
		create: sending(outdatedPoll),
	},
	{
		item: "connection", count: 600, perConnection: 1, ways: []way{{overHTTP, disconnected}, {overGRPC, disconnected}},
		create: sending(getSharedConfig), mayBeRefused: true,
	},
	{
		item: "missing configuration", count: some, ways: answeredOverBoth,
		create: sending(getConfig), mayBeRefused: true,
	},
	{
		item: "invalid request", count: few, ways: answeredOverBoth,
		create: sending(invalidRequest), mayBeRefused: true,
	},
	{
		// On a connection that stays open, Nacos would retry these pushes during all scenarios.
		item: "unacknowledged push of a configuration", count: few, ways: []way{{overGRPC, disconnected}, {overGRPC, expired}}, ignoresPushes: true,
		create: sending(listen(true), publish), beforeEnd: sending(deleteConfig), undo: []step{deleteConfig},
	},
	{
		item: "content", count: few, ways: deletedOverHTTP,
		create: sending(publishAgain), remove: sending(onceForEachWorker(deleteConfig)), undo: []step{onceForEachWorker(deleteConfig)},
	},
	{
		item: "long poll", count: few, ways: []way{{overV1, answered}, {overV1, disconnected}}, isHeld: true,
		undo: []step{onceForEachGroupOfPolls(deleteConfig)},
	},
	{
		item: "lock", since: "3.0.0", count: few, ways: allOverGRPC, needsDisposable: true,
		create: sending(acquireLock), remove: sending(releaseLock),
	},
	{
		item: "fuzzy watch", since: "3.0.0", count: few, perConnection: 1, ways: []way{{overGRPC, disconnected}},
		create: sending(watchServices(sharedPattern, wire.WatchServices), watchConfigs(sharedPattern, wire.WatchServices)),
	},
	{
		// These patterns use up the limit of the server for a minute.
		item: "pattern of a fuzzy watch", since: "3.0.0", count: few, ways: []way{{overGRPC, deleted}}, needsDisposable: true,
		create: sending(watchServices(ownPattern, wire.WatchServices), watchConfigs(ownPattern, wire.WatchServices)),
		remove: sending(watchServices(ownPattern, wire.CancelWatchServices), watchConfigs(ownPattern, wire.CancelWatchServices)),
	},
}

var lateForgotten = []row{
	{
		item: "missing service", count: some, ways: answeredOverBoth,
		create: sending(listInstances), mayBeRefused: true,
	},
	{
		item: "unacknowledged push", count: few, ways: allOverGRPC, ignoresPushes: true,
		create: sending(subscribe(true), register), remove: sending(subscribe(false), deregister), undo: []step{deleteService},
	},
	{
		item: "unread push", count: some, ways: []way{{overGRPC, disconnected}}, isStalled: true,
	},
	{
		item: "UDP subscription", count: few, ways: []way{{overV1, expired}}, needsUDP: true,
		create: sending(register, subscribeOverUDP), undo: []step{deleteService, deregister},
	},
	{
		item: "connection", count: few, perConnection: 1, ways: []way{{overGRPC, expired}},
		create: sending(getSharedConfig), mayBeRefused: true,
	},
	{
		item: "listened key", count: many, perRequest: many / pollsAtOnce, ways: []way{{overV1, expired}}, isHeld: true,
	},
}

// Kinds returns all kinds, in the order of a round. Services come late, because their clean-up would blur the readings between other kinds.
func Kinds() (kinds []Kind) {
	table := slices.Concat(soonForgotten, describedRows(), lateForgotten)
	for i, r := range table {
		for _, w := range r.ways {
			kinds = append(kinds, Kind{Item: r.item, Count: r.count, over: w.over, leaving: w.leaving, row: &table[i]})
		}
	}
	return ShareItems(kinds)
}
