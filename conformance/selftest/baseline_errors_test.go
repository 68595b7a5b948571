package selftest

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// flakyRoute is a route that fails now and then, and the checks that meet it.
type flakyRoute struct {
	operation string
	selected  []string
}

// run fails every nth request of the route, and returns the number of those failures.
func (f flakyRoute) run(t *testing.T, n int64, o conformance.Options) (run *reports.Run, failures int64) {
	var requests atomic.Int64
	isFailed := func(r refserver.Request) bool { return r.Operation == f.operation && requests.Add(1)%n == 0 }

	withServerOf(t, line, nil, func(t *testing.T, source *embedded.Source) {
		source.Server().FailNext(refserver.Always, isFailed, refserver.Failure{Message: "caused: java.lang.NullPointerException"})
		o.Source = source
		o.Sweep = true
		o.Options = engine.Options{Select: f.selected}
		o.Header.Line = line
		run = decision.Assemble(record(t, o))
	})
	return run, requests.Load() / n
}

func TestARouteThatFailsNowAndThenFailsItsBaseline(t *testing.T) {
	testenv.Repetitive(t)
	const never = 1 << 40
	routes := []flakyRoute{
		{"GET /nacos/v1/cs/configs", []string{"config.sweep.get-config.v1"}},
		{"POST /nacos/v1/cs/configs", []string{"config.sweep.delete-config"}},
		{"PUT /nacos/v1/ns/service", []string{"naming.sweep.update-service.v1"}},
		{"POST /nacos/v1/ns/service", []string{"naming.sweep.update-service", "naming.sweep.get-service"}},
		{"GET /nacos/v1/ns/service", []string{"naming.sweep.update-service.v1"}},
		{"DELETE /nacos/v1/ns/instance", []string{"naming.sweep.update.v1"}},
		{"ConfigQueryRequest", []string{"config.sweep.get-config.grpc"}},
		{"InstanceRequest", []string{"naming.sweep.register.grpc"}},
		{"GET /nacos/v1/ns/instance/list", []string{"naming.metadata"}},
		{"PUT /nacos/v1/ns/instance/beat", []string{"naming.heartbeat"}},
	}
	rates := []int64{10, never, 3, 20}
	if testing.Short() {
		routes = routes[:1]
		rates = rates[:1]
	}

	for _, route := range routes {
		kept := conformance.NewBaseline()
		route.run(t, never, conformance.Options{Keep: kept})
		kept = writeAndRead(t, kept, t.TempDir())

		for _, n := range rates {
			run, failures := route.run(t, n, conformance.Options{Baseline: kept})
			t.Logf("%s, 1 in %d: %d failures, exit code %d, %.150q", route.operation, n, failures, run.Exit, causesOf(run))
			if (failures >= 3 && run.Exit != reports.ExitFailed) || (n == never && run.Exit != reports.ExitExpected) {
				t.Errorf("%s: found the exit code %d after %d failures", route.operation, run.Exit, failures)
			}
		}
	}
}

func TestARegistrationThatEndsWithOneDroppedConnectionIsNoChange(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	dropping := func(connections int64, o conformance.Options) (run *reports.Run) {
		withServerOf(t, line, nil, func(t *testing.T, source *embedded.Source) {
			var dropped atomic.Int64
			dropAfterAnswer := func(r refserver.Request) (isFailed bool) {
				isChosen := r.Operation == "InstanceRequest" && strings.Contains(r.Body, `"weight":2.5`)
				if isChosen && dropped.Add(1) <= connections {
					time.AfterFunc(time.Millisecond, func() { source.Server().CloseConnection(r.Client) })
				}
				return false
			}
			source.Server().FailNext(refserver.Always, dropAfterAnswer, refserver.Failure{})

			o.Source = source
			o.Sweep = true
			o.Options = engine.Options{Select: []string{"naming.sweep.register.grpc"}}
			o.Header.Line = line
			run = decision.Assemble(record(t, o))
		})
		return run
	}

	kept := conformance.NewBaseline()
	dropping(0, conformance.Options{Keep: kept})
	kept = writeAndRead(t, kept, t.TempDir())

	expectExit(t, dropping(1, conformance.Options{Baseline: kept}), reports.ExitExpected)
	if !testing.Short() {
		expectExit(t, dropping(1000, conformance.Options{Baseline: kept}), reports.ExitFailed)
	}
}
