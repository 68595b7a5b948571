package sweep

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// RequestsIn returns the number of requests of the attempt in an event, without its clean-up. It is 0 for other events.
func RequestsIn(e reports.Event) int {
	if e.Kind != reports.KindFact || !strings.HasPrefix(e.Timeline, testcase.Area+".") {
		return 0
	}
	return judge.Decode[judge.AttemptEvent](e).Requests
}

// ErrorsIn returns the errors of the server that a scenario of the sweep has met.
func ErrorsIn(events []reports.Event) []baseline.Error {
	at := slices.IndexFunc(events, func(e reports.Event) bool { return e.Name == judge.ErrorsEvent })
	if at < 0 {
		return nil
	}
	return judge.Decode[[]baseline.Error](events[at])
}
