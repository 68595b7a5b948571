package conformance

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file has the searches for refused forms that follow ways.Find: at the routes that the control knows, at the routes that refuse a
// request of a scenario, and in repetitions.
//
// Only scenarios get the adjustments of these searches. The sweep has already sent its cases when a scenario meets a refusal, and must
// send the same requests in each run that is compared with this one.

const (
	// requestForms is the check that fails for the requests which all other checks send in another form.
	requestForms    = "naming.lifecycle.request-forms.all"
	scenarioOfForms = "lifecycle.request-forms"
)

// forms has the form of the requests of scenarios. It is safe for concurrent use.
type forms struct {
	// known are the routes for which requestForms has failed in the baseline, or fails in the expectations file.
	known []string

	mu   sync.Mutex
	ways api.Ways
}

func (f *forms) current() api.Ways {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.ways
}

// add notes a difference. The requests get its adjustments only if adjusts is true.
func (f *forms) add(d api.Difference, adjusts bool) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.ways.Differences = append(slices.Clip(f.ways.Differences), d)
	if adjusts {
		adjustments := maps.Collect(maps.All(f.ways.Form.Adjustments)) // running scenarios read the old map
		adjustments[d.Route] = d.Adjustments
		f.ways.Form.Adjustments = adjustments
	}
}

func routesOf(differences []api.Difference) []string {
	return lists.Distinct(differences, func(d api.Difference) string { return d.Route })
}

func knownRoutes(o Options) (routes []string) {
	if o.Baseline != nil {
		for _, s := range o.Baseline.file.Symptoms[requestForms] {
			routes = append(routes, s.Case)
		}
		return routes
	}

	for _, e := range o.Expectations {
		if e.Covers(requestForms) && e.Symptom.Case != "" {
			route, _, _ := strings.Cut(e.Symptom.Case, ":")
			routes = append(routes, route)
		}
	}
	return routes
}

// listsRefusedForms reports whether the user knows from the baseline or the expectations file that requests need adjustments.
func (o Options) listsRefusedForms() bool {
	if o.Baseline != nil {
		return o.Baseline.file.Verdicts[requestForms].IsFailure()
	}
	return slices.ContainsFunc(o.Expectations, func(e reports.Expectation) bool { return e.Verdict != reports.Pass && e.Covers(requestForms) })
}

func isPlanned(plan *engine.Plan[*fixtures.Target], check string) bool {
	return slices.ContainsFunc(plan.Record().Checks, func(c reports.PlannedCheck) bool { return c.ID == check && c.Applies && c.NotRun == "" })
}

// searchKnownRoutes finds out which of the differences of the control the server still has. So the checks of a narrow run get the
// requests with which they have passed in a whole run.
//
// A run that names requestForms searches all routes. It is the command that repeats such a finding, and has no scenario to meet a refusal.
func (w *runWays) searchKnownRoutes(ctx context.Context, env environment, o Options) {
	routes := w.forms.known
	if w.options.Form != nil {
		routes = slices.AppendSeq(slices.Clip(routes), maps.Keys(w.options.Form.Adjustments))
	}

	if o.Names(requestForms) && len(w.used.Differences) == 0 {
		allowed := w.options
		allowed.Has = env.has
		routes = ways.Routes(env.withAPI(env.Target()), allowed)
	}
	w.search(ctx, env, routes)
}

// search adds the differences at the routes that have none yet, and returns them.
func (w *runWays) search(ctx context.Context, env environment, routes []string) []api.Difference {
	env.ways = w.forms.current()
	searched := routesOf(env.ways.Differences)
	routes = lists.Filter(routes, func(route string) bool { return !slices.Contains(searched, route) })
	if len(routes) == 0 {
		return nil
	}

	differences, _ := searchWith(ctx, env, w.options, routes) // the checks fail at a route that takes no request
	for _, d := range differences {
		w.forms.add(d, w.mayAdjust(d.Route))
	}
	return differences
}

// mayAdjust is false for a route whose requests must stay those of the old build. The scenarios of that build have had other requests
// than its baseline says only at the known routes that the form lacks.
func (w *runWays) mayAdjust(route string) bool {
	given := w.options.Form
	return given == nil || (slices.Contains(w.forms.known, route) && len(given.Adjustments[route]) == 0)
}

func searchWith(ctx context.Context, env environment, o ways.Options, routes []string) (_ []api.Difference, isComplete bool) {
	o.Has = env.has
	return ways.Search(ctx, env.withAPI(env.Target()), o, routes)
}

// checksOfDifferences returns the checks that a narrow run needs beyond its selection.
//
// With a parameter or a header more or less, a selected check sends another request than on Nacos, and its pass alone would hide that.
// The place of the parameters is no subject of such a check, so a mere refusal of that place stays a note. If the control lists
// differences, the check also shows that the run has gone around no new one.
func (o Options) checksOfDifferences(plan *engine.Plan[*fixtures.Target]) []string {
	places := slices.Concat(api.Copies, api.Moves)
	needsCheck := func(d api.Difference) bool {
		changesContent := slices.ContainsFunc(d.Adjustments, func(a api.Adjustment) bool { return !slices.Contains(places, a) })
		return changesContent || d.IsIgnored() || o.listsRefusedForms()
	}

	if o.round != nil || !slices.ContainsFunc(o.ways.forms.current().Differences, needsCheck) || isPlanned(plan, requestForms) {
		return nil
	}
	return []string{requestForms}
}

// forScenarios returns environment.waysOfScenario for a main run or a repetition.
func (w *runWays) forScenarios(env environment, o Options, d deployment) func(context.Context, string) (api.Ways, error) {
	return func(ctx context.Context, scenario string) (api.Ways, error) {
		switch {
		case strings.HasPrefix(scenario, sweep.Area+"."):
			return w.used, nil
		case scenario == scenarioOfForms && o.round != nil:
			return w.searchAgain(ctx, env, o, d)
		}
		return w.forms.current(), nil
	}
}

// searchAgain returns the ways with the differences that the server of a repetition shows now. That server can be the old build, so the
// differences of the main run say nothing about it. It also gets only those writes of the main run that do it no harm.
func (w *runWays) searchAgain(ctx context.Context, env environment, o Options, d deployment) (api.Ways, error) {
	_, isForbidden := d.risks.forbidden(o)[string(harm.PersistentNaming)]

	allowed := w.options
	allowed.Instances = allowed.Instances && !env.forbidsInstances
	allowed.Services = allowed.Services && !isForbidden
	allowed.Administration = allowed.Administration && (env.IsDisposable() || !w.options.IsDisposable) && !isForbidden
	allowed.IsDisposable = env.IsDisposable()

	env.ways = w.forms.current()
	differences, isComplete := searchWith(ctx, env, allowed, slices.Concat(routesOf(env.ways.Differences), w.forms.known))
	if len(differences) == 0 && !isComplete {
		return api.Ways{}, engine.Untestable("a server is needed that takes the requests in some form")
	}

	env.ways.Differences = differences
	return env.ways, nil
}

// remedyFor searches the routes at which scenarios have met a refusal. It returns nil for a repetition, which sends the requests of the
// main run.
//
// Scenarios also send invalid requests on purpose, and Nacos refuses those. So only a check whose diagnosis blames the refusal starts a search.
func remedyFor(env environment, o Options) *engine.Remedy {
	if o.round != nil {
		return nil
	}

	find := func(ctx context.Context, setbacks []engine.Setback) (scenarios []string, note string) {
		var blamed []string
		for _, s := range setbacks {
			if d := s.Deviation; d != nil && d.Kind == reports.Refused && hasRefusalAt(s, d.Route) {
				blamed = append(blamed, d.Route)
			}
		}

		routes := routesOf(o.ways.search(ctx, env, blamed))
		if len(routes) == 0 {
			return nil, ""
		}

		for _, s := range setbacks {
			if slices.ContainsFunc(routes, func(route string) bool { return o.ways.mayAdjust(route) && hasRefusalAt(s, route) }) {
				scenarios = append(scenarios, s.Scenario)
			}
		}

		note = "After refusals in scenarios, the run has found another form that works for " + plaintext.JoinWithAnd(routes) + "."
		if len(scenarios) > 0 {
			note += " It has recorded those scenarios once more."
		}
		return lists.Unique(scenarios), note
	}

	return &engine.Remedy{Scenario: scenarioOfForms, IsSymptom: isRefusal, Find: find}
}

// exchangeIn returns no method and no status for an event that is no HTTP request.
func exchangeIn(e reports.Event) (x wire.HTTPExchange) {
	_ = json.Unmarshal(e.Data, &x)
	return x
}

// isRefusal decodes only errors, because each run asks it about all events of its scenarios.
func isRefusal(e reports.Event) bool {
	isError := bytes.Contains(e.Data, []byte(`"status":4`)) || bytes.Contains(e.Data, []byte(`"status":5`))
	return isError && undo.RefusesRequest(api.HTTPAnswer(exchangeIn(e)))
}

func hasRefusalAt(s engine.Setback, route string) bool {
	method, path, _ := strings.Cut(route, " ")

	return slices.ContainsFunc(s.Symptoms, func(e reports.Event) bool {
		x := exchangeIn(e)
		address, _, _ := strings.Cut(x.URL, "?")
		return x.Method == method && strings.HasSuffix(address, path)
	})
}
