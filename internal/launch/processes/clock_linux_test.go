package processes

import (
	"context"
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// startWithClocks starts a cluster whose nodes have libfaketime.
func startWithClocks(t *testing.T, g *WithT, nodes int, command string) testCluster {
	t.Helper()
	if _, err := findLibfaketime(); err != nil {
		testenv.Missing(t, "libfaketime")
	}
	if !allowsNamespaces() {
		testenv.Missing(t, "root or user namespaces")
	}
	o := forFaults(nodes, command)
	o.ClockJumps = true
	return startCluster(t, g, o)
}

// minutesAhead returns a function that reads the wall clock of a node in testdata/clock_node.py.
func (c testCluster) minutesAhead(node int) func() (float64, error) {
	return func() (float64, error) {
		seconds, err := strconv.ParseInt(c.ask(node, "/time", "")(), 10, 64)
		return time.Until(time.Unix(seconds, 0)).Round(time.Minute).Minutes(), err
	}
}

// The node is a Python program, which asks the C library for the time as Java does.
func TestClockJump(t *testing.T) {
	python := testenv.Program(t, "/usr/bin/python3", "python3")
	g := setUp(t)
	c := startWithClocks(t, g, 2, plaintext.ShellWord(python)+" testdata/clock_node.py {host} {port}")
	for _, by := range []time.Duration{10 * time.Minute, -time.Hour} {
		effect, err := c.during(cluster.Fault{Kind: cluster.ClockJump, By: by}, func() {
			g.Eventually(c.minutesAhead(0)).Should(Equal(by.Minutes()))
			g.Eventually(c.minutesAhead(1)).Should(BeZero())
		})
		g.Expect(effect, err).To(HavePrefix("node 0 answered with a clock that was off by "))
		g.Eventually(c.minutesAhead(0)).Should(BeZero())
	}
}

// A run must not count a fault that the node has not noticed.
func TestClockJumpHasNoEffectOnGoPrograms(t *testing.T) {
	g := setUp(t)
	c := startWithClocks(t, g, 1, nodeCommand("old", "{host}"))
	undo, err := c.Inject(t.Context(), cluster.Fault{Kind: cluster.ClockJump, Nodes: []int{0}, By: time.Hour})
	g.Expect(err).To(Succeed())
	g.Expect(undo(context.Background())).To(BeEmpty())
}

func TestClockJumpMustBePrepared(t *testing.T) {
	if !allowsNamespaces() {
		testenv.Missing(t, "root or user namespaces")
	}
	g := setUp(t)
	c := startCluster(t, g, forFaults(1, nodeCommand("old", "{host}")))
	g.Expect(c.CanInject(cluster.Fault{Kind: cluster.ClockJump, Nodes: []int{0}, By: time.Hour})).
		To(MatchError("the nodes were started without libfaketime"))
}
