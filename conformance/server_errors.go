package conformance

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/cluster"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// checksWithoutComparison returns the checks whose errors say nothing about a change. Those have not run, or their scenario shows a
// known failure that the baseline lacks, to which the errors can belong.
func (b *Baseline) checksWithoutComparison(log *reports.Log) map[string]bool {
	verdicts := verdictsIn(log)
	checks := checksForErrors(log)

	leftOut := map[string]bool{}
	for _, c := range log.Plan.Checks {
		isListed := slices.ContainsFunc(log.Expectations, func(e reports.Expectation) bool { return e.Covers(c.ID) })
		switch verdict := verdicts[c.ID]; {
		case !hasRun(verdict):
			leftOut[c.ID] = true
		case isListed && verdict != reports.Pass && !b.file.Verdicts[c.ID].IsFailure():
			for _, scenario := range c.Reads {
				leftOut[checks[scenario]] = true
			}
		}
	}
	return leftOut
}

func verdictsIn(log *reports.Log) map[string]reports.Verdict {
	verdicts := map[string]reports.Verdict{}
	for _, r := range log.FinalResults() {
		verdicts[r.Check] = r.Verdict
	}
	return verdicts
}

func hasRun(v reports.Verdict) bool {
	return v != reports.NotRun && v != reports.Inapplicable && v != reports.Unsupported
}

// errorsOf returns the errors of the server in all recordings of a run, and never nil. It leaves out the scenarios that may stop or
// spoil a server. The log may be nil.
func errorsOf(log *reports.Log) []baseline.Error {
	if log == nil {
		return []baseline.Error{}
	}

	events := map[string][]reports.Event{}
	for _, e := range log.Events {
		scenario := engine.ScenarioOf(e.Timeline)
		events[scenario] = append(events[scenario], e)
	}

	all := []baseline.Error{}
	checks := checksForErrors(log)
	for _, scenario := range log.Plan.Timelines {
		switch id := scenario.ID; {
		case scenario.Area == sweep.Area:
			all = append(all, sweep.ErrorsIn(events[id])...)
		case !engine.Class(scenario.Class).ChangesWholeTarget() && !cluster.HasScenario(id) && checks[id] != "":
			exchanges := exchangesIn(events[id])
			all = append(all, errorsOfScenario(id, checks[id], exchanges)...)
			if !usesSDK(events[id]) {
				all = append(all, unwrittenContents(id, checks[id], exchanges)...)
			}
		}
	}
	return all
}

// checksForErrors returns a check that has run for each scenario. The errors of the sweep name their own checks.
func checksForErrors(log *reports.Log) map[string]string {
	verdicts := verdictsIn(log)
	checks := map[string]string{}
	for _, c := range log.Plan.Checks {
		for _, scenario := range c.Reads {
			if checks[scenario] == "" && hasRun(verdicts[c.ID]) {
				checks[scenario] = c.ID
			}
		}
	}

	for _, scenario := range log.Plan.Timelines {
		if scenario.Area == sweep.Area {
			delete(checks, scenario.ID)
		}
	}
	return checks
}

// errorsOfScenario counts the errors of a step in a row once, because a scenario reads until a state has passed.
func errorsOfScenario(scenario, check string, exchanges []recordedExchange) (all []baseline.Error) {
	type step struct{ recording, name, route string }
	lastErrors := map[step]baseline.Error{}

	for _, x := range exchanges {
		at := step{x.event.Timeline, x.event.Name, x.route()}
		found := baseline.Error{
			Route: at.route, Kind: x.errorKind(), Place: scenario + ", step " + at.name, Check: check,
			IsTimeout: baseline.MayBeTimeout(x.event.Received-x.event.Sent, x.Body),
		}
		if found.Kind != "" && found != lastErrors[at] && !slices.ContainsFunc(exchanges, x.racesWith) {
			all = append(all, found)
		}
		lastErrors[at] = found
	}
	return all
}

// recordedExchange has the fields of a wire.HTTPExchange or of a wire.GRPCExchange.
type recordedExchange struct {
	event reports.Event

	Method, URL, Type, RequestBody, ResponseType, Code, Body string
	Status                                                   int
}

func exchangesIn(events []reports.Event) (all []recordedExchange) {
	for _, e := range events {
		if e.Kind == reports.KindRequest || e.Kind == reports.KindSample {
			x := recordedExchange{event: e}
			_ = json.Unmarshal(e.Data, &x) // other data has no error
			all = append(all, x)
		}
	}
	return all
}

// versionedPath matches the path of a URL without the context path.
var versionedPath = regexp.MustCompile(`/v\d/[^?]*`)

func (x recordedExchange) route() string {
	if x.Method == "" {
		return x.Type
	}
	return x.Method + " " + versionedPath.FindString(x.URL)
}

func (x recordedExchange) errorKind() string {
	if x.Code == "Internal" || x.Code == "Unknown" { // a closed connection has other statuses of gRPC
		return baseline.NoAnswer
	}
	return baseline.ServerError(api.Answer{Status: x.Status, Type: x.ResponseType, Body: x.Body})
}

// racesWith reports whether two writes were under way at once. Nacos answers the loser of a race with a server error.
func (x recordedExchange) racesWith(other recordedExchange) bool {
	overlap := x.event.Sent < other.event.Received && other.event.Sent < x.event.Received
	return overlap && x.event.Seq != other.event.Seq && x.mayWrite() && other.mayWrite()
}

func (x recordedExchange) mayWrite() bool {
	return x.event.Kind == reports.KindRequest && x.Method != http.MethodGet
}
