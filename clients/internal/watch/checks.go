package watch

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ScenarioID is the id of the only scenario.
const ScenarioID = suite.ApplicationArea + ".watch"

// The checks that only an application has.
const (
	connectsID     = suite.ApplicationArea + ".connects.watch"
	servedID       = suite.ApplicationArea + ".api-served.watch"
	callableID     = suite.ApplicationArea + ".callable.watch"
	pausesID       = suite.ApplicationArea + ".pauses.watch"
	deregistersID  = suite.ApplicationArea + ".deregistration-works.watch"
	keepsItemsID   = suite.ApplicationArea + ".keeps-items.watch"
	keepsRunningID = suite.ApplicationArea + ".keeps-running.watch"
)

// checks are those of the steps, by their ids without the prefix.
type checks struct {
	verify map[string]suite.Verify
	rules  map[string]engine.Rule
	// unselected are left out by the user.
	unselected map[string]bool
}

func loadChecks() (*checks, error) {
	rules, err := suite.Rules()
	if err != nil {
		return nil, err
	}
	c := &checks{verify: map[string]suite.Verify{}, rules: rules, unselected: map[string]bool{}}
	for _, scenario := range suite.Scenarios() {
		for _, check := range scenario.Checks {
			c.verify[check.ID] = check.Verify
		}
	}
	c.verify[beatIntervalID] = unlessOwnInterval(c.verify[beatIntervalID])
	for _, s := range allSteps() {
		for _, id := range s.checks {
			if _, isListed := rules[id]; !isListed || c.verify[id] == nil {
				return nil, fmt.Errorf("the step %s of a watch has the check %s, which the suite lacks", s.name, id)
			}
		}
	}
	return c, nil
}

// suites returns the checks by area, with a scenario.
func (c *checks) suites(scenario engine.Scenario[harness.Lease]) []suite.Suite {
	all := []suite.Suite{{Area: suite.ApplicationArea, Scenarios: []engine.Scenario[harness.Lease]{scenario}}}
	add := func(id string, verify suite.Verify) {
		area, _, _ := strings.Cut(id, ".")
		i := slices.IndexFunc(all, func(s suite.Suite) bool { return s.Area == area })
		if i < 0 {
			i = len(all)
			all = append(all, suite.Suite{Area: area})
		}
		all[i].Checks = append(all[i].Checks, suite.Check{ID: id, Verify: verify}.ForEngine(c.rules[id], suite.Scenario{ID: ScenarioID}))
	}
	add(connectsID, connects)
	add(servedID, usesServedAPI)
	add(keepsItemsID, keepsItems)
	add(callableID, isCallable)
	add(pausesID, pausesBetweenRequests)
	add(keepsRunningID, keepsRunning)
	add(deregistersID, deregisters)
	for _, s := range allSteps() {
		for _, id := range s.checks {
			add(id, func(t *trace.Trace) trace.Result { return c.final(t, s, id) })
		}
	}
	return all
}

// Checks returns all checks of a watch.
func Checks() ([]engine.Check, error) {
	c, err := loadChecks()
	if err != nil {
		return nil, err
	}
	var all []engine.Check
	for _, s := range c.suites(engine.Scenario[harness.Lease]{}) {
		all = append(all, s.Checks...)
	}
	return all, nil
}

// Plan returns the plan of a watch, which fails if the selection matches nothing. If the servers or the application cannot be
// started, the scenario gives the error to notStarted, and its checks are inconclusive.
func Plan(config Config, selection engine.Options, notStarted func(error)) (*engine.Plan[harness.Lease], error) {
	c, err := loadChecks()
	if err != nil {
		return nil, err
	}
	scenario := engine.Scenario[harness.Lease]{
		ID: ScenarioID, Description: "An application starts, and meets one fault after the other.", Class: engine.Shared,
		Duration: config.Limit, Waiting: time.Minute,
		Run: func(ctx context.Context, lease harness.Lease, rec *engine.Recorder) error {
			return harness.Run(ctx, lease, rec, func(e *harness.Env) {
				if err := watch(e, config, c); err != nil {
					if ctx.Err() == nil {
						notStarted(err)
					}
					e.Check(err)
				}
			})
		},
	}
	selection.LatenessPolicy = suite.Trust()
	plan, err := engine.NewPlan(c.suites(scenario), selection)
	if err != nil {
		return nil, err
	}
	for _, check := range plan.Record().Checks {
		c.unselected[strings.TrimPrefix(check.ID, requirements.ClientPrefix)] = check.NotRun != ""
	}
	return plan, nil
}

// isSelected reports whether a step is needed. Whether the application keeps running depends on all faults.
func (c *checks) isSelected(s *step) bool {
	return s.isFault && !c.unselected[keepsRunningID] || slices.ContainsFunc(s.checks, func(id string) bool { return !c.unselected[id] })
}

// ofStep returns the results that the selected checks of a step have so far.
func (c *checks) ofStep(t *trace.Trace, s *step) (results []trace.Result) {
	view := viewOf(t, s)
	for _, id := range s.checks {
		if !c.unselected[id] {
			view.Limit = c.rules[id].Window.Until
			results = append(results, evaluate(view, c.verify[id]))
		}
	}
	return results
}

// tooShort is the reason code of a check whose observation has ended before the limit of its requirement.
const tooShort = "too-short"

func isPending(r trace.Result) bool { return r.Code == tooShort }

// evaluate tells a requirement that the application does not touch from one that it has not met yet. Only for the second would a
// longer observation give a verdict.
func evaluate(view *trace.Trace, verify suite.Verify) trace.Result {
	result := verify(view)
	if result.Code != trace.Unexercised {
		return result
	}
	longer := *view
	longer.End += time.Hour
	if verify(&longer).Code == trace.Unexercised {
		return notExercised("%s", result.Reason)
	}
	result.Code = tooShort
	return result
}

// notExercised is no pass, and no reason to fail the run.
func notExercised(format string, args ...any) trace.Result {
	return trace.Result{Verdict: reports.Inapplicable, Code: reports.NotExercised, Reason: fmt.Sprintf(format, args...)}
}

func inconclusive(code, format string, args ...any) trace.Result {
	return trace.Result{Verdict: reports.Inconclusive, Code: code, Reason: fmt.Sprintf(format, args...)}
}

// final returns the result of a check on the whole trace.
func (c *checks) final(t *trace.Trace, s *step, id string) trace.Result {
	if t.Mark(silentMark) != nil {
		return notExercised("the application has sent no request")
	}
	if skipped := t.Mark(skippedMark + s.name); skipped != nil {
		return notExercised("%s", skipped.Value)
	}
	result := inconclusive(tooShort, "the run ended before this step")
	if view := viewOf(t, s); view != nil {
		result = evaluate(view, c.verify[id])
	}
	if id == beatIntervalID {
		result = byTheirEffect(t, result)
	}
	if id == s.instanceCheck {
		result = byTheListings(t, s, result)
	}

	if isPending(result) && t.Mark(endedMark) != nil { // keepsRunning reports that
		return notExercised("the application had ended")
	}
	if isPending(result) {
		result.Reason += budgetAdvice(t)
	}
	return result
}

// budgetAdvice returns the end of a sentence about a run whose time was over, "" for another run.
func budgetAdvice(t *trace.Trace) string {
	over := t.Mark(budgetMark)
	if over == nil {
		return ""
	}

	limit, _ := time.ParseDuration(over.Value) // noteTimeOver has written it
	enough := max(2*limit, 3*time.Minute)
	return fmt.Sprintf("; the time of %s was over: give --budget %.0fm", reports.Duration(limit), enough.Minutes())
}

const beatIntervalID = "heartbeat.interval.http"

// unlessOwnInterval leaves out an application that sets the interval of its heartbeats.
func unlessOwnInterval(verify suite.Verify) suite.Verify {
	return func(t *trace.Trace) trace.Result {
		for _, h := range t.Held(t.End) {
			if h.Instance == nil {
				continue
			}
			if own := h.Instance.Metadata["preserved.heart.beat.interval"]; own != "" && own != "5000" {
				return notExercised("the application has chosen an interval of %s ms", own)
			}
		}
		return verify(t)
	}
}

func connects(t *trace.Trace) trace.Result {
	silent := t.Mark(silentMark)
	if silent == nil {
		first := trace.First(t.Wire, isAccepted)
		if first == nil {
			return noneAccepted(t)
		}
		return trace.Pass("its first request came %s after its start", reports.Duration(first.At-t.Mark(stepMark+startStep.name).At))
	}
	const advice = "It may use another address: give it {address} or {addresses} in its command, or choose the port with --port"
	if ended := t.Mark(endedMark); ended != nil {
		return trace.Fail(trace.Unexpected, "it ended (%s) without a request. %s. %s", ended.Value, advice, lastOutput(t)).With(ended)
	}
	waited := silent.At - t.Mark(stepMark+startStep.name).At
	return trace.Fail(trace.Missing, "no request in %s. %s. %s", reports.Duration(waited), advice, lastOutput(t)).With(trace.Last(t.Wire), silent)
}

// isAccepted reports whether an event shows a client that works. "Not found" is an answer too.
func isAccepted(e *trace.Event) bool {
	return e.IsSetUp() || e.IsServed() || e.Effect() == refserver.EffectIgnored
}

func noneAccepted(t *trace.Trace) trace.Result {
	result := trace.Fail(trace.Wrong, "the servers have accepted no request for a service or a configuration")
	rejected := trace.First(t.Wire, func(e *trace.Event) bool { return e.IsRejected() && len(e.Actions) > 0 })
	if rejected == nil {
		return result.With(trace.Last(t.Wire))
	}

	result.Reason += ": " + rejected.Refusal()
	return result.With(rejected)
}

func lastOutput(t *trace.Trace) string {
	if output := t.Mark(outputMark); output != nil {
		return "Its last output: " + output.Value
	}
	return ""
}

func keepsRunning(t *trace.Trace) trace.Result {
	ended := t.Mark(endedMark)
	survivedNothing := len(t.Faults) == 0 || ended != nil
	switch {
	case t.Mark(silentMark) != nil:
		return notExercised("the application has sent no request")
	case ended == nil && t.Mark(shutdownMark) == nil:
		return inconclusive(tooShort, "the observation ended early, because the application sent too many requests")
	case t.Mark(startingMark) != nil && survivedNothing && !isCrashAtStart(t):
		return inconclusive("starting", "it seemed to be still starting after half of the run; see --budget. %s", lastOutput(t))
	case ended == nil && len(t.Faults) == 0:
		return notExercised("no fault was injected")
	case ended == nil:
		return trace.Pass("it ran through %s", count(len(t.Faults), "fault"))
	case ended.Value == "signal: killed":
		return inconclusive("killed", "it was killed, which a system does when it is out of memory").With(ended)
	case ended.Value == "exit status 0" && len(t.Faults) == 0:
		return inconclusive("ended", "it ended by itself before the first fault, so nothing is known about its recovery").With(ended)
	}
	when := "before any fault"
	if last := lastStep(t); last.isFault {
		when = fmt.Sprintf("in the step %q", last.title)
	}
	return trace.Fail(trace.Unexpected, "it ended (%s) %s. %s", ended.Value, when, lastOutput(t)).With(trace.Last(t.Faults), ended)
}

func isCrashAtStart(t *trace.Trace) bool { return t.Mark(endedMark) != nil && len(t.Faults) == 0 }

// lastStep returns the last step that has begun.
func lastStep(t *trace.Trace) *step {
	for _, s := range slices.Backward(laterSteps) {
		if t.Mark(stepMark+s.name) != nil {
			return s
		}
	}
	return startStep
}
