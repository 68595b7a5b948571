// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package bench_test

import (
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// listenAsServer makes this process listen at a port, and returns its address.
func listenAsServer(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(func() { listener.Close() })
	return listener.Addr().String()
}

func TestOnlyCertainlyWrongProcessesAreRefused(t *testing.T) {
	g := NewWithT(t)
	at := func(address string) fixtures.Source { return fixtures.NewRemote(&fixtures.Target{HTTP: address}) }
	own := at(listenAsServer(t))
	proxy := at("127.0.0.1:1")
	otherProxy := at("127.0.0.1:2")
	id := os.Getpid()

	g.Expect(bench.CheckProcesses([2]int{id, 0}, own, proxy)).To(Succeed())
	g.Expect(bench.CheckProcesses([2]int{id, 0}, proxy, otherProxy)).To(Succeed())
	g.Expect(bench.CheckProcesses([2]int{id, id}, own, own)).To(Succeed())
	g.Expect(bench.CheckProcesses([2]int{}, own, proxy)).To(Succeed())

	g.Expect(bench.CheckProcesses([2]int{id, id}, proxy, otherProxy)).To(MatchError(ContainSubstring("twice")))
	g.Expect(bench.CheckProcesses([2]int{0, id}, own, proxy)).To(MatchError(ContainSubstring("in the order")))
}

func TestASetSearchesForLeaks(t *testing.T) {
	testenv.Long(t)
	listenAsServer(t)

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		o := bench.SetOptions{Scenarios: smallSet(t, "beat"), Length: 10 * time.Second, Leaks: true, PIDs: [2]int{os.Getpid(), os.Getpid()}}

		found, err := bench.PairSet(t.Context(), o, startLine(t, "1.4"), startLine(t, "1.4"))

		g.Expect(err).To(Succeed())
		g.Expect(found.Reasons()).To(ContainElement(ContainSubstring("came and went, with no new leak")))
	})
}

func TestASetSaysWhyItHasNotSearchedForLeaks(t *testing.T) {
	for reason, c := range map[string]struct {
		options bench.SetOptions
		outcome compare.Outcome
	}{
		"not compared: leaks: it needs --leaks":       {bench.SetOptions{}, compare.Same},
		"not compared: leaks: it needs the processes": {bench.SetOptions{Leaks: true}, compare.Same},
		"leaks: it needs the processes":               {bench.SetOptions{Leaks: true, RequiresLeaks: true}, compare.Unresolved},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			first, firstMeter := startInMemory(t, healthy)
			second, secondMeter := startInMemory(t, healthy)
			o := c.options
			o.Scenarios = smallSet(t, "beat")
			o.Length = 30 * time.Second
			o.Options.PairMeters[0] = firstMeter
			o.Options.PairMeters[1] = secondMeter

			found, err := bench.PairSet(t.Context(), o, first, second)

			g.Expect(err).To(Succeed())
			g.Expect(found.Reasons()).To(ContainElement(HavePrefix(reason)))
			g.Expect(found.Outcome()).To(Equal(c.outcome), "%q", found.Reasons())
		})
	}
}
