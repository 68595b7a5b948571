package audit_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// good returns the facts of a valid run: 1000 requests/s of 2 ms for 20 seconds.
func good() audit.Facts {
	f := audit.Facts{
		Total: result.Operation{
			Counts: result.Counts{OK: 20_000}, Planned: 20_000, Rate: 1000,
			Response: result.Latency{P50: 2, P99: 6}, Service: result.Latency{P50: 2, P99: 5},
		},
		Generator: result.Generator{CPUShare: 0.2, Lateness: result.Latency{P99: 1}, Waiting: 2},
		Planned:   true, Busy: 40 * time.Second, Length: 20 * time.Second,
	}
	for range 20 {
		f.Seconds = append(f.Seconds, result.Second{Service: result.Latency{P50: 2}})
	}
	return f
}

func TestVerdicts(t *testing.T) {
	for _, test := range []struct {
		name   string
		change func(*audit.Facts)
		want   result.Value
		reason string
	}{
		{"good", func(*audit.Facts) {}, result.Valid, ""},
		{"nothing answered", func(f *audit.Facts) { f.Total.Counts = result.Counts{Failed: 10} }, result.NotExercised, "no request succeeded"},
		{"many errors", func(f *audit.Facts) { f.Total.Failed = 1000 }, result.NotExercised, "4.76 % of the requests failed"},
		{"few errors", func(f *audit.Facts) { f.Total.Failed = 10 }, result.Valid, ""},
		{"busy generator", func(f *audit.Facts) { f.Generator.CPUShare = 0.8 }, result.GeneratorLimit, "80 % of all processors"},
		{"late generator", func(f *audit.Facts) {
			f.Generator.Lateness.P99 = 40
			f.Total.Response.P99 = 45
		}, result.GeneratorLimit, "40 ms too late"},
		{"late because of the server", func(f *audit.Facts) {
			f.Generator.Lateness.P99, f.Server = 40, &result.Server{CPUShare: 0.91}
		}, result.TargetLimit, "the server used 91 % of all processors"},
		{"busy server that keeps up", func(f *audit.Facts) { f.Server = &result.Server{CPUShare: 0.91} }, result.Valid, ""},
		{"disturbed", func(f *audit.Facts) {
			f.Generator.OthersShare = 0.5
			f.Server = &result.Server{}
		}, result.GeneratorLimit, "other programs used 50 %"},
		{"server of the user on the same machine", func(f *audit.Facts) { f.Generator.OthersShare = 0.5 }, result.Valid, ""},
		{"busy machine with a server of the user", func(f *audit.Facts) {
			f.Machine = audit.Machine{HasServer: true, Others: 0.98}
		}, result.GeneratorLimit, "add --server-pid"},
		{"late, but small beside a slow server", func(f *audit.Facts) {
			f.Generator.Lateness.P99 = 10
			f.Total.Response.P99 = 100
			f.Total.Service.P99 = 95
		}, result.Valid, ""},
		{"measured server on an unknown machine", func(f *audit.Facts) {
			f.Generator.OthersShare = 0.5
			f.Server = &result.Server{Remote: true}
		}, result.Valid, ""},
		{"waits for a processor", func(f *audit.Facts) { f.Generator.Scheduling = 30 }, result.GeneratorLimit, "30 ms for a processor"},
		{"garbage collection", func(f *audit.Facts) { f.Generator.Pause = 50 }, result.GeneratorLimit, "paused for 50 ms"},
		{"dropped without a server too", func(f *audit.Facts) {
			f.Total.Dropped, f.Generator.Null = 200, &result.Null{Counts: result.Counts{Dropped: 10}}
		}, result.GeneratorLimit, "even for a null target"},
		{"samples in step with the rate", func(f *audit.Facts) { f.Generator.Waiting = 1.3 }, result.Valid, ""},
		{"short waits beside a few slow requests", func(f *audit.Facts) {
			f.Generator.Scheduling = 30
			f.Total.Response = result.Latency{Max: 900}
		}, result.Valid, ""},
		{"contradiction", func(f *audit.Facts) { f.Busy /= 2 }, result.GeneratorLimit, "contradict each other"},
		{"dropped", func(f *audit.Facts) { f.Total.Dropped = 200 }, result.TargetLimit, "1 % of the planned requests were not sent"},
		{"queue", func(f *audit.Facts) { f.Total.Response.P99 = 500 }, result.TargetLimit, "494 ms until one of the workers was free"},
		{"queue in a short test", func(f *audit.Facts) {
			f.Total.Response, f.Total.Service = result.Latency{P90: 500}, result.Latency{P90: 100}
		}, result.TargetLimit, "every tenth request waited more than 400 ms"},
		{"queue of a few requests", func(f *audit.Facts) {
			f.Total.Response, f.Total.Service = result.Latency{Mean: 500}, result.Latency{Mean: 100}
		}, result.TargetLimit, "the average request waited more than 400 ms"},
		{"a few slow requests without a queue", func(f *audit.Facts) {
			f.Total.Response, f.Total.Service = result.Latency{Mean: 501}, result.Latency{Mean: 500}
		}, result.Valid, ""},
		{"a few requests that were released late", func(f *audit.Facts) {
			f.Total.Response = result.Latency{Mean: 31}
			f.Total.Service = result.Latency{Mean: 1}
			f.Generator.Lateness = result.Latency{Mean: 29}
		}, result.Valid, ""},
		{"queue of workers without a plan", func(f *audit.Facts) { f.Total.Response.P99, f.Planned = 500, false }, result.Valid, ""},
		{"slower and slower", func(f *audit.Facts) {
			for i := range f.Seconds {
				f.Seconds[i].Service.P50 = float64(i)
			}
		}, result.Unstable, "in the second"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := good()
			test.change(&f)
			v := audit.Judge(f)
			if v.Value != test.want || !strings.Contains(strings.Join(v.Reasons, "\n"), test.reason) {
				t.Errorf("expected %s because %q, found %+v", test.want, test.reason, v)
			}
		})
	}
}

// TestDrift: a leak of 36 MB per hour is found below garbage collections of 100 MB.
func TestDrift(t *testing.T) {
	var seconds []result.Second
	for i := range int64(3600) {
		garbage := 1 + i%11*10e6
		seconds = append(seconds, result.Second{End: float64(i), GeneratorMemory: garbage, ServerMemory: garbage + i*10e3})
	}
	if d := audit.Drift(seconds); math.Abs(d.ServerMemory-36e6) > 1e6 || math.Abs(d.GeneratorMemory) > 1e6 {
		t.Errorf("expected a leak in the server only, found %+v", d)
	}
	if d := audit.Drift(seconds[:60]); d != nil {
		t.Errorf("expected nothing for a minute, found %+v", d)
	}
}
