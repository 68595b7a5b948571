package traffic

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// This file crosses the described ways to create an item with the ways to change it, and the ways in which it leaves.

// lifeCycle is one such combination.
type lifeCycle struct {
	// ways has the names of the creation, of the change if there is one, and of the end.
	ways []string
	// deletion is empty if the item ends with its client.
	creation, change, deletion []describedStep
	leaving                    leaving
}

// describedStep is a step before the release of a server has given it a route.
type describedStep struct {
	*operations.Operation
	// name can have a variant, as in "register.grpc".
	name string
	over transport
	with operations.Variables
}

func parseSteps(texts []string) (steps []describedStep) {
	for _, text := range texts {
		name, with, _ := strings.Cut(text, " ")
		routes := operations.Find(name)

		s := describedStep{Operation: routes[0].Operation, name: name, over: overGRPC, with: testcase.ParseVariables(with)}
		if slices.ContainsFunc(routes, func(r *operations.Route) bool { return r.API != operations.GRPC }) {
			s.over = overHTTP
		}
		steps = append(steps, s)
	}
	return steps
}

func (l *lifeCycle) steps() []describedStep { return slices.Concat(l.creation, l.change, l.deletion) }

func (l *lifeCycle) isAllOver(over transport) bool {
	return !slices.ContainsFunc(l.steps(), func(s describedStep) bool { return s.over != over })
}

// isEphemeral reports whether the item belongs to its client.
func (l *lifeCycle) isEphemeral() bool {
	first := l.creation[0]
	return first.IsEphemeral && first.with["ephemeral"] != "false"
}

// isPossible is false if a client would renew, replace or delete the ephemeral item of another client.
func (l *lifeCycle) isPossible() bool {
	first := l.creation[0]
	if !l.isEphemeral() {
		return true
	}

	return !slices.ContainsFunc(slices.Concat(l.change, l.deletion), func(s describedStep) bool {
		return s.IsOfOwner() && s.over != first.over
	})
}

// ofApplications are the operations that a running server may get. Applications send them all the time, and the journal can undo them.
var ofApplications = []string{
	"publish", "delete-config", "listen", "stop-listening", "create-service", "delete-service", "subscribe", "unsubscribe", "list-instances",
	"register", "register-batch", "register-persistent", "beat", "renew", "deregister", "deregister-own", "deregister-persistent",
}

// isHarmless reports whether a server that outlasts the run may get the life cycle.
func (l *lifeCycle) isHarmless() bool {
	first := l.creation[0]

	// Nacos stores an update apart from its instance. A faulty server keeps that update for good if the instance is not deregistered.
	mayBeUpdated := l.isEphemeral() && l.leaving == deleted

	isAllowed := func(s describedStep) bool {
		return slices.Contains(ofApplications, s.Name) || (s.Name == "update" && mayBeUpdated)
	}
	return l.isAllOver(first.over) && !slices.ContainsFunc(l.steps(), func(s describedStep) bool { return !isAllowed(s) })
}

// unchangedLifeCycles returns each creation of a type with each way in which that item can leave.
func unchangedLifeCycles(t *operations.ItemType) (all []lifeCycle) {
	for _, creation := range slices.Sorted(maps.Keys(t.Creations)) {
		created := lifeCycle{creation: parseSteps(t.Creations[creation])}
		add := func(end string, leaves leaving, deletion []string) {
			l := created
			l.ways = []string{creation, end}
			l.leaving = leaves
			l.deletion = parseSteps(deletion)
			all = append(all, l)
		}

		for _, deletion := range slices.Sorted(maps.Keys(t.Deletions)) {
			add(deletion, deleted, t.Deletions[deletion])
		}
		if created.isEphemeral() && created.creation[0].over == overGRPC {
			add(string(disconnected), disconnected, nil)
		}
		if created.isEphemeral() {
			add(string(expired), expired, nil)
		}
	}
	return slices.DeleteFunc(all, func(l lifeCycle) bool { return !l.isPossible() })
}

// ShareItems returns the kinds with their numbers of items, for a round that has only these kinds.
//
// A leak shows only if enough items of a round have it, but so many items for each of over a hundred combinations would take too long.
// So the combinations share those items if they have the same change, and leave in the same manner: deleted, disconnected or expired.
// A server keeps the ephemeral items of HTTP and of gRPC apart, so those do not share.
func ShareItems(kinds []Kind) []Kind {
	type group struct {
		item, change string
		leaving      leaving
		client       transport
	}

	members := map[group][]int{}
	for i, k := range kinds {
		l := k.row.described
		if l == nil || len(l.change) == 0 {
			continue
		}

		g := group{item: k.Item, change: l.ways[1], leaving: l.leaving}
		if l.isEphemeral() {
			g.client = l.creation[0].over
		}
		members[g] = append(members[g], i)
	}

	shared := slices.Clone(kinds)
	for _, indexes := range members {
		for _, i := range indexes {
			shared[i].Count = (few + len(indexes) - 1) / len(indexes)
		}
	}
	return shared
}

func rowsOf(t *operations.ItemType) (rows []row) {
	for _, l := range unchangedLifeCycles(t) {
		rows = append(rows, l.row(t.Name))

		for _, change := range slices.Sorted(maps.Keys(t.Changes)) {
			changed := l
			changed.ways = []string{l.ways[0], change, l.ways[1]}
			changed.change = parseSteps(t.Changes[change])

			if changed.isPossible() {
				rows = append(rows, changed.row(t.Name))
			}
		}
	}
	return rows
}

// describedRows returns a row for each life cycle, with those of naming last.
func describedRows() (rows []row) {
	for _, area := range slices.Backward(operations.Load().Areas) {
		for _, t := range area.ItemTypes {
			if !t.IsOnlyForGate {
				rows = append(rows, rowsOf(t)...)
			}
		}
	}
	return rows
}

func (l lifeCycle) row(item string) row {
	area := l.creation[0].Area.Name

	// The transport of a row says which connection its items get.
	over := overGRPC
	if l.isAllOver(overHTTP) {
		over = overHTTP
	}

	create, remove := l.actions()
	return row{
		item: item, count: few, ways: []way{{over, l.leaving}}, described: &l, create: create, remove: remove,
		needsDisposable: !l.isHarmless(), needsLogin: area == operations.AuthArea,
		isSerial: area == operations.AuthArea || area == operations.NamespaceArea,
	}
}
