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
	"github.com/nacos-tck/nacos-tck/reports"
)

// deadlocking is a cluster whose killed nodes do not come back from their first starts.
type deadlocking struct {
	cluster.Cluster
	failedStarts  int
	showsDeadlock bool
	// start ends the first kill.
	start cluster.Undo
}

func (c *deadlocking) Inject(ctx context.Context, f cluster.Fault) (_ cluster.Undo, err error) {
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

func (c *deadlocking) IsDeadlocked(context.Context, int) bool { return c.showsDeadlock }

func TestANodeInADeadlockFailsOneCheckAndStartsAgain(t *testing.T) {
	for name, row := range map[string]struct {
		cluster deadlocking
		code    string
	}{
		"a deadlock":               {deadlocking{failedStarts: 1, showsDeadlock: true}, invariant.DeadlockInStart},
		"two deadlocks":            {deadlocking{failedStarts: 2, showsDeadlock: true}, invariant.DeadlockInStart},
		"a deadlock at each start": {deadlocking{failedStarts: 3, showsDeadlock: true}, "unavailable"},
		"another cause":            {deadlocking{failedStarts: 1}, "unavailable"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, shipped(t, "kill"), func(o *chaos.Options) {
				row.cluster.Cluster = o.Cluster
				o.Cluster = &row.cluster
				o.Wait = 2 * time.Minute
			})

			expectVerdict(t, run, "availability", reports.Fail, row.code)
			if row.code == invariant.DeadlockInStart {
				NewWithT(t).Expect(run.Checks).NotTo(ContainElement(HaveField("Verdict", reports.Inconclusive)))
				expectVerdict(t, run, "members", reports.Pass, "")
			}
		})
	}
}

// ending is a cluster whose killed node ends in its first starts.
type ending struct {
	deadlocking
	status string
	killed []int
}

func (c *ending) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	c.killed = f.Nodes
	return c.deadlocking.Inject(ctx, f)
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
				o.Cluster = &ending{deadlocking: deadlocking{Cluster: o.Cluster, failedStarts: row.failedStarts}, status: row.status}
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
		o.Cluster = &deadlocking{Cluster: o.Cluster, failedStarts: 1, showsDeadlock: true}
	})

	NewWithT(t).Expect(requests.Load()).To(BeEquivalentTo(1))
}
