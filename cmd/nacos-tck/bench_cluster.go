package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/process"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// checkNodes returns an error if the servers of the flags cannot be the cluster of a scenario.
func (f *benchFlags) checkNodes(s *scenario.Scenario) error {
	switch {
	case f.nodes > 0 && f.target.url != "":
		return exit.Usage("--nodes: expected it only for a cluster that the tool starts: list the nodes of your own in --target")
	case s.Nodes == 0 && strings.Contains(f.target.process, "{members}"):
		return exit.Usage("--nodes: expected the number of nodes for a command with {members}")
	case !s.KillsNode():
		return nil
	case f.target.url != "" || s.Nodes < 3:
		return exit.Usage("%s: %w: use --nodes and --process", s.Name, operation.ErrNoCluster)
	case f.target.process != "" && !strings.Contains(f.target.process, "{data}"):
		return exit.Usage("--process: expected {data} where the data directory belongs, because %s empties it", s.Name)
	}
	return nil
}

// startServers runs the command of a server, or of each node of a cluster.
func (f *benchFlags) startServers(ctx context.Context, server targetFlags, nodes int, diagnostics io.Writer) (fixtures.Source, error) {
	if nodes == 0 {
		defer func() { f.target.output = server.output }()
		return server.start(ctx, nil, f.out, diagnostics)
	}
	notify := func(text string) { fmt.Fprintln(diagnostics, plaintext.Line(text)) }
	started, err := checked(ctx, process.Start, process.Options{
		Command: strings.ReplaceAll(server.process, "{host}", "127.0.0.1"), // or else all packets would pass through this process
		Nodes:   nodes, Address: server.address(), Wait: server.wait, LogDir: f.out, Notify: notify,
	}, func() { notify("starting the nodes") })
	if err != nil {
		return nil, err
	}
	if nodes > 1 && !awaitMembers(ctx, server.address(), started.Nodes()) && ctx.Err() == nil {
		notify("not all nodes list the others as healthy members; testing anyway")
	}
	if runtime.GOOS == "linux" {
		f.cost.meter = cmp.Or(f.cost.meter, meter.Supervised(os.Getpid()))
	}
	for _, node := range started.Nodes() {
		node.Dial = nil // bench takes a server with a dialer for one in this process
	}
	target := *started.Nodes()[0]
	target.Name, target.Nodes, target.Undo = server.process, started.Nodes(), nil
	return benchCluster{fixtures.NewRemote(&target), started}, nil
}

// awaitMembers reports whether all nodes know each other in time. Until then they disagree on who owns an instance, and Nacos 1.x
// loses registrations.
func awaitMembers(ctx context.Context, address fixtures.Address, nodes []*fixtures.Target) bool {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for _, node := range nodes {
		address.URL = node.HTTP
		for node.Cluster == nil || len(node.Cluster.Members) < len(nodes) {
			select {
			case <-time.After(250 * time.Millisecond):
			case <-ctx.Done():
				return false
			}
			if again, err := fixtures.ConnectWithin(ctx, 0, address); err == nil {
				node.Cluster = again.Target().Cluster
			}
		}
	}
	return true
}

// benchCluster is a fixtures.Source and an operation.Cluster.
type benchCluster struct {
	*fixtures.Remote
	nodes cluster.Cluster
}

func (c benchCluster) IsDisposable() bool { return true }
func (c benchCluster) Close() error       { return c.nodes.Close() }

func (c benchCluster) RestartEmpty(ctx context.Context, node int) error {
	start, err := c.nodes.Inject(ctx, cluster.Fault{Kind: cluster.Erase, Nodes: []int{node}})
	if err == nil {
		_, err = start(ctx)
	}
	return err
}
