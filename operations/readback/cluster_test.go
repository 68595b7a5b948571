package readback

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

const replication = 15 * time.Second

// eventLog keeps the events of a run.
type eventLog struct {
	start time.Time

	mu     sync.Mutex
	events []reports.Event
}

func (l *eventLog) Record(kind reports.Kind, name string, sent, received time.Time, data any) {
	encoded, _ := json.Marshal(data)

	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, reports.Event{Kind: kind, Name: name, Sent: sent.Sub(l.start), Received: received.Sub(l.start), Data: encoded})
}

// record makes a run without faults on reference servers, in virtual time. Each element of servers is a cluster, and the run takes all
// their nodes for one cluster.
func record(t *testing.T, items func(*planner) []*item, servers ...inprocess.Options) *Recording {
	t.Helper()
	return recordWith(t, Options{OnlyReads: true}, items, servers...)
}

func recordWith(t *testing.T, o Options, items func(*planner) []*item, servers ...inprocess.Options) *Recording {
	t.Helper()

	var log eventLog
	var err error
	inprocess.InVirtualTime(func() {
		ctx := context.WithoutCancel(t.Context())

		var nodes []*fixtures.Target
		for _, server := range servers {
			var c *inprocess.Cluster
			if c, err = inprocess.Start(ctx, server); err != nil {
				return
			}
			defer c.Close()
			nodes = append(nodes, c.Nodes()...)
		}

		log.start = time.Now()
		o.Nodes = nodes
		o.Feature = fixtures.NewRemote(nodes[0]).Feature
		o.MayDamage = true
		o.Replication = replication
		r := newRun(o, &log)
		deployment := r.deployment(ctx)
		delete(deployment.Forbidden, string(harm.GrayRelease)) // they do not harm a reference server

		p := newPlanner(deployment, 1, noObstacle)
		r.start(ctx, p, items(p))
		defer r.Close()

		r.ReadBeforeFaults(ctx)
	})
	if err != nil {
		t.Fatal(err)
	}

	recording, err := Decode(log.events)
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

func noObstacle(testcase.Step) string { return "" }

var withoutFaults = Conditions{Replication: replication}

func describe(findings []Finding) (lines []string) {
	words := Words{Node: func(i int) string { return fmt.Sprint("node ", i) }, Time: reports.Duration}
	for _, f := range findings {
		lines = append(lines, f.Code+": "+f.Describe(words))
	}
	return lines
}

// allWrites returns an item for each case of a write.
func allWrites(p *planner) (all []*item) {
	isOfServer := func(c *testcase.Case) bool { return c.Route.ChangesServer }
	for _, c := range slices.DeleteFunc(slices.Clone(p.writes), isOfServer) {
		all = append(all, p.itemOf(c, Before))
	}

	isOfItem := func(c *testcase.Case) bool { return !isOfServer(c) }
	ofServer := slices.DeleteFunc(slices.Clone(p.writes), isOfItem)
	if len(ofServer) == 0 {
		return all
	}

	switches := p.changeOfServer(ofServer)
	for i := range switches.writes {
		switches.writes[i].phase = Before
	}
	return append(all, switches)
}

func allReads(p *planner) []*item { return p.itemsOfReads() }

// TestEveryDescribedWriteShowsAndIsMissed keeps the key "effect" of the description true. The reference server gives the answers of real
// releases to these cases, which a test of the sweep proves.
func TestEveryDescribedWriteShowsAndIsMissed(t *testing.T) {
	testenv.Long(t)

	for _, line := range testenv.Some(t, release.Lines(), 1) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			recording := record(t, allWrites, inprocess.Options{Nodes: 3, Line: line})
			g.Expect(describe(recording.Evaluate(withoutFaults).Findings)).To(BeEmpty())

			var coverage Coverage
			coverage.Add(recording)
			g.Expect(coverage.covered).To(HaveKey("set-switch"), "the names of switches differ between the lines")

			missed := 0
			for _, it := range recording.items {
				if missLastWrite(it) {
					alone := &Recording{plan: recording.plan, items: []*itemRecording{it}}
					g.Expect(alone.Evaluate(withoutFaults).Findings).NotTo(BeEmpty(), "a node has missed %s", it.Name)
					missed++
				}
			}
			g.Expect(missed).To(BeNumerically(">", 20))
		})
	}
}

// missLastWrite makes one node answer as before the last write of an item, as if that write had not been replicated.
func missLastWrite(it *itemRecording) (isChanged bool) {
	if len(it.writes) == 0 {
		return false
	}

	w := it.writes[len(it.writes)-1]
	if !w.IsAcknowledged || !w.MustShow {
		return false
	}

	for key, digest := range w.Before {
		for i, r := range it.reads[key] {
			if r.Node == (w.Node+1)%3 && r.event.Sent > w.event.Sent {
				it.reads[key][i].Digest = digest
			}
		}
	}

	// The run reads again when the nodes differ.
	for key, reads := range it.reads {
		it.reads[key] = append(reads, reads[max(len(reads)-3, 0):]...)
	}
	return true
}

// An answer after a fault must not become the expected answer: all nodes may have lost the write by then.
func TestAWriteOfAnAccountHasAnExpectedAnswerBeforeTheFaults(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	ofAccounts := func(p *planner) []*item {
		return slices.DeleteFunc(allWrites(p), func(it *item) bool { return it.delay() == 0 })
	}
	recording := recordWith(t, Options{}, ofAccounts, inprocess.Options{Nodes: 3, Line: fixtures.DefaultLine})
	e := &evaluation{Conditions: withoutFaults, nodes: 3}

	examined := 0
	for _, it := range recording.items {
		w := &it.writes[len(it.writes)-1]
		if !w.MustShow {
			continue
		}

		hasExpected := func(key string) bool {
			_, isKnown := e.expectedIn(e.periodAfter(it, key, w, never), w.Node)
			return isKnown
		}
		g.Expect(slices.Collect(maps.Keys(w.Before))).To(ContainElement(Satisfy(hasExpected)), it.Name)
		examined++
	}
	g.Expect(examined).NotTo(BeZero())
}

func TestAHealthyClusterAgreesInEveryRead(t *testing.T) {
	for _, line := range testenv.Some(t, release.Lines(), 1) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			result := record(t, allReads, inprocess.Options{Nodes: 3, Line: line}).Evaluate(withoutFaults)

			g := NewWithT(t)
			g.Expect(describe(result.Findings)).To(BeEmpty())
			g.Expect(result.Unanswered).To(BeNil())
			g.Expect(result.HasComparedWrites).To(BeTrue())
		})
	}
}

// TestEveryReadShowsANodeWithOldData uses servers that do not know each other, so each answers as before the writes at the others.
func TestEveryReadShowsANodeWithOldData(t *testing.T) {
	for _, line := range testenv.Some(t, release.Lines(), 1) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			single := inprocess.Options{Nodes: 1, Line: line}
			recording := record(t, allReads, single, single)

			differing := map[string]bool{}
			for _, f := range recording.Evaluate(withoutFaults).Findings {
				differing[OperationOf(f.Read)] = true
			}

			var coverage Coverage
			coverage.Add(recording)
			for _, name := range recording.plan.Reads {
				op := operations.Load().Operations[name]
				state := op.Area.States[op.Given]
				hasState := len(state) > 0 && len(testcase.NewLine(line).Parse(state)) == len(state) // line 1.4 lacks the steps over gRPC

				showsData := op.Shows == nil && hasState && !baseline.IsOfOneNode(name)
				if showsData && coverage.covered[name] && !differing[name] {
					t.Errorf("expected that %s differs at a node with old data", name)
				}
			}
		})
	}
}

// allPairs returns a second write of each operation for each state of the reads, and for a sample of the first writes.
func allPairs(p *planner) (all []*item) {
	var first []*item
	for _, cases := range groupBy(p.withLastingStates(p.reads), stateOf) {
		oneRouteEach := slices.CompactFunc(slices.Clone(cases), func(a, b *testcase.Case) bool { return a.Route.Name == b.Route.Name })
		first = append(first, p.itemToRead(oneRouteEach))
	}
	for _, cases := range groupBy(p.writes, func(c *testcase.Case) string { return c.Route.Name + c.Name }) {
		if !cases[0].Route.ChangesServer {
			first = append(first, p.itemOf(cases[p.random.IntN(len(cases))], Before))
		}
	}

	for _, it := range first {
		for _, routes := range groupBy(p.writes, func(c *testcase.Case) string { return c.Route.Name }) {
			pair := *it
			isNext := func(c *testcase.Case) bool { return c.Route.Name == routes[0].Route.Name && it.isFollowedBy(c) }
			if p.addNextWrite(&pair, Before, isNext) {
				all = append(all, &pair)
			}
		}
	}
	return all
}

func TestAHealthyClusterPassesEveryPairOfWrites(t *testing.T) {
	testenv.Long(t)

	for _, line := range testenv.Some(t, release.Lines(), 1) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			sample := func(p *planner) []*item { return testenv.Some(t, allPairs(p), 40) }
			result := record(t, sample, inprocess.Options{Nodes: 3, Line: line}).Evaluate(withoutFaults)

			NewWithT(t).Expect(strings.Join(describe(result.Findings), "\n")).To(BeEmpty())
		})
	}
}
