package bench_test

import (
	"context"
	"math"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

const mix = `description: All operations
rate: 100
duration: 20s
services: 5
instances: 3
operations:
- {send: beat, over: http}
- {send: query, over: http}
- {send: register, over: http}
- {send: beat, over: grpc}
- {send: query, over: grpc}
- {send: register, over: grpc}
- {send: subscribe, over: grpc}
- {send: change, over: grpc}
- {send: churn, over: http}
- {send: churn, over: grpc}
- {send: publish-config, over: grpc}
- {send: get-config, over: grpc}
- {send: change-config, over: grpc}
- {send: connect, over: grpc}
- {send: release, over: grpc}
- {send: probe, over: grpc}
`

// polls has what needs routes of Nacos 1.x, and storms what disturbs other requests.
const (
	polls  = "description: x\nrate: 10\nduration: 20s\nservices: 5\ninstances: 3\noperations:\n- {send: change-config, over: http}\n"
	storms = "description: x\nrate: 1\nduration: 5s\nservices: 5\ninstances: 3\nconnections: 20\n" +
		"operations:\n- {send: reconnect, over: grpc}\n"
)

// run loads a reference server in virtual time, where answers take no time. After five seconds it calls disturb. Goroutines that
// are left over fail the test.
func run(t *testing.T, line, content string, disturb func(s *refserver.Server, cancel func()), options ...refserver.Option) *result.Run {
	t.Helper()
	return runScenario(t, line, parse(t, content), disturb, options...)
}

func parse(t *testing.T, content string) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Parse("test", []byte(content))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func runScenario(
	t *testing.T, line string, s *scenario.Scenario, disturb func(*refserver.Server, func()), options ...refserver.Option,
) *result.Run {
	t.Helper()
	var r *result.Run
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: options})
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		begun := false
		r, err = bench.Run(ctx, bench.Options{Scenario: s, Source: source, Out: t.TempDir(), Progress: func(s result.Second) {
			if s.End >= 5 && !begun {
				begun = true
				synctest.Wait() // for the request that is due at the same moment
				disturb(source.Server(), cancel)
			}
		}})
		if err != nil {
			t.Fatal(err)
		}
	})
	return r
}

func nothing(*refserver.Server, func()) {}

func TestInstancesOutliveALongTestWithFewHeartbeats(t *testing.T) {
	testenv.Long(t)
	const queries = "description: x\nrate: 1\nduration: 10m\nservices: 20\ninstances: 5\noperations:\n- {send: query, over: http, share: 9}\n"
	for _, content := range []string{queries, queries + "- {send: beat, over: http}\n"} {
		if total := run(t, "2.5", content, nothing).Total; total.Failed > 0 || total.OK == 0 {
			t.Errorf("expected only successful requests, found %+v with %v", total.Counts, total.Errors)
		}
	}
}

func TestAllLines(t *testing.T) {
	testenv.Long(t)
	for _, line := range testenv.Some(t, []string{"2.0", "2.5", "3.0", "3.2"}, 1) {
		t.Run(line, func(t *testing.T) {
			r := run(t, line, mix, nothing)
			if r.Verdict.Value != result.Valid || r.Total.OK != 2000 || r.Stop != nil {
				t.Errorf("expected 2000 answers and figures that are valid, found %+v %+v %+v", r.Total, r.Verdict, r.Stop)
			}
		})
	}
}

// TestWithoutGRPC: of a mix, the requests over HTTP are left.
func TestWithoutGRPC(t *testing.T) {
	r := run(t, "1.4", mix, nothing)
	if r.Total.OK != 2000 || len(r.Operations) != 4 || len(r.Problems) != 1 || !strings.Contains(r.Problems[0], "beat/grpc") {
		t.Errorf("expected 4 operations and a note, found %+v %q", r.Operations, r.Problems)
	}
}

func TestServerThatEnds(t *testing.T) {
	r := run(t, "2.5", mix, func(s *refserver.Server, _ func()) { s.Close() })
	if r.Stop == nil || r.Stop.Cause != result.TargetLost || r.Verdict.Value != result.NotExercised {
		t.Errorf("expected a partial result without a valid verdict, found %+v %+v", r.Stop, r.Verdict)
	}
	if r.Total.OK < 490 || len(r.Total.Errors) == 0 {
		t.Errorf("expected the answers of the first seconds and errors, found %+v", r.Total)
	}
}

func TestInterrupted(t *testing.T) {
	r := run(t, "2.5", mix, func(_ *refserver.Server, cancel func()) { cancel() })
	if r.Stop == nil || r.Stop.Cause != result.Interrupted || r.Total.OK < 490 || r.Total.Failed > 0 {
		t.Errorf("expected a partial result without errors, found %+v %+v", r.Stop, r.Total)
	}
	var text strings.Builder
	if err := r.WriteText(&text); err != nil || !strings.Contains(text.String(), "Partial: interrupted by the user after 5 s of 20 s") {
		t.Errorf("expected the text to say so, found %s", text.String())
	}
}

// TestServerWithPause: the requests of three seconds wait, and all of them count.
func TestServerWithPause(t *testing.T) {
	r := run(t, "2.5", mix, func(s *refserver.Server, _ func()) {
		s.Pause()
		time.AfterFunc(3*time.Second, s.Resume)
	})
	if r.Total.OK != 2000 || r.Total.Response.P90 < 900 {
		t.Errorf("expected every tenth request to wait for about a second, found %+v", r.Total)
	}
}

// TestErrorAnswers: they are counted, and make the figures doubtful.
func TestErrorAnswers(t *testing.T) {
	r := run(t, "2.5", mix, func(s *refserver.Server, _ func()) {
		isBeat := func(r refserver.Request) bool {
			isOfMarker := strings.Contains(r.Query, "10.255.255.")
			return strings.HasSuffix(r.Operation, "/beat") && !isOfMarker
		}
		s.FailNext(50, isBeat, refserver.Failure{Status: 503, Message: "overloaded"})
	})
	if r.Total.Failed != 50 || r.Total.OK != 1950 || r.Verdict.Value != result.NotExercised {
		t.Errorf("expected 50 errors, found %+v %+v", r.Total, r.Verdict)
	}
	if r.Total.Errors["refused with code 503: overloaded"] == 0 {
		t.Errorf("expected the text of the server, found %v", r.Total.Errors)
	}
}

// TestLostConnections: clients open them again, with their instances and subscriptions.
func TestLostConnections(t *testing.T) {
	r := run(t, "2.5", mix, func(s *refserver.Server, _ func()) {
		for _, c := range s.Connections() {
			s.CloseConnection(c.ID)
		}
	})
	if r.Pushes == 0 || r.Generator.Allocations == 0 {
		t.Errorf("expected pushes and allocations, found %d and %v", r.Pushes, r.Generator.Allocations)
	}
	if r.Reconnections < 3 || r.Total.OK < 1990 {
		t.Errorf("expected new connections, and right answers after that, found %d, %+v", r.Reconnections, r.Total)
	}
}

// TestLongPolls: all clients learn of each change.
func TestLongPolls(t *testing.T) {
	for _, line := range []string{"1.4", "2.5"} {
		if r := run(t, line, polls, nothing); r.Total.OK != 200 || r.Verdict.Value != result.Valid {
			t.Errorf("line %s: expected 200 changes, found %+v", line, r.Total)
		}
	}
}

// TestReconnectStorm: 20 clients restore their connections each time.
func TestReconnectStorm(t *testing.T) {
	if r := run(t, "2.5", storms, nothing); r.Total.Failed > 0 || r.Total.OK == 0 || r.Reconnections < 20*r.Total.OK {
		t.Errorf("expected storms with 20 new connections each, found %d, %+v", r.Reconnections, r.Total)
	}
}

// TestBuiltInScenarios runs each one with a small population.
func TestBuiltInScenarios(t *testing.T) {
	for _, name := range scenario.Names() {
		s, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		if s.Operations[0].Over == "sdk" || s.KillsNode() || name == "login" { // see the tests of the command, TestBoot and TestInRealTime
			continue
		}
		s.Rate = 10
		s.Workers = 0
		s.InFlight = 0
		s.Length = time.Second
		s.Services = 7
		s.Instances = 2
		s.Connections = 4
		t.Run(name, func(t *testing.T) {
			if r := runScenario(t, "2.5", s, nothing); r.Total.OK != 10 || r.Generator.Null.OK != 1 {
				t.Errorf("expected 10 answers after one of the null target, found %+v %+v", r.Total, r.Generator.Null)
			} else if slices.ContainsFunc(r.ReadBack, func(b result.ReadBack) bool { return b.Visible == 0 || b.Lost+b.Unknown > 0 }) {
				t.Errorf("expected all writes to be read back, found %v", r.ReadBack)
			}
		})
	}
}

func TestHTTPVersions(t *testing.T) {
	overHTTP, _, _ := strings.Cut(strings.Replace(mix, "20s", "6s", 1), "- {send: beat, over: grpc}")
	for _, c := range []struct{ line, api, query string }{
		{"2.5", "v2", "GET /nacos/v2/ns/instance/list"},
		{"3.0", "v1", "GET /nacos/v1/ns/instance/list"},
		{"3.0", "v3", "GET /nacos/v3/client/ns/instance/list"},
	} {
		queries := 0
		r := run(t, c.line, overHTTP+"api: "+c.api, func(s *refserver.Server, _ func()) { queries = s.RequestCount(c.query) })
		if r.Total.OK != 600 || queries < 150 {
			t.Errorf("%+v: expected right answers over this API, found %d queries and %+v", c, queries, r.Total)
		}
	}
}

// TestSlowMeter: waiting for the figures of the server changes neither the rate nor the CPU time per request.
func TestSlowMeter(t *testing.T) {
	s := parse(t, strings.Replace(polls, "change-config", "query", 1))
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		start := time.Now()
		slow := &meter.Meter{Read: func(context.Context) (meter.Usage, error) {
			time.Sleep(900 * time.Millisecond)
			return meter.Usage{CPU: time.Since(start) / 1000}, nil
		}}
		r, err := bench.Run(t.Context(), bench.Options{Scenario: s, Source: source, Meter: slow})
		if err != nil {
			t.Fatal(err)
		}
		if cpu := r.Seconds[4].ServerCPU + r.Seconds[5].ServerCPU; math.Abs(r.Total.Rate-10) > 0.1 || math.Abs(cpu-100) > 10 {
			t.Errorf("expected 10 requests/s with 100 µs each, found %v and %v", r.Total.Rate, cpu)
		}
	})
}

// TestLongRun: the result has longer intervals instead of more.
func TestLongRun(t *testing.T) {
	const content = "description: x\nrate: 1\nduration: 602s\nservices: 1\ninstances: 1\noperations: [{send: nothing, over: none}]"
	r := run(t, "2.5", content, nothing)
	if len(r.Seconds) != 301 || r.Total.OK != 602 || r.Drift == nil {
		t.Errorf("expected 602 requests in intervals of 2 s, and a drift, found %d in %d intervals, and %v", r.Total.OK, len(r.Seconds), r.Drift)
	}
}
