package engine

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Failure is what is known about a check that has failed or is untestable, for Check.Diagnose.
type Failure struct {
	Result  reports.Result
	History History
	// Assertion is the one that has failed. Its matcher is nil if the check is untestable, or has found its verdict without one.
	Assertion Asserted
	// Reads are the names of the events that the check looks for.
	Reads []string
	// Neighbours are the assertions of all checks of the same scenarios. They show which errors a scenario provokes on purpose.
	Neighbours []Asserted

	survey *survey
}

// Asserted is an assertion that a check has made.
type Asserted struct {
	Actual  any
	Matcher types.GomegaMatcher
	// IsLast is false if the check has further assertions.
	IsLast bool

	// code is the reason code of its failure, and empty if it has held.
	code string
}

// cause returns the narrower reason code that a matcher gives its failure, or "".
func (a Asserted) cause() string {
	if m, hasCause := a.Matcher.(interface{ Cause(actual any) string }); hasCause {
		return m.Cause(a.Actual)
	}
	return ""
}

// Diagnosis is the step that went wrong.
type Diagnosis struct {
	reports.Deviation
	Event reports.EventRef
	// Trigger is the request or the action whose effect is missing or wrong at that step. It may be nil.
	Trigger *reports.EventRef
}

// Survey returns what the function makes of the events of the whole run. It calls the function once for all checks, so all callers
// must pass the same one.
func (f Failure) Survey(summarize func(iter.Seq[reports.Event]) any) any {
	if f.survey.result == nil {
		f.survey.result = summarize(f.survey.events)
	}
	return f.survey.result
}

// survey is the state of Failure.Survey.
type survey struct {
	events iter.Seq[reports.Event]
	result any
}

// diagnose adds the step that went wrong to a failure. The evidence then begins with a step that has caused it.
func (b *evaluation) diagnose(c Check, result reports.Result) reports.Result {
	if c.Diagnose == nil || result.Verdict != reports.Fail && result.Verdict != reports.Untestable {
		return result
	}
	f := Failure{Result: result, History: b.history(c), Neighbours: b.neighbours(c), survey: b.survey}
	var own []Asserted
	if result.Verdict == reports.Fail {
		f.Reads = readsOf(c, b.history(c))
		own = assertionsOf(c, b.history(c))
		if i := slices.IndexFunc(own, func(a Asserted) bool { return a.code != "" }); i >= 0 {
			f.Assertion = own[i]
		}
	}
	diagnosis, found := c.Diagnose(f)
	if !found {
		return b.withLaterFailures(c, result, own)
	}
	result.Deviation = &diagnosis.Deviation
	if diagnosis.Kind.IsCause() {
		others := slices.DeleteFunc(slices.Clone(result.Evidence), func(e reports.EventRef) bool { return e == diagnosis.Event })
		result.Evidence = append([]reports.EventRef{diagnosis.Event}, others...)
	}
	if trigger := diagnosis.Trigger; trigger != nil && !slices.Contains(result.Evidence, *trigger) {
		result.Evidence = append([]reports.EventRef{*trigger}, result.Evidence...)
	}
	return b.withLaterFailures(c, result, own)
}

// withLaterFailures adds a symptom for the assertions that fail after the first, so that its excuse does not hide them.
func (b *evaluation) withLaterFailures(c Check, result reports.Result, own []Asserted) reports.Result {
	first := slices.IndexFunc(own, func(a Asserted) bool { return a.code != "" })
	for i, a := range own {
		if i == first && a.cause() != "" {
			result.Symptoms = result.Observed()
			result.Symptoms[0].Cause = a.cause()
		}
		if i == first || a.code == "" {
			continue
		}

		isUnproven := a.code == reports.CodeUnobserved || b.isDueToSlowness(c, i, a.code)
		s := reports.Symptom{Code: a.code, Cause: a.cause(), Case: reports.CaseLaterAssertion, IsUnproven: isUnproven}
		if !slices.Contains(result.Symptoms, s) {
			result.Symptoms = append(result.Observed(), s)
		}
	}
	return result
}

// neighbours returns the assertions of the checks that read the scenarios of a check, whether or not they are selected and apply.
func (b *evaluation) neighbours(c Check) []Asserted {
	key := strings.Join(c.Scenarios, " ")
	all, known := b.asserted[key]
	if known {
		return all
	}
	for _, other := range b.checks {
		if !slices.EqualFunc(other.Scenarios, c.Scenarios, func(planned, recorded string) bool { return planned == firstRecording(recorded) }) {
			continue
		}
		other.Scenarios = c.Scenarios
		h := b.history(other)
		if !other.Rule.Applies {
			h.names = map[string]bool{} // the catalogue has no values for it
		}
		all = append(all, assertionsOf(other, h)...)
	}
	b.asserted[key] = all
	return all
}

// readsOf is Check.Reads for a check that may rely on its earlier assertions.
func readsOf(c Check, h History) []string {
	h.names = map[string]bool{}
	assertionsOf(c, h)
	return slices.Sorted(maps.Keys(h.names))
}

// assertionsOf runs a check past its failures, and returns its assertions.
func assertionsOf(c Check, h History) (all []Asserted) {
	g := &recordingGomega{cited: h.cited}
	g.Gomega = gomega.NewGomega(func(message string, _ ...int) { g.assertions[len(g.assertions)-1].code, _ = cutReasonCode(message) })
	defer func() {
		_ = recover() // a check may rely on its earlier assertions
		if all = g.assertions; len(all) > 0 {
			all[len(all)-1].IsLast = true
		}
	}()
	c.Verify(g, h)
	return nil
}
