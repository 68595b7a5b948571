//go:build unix

package processes

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/wire"
)

// setUp gives a test its own directories, and expects that it leaves no temporary files.
func setUp(t *testing.T) *WithT {
	g := NewWithT(t)
	g.SetDefaultEventuallyTimeout(time.Minute)
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "TMPDIR"} {
		t.Setenv(name, t.TempDir())
	}
	t.Cleanup(func() { g.Expect(os.ReadDir(os.TempDir())).To(BeEmpty()) })
	return g
}

// forFaults returns the options of a cluster whose nodes run a shell command.
func forFaults(nodes int, command string) Options {
	return Options{Options: launch.Options{Nodes: nodes, ForFaults: true}, Program: process.Shell(command)}
}

type testCluster struct {
	cluster.Cluster
	g *WithT
}

func startCluster(t *testing.T, g *WithT, o Options) testCluster {
	c, err := Start(t.Context(), o)
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { g.Expect(c.Close()).To(Succeed()) })
	return testCluster{c, g}
}

// ask returns a function that calls a route of runNode, and returns the answer or the error.
func (c testCluster) ask(node int, path, argument string) func() string {
	return func() string {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		client := wire.NewHTTPClient(c.Nodes()[node].HTTPOptions())
		defer client.Close()
		x := client.Do(ctx, wire.HTTPRequest{Method: http.MethodGet, Path: path, Query: url.Values{"a": {argument}}})
		return x.Body + x.Err
	}
}

// noError is the answer of a node that did what it was asked.
const noError = "<nil>"

// during runs check while node 0 has the fault.
func (c testCluster) during(f cluster.Fault, check func()) (string, error) {
	f.Nodes = []int{0}
	undo, err := c.Inject(context.Background(), f)
	c.g.Expect(err).To(Succeed())
	check()
	effect, err := undo(context.Background())
	return string(effect), err
}

func TestFaultsOfNodes(t *testing.T) {
	g := setUp(t)
	logs := t.TempDir()
	o := forFaults(2, nodeCommand("old", "127.0.0.1"))
	o.Upgrades = []*process.Program{process.Shell(nodeCommand("new", "127.0.0.1") + " &")}
	o.LogDir = logs
	c := startCluster(t, g, o)
	g.Eventually(c.ask(0, "/write", "a")).Should(Equal(noError))
	for _, step := range []struct {
		kind                  cluster.Kind
		effect, version, data string
	}{
		{cluster.Kill, "was killed", "old", "written"},
		{cluster.Stop, "shut down", "old", "written"},
		{cluster.Upgrade, "shut down", "new", "written"},
		{cluster.Pause, "was paused", "new", "written"},
		{cluster.Erase, "was killed and lost its data", "new", ""},
	} {
		g.Expect(c.during(cluster.Fault{Kind: step.kind}, func() {
			g.Eventually(c.ask(0, "/version", "")).ShouldNot(BeElementOf("old", "new"))
			g.Eventually(c.ask(1, "/version", "")).Should(Equal("old"))
		})).To(BeEquivalentTo("node 0 " + step.effect))
		g.Eventually(c.ask(0, "/version", "")).Should(Equal(step.version))
		g.Eventually(c.ask(0, "/read", "a")).Should(Equal(step.data))
	}
	g.Expect(os.ReadFile(logs + "/node-0.log")).To(BeEquivalentTo("shutting down\nshutting down\n"))
	g.Expect(c.CanInject(cluster.Fault{Kind: cluster.Delay, Nodes: []int{0}})).To(MatchError(ContainSubstring("need {host}")))
}

func TestAnUpgradeRemovesOnlyTheUnreadableFiles(t *testing.T) {
	g := setUp(t)
	o := forFaults(1, nodeCommand("old", "127.0.0.1"))
	next := process.Shell(nodeCommand("new", "127.0.0.1"))
	next.Unreadable = "*.log"
	o.Upgrades = []*process.Program{next}
	c := startCluster(t, g, o)
	c.ask(0, "/write", "raft.log")()
	c.ask(0, "/write", "snapshot")()

	c.during(cluster.Fault{Kind: cluster.Upgrade}, func() {})
	g.Eventually(c.ask(0, "/version", "")).Should(Equal("new"))
	g.Expect(c.ask(0, "/read", "raft.log")()).To(BeEmpty())
	g.Expect(c.ask(0, "/read", "snapshot")()).To(Equal("written"))

	// A restart of the new version keeps its own files.
	c.ask(0, "/write", "raft.log")()
	c.during(cluster.Fault{Kind: cluster.Stop}, func() {})
	g.Eventually(c.ask(0, "/read", "raft.log")).Should(Equal("written"))
}

func TestNodeThatEndsAtTheStart(t *testing.T) {
	setUp(t).Expect(Start(t.Context(), forFaults(2, ": {port} {members}; sleep 600 & echo no java; exit {node}"))).Error().
		To(MatchError("expected node 1 to run a server, it ended (exit status 1); its output ends with: no java"))
}

func TestOnlyATakenPortStartsANodeAgain(t *testing.T) {
	g := setUp(t)
	starts := 0
	counted := func(command string, takesFirstPort bool) Options {
		starts = 0
		program := process.Shell(command)
		original := program.Command
		program.Command = func(p process.Place) (supervisor.Command, error) {
			starts++
			if takesFirstPort && starts == 1 {
				other, err := net.Listen("tcp", p.Address.String())
				g.Expect(err).To(Succeed())
				t.Cleanup(func() { other.Close() })
			}
			return original(p)
		}
		return Options{Options: launch.Options{Nodes: 1}, Program: program}
	}

	c := startCluster(t, g, counted(nodeCommand("old", "127.0.0.1"), true))
	g.Eventually(c.ask(0, "/version", "")).Should(Equal("old"))
	g.Expect(starts).To(Equal(2))

	g.Expect(Start(t.Context(), counted("false {port}", false))).Error().To(MatchError(ContainSubstring("exit status 1")))
	g.Expect(starts).To(Equal(1))
}
