package suite

import (
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Trust returns the policy for failures that depend on measured times. The limits have seconds of room, so only a long delay of the
// test machine puts a failure in doubt.
func Trust() engine.LatenessPolicy {
	return engine.LatenessPolicy{TrustedLateness: 2 * time.Second, TimedReasons: trace.TimedCodes}
}

func decide(verify Verify) func(gomega.Gomega, engine.History) {
	return func(_ gomega.Gomega, h engine.History) {
		t := trace.Of(h)
		result := unlessStopped(t, judge(t, verify))
		if seed := t.Mark(seedMark); seed != nil && result.Failed() {
			result.Reason += "; the seed was " + seed.Value
		}
		if !result.Passed() {
			h.AddEvidence(t.Explain(result).Evidence...)
		}
		h.DecideAs(reports.Result{Verdict: result.Verdict, Code: result.Code, Reason: result.Reason, Took: result.Took, Deviation: result.Deviation})
	}
}

// judge gives a check only a trace whose adapter and set-up have worked.
func judge(t *trace.Trace, verify Verify) trace.Result {
	if failed := t.Mark(harness.AdapterFailed); failed != nil {
		return withRace(t, crashed(t, failed))
	}
	if lacking := t.Mark(harness.Unsupported); lacking != nil {
		return trace.Unsupported("%s", lacking.Value)
	}
	if failed := t.Mark(harness.SetUpFailed); failed != nil {
		result := trace.Result{Verdict: reports.Inconclusive, Code: "set-up", Reason: "the set-up failed: " + failed.Value}
		return result.With(failed, trace.Last(t.Calls))
	}
	result := verify(t)
	if t.Mark(harness.Flooded) != nil && result.Verdict == reports.Inconclusive {
		result.Reason += "; the observation ended early, because the client was in a busy loop"
	}
	if late := t.Mark(harness.AdapterLate); late != nil && result.Failed() && slices.Contains(trace.TimedCodes, result.Code) {
		result.Verdict = reports.Inconclusive
		result.Reason += "; this proves nothing, because " + late.Value
	}
	return result
}

func crashed(t *trace.Trace, failed *trace.Mark) trace.Result {
	injected := trace.Last(trace.Filter(t.Wire, func(e *trace.Event) bool { return e.Injected }))
	if t.Mark(harness.SetUpDone) == nil && t.Mark(harness.Disturbed) == nil && injected == nil { // the requirement has no part in it
		return trace.Result{Verdict: reports.Untestable, Code: reports.ClientCrashed, Reason: failed.Value}.With(trace.Last(t.Calls))
	}
	return trace.Fail(reports.ClientCrashed, "%s", failed.Value).With(trace.Last(t.Faults), injected, trace.Last(t.Wire), failed)
}

// withRace names the data race behind a crash, so that all scenarios that it has ended are one finding.
func withRace(t *trace.Trace, crash trace.Result) trace.Result {
	race := t.Mark(harness.DataRace)
	stacks := t.Mark(harness.RaceStacks)
	if race == nil || stacks == nil {
		return crash
	}

	crash.Deviation = &reports.Deviation{Kind: reports.DataRace, Step: race.Name, Text: race.Value, Stacks: stacks.Value}
	return crash.With(stacks)
}

// worst returns the first failure, or else the first result that is undecided, or else the last pass, or else the last result.
func worst(results ...trace.Result) trace.Result {
	for _, verdict := range []reports.Verdict{reports.Fail, reports.Inconclusive} {
		if i := slices.IndexFunc(results, func(r trace.Result) bool { return r.Verdict == verdict }); i >= 0 {
			return results[i]
		}
	}
	for _, result := range slices.Backward(results) {
		if result.Passed() {
			return result
		}
	}
	if len(results) == 0 {
		return trace.NotExercised("the client did nothing that the requirement is about")
	}
	return results[len(results)-1]
}

// allOf returns a check that has the worst result of several.
func allOf(checks ...Verify) Verify {
	return func(t *trace.Trace) trace.Result {
		var results []trace.Result
		for _, check := range checks {
			results = append(results, check(t))
		}
		return worst(results...)
	}
}

// provided returns a check that does not apply if what it builds on has failed, because another check reports that.
func provided(basis, check Verify) Verify {
	return func(t *trace.Trace) trace.Result {
		unlimited := *t
		unlimited.Limit = 0
		if result := basis(&unlimited); !result.Passed() {
			return trace.NotApplicable("the check builds on something that has not happened: %s", result.Reason)
		}
		return check(t)
	}
}

// afterEach returns a check that judges each fault of a kind. The function has no results for a fault that has not affected the client.
// A failure after any fault counts. Otherwise the last fault decides, because the next one may have cut the recovery from others short.
func afterEach(kind trace.FaultKind, judge func(*trace.Trace, *trace.Fault) []trace.Result) Verify {
	return func(t *trace.Trace) trace.Result {
		last := trace.NotExercised("no fault of the kind %s has affected what the requirement is about", kind)
		for _, fault := range t.FaultsOf(kind) {
			if results := judge(t, fault); len(results) > 0 {
				last = worst(results...)
			}
			if last.Failed() {
				break
			}
		}
		return last
	}
}
