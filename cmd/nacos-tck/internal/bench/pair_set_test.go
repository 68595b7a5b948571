package bench

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

func TestBothServersOrNeitherAreLimitedToC1(t *testing.T) {
	release := target.Spec{Dist: "nacos.zip"}
	withC2 := target.Spec{Dist: "nacos.zip", JVMOptions: []string{"-XX:TieredStopAtLevel=4"}}
	running := target.Spec{}.With("http://127.0.0.1:8848")

	for name, c := range map[string]struct {
		a, b      target.Spec
		isLimited bool
	}{
		"two distributions":        {release, release, true},
		"a running first server":   {running, release, false},
		"a running second server":  {release, running, false},
		"the compiler of the user": {withC2, withC2, false},
	} {
		g := NewWithT(t)

		g.Expect(limitToC1(&c.a, &c.b)).To(Equal(c.isLimited), name)

		for _, server := range []target.Spec{c.a, c.b} {
			g.Expect(slices.Contains(server.JVMOptions, "-XX:TieredStopAtLevel=1")).To(Equal(c.isLimited), name)
		}
	}
}

func TestOnlyTheSecondServerGetsItsSettings(t *testing.T) {
	g := NewWithT(t)
	a := target.Spec{Dist: "nacos.zip", Properties: []string{"both=1"}}
	a.User = "nacos"
	b := a

	g.Expect(secondSettings{login: true, properties: []string{"own=1"}}.apply(&a, &b)).To(Succeed())
	g.Expect(append(a.Properties, a.User)).To(Equal([]string{"both=1", ""}))
	g.Expect(append(b.Properties, b.User)).To(Equal([]string{"both=1", "own=1", "nacos"}))
	g.Expect(secondSettings{properties: []string{"own"}}.apply(&a, &b)).To(MatchError(HavePrefix("--b-property: expected name=value")))

	running := target.Spec{}.With("http://127.0.0.1:8848")
	g.Expect(secondSettings{login: true}.apply(&a, &running)).To(MatchError(ContainSubstring("add --user")))
	g.Expect(secondSettings{jvmOptions: []string{"-Xmx1g"}}.apply(&a, &running)).To(MatchError(ContainSubstring("expected a distribution")))
}

var (
	startedServer = target.Spec{Dist: "nacos.zip"}
	runningServer = target.Spec{}.With("http://127.0.0.1:1")
)

func TestByDefaultOnlyStartedServersGetTheSearchForLeaks(t *testing.T) {
	g := NewWithT(t)
	c := newPair()

	g.Expect(searchesForLeaks(c, startedServer, startedServer, false)).To(BeTrue())
	g.Expect(searchesForLeaks(c, startedServer, runningServer, false)).To(BeFalse())
	g.Expect(searchesForLeaks(c, runningServer, startedServer, false)).To(BeFalse())

	g.Expect(c.ParseFlags([]string{"--leaks"})).To(Succeed())
	g.Expect(searchesForLeaks(c, runningServer, runningServer, true)).To(BeTrue())
	g.Expect(searchesForLeaks(c, startedServer, startedServer, false)).To(BeFalse())
}

func TestASingleProcessBelongsToTheRunningServer(t *testing.T) {
	g := NewWithT(t)

	g.Expect(processesOfPair([]int{7}, runningServer, startedServer)).To(Equal([2]int{7, 0}))
	g.Expect(processesOfPair([]int{7}, startedServer, runningServer)).To(Equal([2]int{0, 7}))
	g.Expect(processesOfPair([]int{7}, runningServer, runningServer)).Error().To(MatchError(HavePrefix("--server-pid")))
	g.Expect(PairMeters(t.Context(), [2]int{})).To(HaveEach(BeNil()))
}

func TestASetWritesItsPageAndItsFigures(t *testing.T) {
	g := NewWithT(t)
	f := benchFlags{out: t.TempDir()}
	c := newPair()
	c.SetContext(t.Context())
	c.SetOut(io.Discard)
	g.Expect(c.ParseFlags([]string{"all"})).To(Succeed())

	var set compare.Set
	set.AddLeaks(compare.Leaks{Found: []compare.Leak{{What: "socket", Item: "connection", New: 1}}})
	server := fixtures.NewRemote(&fixtures.Target{})
	err := f.judgePair(c, server, server, func(bench.Options) (compare.Pairs, error) { return compare.Pairs{Comparison: set.Comparison()}, nil })

	g.Expect(err).To(HaveOccurred(), "the verdict is worse")
	for _, name := range []string{"comparison.json", "report.html"} {
		g.Expect(os.ReadFile(filepath.Join(f.out, name))).To(ContainSubstring("keeps 1 socket for each connection"), name)
	}
}
