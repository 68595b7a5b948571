package bench_test

import (
	"bytes"
	"context"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// changedServer is a server that differs from the reference server during the load.
type changedServer struct {
	name  string
	fault func(*call)
	// cause is part of the verdict. With needsMeter, only the figures of the server show it.
	cause      string
	needsMeter bool
}

// slowServers must fail gate and pair. The tests run them in virtual time, and BenchmarkSlowServers as processes.
var slowServers = []changedServer{
	{name: "delay", fault: delay(20 * time.Millisecond), cause: "p50 latency"},
	{name: "delay-http", fault: of("/http", delay(5*time.Millisecond)), cause: "query/http: median"},
	{name: "delay-grpc", fault: of("/grpc", delay(5*time.Millisecond)), cause: "query/grpc: median"},
	{name: "tail-http", fault: of("query/http", every(10, delay(300*time.Millisecond))), cause: "query/http: tail"},
	{name: "tail-grpc", fault: of("query/grpc", every(10, delay(300*time.Millisecond))), cause: "query/grpc: tail"},
	{name: "one-stall", fault: stall(3*time.Second, 2*time.Second, time.Hour), cause: "stall"},
	{name: "lock", fault: stall(0, 200*time.Millisecond, 500*time.Millisecond), cause: "tail"},
	{name: "slow-rare-http", fault: of("register/http", delay(time.Second)), cause: "register/http: median"},
	{name: "slow-rare-grpc", fault: of("get-config/grpc", delay(100*time.Millisecond)), cause: "get-config/grpc: median"},
	{name: "failing-rare-http", fault: of("register/http", refuse), cause: "register/http: failed"},
	{name: "failing-rare-grpc", fault: of("get-config/grpc", every(2, refuse)), cause: "get-config/grpc: failed"},
	{name: "late-pushes", fault: func(c *call) { c.backend.Server().DelayPushes(time.Second) }, cause: "change/grpc: median"},
	{name: "closed-connections", fault: of("query/http", every(10, hangUp)), cause: "closed without an answer"},
	{name: "lost-writes-http", fault: of("register/http", pretend), cause: "instances/http: lost"},
	{name: "lost-writes-grpc", fault: of("register/grpc", pretend), cause: "instances/grpc: "},
	{name: "lost-deregistrations", fault: of("deregister/", pretend), cause: ": lost"},
	{name: "lost-configurations", fault: of("publish-config/", pretend), cause: "configurations/grpc: lost"},
	{name: "lost-metadata-http", fault: of("query/http", keepOldMetadata), cause: "instances/http: lost"},
	{name: "lost-metadata-grpc", fault: of("query/grpc", keepOldMetadata), cause: "instances/grpc: lost"},
	{name: "frozen-lists-http", fault: of("query/http", cache(time.Hour)), cause: "instances/http: lost"},
	{name: "stale-lists-grpc", fault: of("query/grpc", cache(time.Minute)), cause: "instances/grpc: lost"},
	{name: "stale-configurations", fault: of("get-config/", cache(time.Minute)), cause: "configurations/grpc: lost"},
	{name: "long-answers", fault: of("query/http", pad), cause: "Bytes sent to clients"},
	{name: "wasted-cpu", fault: func(c *call) { c.spend(time.Millisecond, 0) }, cause: "CPU time of the server", needsMeter: true},
	{name: "leak", fault: func(c *call) { c.spend(0, 512<<10) }, cause: "Memory of the server", needsMeter: true},
}

// unusualServers must pass.
var unusualServers = []changedServer{
	{name: "equal", fault: healthy},
	{name: "lists-renewed-every-2s", fault: of("query/", cache(2*time.Second))},
	{name: "configurations-renewed-every-2s", fault: of("get-config/", cache(2*time.Second))},
	{name: "connections-closed-after-answers", fault: of("/http", every(3, closeAfterAnswer))},
}

func healthy(*call) {}

// of limits a fault to the operations that begin or end with a text.
func of(operations string, fault func(*call)) func(*call) {
	return func(c *call) {
		if strings.HasPrefix(c.operation, operations) || operations[0] == '/' && strings.HasSuffix(c.operation, operations) {
			fault(c)
		}
	}
}

func every(n int, fault func(*call)) func(*call) {
	return func(c *call) {
		if c.number%n == 0 {
			fault(c)
		}
	}
}

// stall holds all requests for a while in each period.
func stall(from, length, period time.Duration) func(*call) {
	return func(c *call) {
		if c.at >= from {
			time.Sleep(length - (c.at-from)%period)
		}
	}
}

func delay(d time.Duration) func(*call)    { return func(*call) { time.Sleep(d) } }
func cache(life time.Duration) func(*call) { return func(c *call) { c.fromCache(life) } }
func refuse(c *call)                       { c.reply(http.StatusInternalServerError, "broken", "500") }
func pretend(c *call)                      { c.reply(http.StatusOK, "ok", "200") }
func hangUp(*call)                         { panic(http.ErrAbortHandler) }

func closeAfterAnswer(c *call) {
	c.answer = c.forward()
	c.answer.Header().Set("Connection", "close")
}

func pad(c *call) {
	c.answer = c.forward()
	c.answer.Header().Del("Content-Length")
	c.answer.Body.WriteString(strings.Repeat(" ", 2000))
}

var versionInMetadata = regexp.MustCompile(`("nacos-tck-version":")\d`)

// keepOldMetadata shows all changes of instances but those of their metadata. The length of the answer stays the same.
func keepOldMetadata(c *call) {
	c.answer = c.forward()
	c.answer.Body = bytes.NewBuffer(versionInMetadata.ReplaceAll(c.answer.Body.Bytes(), []byte("${1}0")))
}

// catalogueLoad is small, to keep the tests short. Few connections make each of them carry several requests.
const catalogueLoad = `description: x
rate: 36
duration: 12s
inFlight: 8
services: 2
instances: 2
operations:
- {send: beat, over: http}
- {send: query, over: http, share: 7}
- {send: query, over: grpc, share: 7}
- {send: register, over: http}
- {send: get-config, over: grpc}
- {send: change, over: grpc}
`

// startInMemory starts a server whose requests take about a millisecond, and returns it with a meter of what it would need.
func startInMemory(t *testing.T, fault func(*call)) (fixtures.Source, *meter.Meter) {
	t.Helper()
	var cpu, memory, requests atomic.Int64
	spend := func(d time.Duration, bytes int) {
		cpu.Add(int64(d))
		memory.Add(int64(bytes))
	}
	p, err := newProxy(fault, func() {
		spend(200*time.Microsecond, 0)
		jitter := rand.New(rand.NewPCG(1, uint64(requests.Add(1)))).Int64N(int64(20 * time.Microsecond))
		time.Sleep(time.Millisecond + time.Duration(jitter))
	}, spend)
	if err != nil {
		t.Fatal(err)
	}
	return p.serveInMemory(t), &meter.Meter{Remote: true, Read: func(context.Context) (meter.Usage, error) {
		return meter.Usage{CPU: time.Duration(cpu.Load()), Memory: 50<<20 + memory.Load()}, nil
	}}
}

// measure returns the result of a server, and the same without the figures of the server.
func measure(t *testing.T, fault func(*call)) (results [2]*result.Run) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		source, m := startInMemory(t, fault)
		r, err := bench.Run(t.Context(), bench.Options{Scenario: parse(t, catalogueLoad), Source: source, Meter: m})
		if err != nil {
			t.Fatal(err)
		}
		plain := *r
		plain.Server, plain.Seconds = nil, slices.Clone(r.Seconds)
		for i := range r.Seconds {
			r.Seconds[i].GeneratorCPU = 0 // it is real time
			plain.Seconds[i].GeneratorCPU = 0
			plain.Seconds[i].ServerCPU = 0
			plain.Seconds[i].ServerMemory = 0
		}
		results = [2]*result.Run{r, &plain}
	})
	return results
}

func pair(t *testing.T, a, b func(*call), metered bool, thresholds ...string) (p compare.Pairs) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		o := bench.Options{Scenario: parse(t, catalogueLoad)}
		o.Scenario.Thresholds = thresholds
		first, firstMeter := startInMemory(t, a)
		second, secondMeter := startInMemory(t, b)
		if metered {
			o.PairMeters = [2]*meter.Meter{firstMeter, secondMeter}
		}
		var err error
		if p, err = bench.Pair(t.Context(), o, first, second, 10); err != nil {
			t.Fatal(err)
		}
	})
	return p
}

// comparisons returns what gate says with and without the figures of the server, and what pair says in one of these ways.
func comparisons(t *testing.T, baseline [2]*result.Run, s changedServer, metered bool) map[string]compare.Comparison {
	results := measure(t, s.fault)
	all := map[string]compare.Comparison{
		"gate": compare.Results(baseline[0], results[0]),
		"pair": pair(t, healthy, s.fault, metered || s.needsMeter).Comparison,
	}
	if !s.needsMeter {
		all["gate without a meter"] = compare.Results(baseline[1], results[1])
	}
	return all
}

func TestSlowServersFail(t *testing.T) {
	testenv.Long(t)
	baseline := measure(t, healthy)

	metered := map[string]bool{}
	for i, s := range slowServers {
		metered[s.name] = i%2 == 0
	}

	for _, s := range testenv.Some(t, slowServers, 3) {
		t.Run(s.name, func(t *testing.T) {
			for command, c := range comparisons(t, baseline, s, metered[s.name]) {
				if c.Outcome() != compare.Worse || !strings.Contains(strings.Join(c.Reasons(), "\n"), s.cause) {
					t.Errorf("%s: expected worse for %q, found %s: %q", command, s.cause, c.Outcome(), c.Reasons())
				}
			}
		})
	}
}

func TestUnusualServersPass(t *testing.T) {
	testenv.Long(t)
	baseline := measure(t, healthy)
	for _, s := range testenv.Some(t, unusualServers, 1) {
		t.Run(s.name, func(t *testing.T) {
			for command, c := range comparisons(t, baseline, s, false) {
				if c.Outcome() != compare.Same {
					t.Errorf("%s: expected the same, found %s: %q", command, c.Outcome(), c.Reasons())
				}
			}
		})
	}
	slow := delay(5 * time.Millisecond)
	for _, c := range []compare.Comparison{compare.Results(measure(t, slow)[0], baseline[0]), pair(t, slow, healthy, false).Comparison} {
		if c.Outcome() != compare.Better {
			t.Errorf("expected a faster server to be better, found %s: %q", c.Outcome(), c.Reasons())
		}
	}
}

// TestWrongServersNeedNoBaseline: hardly a request fails, but the result is not valid.
func TestWrongServersNeedNoBaseline(t *testing.T) {
	for reason, fault := range map[string]func(*call){
		"they are lost, or reads are stale": of("register/http", pretend),
		"but not its new metadata":          of("query/grpc", keepOldMetadata),
		"without an answer":                 of("query/http", every(10, hangUp)),
	} {
		r := measure(t, fault)[0]
		if r.Total.Failed > 1 || r.Verdict.Value != result.NotExercised || !strings.Contains(r.Verdict.Reasons[0], reason) {
			t.Errorf("expected %q, found %+v and %+v", reason, r.Verdict, r.Total)
		}
	}
}

func TestServerWhoseWritesCannotBeReadBackDoesNotPass(t *testing.T) {
	// The load only reads configurations.
	s := changedServer{fault: of("publish-config/", refuse)}
	for command, c := range comparisons(t, measure(t, healthy), s, false) {
		if c.Outcome() != compare.Unresolved || !strings.Contains(c.Reasons()[0], "writes could be read back") {
			t.Errorf("%s: expected a doubt about the writes, found %s: %q", command, c.Outcome(), c.Reasons())
		}
	}
}

func TestServerThatFallsSilentIsWorse(t *testing.T) {
	silent := func(c *call) {
		if c.at > 3*time.Second {
			refuse(c)
		}
	}
	s := changedServer{fault: silent}
	for command, c := range comparisons(t, measure(t, healthy), s, false) {
		if c.Outcome() != compare.Worse || !strings.Contains(c.Reasons()[0], "Failed requests") {
			t.Errorf("%s: expected worse for failed requests, found %s: %q", command, c.Outcome(), c.Reasons())
		}
	}
}

func TestPairChecksThresholdsOfSecondServer(t *testing.T) {
	found := pair(t, delay(time.Second/10), healthy, false, "query/http:p99<2ms", "change:max<2ms", "rate>30").Thresholds
	if len(found) != 3 || !found[0].Met || !found[1].Failed() || !found[2].Met {
		t.Errorf("expected only the second threshold to fail, found %v", found)
	}
}

// TestRampNamesTheHighestRate: eight requests in flight of 100 ms each allow less than 80 per second, but the mean is much lower.
func TestRampNamesTheHighestRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source, _ := startInMemory(t, delay(100*time.Millisecond))
		ramp := parse(t, "description: x\nrate: 1\nrampTo: 120\nduration: 12s\ninFlight: 8\nservices: 2\ninstances: 2\n"+
			"operations:\n- {send: beat, over: http}\n")
		r, err := bench.Run(t.Context(), bench.Options{Scenario: ramp, Source: source})
		if err != nil {
			t.Fatal(err)
		}
		named := regexp.MustCompile(`the best second had (7\d|80) successful requests`)
		if r.Verdict.Value != result.TargetLimit || r.Total.Rate > 65 || !slices.ContainsFunc(r.Problems, named.MatchString) {
			t.Errorf("expected a target-limited result that names its highest rate, found %v at %.0f per second: %q",
				r.Verdict, r.Total.Rate, r.Problems)
		}
	})
}
