package invariant_test

import (
	"testing"

	. "github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

func servedLoser(s script) {
	s.set(1, "a")
	s.write(2, Operation{Old: "a", Value: "winner"})
	s.write(2, Operation{Old: "a", Value: "loser", Outcome: Failed})
	s.shows(0, 3, 3, "loser")
}

func gapAfterPartition(s script) {
	s.set(1, "a")
	s.fault(cluster.Partition, 10, 50, "cut", 2)
	s.shows(0, 2, 52, "a")
	s.shows(0, 53, 60, Absent)
	s.shows(0, 61, 61, "a")
}

func copyGoneAfterPartition(s script) {
	s.set(1, "a")
	s.fault(cluster.Partition, 10, 40, "cut", 2)
	s.shows(0, 2, 40, "a")
	s.shows(0, 41, 100, Absent)
	s.shows(2, 2, 100, "a")
}

func instanceOfOneNode(s script) {
	s.write(1, Operation{Node: 0, Value: "a"})
	s.shows(0, 2, 50, "a")
	s.shows(1, 2, 100, Absent)
}

func emptyAfterRestart(s script) {
	s.set(1, "a")
	s.fault(cluster.Stop, 10, 20, "stopped", 2)
	s.shows(1, 2, 9, "a")
	s.shows(2, 2, 9, "a")
	s.showsNothing(2, 21)
}

func ephemeralAfterRestart(s script) {
	s.set(1, "a")
	s.shows(0, 2, 100, "a")
	s.fault(cluster.Stop, 10, 20, "stopped", 2)
	s.isRefused("writer", "errCode: 400, errMsg: Current service G@@S is ephemeral service, can't register persistent instance. ")
}

func itemOfStoppedNode(s script) {
	s.write(1, Operation{Node: 1, Value: "a", InSet: true})
	s.fault(cluster.Stop, 10, 20, "stopped", 1)
	s.shows(1, 100, 100, "a")
	s.shows(0, 100, 100, Absent)
}

func hiddenAtOneNode(s script) {
	s.write(1, Operation{Node: 0, Value: "a", InSet: true})
	s.fault(cluster.Kill, 10, 20, "killed", 0, 1, 2)
	s.shows(0, 100, 100, Absent)
	s.shows(1, 100, 100, "a")
	s.shows(2, 2, 100, "a")
}

func hiddenAtErasedNode(s script) {
	s.set(1, "a")
	s.fault(cluster.Erase, 10, 20, "erased", 2)
	s.shows(0, 2, 100, "a")
	s.shows(1, 2, 100, "a")
	s.shows(2, 2, 9, "a")
	s.shows(2, 21, 100, Absent)
}

func hiddenAfterSnapshot(s script) {
	s.set(1, "a")
	s.add(reports.KindMark, EventSnapshot, 8, 9, Snapshot{Node: 2, Groups: []string{"group"}})
	s.fault(cluster.Kill, 10, 20, "killed", 1, 2)
	s.shows(1, 2, 9, "a")
	s.shows(2, 2, 9, "a")
	s.listsWithoutUpdate(2, 21, 70)
	s.shows(2, 71, 71, "a")
}

func (s script) listsWithoutUpdate(node, from, to int) {
	for at := from; at <= to; at++ {
		s.add(reports.KindSample, "", at, at, struct {
			Operation
			URL  string `json:"url"`
			Body string `json:"body"`
		}{Operation{Subject: Subject{Kind: s.kind, Name: "data"}, Node: node}, "/nacos/v1/ns/instance/list", `{"hosts":[{"ip":"key"}]}`})
	}
}

func forgottenService(s script) {
	hiddenAtErasedNode(s)
	s.set(101, "b")
	s.shows(0, 102, 130, "b")
	s.shows(1, 102, 130, "b")
	s.shows(2, 101, 130, Absent)
}

func missedOnceOverV3(s script) {
	s.set(1, "a")
	s.shows(0, 2, 99, "a")
	s.set(100, "b")
	s.missesOverV3(100)
	s.shows(0, 105, 200, "b")
}

func (s script) missesOverV3(at int) {
	s.add(reports.KindSample, "", at, at, struct {
		Operation
		URL string `json:"url"`
	}{Operation{Subject: Subject{Kind: s.kind, Name: "data"}}, "/nacos/v3/client/cs/config"})
}

func uncheckedAfterStart(s script) {
	s.set(1, Unchecked)
	s.fault(cluster.Stop, 10, 20, "stopped", 2)
	s.shows(0, 21, 100, Unhealthy)
}

// isRefused adds writes that fail for longer than the limits allow.
func (s script) isRefused(client, body string) {
	o := Operation{Subject: Subject{Kind: s.kind, Name: "data"}, Client: client, Key: "key", Value: "b", Outcome: Failed}
	for at := 21; at <= 100; at++ {
		s.add(reports.KindRequest, "", at, at, struct {
			Operation
			Body string `json:"body"`
		}{o, body})
	}
}

func (s script) showsNothing(node, at int) {
	s.add(reports.KindSample, "", at, at, Operation{Subject: Subject{Kind: s.kind, Name: "data"}, Node: node})
}

// TestACauseHidesNoOtherViolation has histories with a known cause, to which a later violation without that cause is added.
func TestACauseHidesNoOtherViolation(t *testing.T) {
	for name, c := range map[string]struct {
		invariant      string
		kind           Kind
		known, further func(script)
		cause, other   string
	}{
		"two winners": {"compare-and-set", CompareAndSet, servedLoser, func(s script) {
			s.write(10, Operation{Old: "winner", Value: "b"})
			s.write(11, Operation{Old: "winner", Value: "c"})
		}, invariant.LoserServed, "not-linearizable"},
		"the winner is lost": {"compare-and-set", CompareAndSet, servedLoser, func(s script) {
			s.write(10, Operation{Old: "loser", Value: "b"})
		}, invariant.LoserServed, "not-linearizable"},
		"a gap long after the fault": {"no-gaps", HTTPInstances, gapAfterPartition, func(s script) {
			s.shows(0, 81, 81, Absent)
			s.shows(0, 82, 82, "a")
		}, invariant.HandoverGap, "missing"},
		"an instance that does not come back": {"no-gaps", HTTPInstances, gapAfterPartition, func(s script) {
			s.shows(0, 62, 63, Absent)
		}, invariant.HandoverGap, "lost"},
		"the owner loses the instance too": {"live-instances", HTTPInstances, copyGoneAfterPartition, func(s script) {
			s.shows(2, 101, 101, Absent)
		}, invariant.CopyNotRepaired, "lost"},
		"a copy is lost long after the partition": {"live-instances", HTTPInstances, copyGoneAfterPartition, func(s script) {
			s.shows(1, 2, 80, "a")
			s.shows(1, 81, 100, Absent)
		}, invariant.CopyNotRepaired, "lost"},
		"the node that has accepted the instance loses it": {"any-node", AnyNodeInstances, instanceOfOneNode, func(s script) {
			s.shows(0, 51, 100, Absent)
		}, invariant.NotForwarded, "lost"},
		"another client is refused for another reason": {"availability", PersistentInstances, ephemeralAfterRestart, func(s script) {
			s.isRefused("other writer", "no leader")
		}, "became-ephemeral", string(Unavailable)},
		"a notification is lost with its node, and then an item": {"configurations", Configurations, itemOfStoppedNode, func(s script) {
			s.shows(0, 2, 2, "a")
			s.shows(0, 101, 101, Absent)
		}, invariant.NotNotified, invariant.Lost},
		"all nodes lack a configuration": {"configurations", Configurations, hiddenAtOneNode, func(s script) {
			s.shows(1, 101, 101, Absent)
			s.shows(2, 101, 101, Absent)
		}, "hidden-after-start", invariant.Lost},
		"a node that has kept its data lacks the metadata too": {"metadata", Metadata, hiddenAtErasedNode, func(s script) {
			s.shows(1, 101, 101, Absent)
		}, "hidden-after-erase", invariant.Lost},
		"a node without a snapshot hides the update too": {"metadata", Metadata, hiddenAfterSnapshot, func(s script) {
			s.listsWithoutUpdate(1, 21, 70)
			s.shows(1, 71, 71, "a")
		}, invariant.HiddenAfterSnapshot, "missing"},
		"the hidden update stays away": {"metadata", Metadata, hiddenAfterSnapshot, func(s script) {
			s.listsWithoutUpdate(2, 72, 100)
		}, invariant.HiddenAfterSnapshot, invariant.Lost},
		"the erased node knows the service, and loses a later write": {"persistent-instances", PersistentInstances, forgottenService, func(s script) {
			s.shows(2, 131, 131, "b")
			s.shows(2, 132, 160, Absent)
		}, "hidden-after-erase", invariant.Lost},
		"a second read misses the configuration": {"configurations", Configurations, missedOnceOverV3, func(s script) {
			s.missesOverV3(101)
		}, invariant.MissingDuringChange, "missing"},
		"a read misses the configuration long after its change": {"configurations", Configurations, missedOnceOverV3, func(s script) {
			s.missesOverV3(201)
			s.shows(0, 202, 202, "b")
		}, invariant.MissingDuringChange, "missing"},
		"an instance turns unhealthy long after a start": {"persistent-health", Health, uncheckedAfterStart, func(s script) {
			s.shows(1, 200, 200, Unhealthy)
		}, "unhealthy-after-start", string(NotHealthy)},
		"an empty list at a node that kept running": {"no-empty-list", GRPCInstances, emptyAfterRestart, func(s script) {
			s.showsNothing(1, 25)
		}, invariant.EmptyAfterStart, "empty"},
	} {
		t.Run(name, func(t *testing.T) {
			codeOf := func(write func(script)) string {
				return named(c.invariant).Check(historyOf(t, c.kind, write), invariant.LimitsOf("2.5")).Code
			}
			alone := codeOf(c.known)
			both := codeOf(func(s script) {
				c.known(s)
				c.further(s)
			})
			if alone != c.cause || both != c.other {
				t.Errorf("expected the codes %q and %q, found %q and %q", c.cause, c.other, alone, both)
			}
		})
	}
}

func TestAGapOfAConnectedInstanceIsNoHandover(t *testing.T) {
	if result := named("no-gaps").Check(historyOf(t, GRPCInstances, gapAfterPartition), invariant.LimitsOf("2.5")); result.Code != "missing" {
		t.Errorf("expected the code missing, found %+v", result)
	}
}

func TestAShortGapLongAfterTheStartOfAFaultIsSevere(t *testing.T) {
	h := historyOf(t, GRPCInstances, func(s script) {
		s.set(1, "a")
		s.fault(cluster.Kill, 30, 260, "killed", 2)
		s.shows(1, 2, 99, "a")
		s.shows(1, 100, 100, Absent)
		s.shows(1, 101, 300, "a")
	})

	result := named("live-instances").Check(h, invariant.LimitsOf("2.5"))
	if result.Verdict != reports.Fail || decision.SeverityOf("chaos.live-instances.long-outage", result.Symptoms...) != decision.Loss {
		t.Errorf("expected a severe failure, found %+v", result)
	}
}
