package bench_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// cluster has three reference servers in virtual time.
type cluster struct {
	*fixtures.Remote
	servers   *embedded.Cluster
	restarted func(*refserver.Server)
}

func startCluster(t *testing.T, more ...refserver.Option) *cluster {
	t.Helper()
	network := &memnet.Network{}
	options := embedded.Options{Line: "2.5", Options: append(more, refserver.WithMemoryNetwork(network))}
	servers, err := embedded.StartCluster(t.Context(), 3, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { servers.Close() })
	for _, node := range servers.Targets {
		node.Dial = network.Dial
	}
	target := *servers.Targets[0]
	target.Nodes = servers.Targets
	return &cluster{Remote: fixtures.NewRemote(&target), servers: servers}
}

func (c *cluster) RestartEmpty(ctx context.Context, node int) error {
	defer c.restarted(c.servers.Node(node))
	return errors.Join(c.servers.Kill(node), c.servers.Erase(node), c.servers.Start(ctx, node))
}

func (c *cluster) run(t *testing.T, s *scenario.Scenario) *result.Run {
	t.Helper()
	r, err := bench.Run(t.Context(), bench.Options{Scenario: s, Source: c})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestClientsOfCluster: the load begins when all nodes have the data, and goes to all of them or to the first.
func TestClientsOfCluster(t *testing.T) {
	s := parse(t, "description: x\nrate: 100\nduration: 1s\nservices: 4\ninstances: 1\n"+
		"operations:\n- {send: query, over: http}\n- {send: query, over: grpc}\n")
	for _, s.OneNode = range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			c := startCluster(t)
			if r := c.run(t, s); r.Total.OK != 100 || r.Load.Nodes != 3 || r.Load.OneNode != s.OneNode {
				t.Errorf("expected 100 answers of 3 nodes, found %+v %+v", r.Total, r.Load)
			}
			for _, query := range []string{"GET /nacos/v1/ns/instance/list", "ServiceQueryRequest"} {
				if n := c.servers.Node(2).RequestCount(query); s.OneNode != (n == 0) {
					t.Errorf("one node %v: found %s %d times at the last node", s.OneNode, query, n)
				}
			}
		})
	}
}

// TestBoot: a node has booted when it answers queries, and is in sync when it also has the configurations.
func TestBoot(t *testing.T) {
	const late = 11 * time.Second // more than the default timeout
	for _, c := range []struct {
		operation, refused string
		waits              bool
	}{{"boot", "ServiceQueryRequest", true}, {"boot", "ConfigQueryRequest", false}, {"boot-and-sync", "ConfigQueryRequest", true}} {
		s := parse(t, "description: x\nrate: 1\nduration: 1s\ntimeout: 2m\nservices: 1\ninstances: 2\n"+
			"operations:\n- {over: grpc, send: "+c.operation+"}")
		synctest.Test(t, func(t *testing.T) {
			servers := startCluster(t)
			var ready time.Time
			servers.restarted = func(node *refserver.Server) {
				ready = time.Now().Add(late)
				isEarly := func(r refserver.Request) bool { return r.Operation == c.refused && time.Now().Before(ready) }
				node.FailNext(1_000_000, isEarly, refserver.Failure{Status: 503})
			}
			if r := servers.run(t, s); r.Total.OK != 1 || r.Stop != nil || time.Now().Before(ready) == c.waits {
				t.Errorf("%+v: found %+v %+v", c, r.Total, r.Stop)
			}
		})
	}
}

func TestPreparationRepeatsRefusedConfigurations(t *testing.T) {
	s := parse(t, "description: x\nrate: 5\nduration: 1s\nservices: 4\ninstances: 1\noperations: [{send: get-config, over: grpc}]")
	synctest.Test(t, func(t *testing.T) {
		c := startCluster(t)
		isPublication := func(r refserver.Request) bool { return r.Operation == "ConfigPublishRequest" }
		c.servers.Node(0).FailNext(2, isPublication, refserver.Failure{Status: 500})
		if r := c.run(t, s); r.Total.OK != 5 {
			t.Errorf("expected 5 configurations, found %+v", r.Total)
		}
	})
}

// TestReadBackInCluster: each write goes to one node and is read at another, which learns of it later.
func TestReadBackInCluster(t *testing.T) {
	s := parse(t, "description: x\nrate: 10\nduration: 7s\nservices: 4\ninstances: 1\noperations:\n"+
		"- {send: query, over: http}\n- {send: register, over: grpc}\n- {send: churn-persistent, over: http}\n- {send: get-config, over: grpc}\n")
	synctest.Test(t, func(t *testing.T) {
		r := startCluster(t).run(t, s)
		if len(r.ReadBack) != 4 || r.Verdict.Value != result.Valid {
			t.Fatalf("expected four kinds of writes and a valid result, found %v and %+v", r.ReadBack, r.Verdict)
		}
		for _, b := range r.ReadBack {
			if b.Visible < 3 || b.Late+b.Lost+b.Unknown > 0 {
				t.Errorf("expected a creation, a change and a removal in time, found %+v", b)
			}
		}
	})
}

// TestFailover: the clients of the last node move each time, and the wait for that node is not part of the latency.
func TestFailover(t *testing.T) {
	const start = 20 * time.Second
	s := parse(t, "description: x\nworkers: 1\nduration: 30s\ntimeout: 2m\nservices: 3\ninstances: 2\nconnections: 6\n"+
		"operations: [{send: failover, over: grpc}]")
	synctest.Test(t, func(t *testing.T) {
		servers := startCluster(t)
		servers.restarted = func(node *refserver.Server) {
			ready := time.Now().Add(start)
			isEarly := func(r refserver.Request) bool { return r.Protocol == refserver.GRPC && time.Now().Before(ready) }
			node.FailNext(1_000_000, isEarly, refserver.Failure{})
		}
		r := servers.run(t, s)
		if r.Total.OK != 3 || r.Total.Failed > 0 || r.Total.Response.Max > 1000*start.Seconds()/2 {
			t.Errorf("expected three short failovers, found %+v", r.Total)
		}
		if moves := 2 * (2*r.Total.OK - 1); r.Reconnections != moves {
			t.Errorf("expected two clients to leave and return, %d times in all, found %d", moves, r.Reconnections)
		}
	})
}
