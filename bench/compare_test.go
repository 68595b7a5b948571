package bench_test

import (
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/refserver"
)

const rareWrites = `description: x
rate: 100
duration: 30s
services: 5
instances: 1
operations: [{send: query, over: http, share: 120}, {send: register, over: http, share: 1}, {send: change, over: grpc, share: 1}]
`

func TestRareOperationDecides(t *testing.T) {
	before := run(t, "2.5", rareWrites, func(*refserver.Server, func()) {})
	after := run(t, "2.5", rareWrites, func(s *refserver.Server, _ func()) {
		s.DelayPushes(time.Second)
		s.FailNext(1000, func(r refserver.Request) bool { return strings.HasPrefix(r.Operation, "POST") }, refserver.Failure{Status: 500})
	})
	if v := after.Verdict; v.Value != result.NotExercised || !strings.HasPrefix(v.Reasons[0], "register/http: 2") {
		t.Errorf("expected a verdict about the registrations, found %+v", v)
	}
	for i := range after.Seconds {
		after.Seconds[i].GeneratorCPU = 0 // it is real time
	}
	c := compare.Results(before, after)
	for _, cause := range []string{"register/http: failed", "change/grpc: median"} {
		if c.Outcome() != compare.Worse || !strings.Contains(strings.Join(c.Reasons(), "\n"), cause) {
			t.Errorf("expected worse for %q, found %s: %q", cause, c.Outcome(), c.Reasons())
		}
	}
}

func TestScenariosCountByContent(t *testing.T) {
	test := func(name string, replace ...string) *result.Run {
		s := parse(t, strings.NewReplacer(replace...).Replace(rareWrites))
		s.Name, s.Length = name, 2*time.Second
		return runScenario(t, "2.5", s, nil)
	}
	first := test("m.yaml")
	older := *first
	older.Scenario.Content = ""
	for i, c := range []struct {
		a, b   *result.Run
		series int
	}{
		{first, test("other.yaml", "120", "240", "1}", "2}", ": x", ": y"), 1},
		{first, test("m.yaml", "120", "100"), 2},
		{first, test("m.yaml", "rate:", "metadataLength: 9\nrate:"), 2},
		{&older, test("./m.yaml"), 1},
		{&older, test("m.yaml", "120", "1"), 2},
	} {
		doubt, series := compare.Results(c.a, c.b).Doubts[0], len(history.Group([]*result.Run{c.a, c.b}))
		if series != c.series || strings.Contains(doubt, "the scenarios differ") != (c.series == 2) {
			t.Errorf("case %d: expected %d series, found %d and %q", i, c.series, series, doubt)
		}
	}
}
