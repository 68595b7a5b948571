// Package readback makes the described writes on a cluster, and sends the described reads to every node. It has no model of Nacos:
// the node that has acknowledged a write must show the write, and its answer is then the expected answer of all nodes.
//
// Start records the requests, and Evaluate is a pure function of that recording.
//
// An item is some data with its own names, such as a service with its instances. Each write comes before, during or after the faults,
// often at another node than the write before it. An upgrade has no read-back, because the new release has other endpoints and answers.
//
// An answer counts once the write has had its time for replication, but not during a fault or the time for recovery. A wrong answer
// must come twice in a row. Answers are compared with the masks of the gate, and lists have no order. finding.go has the reason codes.
package readback

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Phase is the time of a write, relative to the faults.
type Phase int

const (
	Before Phase = iota
	During
	After
)

var phases = []Phase{Before, During, After}

// pairsInPhase is the number of items in each phase that get a second write.
const pairsInPhase = 3

// planner chooses the items of a run.
type planner struct {
	deployment *testcase.Deployment
	random     *rand.Rand
	// writes and reads are the cases that the cluster may get.
	writes, reads []*testcase.Case
	// omitted has the reason for each operation of the line that the run does not send.
	omitted map[string]string
	// snapshot is nil for a run without Raft snapshots.
	snapshot *Snapshot
}

func newPlanner(d *testcase.Deployment, seed uint64, obstacleTo func(testcase.Step) string) *planner {
	p := &planner{deployment: d, random: rand.New(rand.NewPCG(seed, 0)), omitted: map[string]string{}}
	for _, r := range operations.Load().Routes {
		if d.Line.Serves(r) && (r.Effect != operations.NoEffect || r.Kept != nil) {
			p.omitted[r.Name] = "it has no effect that a plain read shows"
		}
	}

	isOmitted := func(c *testcase.Case) bool {
		reason := d.ObstacleToKeeping(c)
		for _, s := range c.Requests() {
			reason = cmp.Or(reason, obstacleTo(s))
		}

		p.omitted[c.Route.Name] = reason
		return reason != ""
	}
	p.writes = slices.DeleteFunc(d.Line.Writes(), isOmitted)
	p.reads = slices.DeleteFunc(d.Line.Reads(), isOmitted)

	for _, c := range slices.Concat(p.writes, p.reads) {
		delete(p.omitted, c.Route.Name)
	}
	return p
}

// itemsOfWrites returns items for each operation, and a sample of the pairs of writes. A write that creates data comes in each phase.
// Any other write comes in one phase, because all of them in each phase would double the load of a cluster.
func (p *planner) itemsOfWrites() (all []*item) {
	for _, cases := range groupBy(p.writes, func(c *testcase.Case) string { return c.Route.Name }) {
		if cases[0].Route.ChangesServer {
			all = append(all, p.changeOfServer(cases))
			continue
		}

		items := p.inEachPhase(cases)
		if changesData := cases[0].Route.Given != ""; changesData {
			items = []*item{p.chooseChange(items)}
		}
		all = append(all, items...)
		all = append(all, p.keptItems(cases)...)
	}

	for _, phase := range phases {
		all = append(all, p.pairs(phase)...)
	}
	return all
}

// keptItems returns an item for each case that is described only for runs that keep data. Such a case needs a long time to show a
// defect, so it comes before the faults, and with any seed.
func (p *planner) keptItems(cases []*testcase.Case) (all []*item) {
	for _, routes := range groupBy(cases, func(c *testcase.Case) string { return c.Name }) {
		for name := range routes[0].Route.Kept {
			if routes[0].Name == "("+name+")" {
				all = append(all, p.firstFitting(routes, Before))
			}
		}
	}
	return all
}

// chooseChange returns one of the items that an operation has for the phases.
//
// A change tests a snapshot only if the snapshot has that change. A default run has just one scenario in which a node catches up, so
// a random phase would leave two of three changes untested there.
func (p *planner) chooseChange(items []*item) *item {
	items = shuffled(p.random, items)
	for _, it := range items {
		if p.snapshot != nil && it.writes[0].phase == p.snapshot.Phase {
			it.isForSnapshot = true
			return it
		}
	}
	return items[0]
}

// inEachPhase gives each phase another situation of an operation, as far as the operation has several.
func (p *planner) inEachPhase(cases []*testcase.Case) (all []*item) {
	situations := shuffled(p.random, groupBy(cases, func(c *testcase.Case) string { return c.Name }))
	for _, phase := range phases {
		for i, routes := range situations {
			it := p.firstFitting(routes, phase)
			if it != nil {
				all = append(all, it)
				situations = slices.Concat(situations[:i], situations[i+1:], situations[i:i+1])
				break
			}
		}
	}
	return all
}

// firstFitting returns the item for a random case that can be judged in a phase, or nil.
func (p *planner) firstFitting(cases []*testcase.Case, phase Phase) *item {
	for _, c := range shuffled(p.random, cases) {
		if it := p.itemOf(c, phase); it.fits(phase) {
			return it
		}
	}
	return nil
}

func (p *planner) itemOf(c *testcase.Case, phase Phase) *item {
	it := p.inState(c)
	it.name = nameOf(c)
	it.recipe = reports.Recipe{Write: it.name, When: phaseNames[phase]}

	it.add(write{Step: c.Step(), readBack: readBackOf(c), phase: phase, mustShow: true})
	return it
}

func nameOf(c *testcase.Case) string {
	if c.Name == testcase.Ordinary {
		return c.Route.ID()
	}
	return c.Route.ID() + " " + c.Name
}

// inState returns an item with the data that a case meets.
func (p *planner) inState(c *testcase.Case) *item {
	it := &item{area: c.Route.Area, needs: c.Route.Needs, state: c.Given}

	// The reads of the last write show when the state is complete.
	for _, s := range slices.Backward(c.Given) {
		if s.IsWrite() {
			it.readBackOfState = readBackOf(&testcase.Case{ForRequestAndReads: s.With, Reads: p.deployment.Line.Parse(s.Route.Reads)})
			it.addReads(it.readBackOfState)
			break
		}
	}
	return it
}

func readBackOf(c *testcase.Case) (steps []testcase.Step) {
	for _, s := range c.Reads {
		steps = append(steps, testcase.Step{Route: s.Route, With: c.ForRequestAndReads.And(s.With), Wait: s.Wait})
	}
	return steps
}

// changeOfServer returns one item, because the server has only one such state. It gets no write after the faults: such a write would
// copy the state of one node to all others, and hide what the cluster has lost.
func (p *planner) changeOfServer(cases []*testcase.Case) *item {
	it := &item{name: cases[0].Route.Name, area: cases[0].Route.Area}
	for i, routes := range groupBy(cases, func(c *testcase.Case) string { return c.Name }) {
		c := routes[p.random.IntN(len(routes))]
		it.recipe = reports.Recipe{Write: nameOf(c), When: phaseNames[Before]}
		readBack := readBackOf(c)
		it.add(write{Step: c.Step(), readBack: readBack, phase: min(Phase(i), During), mustShow: true})
	}
	return it
}

// pairs returns items that get two writes.
func (p *planner) pairs(phase Phase) (all []*item) {
	for _, first := range shuffled(p.random, p.writes) {
		if len(all) == pairsInPhase {
			break
		}

		it := p.itemOf(first, phase)
		if !first.Route.ChangesServer && p.addNextWrite(it, phase, it.isFollowedBy) {
			all = append(all, it)
		}
	}
	return all
}

// addNextWrite gives an item a random write that can follow its steps. The description does not say what that write does to this
// very item, so the write need not change anything.
func (p *planner) addNextWrite(it *item, phase Phase, isChosen func(*testcase.Case) bool) (isAdded bool) {
	for _, c := range shuffled(p.random, p.writes) {
		if c.Name != testcase.Ordinary || c.Route.Area != it.area || !isChosen(c) || !it.hasStateOf(c) {
			continue
		}

		next := *c
		if slices.ContainsFunc(it.steps(), testcase.Step.IsPersistent) {
			// No health check changes an instance that is unhealthy already.
			next.ForRequestAndReads = operations.Variables{"ephemeral": "false", "healthy": "false"}
		}

		extended := *it
		extended.name += ", then " + c.Route.ID()
		extended.recipe.Then = c.Route.ID()
		extended.recipe.When = phaseNames[phase]
		extended.needs = cmp.Or(it.needs, c.Route.Needs)
		extended.add(write{Step: next.Step(), readBack: readBackOf(&next), phase: phase})
		if extended.fits(phase) {
			*it = extended
			return true
		}
	}
	return false
}

// itemsOfReads returns the data for all reads, with all their routes.
func (p *planner) itemsOfReads() (all []*item) {
	for _, cases := range groupBy(p.reads, stateOf) {
		all = append(all, p.itemToRead(cases))
	}
	return all
}

func stateOf(c *testcase.Case) string { return strings.TrimSpace(c.Route.Area.Name + " " + c.State) }

// sampleOfReads is itemsOfReads with one route of each operation. Half of the states get a second item with a further write, which no
// cache may miss. The first item stays unchanged, because the answer after a write becomes the expected answer, and hides what all nodes have lost.
func (p *planner) sampleOfReads() (all []*item) {
	var sample []*testcase.Case
	for _, routes := range groupBy(p.reads, func(c *testcase.Case) string { return c.Route.Name }) {
		sample = append(sample, routes[p.random.IntN(len(routes))])
	}

	for _, cases := range groupBy(p.withLastingStates(sample), stateOf) {
		it := p.itemToRead(cases)
		all = append(all, it)

		phase := During
		if !it.fits(phase) {
			phase = Before
		}

		changed := *it
		isChosen := cases[0].State != "" && p.random.IntN(2) == 0
		if !isChosen {
			continue
		}
		if isAdded := p.addNextWrite(&changed, phase, it.isFollowedBy); isAdded {
			all = append(all, &changed)
		}
	}
	return all
}

// withLastingStates adds a second case for each read whose state ends with the first fault. That case has the main item of the area.
func (p *planner) withLastingStates(reads []*testcase.Case) []*testcase.Case {
	all := slices.Clone(reads)
	for _, c := range reads {
		main := c.Route.Area.Item
		if main == nil || !slices.ContainsFunc(c.Given, needsHeartbeats) {
			continue
		}

		lasting := p.deployment.Line.InState(c.Route, main.Given)
		hasWrites := !slices.ContainsFunc(lasting.Given, func(s testcase.Step) bool { return s.IsWrite() && !p.mayWrite(s) })
		if hasWrites {
			all = append(all, lasting)
		}
	}
	return all
}

// mayWrite reports whether the cluster gets the operation of a step, for the same kind of instance.
func (p *planner) mayWrite(s testcase.Step) bool {
	return slices.ContainsFunc(p.writes, func(c *testcase.Case) bool {
		return c.Route.Operation == s.Route.Operation && c.Step().IsPersistent() == s.IsPersistent()
	})
}

func (p *planner) itemToRead(cases []*testcase.Case) *item {
	it := p.inState(cases[0])
	it.name = "the state " + cmp.Or(cases[0].State, "of the server") + " in the area " + it.area.Name
	it.recipe = reports.Recipe{State: stateOf(cases[0]), When: phaseNames[Before]}

	for _, c := range cases {
		it.addReads([]testcase.Step{c.Step()})
	}
	return it
}

// sharedItems returns the states that some items need, by their names.
func (p *planner) sharedItems(items []*item) map[string]*item {
	shared := map[string]*item{}
	for _, it := range items {
		if it.needs != "" && shared[it.needs] == nil {
			steps := p.deployment.Line.Parse(it.area.States[it.needs])
			state := p.inState(&testcase.Case{Route: steps[0].Route, Given: steps})
			shared[it.needs] = &item{name: "the shared state " + it.needs, area: state.area, state: steps, reads: state.reads, isShared: true}
		}
	}
	return shared
}

// groupBy returns the groups in the order of their keys.
func groupBy[T any](values []T, key func(T) string) (groups [][]T) {
	byKey := map[string][]T{}
	for _, v := range values {
		byKey[key(v)] = append(byKey[key(v)], v)
	}

	for _, k := range slices.Sorted(maps.Keys(byKey)) {
		groups = append(groups, byKey[k])
	}
	return groups
}

func shuffled[T any](random *rand.Rand, values []T) []T {
	values = slices.Clone(values)
	random.Shuffle(len(values), func(i, j int) { values[i], values[j] = values[j], values[i] })
	return values
}
