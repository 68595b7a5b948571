// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package bench_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// smallSet has a scenario for each kind of request.
func smallSet(t *testing.T, requests ...string) (set []*scenario.Scenario) {
	for _, send := range requests {
		s := parse(t, fmt.Sprintf("{description: x, rate: 2, duration: 1s, services: 1, instances: 1, operations: [{send: %s, over: http}]}", send))
		s.Name = send
		s.Authentication = send == "login"
		set = append(set, s)
	}
	return set
}

func TestASetHasOneVerdict(t *testing.T) {
	testenv.Long(t)
	// The faults begin with the first heartbeat of the warm-up.
	const warmUp = 12 * time.Second
	slowAtFirst := func(c *call) {
		if c.at > warmUp && c.at < warmUp+20*time.Second {
			time.Sleep(5 * time.Millisecond)
		}
	}
	burstAtFirst := func(c *call) {
		if c.at > warmUp+6*time.Second && c.at < warmUp+7*time.Second {
			c.answer = c.forward()
			c.answer.Header().Del("Content-Length")
			c.answer.Body.WriteString(strings.Repeat(" ", 200_000))
		}
	}
	dying := func(c *call) {
		if c.at > warmUp {
			refuse(c)
		}
	}

	slowAndIncomplete := func(c *call) {
		of("beat/", delay(time.Millisecond))(c)
		of("get-config/", refuse)(c)
	}

	for name, c := range map[string]struct {
		first, second func(*call)
		outcome       compare.Outcome
		reason        string
	}{
		"equal":             {healthy, healthy, compare.Same, "above 10 % is ruled out in each of 2 scenarios"},
		"more CPU time":     {healthy, of("get-config/", func(c *call) { c.spend(150*time.Microsecond, 0) }), compare.Worse, "get-config: CPU time"},
		"a delay":           {healthy, of("get-config/", delay(time.Millisecond)), compare.Worse, "get-config: p50 latency"},
		"less CPU time":     {of("get-config/", func(c *call) { c.spend(150*time.Microsecond, 0) }), healthy, compare.Better, "get-config: CPU time"},
		"slow only once":    {healthy, of("beat/", slowAtFirst), compare.Same, "not compared: authentication"},
		"one burst of work": {healthy, of("beat/", burstAtFirst), compare.Same, "not compared: authentication"},
		"new operation":     {of("get-config/", refuse), healthy, compare.Unresolved, "not compared: get-config/http, which the old server cannot do"},
		"lost operation":    {healthy, of("get-config/", refuse), compare.Worse, "the new server cannot do get-config/http"},
		"slow, and a loss":  {healthy, slowAndIncomplete, compare.Worse, "beat: p50 latency"},
		"first server dies": {dying, healthy, compare.Unresolved, "beat: "},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				first, firstMeter := startInMemory(t, c.first)
				second, secondMeter := startInMemory(t, c.second)
				o := bench.SetOptions{Scenarios: smallSet(t, "beat", "get-config", "login"), Length: time.Minute}
				o.Options.PairMeters = [2]*meter.Meter{firstMeter, secondMeter}

				found, err := bench.PairSet(t.Context(), o, first, second)

				g.Expect(err).To(Succeed())
				g.Expect(found.Reasons()).To(ContainElement(ContainSubstring(c.reason)))
				g.Expect(found.Outcome()).To(Equal(c.outcome), "%q", found.Reasons())
			})
		})
	}
}

func TestPairsCompareWhatBothLinesHave(t *testing.T) {
	testenv.Long(t)
	const (
		mix = `{description: x, rate: 4, duration: 10s, services: 4, instances: 1,
			operations: [{send: change-config, over: http}, {send: change-config, over: grpc}, {send: get-config, over: http}]}`

		noGRPC      = "not compared: requests over gRPC: a server has no gRPC port"
		noLongPolls = "not compared: long polls: a server has no HTTP API v1"
		otherAPI    = "requests over HTTP differ: the old server got v1, and the new server v3"
	)

	for lines, notes := range map[[2]string][]string{
		{"1.4", "2.5"}: {noGRPC},
		{"1.4", "3.2"}: {noGRPC, noLongPolls, otherAPI},
		{"2.5", "2.5"}: nil,
		{"2.5", "3.0"}: {otherAPI},
		{"2.5", "3.2"}: {noLongPolls, otherAPI},
		{"3.2", "3.2"}: {noLongPolls},
	} {
		t.Run(fmt.Sprint(lines), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				first := startLine(t, lines[0])
				second := startLine(t, lines[1])
				s := parse(t, mix)

				single, err := bench.Pair(t.Context(), bench.Options{Scenario: s}, first, second, 10)
				g.Expect(err).To(Succeed())
				set, err := bench.PairSet(t.Context(), bench.SetOptions{Scenarios: []*scenario.Scenario{s}, Length: s.Length}, first, second)
				g.Expect(err).To(Succeed())

				for _, found := range []compare.Comparison{single.Comparison, set} {
					g.Expect(found.Figures).NotTo(BeEmpty())
					g.Expect(found.Reasons()).NotTo(ContainElement(ContainSubstring("expected the APIs")))
					for _, note := range []string{noGRPC, noLongPolls, otherAPI} {
						g.Expect(slices.Contains(found.Reasons(), note)).To(Equal(slices.Contains(notes, note)), "%q in %q", note, found.Reasons())
					}
				}
			})
		})
	}
}

func TestPairsFailABuildThatHasLostAnAPI(t *testing.T) {
	for _, operations := range []string{"{send: get-config, over: grpc}", "{send: get-config, over: grpc}, {send: get-config, over: http}"} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			first := startLine(t, "2.0")
			second := startLine(t, "1.4")
			s := parse(t, "{description: x, rate: 4, duration: 10s, services: 1, instances: 1, operations: ["+operations+"]}")

			single, err := bench.Pair(t.Context(), bench.Options{Scenario: s}, first, second, 10)
			g.Expect(err).To(Succeed())
			set, err := bench.PairSet(t.Context(), bench.SetOptions{Scenarios: []*scenario.Scenario{s}, Length: s.Length}, first, second)
			g.Expect(err).To(Succeed())

			for _, found := range []compare.Comparison{single.Comparison, set} {
				g.Expect(found.Outcome()).To(Equal(compare.Worse), operations)
				g.Expect(found.Reasons()[0]).To(ContainSubstring("no gRPC port on the new server"), operations)
			}
		})
	}
}
