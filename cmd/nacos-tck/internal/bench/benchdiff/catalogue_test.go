package benchdiff_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aclements/go-moremath/stats"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// request is what a simulated server does with a request.
type request struct {
	operation        string
	at, chance       float64 // seconds since the start, and a random number below 1
	latency, cpu     float64 // ms and µs
	memory, lateness float64 // MiB, and ms of the load generator
	failed           bool
}

type server func(*request)

func healthy(*request) {}

// delay adds ms to a part of the requests whose operation contains a text.
func delay(operation string, part, ms float64) server {
	return func(r *request) {
		if strings.Contains(r.operation, operation) && r.chance < part {
			r.latency += ms
		}
	}
}

func fail(operation string, part float64) server {
	return func(r *request) { r.failed = strings.Contains(r.operation, operation) && r.chance < part }
}

// pause holds all requests for the last seconds of each period.
func pause(seconds, period float64) server {
	return func(r *request) {
		if left := period - math.Mod(r.at, period); left < seconds {
			r.latency += 1000 * left
		}
	}
}

var catalogue = []struct {
	name   string
	server server
	cause  string
}{
	{"20 ms of delay", delay("", 1, 20), "p50 latency"},
	{"1 ms of delay", delay("", 1, 1), "p50 latency"},
	{"delay over HTTP", delay("http", 1, 2), "query/http: median"},
	{"delay over gRPC", delay("grpc", 1, 2), "query/grpc: median"},
	{"slow tail over HTTP", delay("query/http", 0.05, 500), "query/http: tail"},
	{"slow tail over gRPC", delay("query/grpc", 0.03, 50), "query/grpc: tail"},
	{"one request in 500 hangs", delay("", 0.002, 3000), "stall"},
	{"slow rare operation over HTTP", delay("register/http", 1, 1000), "register/http: median"},
	{"slow rare operation over gRPC", delay("register/grpc", 1, 5), "register/grpc: median"},
	{"late pushes", delay("change", 1, 500), "change/grpc: median"},
	{"one stall", pause(2, 25), "stall"},
	{"long garbage collections", pause(0.3, 4), "stall"},
	{"a lock that is held twice a second", pause(0.05, 0.5), "query/grpc: tail"},
	{"slower and slower", func(r *request) { r.latency += r.at }, "p50 latency"},
	{"rare operation fails", fail("register/http", 1), "register/http: failed"},
	{"rare operation often fails", fail("register/grpc", 0.5), "register/grpc: failed"},
	{"2 % fail", fail("", 0.02), "Failed requests"},
	{"0.5 % fail", fail("", 0.005), "Failed requests"},
	{"cheaper but slower", func(r *request) { r.cpu, r.latency = r.cpu/2, r.latency+5 }, "p50 latency"},
	{"faster but for one operation", func(r *request) { r.latency /= 2; delay("register", 1, 20)(r) }, "register/http: median"},
	{"half the rate for workers", func(r *request) { r.latency *= 2 }, "query/http: throughput"},
	{"wasted CPU time", func(r *request) { r.cpu *= 1.15 }, "CPU time of the server"},
	{"slow memory leak", func(r *request) { r.memory += 2 * r.at }, "Memory of the server"},
	{"memory leak", func(r *request) { r.memory += 5 * r.at }, "Memory of the server"},
}

var mix = []struct {
	name    string
	rate    int
	latency float64
}{{"query/http", 60, 0.4}, {"query/grpc", 60, 0.5}, {"register/http", 1, 0.6}, {"register/grpc", 1, 0.6}, {"change/grpc", 2, 20}}

const length = 40 // seconds, or turns

// simulation makes seeded results.
type simulation struct {
	*rand.Rand
	metered, workers bool
}

func (m simulation) vary(by float64) float64 { return math.Exp(by * m.NormFloat64()) }

func latencyOf(ms []float64) (l result.Latency) {
	slices.Sort(ms)
	if n := len(ms); n > 0 {
		l = result.Latency{Mean: stats.Mean(ms), P50: ms[n/2], P99: ms[n*99/100], Max: ms[n-1]}
	}
	return l
}

func (m simulation) run(serve server, from, seconds int) *result.Run {
	run := &result.Run{Load: result.Load{Rate: 124, Duration: float64(seconds)}, Operations: make([]result.Operation, len(mix))}
	run.Target.Own, run.Generator.CPU = true, 100
	each, lateness, cost := make([][]float64, len(mix)), []float64{}, result.Server{}
	for second := range seconds {
		s := result.Second{End: 1, GeneratorCPU: 100, Operations: make([]result.Counts, len(mix))}
		all, speed := []float64{}, m.vary(0.03)
		for i, o := range mix {
			var own []float64
			for range o.rate {
				r := request{
					operation: o.name, at: float64(from+second) + m.Float64(), chance: m.Float64(),
					latency: o.latency * speed * m.vary(0.3), cpu: 99 * speed, memory: 50, lateness: 0.05,
				}
				if serve(&r); !r.failed {
					own = append(own, r.latency)
				}
				if lateness = append(lateness, r.lateness); m.metered {
					s.ServerCPU, s.ServerMemory, run.Server = r.cpu, int64(r.memory)<<20, &cost
				}
			}
			l := latencyOf(own)
			s.Operations[i] = result.Counts{OK: int64(len(own)), Failed: int64(o.rate - len(own))}
			s.Percentiles = append(s.Percentiles, result.Percentiles{Median: l.P50, Tail: l.P99})
			s.Add(s.Operations[i])
			run.Operations[i].Add(s.Operations[i])
			all, each[i] = append(all, own...), append(each[i], own...)
		}
		if s.Service = latencyOf(all); m.workers {
			run.Load.Rate, s.End = 0, s.Service.Mean
		}
		cost.CPU, cost.Memory = cost.CPU+s.ServerCPU/float64(seconds), s.ServerMemory
		run.Total.Add(s.Counts)
		run.Seconds = append(run.Seconds, s)
	}
	for i, o := range mix {
		run.Operations[i].Name, run.Operations[i].Service = o.name, latencyOf(each[i])
	}
	run.Total.Service, run.Generator.Lateness = latencyOf(slices.Concat(each...)), latencyOf(lateness)
	// Without the figures of the load generator, so that noise is not simply refused.
	run.Verdict = audit.Judge(audit.Facts{Total: run.Total, Operations: run.Operations, Seconds: run.Seconds, Length: time.Second})
	return run
}

func (m simulation) gate(a, b server) compare.Comparison {
	return compare.Results(m.run(a, 0, length), m.run(b, 0, length))
}

func (m simulation) pair(a, b server) compare.Comparison {
	var first, second []*result.Run
	for turn := 0; turn < 2*length && !compare.Enough(first, second); turn++ {
		first, second = append(first, m.run(a, turn, 1)), append(second, m.run(b, turn, 1))
	}
	return compare.InTurns(first, second).Comparison
}

// inAllWays calls a test for gate and pair, with and without figures of the server. judge returns the exit code and the verdict.
func inAllWays(t *testing.T, name string, test func(t *testing.T, m *simulation, judge func(a, b server) (int, string))) {
	commands := map[string]func(simulation, server, server) compare.Comparison{"gate": simulation.gate, "pair": simulation.pair}
	for command, run := range commands {
		for seed, metered := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/%s/metered=%t", name, command, metered), func(t *testing.T) {
				m := simulation{Rand: rand.New(rand.NewPCG(1, uint64(seed))), metered: metered}
				test(t, &m, func(a, b server) (int, string) {
					var out strings.Builder
					code := exit.Code(benchdiff.Judge(benchdiff.Printer{Writer: &out}, run(m, a, b)))
					_, verdict, _ := strings.Cut(out.String(), "Verdict: ")
					verdict, _, _ = strings.Cut(verdict, "\nfigure ")
					return code, cmp.Or(verdict, out.String())
				})
			})
		}
	}
}

func TestSlowServersFail(t *testing.T) {
	testenv.Long(t)
	for _, c := range catalogue {
		inAllWays(t, c.name, func(t *testing.T, m *simulation, judge func(a, b server) (int, string)) {
			m.workers = strings.Contains(c.cause, "throughput")
			code, verdict := judge(healthy, c.server)
			if !m.metered && strings.HasSuffix(c.cause, "of the server") {
				if strings.Contains(verdict, "CPU") || strings.Contains(verdict, "Memory") {
					t.Errorf("expected no claim about what is not measured, found %s", verdict)
				}
			} else if code != 1 || !strings.Contains(verdict, c.cause) {
				t.Errorf("expected exit code 1 for %q, found %d: %s", c.cause, code, verdict)
			}
		})
	}
}

func TestHealthyServersAreNotWorse(t *testing.T) {
	testenv.Long(t)
	const rounds = 10
	warmingUp := func(r *request) { r.latency, r.cpu = r.latency*(1+9/(1+r.at)), r.cpu*(1+9/(1+r.at)) }
	for name, c := range map[string]struct {
		a, b server
		pass int // at least; the others may be unresolved
	}{
		"equal":              {healthy, healthy, rounds},
		"faster":             {delay("", 1, 5), healthy, rounds},
		"equal heavy tails":  {delay("", 0.01, 100), delay("", 0.01, 100), 8},
		"equal rare errors":  {fail("", 0.001), fail("", 0.001), 8},
		"one short pause":    {healthy, pause(0.2, 35), 8},
		"garbage":            {healthy, func(r *request) { r.memory += 30 * math.Mod(r.at, 5) }, rounds},
		"both warm up":       {warmingUp, warmingUp, 0},
		"the machine stalls": {healthy, func(r *request) { pause(2, 25)(r); r.lateness = max(0, r.latency-50) }, 0},
	} {
		inAllWays(t, name, func(t *testing.T, _ *simulation, judge func(a, b server) (int, string)) {
			verdicts := map[int][]string{}
			for range rounds {
				code, verdict := judge(c.a, c.b)
				verdicts[code] = append(verdicts[code], verdict)
			}
			if len(verdicts[1]) > 0 || len(verdicts[0]) < c.pass {
				t.Errorf("expected none to fail and %d to pass, found %q %q", c.pass, verdicts[1], verdicts[2])
			}
		})
	}
}

// TestStallsAreNotHidden: neither by one long request to the old server, nor by an operation that always takes long.
func TestStallsAreNotHidden(t *testing.T) {
	slowPushes := delay("change", 1, 600)
	for name, c := range map[string]struct{ a, b server }{
		"one hiccup":  {a: pause(0.3, 35), b: pause(0.2, 3)},
		"slow pushes": {a: slowPushes, b: func(r *request) { slowPushes(r); pause(1.2, 25)(r) }},
	} {
		inAllWays(t, name, func(t *testing.T, _ *simulation, judge func(a, b server) (int, string)) {
			if code, verdict := judge(c.a, c.b); code != 1 || !strings.Contains(verdict, "stall") {
				t.Errorf("expected exit code 1 for stalls, found %d: %s", code, verdict)
			}
		})
	}
}

// TestOlderBaseline: it has not read writes back, but a server that loses them is worse all the same.
func TestOlderBaseline(t *testing.T) {
	m := simulation{Rand: rand.New(rand.NewPCG(1, 2))}
	before, after := m.run(healthy, 0, length), m.run(healthy, 0, length)
	for lost, want := range []compare.Outcome{compare.Same, compare.Unresolved, compare.Worse} {
		after.ReadBack = []result.ReadBack{{Name: "instances/http", Visible: 40, Lost: int64(lost)}}
		if c := compare.Results(before, after); c.Outcome() != want {
			t.Errorf("%d lost writes: expected %s, found %s: %q", lost, want, c.Outcome(), c.Reasons())
		}
	}
}

// TestLongTail: the noise that can triple a tail of a millisecond does not excuse a distant server.
func TestLongTail(t *testing.T) {
	distant := delay("", 1, 20)
	inAllWays(t, "twice as long", func(t *testing.T, _ *simulation, judge func(a, b server) (int, string)) {
		code, verdict := judge(distant, func(r *request) { distant(r); delay("query", 0.1, 25)(r) })
		if code != 1 || !strings.Contains(verdict, "tail") {
			t.Errorf("expected exit code 1 for the tail, found %d: %s", code, verdict)
		}
	})
}

func TestUncertainResultsDoNotPass(t *testing.T) {
	inAllWays(t, "20 % slower", func(t *testing.T, m *simulation, judge func(a, b server) (int, string)) {
		erratic := func(ms float64) server { return func(r *request) { r.latency = ms * m.vary(6) } }
		if code, verdict := judge(erratic(10), erratic(12)); code == 0 || code == 2 && !strings.Contains(verdict, "--duration") {
			t.Errorf("expected a failure or the duration that is needed, found %d: %s", code, verdict)
		}
	})
}

func TestHistoryNamesTheCause(t *testing.T) {
	for says, changed := range map[string]server{
		"no change": healthy,
		"worse since c12 (0001-01-01): register/grpc: median":                      delay("register/grpc", 1, 5),
		"worse since c12 (0001-01-01): Failed requests":                            fail("query", 0.003),
		"worse since c12 (0001-01-01): no result is valid any more: register/http": fail("register/http", 1),
	} {
		m := simulation{Rand: rand.New(rand.NewPCG(1, 2)), metered: true}
		var runs []*result.Run
		for i := range 24 {
			runs = append(runs, m.run([]server{healthy, changed}[i/12], 0, length))
			runs[i].Commit = fmt.Sprint("c", i)
		}
		var out strings.Builder
		if history.WriteText(&out, history.Group(runs)); !strings.Contains(out.String(), "Verdict: "+says) {
			t.Errorf("expected %q, found %s", says, &out)
		}
	}
}
