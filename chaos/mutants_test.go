package chaos_test

import (
	"bytes"
	"context"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// expectVerdict fails the test unless the invariant has the verdict and one of the reason codes in the only scenario of the run.
func expectVerdict(t *testing.T, run *reports.Run, invariant string, verdict reports.Verdict, codes string) {
	t.Helper()
	for _, c := range run.Checks {
		if c.Requirement == "chaos."+invariant && c.Verdict == verdict && slices.Contains(strings.Split(codes, " "), c.Code) {
			return
		}
	}
	t.Errorf("expected %s to be %s (%s), found:\n%s", invariant, verdict, codes, console(run))
}

// TestEveryMutantFailsItsInvariant uses only scenarios that a healthy cluster passes.
func TestEveryMutantFailsItsInvariant(t *testing.T) {
	testenv.Long(t)
	type B = behaviour.Behaviour
	type mutant struct {
		name, scenario, invariant, code string
		defect                          func(*B)
	}

	// The tests of package invariant have no history that violates these invariants.
	always := []mutant{
		{"changes of other nodes reach no listener", "steady", "listeners", "stale", func(b *B) { b.Cluster.NotifiesRemoteChanges = false }},
		{"members stay down", "steady", "members", "stale", func(b *B) {
			b.Cluster.StartsUp = false
			b.Cluster.ReportInitial = time.Hour
			b.Cluster.DownReportPeriod = 0
		}},
	}
	others := []mutant{
		{"a minority accepts writes", "partition-leader", "majority", "no-majority", func(b *B) { b.Cluster.NeedsMajority = false }},
		{"writes are lost in a restart", "kill-all", "configurations", "lost", func(b *B) { b.Cluster.KeepsLog = false }},
		{"missed writes are never applied", "partition-leader", "persistent-instances", "lost", func(b *B) { b.Cluster.AppliesMissedWrites = false }},
		{"compare-and-set is local", "steady", "compare-and-set", "not-linearizable", func(b *B) { b.Cluster.SharedCAS = false }},
		{"no snapshot", "restart", "no-empty-list", "empty-after-start", func(b *B) { b.Cluster.LoadsSnapshot = false }},
		{"no verification after a missing snapshot", "restart", "live-instances", "lost", func(b *B) { b.Cluster.Verifies, b.Cluster.LoadsSnapshot = false, false }},
		{"removals are not sent", "steady", "dead-instances", "not-removed", func(b *B) { b.Cluster.SyncsRemovals = false }},
		{"copies never expire", "long-outage", "dead-instances", "not-removed", func(b *B) { b.Cluster.CopiesExpire = false }},
		{"a removed member misses writes", "remove-node", "persistent-instances", "lost", func(b *B) { b.Cluster.AppliesMissedWrites = false }},
		{"a new member gets no instances", "add-node", "live-instances", "lost", func(b *B) {
			b.Cluster.Verifies = false
			b.Cluster.LoadsSnapshot = false
		}},
		{"nobody takes over health checks", "kill", "persistent-health", "not-removed", func(b *B) { b.Cluster.TakesOver = false }},
		{"wrong owner", "steady", "availability", "unavailable", func(b *B) { b.Cluster.SortsOwners = false }},
		{"nobody takes over", "long-pause", "availability", "unavailable", func(b *B) { b.Cluster.TakesOver = false }},
		{"writes are not forwarded", "steady", "live-instances", "stale", func(b *B) { b.Cluster.ForwardsV1 = false }},
		{"copies lose their attributes", "steady", "unchanged", "changed", func(b *B) { b.Cluster.SyncsAttributes = false }},
		{"slow replication", "steady", "live-instances", "stale", func(b *B) { b.Cluster.SyncDelay, b.Cluster.VerifyPeriod = time.Minute, time.Minute }},
		{"changes of other nodes are not pushed", "steady", "subscribers", "stale lost not-removed", func(b *B) { b.Cluster.PushesRemoteChanges = false }},
		{"subscriptions are forgotten", "reset", "subscribers", "stale lost not-removed", func(b *B) { b.Push.OnRegistration, b.Push.OnDeregistration = false, false }},
		{"instances never expire", "half-open", "dead-instances", "not-removed", func(b *B) { b.Heartbeat.Expires = false }},
		{"instances expire between beats", "steady", "live-instances", "unhealthy", func(b *B) { b.Heartbeat.Timeout, b.Heartbeat.CheckPeriod = time.Second, time.Second }},
		{"half-open connections stay", "half-open", "dead-instances", "not-removed", func(b *B) { b.Connections.IdleAfter = time.Hour }},
		{"connected clients expire", "steady", "live-instances", "unhealthy", func(b *B) { b.Heartbeat.ChecksConnections = true }},
		{"a registration resets what an operator has set", "metadata-reset", "metadata", "lost", func(b *B) { b.Metadata.OutlivesRegistration = false }},
	}

	var renewed atomic.Int32
	t.Cleanup(func() {
		if found := renewed.Load(); found > mostRenewedFiles {
			t.Errorf("expected that at most %d mutants fail the known failures of their first run, found %d", mostRenewedFiles, found)
		}
	})

	for _, m := range append(always, testenv.Some(t, others, 2)...) {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			servers := threeNodes
			servers.Defect = m.defect
			run := simulate(t, servers, shipped(t, m.scenario))
			expectVerdict(t, run, m.invariant, reports.Fail, m.code)

			baseline := chaos.Baseline(run, scenario.Shipped())
			if found := newFailures(baseline, run.Checks...); len(found) > 0 {
				t.Errorf("expected that the run passes its own baseline, found %q", found)
			}
			if testing.Short() {
				return
			}

			renewals := renewUntilARunPasses(t, run, func(seed uint64) *reports.Run {
				return simulate(t, servers, shipped(t, m.scenario), func(o *chaos.Options) { o.Seed = seed })
			})
			if renewals > 0 {
				renewed.Add(1)
			}
		})
	}
}

// Chance decides which writes meet a fault. So a few mutants have symptoms that only some of their runs show, and a user would have to
// add these to the known failures. All other mutants must pass the known failures of their first run at once.
const (
	mostRenewedFiles = 4
	mostRenewals     = 4
)

// renewUntilARunPasses repeats a run, and adds its new failures to the known failures as --write-expectations does. It returns how often
// that was needed. A symptom of an earlier run must never fail again, whatever its count is.
func renewUntilARunPasses(t *testing.T, first *reports.Run, repeat func(seed uint64) *reports.Run) (renewals int) {
	t.Helper()
	file := written(t, first, &fixtures.Expectations{})
	earlier := slices.Clone(first.Checks)

	for ; renewals <= mostRenewals; renewals++ {
		run := repeat(uint64(renewals) + 1)
		found := newFailures(file.Reports(), run.Checks...)
		if len(found) == 0 {
			return renewals
		}

		t.Logf("new failures: %q", found)
		for _, c := range run.Checks {
			expectNoEarlierSymptom(t, c, file.Reports(), earlier)
		}

		file = written(t, run, file)
		earlier = append(earlier, run.Checks...)
	}

	t.Errorf("expected a run without new failures after at most %d renewals, found none", mostRenewals)
	return renewals
}

// expectNoEarlierSymptom fails the test if the known failures do not excuse a symptom that the same check has had before.
func expectNoEarlierSymptom(t *testing.T, c reports.CheckResult, known []reports.Expectation, earlier []reports.CheckResult) {
	t.Helper()
	if c.Verdict != reports.Fail {
		return
	}

	var seen []reports.Symptom
	for _, e := range earlier {
		if e.ID == c.ID {
			seen = append(seen, e.Symptoms...)
		}
	}

	for _, s := range decision.Unexcused(c, known) {
		isSame := func(e reports.Symptom) bool { return e.Code == s.Code && e.Case == s.Case }
		if slices.ContainsFunc(seen, isSame) {
			t.Errorf("%s: expected that the known failures excuse %s, after %v", c.ID, s, seen)
		}
	}
}

func strictly(o *chaos.Options) { o.Tiers, o.Period = nil, time.Second }

func TestStrictInvariantsFindTheWeaknessesOfNacos(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	expectVerdict(t, simulate(t, threeNodes, shipped(t, "partition"), strictly), "no-gaps", reports.Fail, "handover-gap")
	expectVerdict(t, simulate(t, threeNodes, shipped(t, "any-node"), strictly), "any-node", reports.Fail, "not-forwarded")

	better := threeNodes
	better.Defect = func(b *behaviour.Behaviour) { b.Cluster.ForwardsV2 = true }
	run := simulate(t, better, shipped(t, "any-node"), strictly)
	expectVerdict(t, run, "any-node", reports.Pass, "")
	expectVerdict(t, run, "no-gaps", reports.Pass, "")
}

func TestLocks(t *testing.T) {
	t.Parallel()
	servers := inprocess.Options{Nodes: 3, Line: "3.0"}
	expectVerdict(t, simulate(t, servers, shipped(t, "locks")), "locks", reports.Pass, "")
	servers.Defect = func(b *behaviour.Behaviour) { b.Cluster.NeedsMajority = false }
	expectVerdict(t, simulate(t, servers, shipped(t, "locks")), "locks", reports.Fail, "two-holders")
}

// wrongChecksum is a connection to a server that disagrees with its clients about the checksum of the content "a".
type wrongChecksum struct{ net.Conn }

func (c wrongChecksum) Write(b []byte) (int, error) {
	return c.Conn.Write(bytes.ReplaceAll(b, []byte("0cc175b9"), []byte("cc175b90")))
}

func TestAWrongChecksumIsANotificationLoop(t *testing.T) {
	t.Parallel()
	run := simulate(t, threeNodes, shipped(t, "unusual-content"), func(o *chaos.Options) {
		node := o.Cluster.Nodes()[2]
		dial := node.Dial
		node.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := dial(ctx, address)
			return wrongChecksum{conn}, err
		}
	})
	expectVerdict(t, run, "no-notification-loop", reports.Fail, "loop")
}
