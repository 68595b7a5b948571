package chaos_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	snapshotsSeen    = "raft-snapshots"
	snapshotsNotSeen = "raft-snapshots-not-seen"
)

func detailsOfTopic(run *reports.Run, topic string) (details []string) {
	for _, s := range run.Statements {
		if s.Topic == topic {
			details = append(details, s.Details...)
		}
	}
	return details
}

func TestNodesRecoverFromSnapshots(t *testing.T) {
	testenv.Long(t)

	for name, seen := range testenv.SomeNamed(t, map[string]string{
		"restart":       `^restart: node \d: started from a snapshot$`,
		"kill-all":      `^kill-all: nodes 0, 1, 2: started from a snapshot$`,
		"raft-snapshot": `^raft-snapshot: nodes 0, 1, 2: started from a snapshot$`,
		"pause":         `^pause: node \d: caught up by a snapshot of the leader$`,
	}, 2) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			run := simulate(t, threeNodes, shipped(t, name))

			g.Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
			g.Expect(detailsOfTopic(run, snapshotsSeen)).To(ConsistOf(MatchRegexp(seen)))
			g.Expect(detailsOfTopic(run, snapshotsNotSeen)).To(BeEmpty())

			faults := run.Timelines[0].Overview.Faults
			g.Expect(faults).To(HaveLen(1), "a snapshot is no fault")
			g.Expect(faults[0].To - faults[0].From).To(BeNumerically("<=", 50))
		})
	}
}

func TestAWrongSnapshotFailsTheDefaultScenarios(t *testing.T) {
	testenv.Long(t)

	type mutant struct {
		scenario, invariant, codes string
		mutation                   behaviour.Mutation
	}
	omits := func(scenario string, data behaviour.StoredData, name string) mutant {
		return mutant{scenario, name, invariant.Lost, behaviour.Mutation{SnapshotOmits: data}}
	}

	// In some runs, the outdated node stores a health result for a removed instance, which brings that instance back at all nodes.
	keptOrBack := "removal-not-loaded " + invariant.Resurrected
	always := mutant{
		"pause", "persistent-instances", keptOrBack, behaviour.Mutation{SnapshotKeepsRemoved: behaviour.StoredPersistentInstances},
	}
	others := []mutant{
		omits("restart", behaviour.StoredPersistentInstances, "persistent-instances"),
		omits("restart", behaviour.StoredInstanceMetadata, "metadata"),
		omits("kill-all", behaviour.StoredServices, "metadata"),
		omits("kill-all", behaviour.StoredNamespaces, "namespaces"),
		omits("kill-all", behaviour.StoredPermissions, "accounts"),
		omits("pause", behaviour.StoredConfigs, "configurations"),
	}

	for _, m := range append(testenv.Some(t, others, 1), always) {
		t.Run(m.scenario+" "+string(m.mutation.SnapshotOmits+m.mutation.SnapshotKeepsRemoved), func(t *testing.T) {
			t.Parallel()
			servers := threeNodes
			servers.Defect = func(b *behaviour.Behaviour) { b.Mutation = m.mutation }

			expectVerdict(t, simulate(t, servers, shipped(t, m.scenario)), m.invariant, reports.Fail, m.codes)
		})
	}
}

// filteringSnapshots returns servers that count the requests for snapshots, and answer them with a failure unless that is nil.
func filteringSnapshots(requests *atomic.Int32, failure *refserver.Failure) inprocess.Options {
	filter := func(r refserver.IncomingRequest) *refserver.Failure {
		if !strings.HasSuffix(r.Operation, "/ops/raft") {
			return nil
		}

		requests.Add(1)
		return failure
	}

	servers := threeNodes
	servers.Servers = func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(filter)} }
	return servers
}

// unobserved is a cluster that does not show which snapshots its nodes load.
type unobserved struct{ cluster.Cluster }

func TestASnapshotThatWasNotSeenIsNotReported(t *testing.T) {
	testenv.Long(t)

	for name, c := range testenv.SomeNamed(t, map[string]struct {
		answer       *refserver.Failure
		isUnobserved bool
		isUnproven   bool
		says         string
	}{
		"no API": {answer: &refserver.Failure{Status: http.StatusNotFound, Message: "no route"}, says: "a snapshot was left out"},
		"an error": {
			answer: &refserver.Failure{Status: http.StatusInternalServerError, Message: "disk"}, isUnproven: true, says: "a snapshot was left out",
		},
		"no effect": {
			answer: &refserver.Failure{Status: http.StatusOK, Message: `{"code":200}`}, isUnproven: true, says: "no start from a snapshot was seen",
		},
		"not visible": {isUnobserved: true, says: "this target does not show a start from a snapshot"},
	}, 1) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			run := simulate(t, filteringSnapshots(new(atomic.Int32), c.answer), shipped(t, "restart"), withReadBack, func(o *chaos.Options) {
				if c.isUnobserved {
					o.Cluster = unobserved{o.Cluster}
				}
			})

			if c.isUnproven {
				expectVerdict(t, run, invariant.ReadBack, reports.Inconclusive, reports.NotExercised)
			}
			g.Expect(run.Exit == reports.ExitExpected).To(Equal(!c.isUnproven), "%s", console(run))
			g.Expect(detailsOfTopic(run, snapshotsSeen)).To(BeEmpty())
			g.Expect(console(run)).To(ContainSubstring("Recovery from a Raft snapshot was left out or not seen"))
			g.Expect(detailsOfTopic(run, snapshotsNotSeen)).To(ConsistOf(ContainSubstring(c.says)))
		})
	}
}

// withoutFaults is a cluster whose owner has allowed no faults.
type withoutFaults struct{ cluster.Cluster }

func (withoutFaults) CanInject(cluster.Fault) error { return http.ErrNotSupported }

func TestAClusterThatMayNotBeDamagedGetsNoSnapshotStep(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // for the undo log
	g := NewWithT(t)

	var requests atomic.Int32
	var beforeCleanUp int32
	s := scenario.Scenario{
		Name: "mine", Workload: []workload.Extra{workload.RaftSnapshot}, Steps: []scenario.Step{{Fault: cluster.RaftSnapshot, Nodes: "all"}},
	}
	run := simulate(t, filteringSnapshots(&requests, nil), s, func(o *chaos.Options) {
		o.Cluster = withoutFaults{o.Cluster}
		o.Cluster.Nodes()[0].Undo = undo.NewLog("snapshots")
		o.Notify = func(string) { beforeCleanUp = requests.Load() } // the clean-up has a snapshot of its own
	})

	g.Expect(beforeCleanUp).To(BeZero())
	g.Expect(detailsOfTopic(run, snapshotsNotSeen)).To(ConsistOf(ContainSubstring("--disposable")))
}

func TestSnapshotsAddNoTimeAndNoKindOfFault(t *testing.T) {
	g := NewWithT(t)
	steps := shipped(t, "pause").Steps

	faults, length, err := scenario.Plan(steps, 3)

	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(faults).To(HaveLen(1))
	g.Expect(length).To(Equal(45 * time.Second))
	g.Expect(scenario.Kinds(steps)).To(ConsistOf(cluster.Pause))
}

func TestANodeOfEveryLineCatchesUpByASnapshot(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	for _, line := range testenv.Some(t, release.Lines(), 1) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			run := simulate(t, inprocess.Options{Nodes: 3, Line: line}, shipped(t, "pause"))

			g.Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
			g.Expect(detailsOfTopic(run, snapshotsSeen)).To(ConsistOf(ContainSubstring("caught up by a snapshot")))
		})
	}
}

func TestTheDefaultScenariosAskNacos1ForNoSnapshot(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	run := simulate(t, inprocess.Options{Nodes: 3, Line: "1.4"}, shipped(t, "restart"), asRelease("1.4.8"))

	NewWithT(t).Expect(detailsOfTopic(run, snapshotsNotSeen)).To(ConsistOf(ContainSubstring("ask Nacos 1.x for none")))
}

func TestASnapshotIsLeftOutOnlyWhereAKnownDefectWouldBreakANode(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	for name, row := range map[string]struct {
		version, scenario string
		asksForDefects    bool
		avoided           string
	}{
		"the release cannot write it":       {"2.1.1", "restart", false, "snapshot-not-written"},
		"the release cannot send it":        {"2.2.0", "pause", false, "snapshot-not-sent"},
		"no node needs it from the leader":  {"2.2.0", "restart", false, ""},
		"the next release can send it":      {"2.2.1", "pause", false, ""},
		"the user has asked for the defect": {"2.2.0", "pause", true, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			var requests atomic.Int32
			run := simulate(t, filteringSnapshots(&requests, nil), shipped(t, row.scenario), asRelease(row.version), func(o *chaos.Options) {
				o.Defects = row.asksForDefects
				o.Select = []string{"chaos.persistent-instances"}
			})

			g.Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
			g.Expect(requests.Load() == 0).To(Equal(row.avoided != ""))
			if row.avoided != "" {
				g.Expect(detailsOfTopic(run, snapshotsNotSeen)).To(ConsistOf(ContainSubstring(row.avoided)))
			}
		})
	}
}

// outdatedList makes nodes list the instance of the service "operated" as it was registered, until that service gets another instance.
type outdatedList struct {
	isOutdated atomic.Bool
	firstIP    atomic.Pointer[string]
}

func (l *outdatedList) filter(r refserver.IncomingRequest) *refserver.Failure {
	query, _ := url.ParseQuery(r.Query)
	if !strings.HasSuffix(query.Get("serviceName"), "-operated") {
		return nil
	}

	switch {
	case strings.HasPrefix(r.Operation, "POST "):
		l.firstIP.CompareAndSwap(nil, new(query.Get("ip")))
		l.isOutdated.Store(false)
	case strings.HasSuffix(r.Operation, "/instance/list") && l.isOutdated.Load():
		list := fmt.Sprintf(`{"hosts":[{"ip":%q,"port":9,"weight":2.5}]}`, *l.firstIP.Load())
		return &refserver.Failure{Status: http.StatusOK, Message: list}
	}
	return nil
}

func TestAnUpdateThatAReleaseOnlyHidesIsNoLoss(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	// Only a snapshot that the run has asked for makes it a known defect.
	for name, code := range map[string]string{"kill-all": invariant.HiddenAfterSnapshot, "data-loss": "missing"} {
		var list outdatedList
		servers := threeNodes
		servers.Servers = func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(list.filter)} }

		run := simulate(t, servers, shipped(t, name), asRelease("2.5.1"), func(o *chaos.Options) {
			o.Notify = func(line string) {
				if strings.Contains(line, "watching") {
					list.isOutdated.Store(true)
				}
			}
		})

		expectVerdict(t, run, "metadata", reports.Fail, code)
		NewWithT(t).Expect(run.Exit == reports.ExitExpected).To(Equal(code == invariant.HiddenAfterSnapshot), "%s", console(run))
	}
}
