package invariant_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/timeline"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// script writes the history of one key on three nodes by hand. Times are seconds.
type script struct {
	*engine.Recorder
	kind Kind
}

func (s script) add(kind reports.Kind, name string, from, to int, data any) {
	s.Record(kind, name, time.Unix(int64(from), 0), time.Unix(int64(to), 0), data)
}

func (s script) write(at int, o Operation) {
	o.Subject = Subject{Kind: s.kind, Name: "data"}
	o.Client = "writer"
	o.Key = "key"
	s.add(reports.KindRequest, "", at, at, o)
}

func (s script) set(at int, value string) { s.write(at, Operation{Value: value}) }

// reads adds a read in each second of a period.
func (s script) reads(from, to int, o Operation) {
	o.Subject, o.Items = Subject{Kind: s.kind, Name: "data"}, map[string]string{"key": o.Value}
	for at := from; at <= to; at++ {
		s.add(reports.KindSample, "", at, at, o)
	}
}

func (s script) shows(node, from, to int, value string) {
	s.reads(from, to, Operation{Node: node, Value: value})
}

func (s script) fault(kind cluster.Kind, from, to int, effect cluster.Effect, nodes ...int) {
	s.add(reports.KindMark, EventFault, from, to, Fault{
		Fault: cluster.Fault{Kind: kind, Nodes: nodes}, Undone: time.Duration(to-from) * time.Second, Effect: effect, Certain: true,
	})
}

func named(name string) invariant.Invariant {
	all := invariant.All()
	return all[slices.IndexFunc(all, func(i invariant.Invariant) bool { return i.Name == name })]
}

func historyOf(t *testing.T, kind Kind, write func(script)) *History {
	t.Helper()
	var events []reports.Event
	s := script{engine.NewRecorder("test", time.Unix(0, 0), func(e reports.Event) { events = append(events, e) }), kind}
	s.add(reports.KindFact, EventNodes, 0, 0, 3)
	write(s)
	h, err := Decode(events)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// TestBoundaries has pairs of histories that differ in one detail: the first passes, the second does not.
func TestBoundaries(t *testing.T) {
	for _, c := range []struct {
		name, invariant string
		kind            Kind
		code            string
		write           func(s script, bad int)
	}{
		{"replication", "configurations", Configurations, "stale", func(s script, bad int) {
			s.set(100, "a")
			s.shows(0, 100, 115+bad, Absent)
		}},
		{"recovery", "live-instances", HTTPInstances, "missing", func(s script, bad int) {
			s.set(1, "a")
			s.fault(cluster.Partition, 10, 200, "cut", 2)
			s.shows(0, 2, 9, "a")
			s.shows(0, 10, 230+bad, Absent)
			s.shows(0, 240, 240, "a")
		}},
		{"TCP backs off in a partition", "configurations", Configurations, "stale", func(s script, bad int) {
			s.fault(cluster.Partition, 10, 70, "cut", 2)
			s.set(20, "a")
			s.shows(2, 20, 160+bad, Absent)
			s.shows(2, 170, 170, "a")
		}},
		{"the others recover while a minority is down", "live-instances", HTTPInstances, "unhealthy", func(s script, bad int) {
			s.set(1, "a")
			s.fault(cluster.Kill, 10, 200, "killed", []int{1, 2}[bad:]...)
			s.shows(0, 10, 100, Unhealthy)
			s.shows(0, 101, 101, "a")
		}},
		{"copies of dead instances", "dead-instances", GRPCInstances, "not-removed", func(s script, bad int) {
			s.set(1, "a")
			s.fault(cluster.Kill, 10, 20, "killed", 2)
			s.set(11, Absent)
			s.shows(0, 2, 210+bad, "a")
			s.shows(0, 220, 220, Absent)
		}},
		{"a failed write counts once a node has shown it", "persistent-instances", PersistentInstances, "stale", func(s script, bad int) {
			s.write(1, Operation{Value: "a", Outcome: Failed})
			s.shows(0, 2, 100, []string{Absent, "a"}[bad])
			s.shows(1, 2, 100, Absent)
		}},
		{"a failed write can take effect after a later one", "no-rollback", Configurations, "rollback", func(s script, bad int) {
			s.write(1, Operation{Value: "a", Outcome: []Outcome{Failed, OK}[bad]})
			s.set(5, "b")
			s.shows(0, 6, 6, "b")
			s.shows(0, 7, 7, "a")
		}},
		{"a removal counts if all nodes had the instance", "persistent-instances", PersistentInstances, "not-removed", func(s script, bad int) {
			s.set(1, "a")
			s.set(10, Absent)
			s.shows(0, 2, 100, "a")
			s.shows(1, 9, 9, "a")
			s.shows(2, 9, 9, []string{Absent, "a"}[bad])
		}},
		{"a value before its write", "unchanged", Configurations, "changed", func(s script, bad int) {
			s.set(5, "a")
			s.shows(0, 5-bad, 10, "a")
		}},
		{"a subscriber is not blamed for its node", "subscribers", GRPCInstances, "stale", func(s script, bad int) {
			s.set(1, "a")
			s.shows(0, 2, 100, []string{Absent, "a"}[bad])
			s.reads(2, 100, Operation{Client: "subscriber", Node: NoNode})
		}},
		{"a loser is served", "compare-and-set", CompareAndSet, "loser-served", func(s script, bad int) {
			s.set(1, "a")
			s.write(2, Operation{Old: "a", Value: "b"})
			s.write(2, Operation{Old: "a", Value: "c", Outcome: Failed})
			s.shows(0, 3, 3, []string{"b", "c"}[bad])
		}},
		{"two holders", "locks", Locks, "two-holders", func(s script, bad int) {
			s.shows(0, 1, 1, Present)
			s.shows(1, 10-bad, 10-bad, Present)
		}},
		{"a lock that never expires", "locks", Locks, "not-expired", func(s script, bad int) {
			s.shows(0, 1, 1, Present)
			s.shows(1, 2, 26+bad, Absent)
		}},
		{"a listener is notified more than once a second", "no-notification-loop", Notifications, "loop", func(s script, bad int) {
			s.shows(0, 1, 15, "a")
			s.shows(0, 16-bad, 16-bad, "a")
		}},
		{"two leaders", "one-leader", Leaders, "two-leaders", func(s script, bad int) {
			s.shows(0, 1, 1, "a")
			s.shows(1, 50, 50, []string{"a", "b"}[bad])
		}},
		{"a limit that outlasts the scenario", "dead-instances", GRPCInstances, "not-exercised", func(s script, bad int) {
			s.set(1, "a")
			s.fault(cluster.Kill, 10, 20, "killed", 2)
			s.set(11, Absent)
			s.shows(0, 2, 64, "a")
			s.shows(0, 65, 65, []string{Absent, "a"}[bad])
		}},
		{"reads need no database", "availability", Configurations, "unavailable", func(s script, bad int) {
			s.fault(cluster.DatabaseOutage, 40, 70, "closed", 0, 1, 2)
			s.reads(41, 69, Operation{Outcome: Failed, FromDatabase: bad == 0})
			s.shows(0, 71, 71, Absent)
		}},
		{"the majority takes over", "availability", PersistentInstances, "unavailable", func(s script, bad int) {
			s.shows(0, 1, 1, Absent)
			s.fault(cluster.Partition, 40, 90, "cut", 2)
			for at := 41; at <= 70+bad; at++ {
				s.write(at, Operation{Node: 0, Value: "a", Outcome: Failed})
			}
		}},
		{"the minority need not write", "availability", PersistentInstances, "unavailable", func(s script, bad int) {
			s.shows(0, 1, 1, Absent)
			s.fault(cluster.Partition, 40, 90, "cut", 2)
			for at := 41; at < 90; at++ {
				s.write(at, Operation{Node: 2 - bad, Value: "a", Outcome: Failed})
			}
		}},
		{"a node that starts during a partition need not answer", "availability", Configurations, "unavailable", func(s script, bad int) {
			s.fault(cluster.Partition, 40, 200, "cut", 2)
			s.fault(cluster.Kill, 41, 50, "killed", 2)
			s.reads(42, 199, Operation{Node: 2 - bad, Outcome: Failed})
			s.shows(2-bad, 201, 201, Absent)
		}},
		{"a failed item may be there, a refused item may not", "namespaces", Namespaces, "present-although-refused", func(s script, bad int) {
			s.write(1, Operation{Value: "a", InSet: true, Outcome: []Outcome{Failed, Refused}[bad]})
			s.shows(0, 100, 100, "a")
		}},
		{"an item of the last seconds is not lost yet", "configurations", Configurations, "lost", func(s script, bad int) {
			s.write(85-bad, Operation{Value: "a", InSet: true})
			s.shows(0, 100, 100, Absent)
		}},
		{"a removal counts if the running nodes had the instance", "persistent-instances", PersistentInstances, "resurrected", func(s script, bad int) {
			s.write(1, Operation{Value: "a", InSet: true})
			s.fault(cluster.Kill, 5, 20, "killed", 2)
			s.shows(1, 9, 9, []string{Absent, "a"}[bad])
			s.write(10, Operation{InSet: true})
			s.shows(0, 2, 100, "a")
		}},
		{"two faults together leave a node alone", "majority", PersistentInstances, "no-majority", func(s script, bad int) {
			s.shows(0, 1, 1, Absent)
			s.fault(cluster.Partition, 10, 50, "cut", 2)
			s.fault(cluster.Kill, 20, 40, "killed", 1)
			s.write(15, Operation{Value: "a"})
			s.write(30, Operation{Value: "b", Outcome: []Outcome{Failed, OK}[bad]})
		}},
		{"a persistent instance stays persistent", "persistent-health", Health, "changed", func(s script, bad int) {
			s.set(1, Healthy)
			s.shows(0, 2, 2, []string{Healthy, Ephemeral}[bad])
		}},
		{"a kill without effect", "configurations", Configurations, "not-exercised", func(s script, bad int) {
			s.fault(cluster.Kill, 10, 20, "", 2)
			s.reads(15, 15, Operation{Node: 2 - bad, Outcome: Failed})
		}},
		{"data that cannot be read at the end", "namespaces", Namespaces, "unread", func(s script, bad int) {
			s.reads(1, 100, Operation{Outcome: Refused})
			s.shows(bad, 101, 101, Absent)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tested := named(c.invariant)
			for bad, code := range []string{"", c.code} {
				h := historyOf(t, c.kind, func(s script) { c.write(s, bad) })
				if result := tested.Check(h, invariant.LimitsOf("2.5")); result.Code != code || (result.Verdict == reports.Pass) != (code == "") {
					t.Errorf("expected the code %q, found %+v", code, result)
				}
			}
		})
	}
}

func TestAnOverloadedMachineProvesNoFailure(t *testing.T) {
	for _, c := range []struct {
		share       float64
		firstAnswer int
		verdict     reports.Verdict
	}{
		{share: 0.05, firstAnswer: 3, verdict: reports.Fail},
		{share: 0.3, firstAnswer: 0, verdict: reports.Fail},
		{share: 0.3, firstAnswer: 3, verdict: reports.Inconclusive},
		{share: 0.8, firstAnswer: 0, verdict: reports.Inconclusive},
	} {
		h := historyOf(t, Configurations, func(s script) {
			s.add(reports.KindSample, "", 1, 1+c.firstAnswer, Operation{Subject: Subject{Kind: Configurations, Name: "data"}, Outcome: Failed})
			s.set(10, "a")
			s.shows(0, 10, 100, Absent)
			s.add(reports.KindFact, EventLateness, 100, 100, Lateness{Share: c.share})
		})
		if result := named("configurations").Check(h, invariant.LimitsOf("2.5")); result.Verdict != c.verdict {
			t.Errorf("%+v: found %+v", c, result)
		}
	}
}

func TestAShortOverloadExcusesOnlyTheViolationsThatFollowItClosely(t *testing.T) {
	verdicts := map[time.Duration]reports.Verdict{40: reports.Fail, 80: reports.Inconclusive, 110: reports.Inconclusive, 120: reports.Fail}
	for second, verdict := range verdicts {
		const earlier = 50 // the measurement begins before the history
		window := LatenessWindow{From: (earlier + second) * time.Second, To: (earlier + second + 10) * time.Second, Share: 0.8}
		h := historyOf(t, Configurations, func(s script) {
			s.set(100, "a")
			s.shows(0, 100, 120, Absent)
			s.add(reports.KindFact, EventLateness, 200, 200, Lateness{Share: 0.03, Length: (earlier + 200) * time.Second, Windows: []LatenessWindow{window}})
		})

		result := named("configurations").Check(h, invariant.LimitsOf("2.5"))

		isDue := invariant.IsDueToOverload(reports.CheckResult{Verdict: result.Verdict, Obstacle: result.Obstacle})
		if result.Verdict != verdict || isDue != (verdict == reports.Inconclusive) {
			t.Errorf("overload from second %d: expected %s, found %+v", second, verdict, result)
		}
	}
}

func TestALossQuotesAnAcknowledgedWriteBeforeAFailedWrite(t *testing.T) {
	h := historyOf(t, Configurations, func(s script) {
		s.write(1, Operation{Value: "a", InSet: true, Outcome: Failed})
		s.add(reports.KindRequest, "", 2, 2, Operation{Subject: Subject{Kind: s.kind, Name: "data"}, Key: "second", Value: "b", InSet: true})
		s.shows(0, 3, 100, "a")
		s.shows(1, 3, 100, Absent)
	})

	result := named("configurations").Check(h, invariant.LimitsOf("2.5"))

	if !strings.Contains(result.Reason, "2 lost") || !strings.Contains(result.Reason, "node 0 acknowledged second") {
		t.Errorf("expected two lost items, and the second as the example, found %+v", result)
	}
}

// TestRivalWritesAreShownInOrder: the read that shows the success of a failed write comes after the other write.
func TestRivalWritesAreShownInOrder(t *testing.T) {
	h := historyOf(t, CompareAndSet, func(s script) {
		s.set(1, "a")
		s.write(2, Operation{Old: "a", Value: "b", Outcome: Failed})
		s.write(3, Operation{Old: "a", Value: "c"})
		s.shows(0, 9, 9, "b")
	})
	var seconds []float64
	for _, e := range named("compare-and-set").Check(h, invariant.LimitsOf("2.5")).Evidence {
		seconds = append(seconds, e.Sent.Seconds())
	}
	if expected := []float64{2, 3, 9}; !slices.Equal(seconds, expected) {
		t.Errorf("expected evidence at %v s, found %v", expected, seconds)
	}
}

func TestEveryInvariantHasAHeadline(t *testing.T) {
	for _, i := range invariant.All() {
		if i.Violation == "" || strings.HasSuffix(i.Violation, ".") {
			t.Errorf("%s: expected a headline that says what is broken, found %q", i.Name, i.Violation)
		}
	}
}

// TestSummaryAgreesWithTheLimits: a write that never arrives has not disappeared, but the summary must not read as if all were well.
func TestSummaryAgreesWithTheLimits(t *testing.T) {
	for until, want := range map[int]string{
		115: "Nothing disappeared; no write failed.",
		116: "Nothing disappeared; data was outdated or wrong beyond the limits; no write failed.",
	} {
		h := historyOf(t, Configurations, func(s script) {
			s.set(100, "a")
			s.shows(0, 100, until, Absent)
		})
		if found := timeline.Overview(h, invariant.LimitsOf("2.5")).Summary; found != want {
			t.Errorf("outdated until %d s: expected %q, found %q", until, want, found)
		}
	}
}

func TestSummaryOfARunThatOnlyReadsPraisesNoWrites(t *testing.T) {
	h := historyOf(t, Configurations, func(s script) { s.shows(0, 100, 115, Absent) })
	if found := timeline.Overview(h, invariant.LimitsOf("2.5")).Summary; !strings.HasSuffix(found, "; no write was tried.") {
		t.Errorf("expected that no write was tried, found %q", found)
	}
}

func TestFindingsTellNodesFromClients(t *testing.T) {
	h := historyOf(t, HTTPInstances, func(s script) {
		s.set(1, "a")
		for client, until := range map[string]int{"": 19, "subscriber": 24} {
			s.reads(2, 9, Operation{Client: client, Value: "a"})
			s.reads(10, until, Operation{Client: client, Value: Absent})
			s.reads(until+1, 30, Operation{Client: client, Value: "a"})
		}
	})
	o := timeline.Overview(h, invariant.LimitsOf("2.5"))
	if row := o.Tables[0].Rows[0]; !slices.Contains(row, "10 s, clients 15 s") || !strings.Contains(o.Summary, "up to 10 s") {
		t.Errorf("expected 10 s at the node and 15 s at its client, found %q and %q", o.Summary, row)
	}
}
