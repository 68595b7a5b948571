package readback

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// item is the plan for some data with its own names.
type item struct {
	name string
	area *operations.Area
	// recipe is what a scenario file needs to make the item again.
	recipe reports.Recipe
	// needs names a state that several items share, or is empty.
	needs string
	// state creates the data that the first write meets. readBackOfState shows the last write of that state.
	state, readBackOfState []testcase.Step
	writes                 []write
	// reads go to every node until the end.
	reads []testcase.Step
	// isShared is true for a state that other items need. Its names lack the id of an item, so lists show it only through those items.
	isShared bool
	// isForSnapshot is true for a change that comes at a time when a Raft snapshot takes it up.
	isForSnapshot bool
}

// write is a step with the reads that show its effect.
type write struct {
	testcase.Step
	readBack []testcase.Step
	phase    Phase
	// mustShow is true if the write meets the state that the description gives it, so that its reads must change.
	mustShow bool
	// isLast is true if no write follows in the same phase.
	isLast bool
	// isRefresh is true for the write of refreshService.
	isRefresh bool
}

func (it *item) add(w write) {
	it.writes = append(slices.Clip(it.writes), w)
	it.addReads(w.readBack)
}

func (it *item) addReads(steps []testcase.Step) {
	for _, s := range steps {
		if s.Route != nil && !slices.ContainsFunc(it.reads, func(known testcase.Step) bool { return keyOf(known) == keyOf(s) }) {
			it.reads = append(slices.Clip(it.reads), s)
		}
	}
}

// keyOf names a read by its route, and by the fields in which it differs from the ordinary request.
func keyOf(read testcase.Step) string {
	names := operations.Variables{"id": "(id)", "space": "(space)", "address": "(address)", "secret": "(secret)"}
	ordinary := read.Route.Request(names).FieldsIn("")
	fields := read.Route.Request(names.And(read.With)).FieldsIn("")

	key := read.Route.ID()
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if fields[name] != ordinary[name] {
			key += fmt.Sprintf(" %s=%s", name, fields[name])
		}
	}
	return key
}

// steps returns the state and the writes.
func (it *item) steps() []testcase.Step {
	steps := slices.Clone(it.state)
	for _, w := range it.writes {
		steps = append(steps, w.Step)
	}
	return steps
}

func (it *item) operations() (names []string) {
	for _, s := range it.steps() {
		if s.IsWrite() {
			names = append(names, s.Route.Name)
		}
	}
	return names
}

// isFollowedBy reports whether a write is worth sending next. It must be shown by a read of the last write, or change the state of the item.
func (it *item) isFollowedBy(next *testcase.Case) bool {
	if len(it.writes) == 0 {
		return next.Route.Given != ""
	}

	last := it.writes[len(it.writes)-1]
	return slices.ContainsFunc(next.Route.Reads, func(read string) bool { return slices.Contains(last.Route.Reads, read) })
}

// hasStateOf reports whether the steps of the item make the kinds of data that a case acts on, and have deleted none of them.
func (it *item) hasStateOf(c *testcase.Case) bool {
	steps := slices.DeleteFunc(it.steps(), func(s testcase.Step) bool { return !s.IsWrite() })
	hasDeletion := slices.ContainsFunc(steps, func(s testcase.Step) bool { return s.Route.Effect == operations.Deletes })

	for _, needed := range c.Given {
		if !needed.IsWrite() {
			continue
		}

		// The instance that the case changes must exist. On Nacos 1.x, an update would otherwise create one, which gets no heartbeats.
		isChanged := needed.With["port"] == c.Step().With["port"]
		isMade := slices.ContainsFunc(steps, func(s testcase.Step) bool {
			return s.Route.Operation == needed.Route.Operation && (!isChanged || s.With["port"] == needed.With["port"])
		})
		if !isMade || hasDeletion {
			return false
		}
	}
	return true
}

// fits reports whether the writes of the item can be judged in a phase.
func (it *item) fits(phase Phase) bool {
	switch {
	case phase == Before:
		return true
	case it.delay() > 0 || slices.ContainsFunc(it.steps(), isCostly) || slices.ContainsFunc(it.steps(), reconnects):
		return false
	}

	// While the nodes disagree on who is responsible for an instance of HTTP, its client must register it again and again.
	return phase == After || !it.needsHeartbeats()
}

// reconnects reports whether the client closes its connections before a step. That happens only before the faults: during a fault,
// the other nodes can learn of the closing and of the step in any order.
func reconnects(s testcase.Step) bool { return s.With["connection"] == "new" }

func isCostly(s testcase.Step) bool { return s.Route != nil && s.Route.IsCostly }

func needsHeartbeats(s testcase.Step) bool { return s.IsEphemeral() && s.Route.API != operations.GRPC }

func (it *item) needsHeartbeats() bool { return slices.ContainsFunc(it.steps(), needsHeartbeats) }

func (it *item) needsConnection() bool {
	return slices.ContainsFunc(it.steps(), func(s testcase.Step) bool { return s.IsEphemeral() && !needsHeartbeats(s) })
}

// reloadTime is how long a change of accounts may take: Nacos reloads them every 15 s.
const reloadTime = 17 * time.Second

// delay returns how much longer than usual the writes of the item may take to show.
func (it *item) delay() time.Duration {
	steps := slices.Concat(it.state, it.readBackOfState)
	for _, w := range it.writes {
		steps = append(steps, w.readBack...)
	}

	if slices.ContainsFunc(steps, func(s testcase.Step) bool { return s.Wait == testcase.Reload }) {
		return reloadTime
	}
	return 0
}

// lifetimeAfter returns how long after the first of some steps their service is certain to exist, or 0 if no service expires.
func lifetimeAfter(steps []testcase.Step) time.Duration {
	mayBeEmpty := map[string]time.Duration{}
	for _, s := range steps {
		if !s.IsWrite() {
			continue
		}

		service := s.With["service"]
		createsInstance := s.Route.WritesInstance() && (s.Route.IsEphemeral || s.IsPersistent())
		switch {
		case s.Route.EmptyLifetime > 0:
			mayBeEmpty[service] = s.Route.EmptyLifetime
		case createsInstance, s.Route.Effect == operations.Deletes && s.Route.Item != "":
			delete(mayBeEmpty, service)
		}
	}

	if len(mayBeEmpty) == 0 {
		return 0
	}
	return slices.Min(slices.Collect(maps.Values(mayBeEmpty)))
}

// comesLast reports whether the item is a service without instances. It must be young at the first fault, also on a slow machine.
func (it *item) comesLast() bool {
	steps := it.steps()
	hasInstances := slices.ContainsFunc(steps, func(s testcase.Step) bool { return s.Route != nil && s.Route.WritesInstance() })
	return !hasInstances && it.phase() == Before && slices.ContainsFunc(steps, func(s testcase.Step) bool { return s.IsWrite() && s.Route.EmptyLifetime > 0 })
}

// phase returns when the item gets its state. An item that is written during the faults meets data from before them.
func (it *item) phase() Phase {
	if len(it.writes) > 0 && it.writes[0].phase == After {
		return After
	}
	return Before
}
