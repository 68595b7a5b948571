package watch_test

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// rehearsed is a cluster in which a restart can do damage.
type rehearsed struct {
	*inprocess.Cluster
	// lacks are the faults that it cannot have.
	lacks []cluster.Kind
	// whileStopped may be nil.
	whileStopped func(servers *refserver.Cluster, nodes []int) error
	// then is the version of a second step, or "".
	then   string
	faults []string
	// throughProxy may be nil. It changes what the run gets of the nodes.
	throughProxy func(context.Context, []*fixtures.Target) []*fixtures.Target
	nodes        []*fixtures.Target
}

func (c *rehearsed) Nodes() []*fixtures.Target {
	if c.nodes != nil {
		return c.nodes
	}
	return c.Cluster.Nodes()
}

func (c *rehearsed) CanInject(f cluster.Fault) error {
	if slices.Contains(c.lacks, f.Kind) {
		return errors.New("not on this system")
	}
	return c.Cluster.CanInject(f)
}

func (c *rehearsed) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	c.faults = append(c.faults, f.String())
	undo, err := c.Cluster.Inject(ctx, f)
	if err == nil && f.Kind == cluster.Stop && c.whileStopped != nil {
		err = c.whileStopped(c.Servers(), f.Nodes)
	}
	return undo, err
}

// rehearse returns the result, and the virtual time that the rehearsal has taken.
func (c *rehearsed) rehearse(t *testing.T, servers inprocess.Options) (run *reports.Run, length time.Duration) {
	data, err := seed.Parse("data.yaml", []byte(ownData), nil)
	NewWithT(t).Expect(err).To(Succeed())

	inprocess.InVirtualTime(func() {
		ctx := context.WithoutCancel(t.Context())
		c.Cluster, err = inprocess.Start(ctx, servers)
		if err != nil {
			return
		}
		defer c.Close()

		if c.throughProxy != nil {
			proxies, stop := context.WithCancel(ctx)
			defer stop()
			c.nodes = c.throughProxy(proxies, c.Cluster.Nodes())
		}

		o := chaos.Options{Cluster: c, Period: chaos.ExplorePeriod, Wait: time.Minute, Path: []cluster.UpgradeStep{{Version: servers.Upgrade}}}
		o.Watcher = watch.Watcher{}
		if c.then != "" {
			o.Path = append(o.Path, cluster.UpgradeStep{Version: c.then, Rollback: c.then == servers.Line})
		}
		o.Scenarios = append(o.Scenarios, chaos.Rehearsal(len(o.Path)))
		o.Tiers = []string{"core", "complete"}
		o.Header.Kind = reports.UpgradeRun

		began := time.Now()
		err = c.Servers().Node(0).Apply(data)
		if err == nil {
			run, err = chaos.Run(ctx, o)
		}
		length = time.Since(began)
	})

	NewWithT(t).Expect(err).To(Succeed())
	return run, length
}

func TestARehearsalRestartsEachNodeAndThenAll(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)
	c := &rehearsed{}

	run, _ := c.rehearse(t, inprocess.Options{Nodes: 3, Line: "1.4", Upgrade: "2.0"})

	g.Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
	g.Expect(c.faults[3:]).To(Equal([]string{"stop of node 0", "stop of node 1", "stop of node 2", "stop of nodes 0, 1, 2"}))
	g.Expect(inOneLine(run)).To(ContainSubstring("1.4.8 → 2.0.4, 3 of 3 nodes."))
	g.Expect(inOneLine(run)).To(ContainSubstring("restarted one by one and then all together"))
	g.Expect(inOneLine(run)).NotTo(Or(ContainSubstring("Some writes have failed"), ContainSubstring("The repair of")))
}

func TestTheNodesOf20StartTogetherBeforeARollback(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := &rehearsed{then: "1.4"}
	c.whileStopped = func(*refserver.Cluster, []int) error { return c.SetUpgrade(c.then, nil) }

	c.rehearse(t, inprocess.Options{Nodes: 3, Line: "1.4", Upgrade: "2.0"})

	NewWithT(t).Expect(c.faults[3:7]).To(HaveExactElements("stop of node 0", "stop of node 1", "stop of node 2", "stop of nodes 0, 1, 2"))
}

func TestTheNodesOf20NeverStartTogetherOnTheWayToALaterVersion(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)
	c := &rehearsed{then: "2.5"}
	c.whileStopped = func(*refserver.Cluster, []int) error { return c.SetUpgrade(c.then, nil) }

	run, _ := c.rehearse(t, inprocess.Options{Nodes: 3, Line: "1.4", Upgrade: "2.0"})

	oneByOne := []string{"upgrade of node 0", "upgrade of node 1", "upgrade of node 2", "stop of node 0", "stop of node 1", "stop of node 2"}
	g.Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
	g.Expect(c.faults).To(Equal(slices.Concat(oneByOne, oneByOne, []string{"stop of nodes 0, 1, 2"})))
	g.Expect(inOneLine(run)).To(ContainSubstring("Never start all nodes of this version together"))
}

func TestRestartsAddLessThanAThirdToARehearsal(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)
	server := inprocess.Options{Nodes: 1, Line: "2.2", Upgrade: "2.5"}
	killed := &rehearsed{lacks: []cluster.Kind{cluster.Stop}}
	neverRestarted := &rehearsed{lacks: []cluster.Kind{cluster.Stop, cluster.Kill}}

	_, with := killed.rehearse(t, server)
	run, without := neverRestarted.rehearse(t, server)

	g.Expect(killed.faults).To(Equal([]string{"upgrade of node 0", "kill of node 0"}))
	g.Expect(with).To(BeNumerically("<", without*4/3))
	g.Expect(inOneLine(run)).To(ContainSubstring("Not shown: whether the servers survive a restart."))
}

func TestDamageThatShowsOnlyAtARestartFailsARehearsal(t *testing.T) {
	testenv.Long(t)
	cases := []struct {
		name            string
		nodes           int
		whileStopped    func(servers *refserver.Cluster, nodes []int) error
		invariant, code string
		says            string
	}{
		{
			name: "the data is kept only in memory", nodes: 1,
			whileStopped: func(servers *refserver.Cluster, _ []int) error { return servers.Erase(0) },
			invariant:    "own-data", code: "lost", says: "after the restarts of 2.5.1: missing",
		},
		{
			name: "a node no longer serves naming", nodes: 1,
			whileStopped: func(servers *refserver.Cluster, _ []int) error {
				return servers.Replace(0, failing(http.StatusServiceUnavailable, "/ns/"))
			},
			invariant: "client-apis", code: "closed", says: "after the restarts of 2.5.1",
		},
		{
			name: "only the restart of all nodes loses data", nodes: 3,
			whileStopped: func(servers *refserver.Cluster, nodes []int) error {
				if len(nodes) == 1 {
					return nil
				}
				return errors.Join(servers.Erase(0), servers.Erase(1), servers.Erase(2))
			},
			invariant: "own-data", code: "lost", says: "Lost: 2 of 2 persistent instances",
		},
	}

	for _, c := range testenv.Some(t, cases, 1) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			damaged := &rehearsed{whileStopped: c.whileStopped}

			run, _ := damaged.rehearse(t, inprocess.Options{Nodes: c.nodes, Line: "2.2", Upgrade: "2.5"})

			expectVerdict(t, run, c.invariant, reports.Fail, c.code)
			NewWithT(t).Expect(inOneLine(run)).To(ContainSubstring(c.says))
		})
	}
}

func TestARehearsalNoticesThatAnUpdateOnTheNewVersionIsLost(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	name := "tck-operator-" + redact.TestID(0)
	updatedOnNewVersion := api.Instance{Service: api.Service{Namespace: name, Group: name, Name: name}, IP: "127.61.2.4", Port: 9}

	c := &rehearsed{}
	c.whileStopped = func(_ *refserver.Cluster, nodes []int) error {
		if slices.Equal(nodes, []int{2}) {
			enable := api.V1.Update(updatedOnNewVersion.With("ephemeral", "false").With("enabled", "true"))
			ctx := context.WithoutCancel(t.Context())

			// The node that has stopped may have been the leader.
			var a api.Answer
			poll.Until(ctx, time.Minute, time.Second, func() bool {
				a = api.HTTPAnswer(c.Nodes()[0].HTTPOptions().Send(ctx, enable.HTTPRequest, time.Minute))
				return a.Acknowledged()
			})
			if !a.Acknowledged() {
				t.Errorf("the update has failed: %+v", a)
			}
		}
		return nil
	}
	run, _ := c.rehearse(t, inprocess.Options{Nodes: 3, Line: "2.2", Upgrade: "2.5"})

	expectVerdict(t, run, "own-data", reports.Fail, "changed")
	NewWithT(t).Expect(run.Upgrade.Next[0].Text).To(ContainSubstring("update-hidden-after-restart"))
}

func TestANodeThatHangsWithEmbeddedStorageIsStartedAgain(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)
	c := &rehearsed{whileStopped: func(servers *refserver.Cluster, nodes []int) error {
		if len(nodes) > 1 {
			return servers.Replace(1, failing(http.StatusServiceUnavailable, "/ns/"))
		}
		return servers.Replace(nodes[0], failing(http.StatusServiceUnavailable, "no request has this text"))
	}}

	run, _ := c.rehearse(t, inprocess.Options{Nodes: 3, Line: "2.2", Upgrade: "2.5"})

	g.Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
	g.Expect(inOneLine(run)).To(ContainSubstring("Node 1 hung when all nodes started together"))
}

func TestAWatchedUpgradeSaysThatItShowsNoRestart(t *testing.T) {
	expectSuccesses(t, []upgradeCase{
		{name: "from 2.0 to 2.5", from: "2.0", script: func(s *site) { s.upgrade("2.5") }, says: "Compaction number"},
		{name: "any path", from: "2.2", script: upgradeAnd(), says: "Not shown: whether the servers survive a restart. Some damage"},
		{name: "from 1.4.8 to 2.0", from: "1.4", nodes: 3, script: func(s *site) { s.upgrade("2.0") }, says: "Unknown Footer version"},
	})
}
