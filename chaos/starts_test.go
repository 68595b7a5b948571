package chaos_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// hanging is a cluster whose killed nodes do not come back from their first starts.
type hanging struct {
	cluster.Cluster
	failedStarts int
	hang         cluster.Hang
	// start ends the first kill.
	start cluster.Undo
}

func (c *hanging) Inject(ctx context.Context, f cluster.Fault) (_ cluster.Undo, err error) {
	if c.start == nil {
		c.start, err = c.Cluster.Inject(ctx, f)
	}

	return func(ctx context.Context) (cluster.Effect, error) {
		c.failedStarts--
		if c.failedStarts >= 0 {
			return "the node was killed", nil
		}
		return c.start(ctx)
	}, err
}

func (c *hanging) FindHang(context.Context, int) cluster.Hang { return c.hang }

func TestANodeWithAKnownHangFailsOneCheckAndStartsAgain(t *testing.T) {
	for name, row := range map[string]struct {
		cluster hanging
		code    string
	}{
		"a deadlock":                  {hanging{failedStarts: 1, hang: cluster.Deadlock}, invariant.DeadlockInStart},
		"two deadlocks":               {hanging{failedStarts: 2, hang: cluster.Deadlock}, invariant.DeadlockInStart},
		"a deadlock at each start":    {hanging{failedStarts: 3, hang: cluster.Deadlock}, "unavailable"},
		"a lost wakeup":               {hanging{failedStarts: 1, hang: cluster.LostWakeup}, invariant.LostWakeupInStart},
		"a lost wakeup at each start": {hanging{failedStarts: 3, hang: cluster.LostWakeup}, "unavailable"},
		"another cause":               {hanging{failedStarts: 1}, "unavailable"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, shipped(t, "kill"), func(o *chaos.Options) {
				row.cluster.Cluster = o.Cluster
				o.Cluster = &row.cluster
				o.Wait = 2 * time.Minute
			})

			expectVerdict(t, run, "availability", reports.Fail, row.code)
			if row.code == "unavailable" {
				titles := lists.Distinct(run.Problems(), func(p reports.Problem) string { return p.Title })
				NewWithT(t).Expect(titles).To(HaveExactElements(HaveSuffix(", a node does not come back")))
				NewWithT(t).Expect(run.Problems()[0].Checks[0].Reason).To(MatchRegexp(`^node \d has not come back: `))
				return
			}
			NewWithT(t).Expect(run.Checks).NotTo(ContainElement(HaveField("Verdict", reports.Inconclusive)))
			expectVerdict(t, run, "members", reports.Pass, "")
		})
	}
}

// ending is a cluster whose killed node ends in its first starts.
type ending struct {
	hanging
	status string
	killed []int
}

func (c *ending) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	c.killed = f.Nodes
	return c.hanging.Inject(ctx, f)
}

func (c *ending) Ended(_ context.Context, node int) string {
	if c.failedStarts >= 0 && slices.Contains(c.killed, node) {
		return c.status
	}
	return ""
}

func (*ending) Usage(context.Context, int) cluster.Usage { return cluster.Usage{} }

func TestANodeThatHasMissedAnElectionFailsOneCheckAndStartsAgain(t *testing.T) {
	const noLeader = "The Raft Group [nacos_config] did not find the Leader node"

	for name, row := range map[string]struct {
		status       string
		failedStarts int
		code         string
	}{
		"once":          {noLeader, 1, invariant.NoLeaderInStart},
		"twice":         {noLeader, 2, invariant.NoLeaderInStart},
		"three times":   {noLeader, 3, "unavailable"},
		"another cause": {"FileNotFoundException", 1, "unavailable"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, shipped(t, "kill"), func(o *chaos.Options) {
				o.Cluster = &ending{hanging: hanging{Cluster: o.Cluster, failedStarts: row.failedStarts}, status: row.status}
			})

			expectVerdict(t, run, "availability", reports.Fail, row.code)
			if row.code == invariant.NoLeaderInStart {
				NewWithT(t).Expect(run.Checks).NotTo(ContainElement(HaveField("Verdict", reports.Inconclusive)))
				expectVerdict(t, run, "members", reports.Pass, "")
			}
		})
	}
}

func TestANodeInADeadlockIsAskedForARaftSnapshotThroughAnotherNode(t *testing.T) {
	t.Parallel()

	var requests atomic.Int32
	simulate(t, filteringSnapshots(&requests, nil), shipped(t, "kill"), func(o *chaos.Options) {
		o.Cluster = &hanging{Cluster: o.Cluster, failedStarts: 1, hang: cluster.Deadlock}
	})

	NewWithT(t).Expect(requests.Load()).To(BeEquivalentTo(1))
}
