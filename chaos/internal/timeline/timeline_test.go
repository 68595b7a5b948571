package timeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/timeline"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// script writes a history by hand. Times are seconds.
type script struct{ *engine.Recorder }

func historyOf(t *testing.T, nodes int, write func(script)) *history.History {
	t.Helper()
	var events []reports.Event
	s := script{engine.NewRecorder("test", time.Unix(0, 0), func(e reports.Event) { events = append(events, e) })}
	s.add(reports.KindFact, history.EventNodes, 0, 0, nodes)
	write(s)

	h, err := history.Decode(events)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func (s script) add(kind reports.Kind, name string, from, to int, data any) {
	s.Record(kind, name, time.Unix(int64(from), 0), time.Unix(int64(to), 0), data)
}

func (s script) fault(from, to int, f cluster.Fault) {
	recorded := history.Fault{Fault: f, Undone: time.Duration(to-from) * time.Second, Effect: "measured"}
	s.add(reports.KindMark, history.EventFault, from, to, recorded)
}

var instances = history.Subject{Kind: history.PersistentInstances, Name: "instances"}

// reads has a letter for each 10 s: the instance is there (.), it is missing (o), or the read fails (x).
func (s script) reads(node int, letters string) {
	for i, letter := range letters {
		o := history.Operation{Subject: instances, Node: node}
		switch letter {
		case '.':
			o.Items = map[string]string{"instance": history.Present}
		case 'x':
			o.Outcome = history.Failed
		}
		s.add(reports.KindSample, "", 10*(i+1), 10*(i+1), o)
	}
}

func (s script) register(at, node int, outcome history.Outcome) {
	o := history.Operation{Subject: instances, Client: fmt.Sprint("writer ", node), Node: node, Outcome: outcome}
	o.Key = "instance"
	o.Value = history.Present
	s.add(reports.KindRequest, "", at, at, o)
}

func overview(h *history.History) *reports.Overview {
	return timeline.Overview(h, invariant.LimitsOf("2.5"))
}

func TestARollingUpgradeHasARowForEachNode(t *testing.T) {
	h := historyOf(t, 3, func(s script) {
		s.register(1, 0, history.OK)
		s.fault(15, 100, cluster.Fault{Kind: cluster.Upgrade, Nodes: []int{0, 1, 2}})
		s.reads(0, ".xx........")
		s.reads(1, "....xxx....")
		s.reads(2, "........x..")
	})
	h.Start = time.Date(2026, 3, 1, 23, 0, 0, 0, time.FixedZone("", 2*60*60))

	expected := [][]string{
		{"reads", "failing", "node 0", "20 s", "21:00:20 UTC, during the upgrade"},
		{"reads", "failing", "node 1", "30 s", "21:00:50 UTC, during the upgrade"},
		{"reads", "failing", "node 2", "10 s", "21:01:30 UTC, during the upgrade"},
	}
	o := overview(h)
	if found := o.Tables[0].Rows; !slices.EqualFunc(found, expected, slices.Equal) {
		t.Errorf("expected %q, found %q", expected, found)
	}
	if text := fmt.Sprint(o.Summary, o.Tables); strings.Contains(strings.ToLower(text), "fault") {
		t.Errorf("expected that an upgrade is not called a fault, found %s", text)
	}
}

func TestDataIsNotMissingWhileTheNodeGivesNoAnswer(t *testing.T) {
	for letters, expected := range map[string]string{
		".oxxxxxx..": "[20 30]",
		".oxxxxoo..": "[20 30][70 90]",
		".ooo......": "[20 50]",
	} {
		h := historyOf(t, 1, func(s script) {
			s.register(1, 0, history.OK)
			s.reads(0, letters)
		})
		o := overview(h)

		found := ""
		total := 0.0
		for _, span := range o.Lanes[0].Spans {
			if span.Severity == reports.SpanWrong {
				found += fmt.Sprint([]float64{span.From, span.To})
				total += span.To - span.From
			}
		}
		if found != expected || !strings.Contains(o.Summary, fmt.Sprintf("for up to %g s", total)) {
			t.Errorf("%s: expected the periods %s and their sum, found %s and %q", letters, expected, found, o.Summary)
		}
	}
}

// TestMajorityForEveryKindAndSize gives each kind of fault to each number of nodes.
func TestMajorityForEveryKindAndSize(t *testing.T) {
	rest := func(size, affected int) bool { return 2*(size-affected) <= size }
	bothSides := func(size, affected int) bool { return 2*affected == size || affected == size }
	never := func(int, int) bool { return false }

	for _, c := range []struct {
		fault      cluster.Fault
		writesFail bool
		loses      func(size, affected int) bool
	}{
		{fault: cluster.Fault{Kind: cluster.Kill}, loses: rest},
		{fault: cluster.Fault{Kind: cluster.Stop}, loses: rest},
		{fault: cluster.Fault{Kind: cluster.Erase}, loses: rest},
		{fault: cluster.Fault{Kind: cluster.Pause}, loses: rest},
		{fault: cluster.Fault{Kind: cluster.Partition}, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.Partition, OneWay: true}, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.Partition, Port: cluster.RaftPort}, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.Partition, Port: cluster.HTTPPort}, writesFail: true, loses: never},
		{fault: cluster.Fault{Kind: cluster.Partition, Port: cluster.GRPCPort}, loses: never},
		{fault: cluster.Fault{Kind: cluster.Loss}, loses: never},
		{fault: cluster.Fault{Kind: cluster.Loss}, writesFail: true, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.Delay}, loses: never},
		{fault: cluster.Fault{Kind: cluster.Delay}, writesFail: true, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.Throttle}, writesFail: true, loses: bothSides},
		{fault: cluster.Fault{Kind: cluster.FullDisk}, loses: never},
		{fault: cluster.Fault{Kind: cluster.FullDisk}, writesFail: true, loses: rest},
		{fault: cluster.Fault{Kind: cluster.FileLimit}, writesFail: true, loses: rest},
		{fault: cluster.Fault{Kind: cluster.DatabaseOutage}, writesFail: true, loses: never},
		{fault: cluster.Fault{Kind: cluster.ClockJump}, loses: never},
		{fault: cluster.Fault{Kind: cluster.Reset}, loses: never},
		{fault: cluster.Fault{Kind: cluster.HalfOpen}, loses: never},
	} {
		outcome := history.OK
		if c.writesFail {
			outcome = history.Failed
		}

		for size := 1; size <= 6; size++ {
			for affected := 1; affected <= size; affected++ {
				f := c.fault
				f.Nodes = []int{0, 1, 2, 3, 4, 5}[:affected]
				h := historyOf(t, size, func(s script) {
					s.fault(10, 40, f)
					s.register(11, 0, outcome)
					s.register(39, 0, outcome)
				})

				expected := size > 1 && c.loses(size, affected)
				if found := timeline.WithoutMajority(h); (len(found) > 0) != expected {
					t.Errorf("%s of %d nodes, writes fail: %t: expected a lost majority: %t, found %q", f, size, c.writesFail, expected, found)
				}
			}
		}
	}
}

func TestMajorityWithSeveralFaults(t *testing.T) {
	of := func(kind cluster.Kind, nodes ...int) cluster.Fault { return cluster.Fault{Kind: kind, Nodes: nodes} }
	nested := func(outer, inner cluster.Fault) func(script) {
		return func(s script) {
			s.fault(20, 30, inner)
			s.fault(10, 40, outer)
		}
	}

	for name, c := range map[string]struct {
		size     int
		write    func(script)
		expected string
	}{
		"a kill beside a partition": {
			3, nested(of(cluster.Partition, 0), of(cluster.Kill, 1)),
			"during the partition of node 0 and the kill of node 1, only 1 of 3 nodes could work together, and a majority is 2",
		},
		"a kill of the node that is cut off": {3, nested(of(cluster.Partition, 0), of(cluster.Kill, 0)), ""},
		"a kill beside a removal": {
			3, nested(of(cluster.Remove, 0), of(cluster.Kill, 1)),
			"during the removal of node 0 and the kill of node 1, only 1 of 2 nodes could work together, and a majority is 2",
		},
		"removed nodes do not count": {5, nested(of(cluster.Remove, 0, 1), of(cluster.Kill, 2)), ""},
		"one after the other": {3, func(s script) {
			s.fault(10, 20, of(cluster.Kill, 0))
			s.fault(20, 30, of(cluster.Kill, 1))
		}, ""},
		"a fault that did not work": {2, func(s script) {
			s.add(reports.KindMark, history.EventFault, 10, 20, history.Fault{Fault: of(cluster.Kill, 0), Err: "no such process"})
		}, ""},
		"an upgrade by the user": {3, func(s script) { s.fault(10, 20, of(cluster.Upgrade, 0, 1, 2)) }, ""},
		"a rehearsal with its restart of all": {3, func(s script) {
			s.fault(10, 20, of(cluster.Upgrade, 0))
			s.fault(30, 40, of(cluster.Stop, 0, 1, 2))
		}, ""},
		"a rehearsal with two nodes": {
			2, func(s script) { s.fault(10, 20, of(cluster.Upgrade, 0)) },
			"during the upgrade of node 0, only 1 of 2 nodes could work together, and a majority is 2",
		},
	} {
		if found := strings.Join(timeline.WithoutMajority(historyOf(t, c.size, c.write)), "\n"); found != c.expected {
			t.Errorf("%s: expected %q, found %q", name, c.expected, found)
		}
	}
}
