package match

import (
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reason codes. They begin every failure message of this package.
const (
	TooEarly    = "too-early"            // the change came before its window
	TooLate     = "too-late"             // the change came after its window
	Never       = "never"                // the change did not come at all
	Gone        = "gone"                 // a state ended too early
	Unexpected  = "unexpected"           // something was found that should not be there
	Missing     = "missing"              // something was not found
	WrongStatus = "wrong-status"         // unexpected HTTP status
	WrongCode   = reports.WrongCode      // unexpected code in the body
	WrongBody   = "wrong-body"           // unexpected text or value in the body
	WrongType   = "wrong-type"           // unexpected payload type
	NoAnswer    = "no-answer"            // a request was not answered
	Unobserved  = reports.CodeUnobserved // the recording does not reach far enough
)

// TimedReasons are the codes that depend on the clock.
func TimedReasons() []string { return []string{TooEarly, TooLate, Never, Gone} }

// Grace is added to every upper bound, because the machine of the target may be slow.
const Grace = time.Second

// verdict is the outcome of a match: an empty code is success.
type verdict struct {
	code, text string
	// cause is a narrower reason code, or empty.
	cause string
	// expected says in words what the answer should have shown, and property which property of it.
	expected, property string
	// differing is a property of the answer that has a wrong value, and value is that value.
	differing string
	value     any
	// state is the wrong state that a read has shown.
	state api.State
	// isNeverSeen is true if no read of the whole recording has shown an item.
	isNeverSeen bool
	// goal is the state that a transition has not reached.
	goal api.State
	// message is the name of an event that did not come.
	message string
	// lacked is the name of a step or a fact that the scenario has not recorded.
	lacked string
	// beginsLate is true if the state of a failure with the code Gone has only come too late.
	beginsLate bool
}

func (v verdict) missing(goal api.State) verdict { v.goal = goal; return v }

func (v verdict) expecting(text string) verdict { v.expected = text; return v }

func (v verdict) about(property string) verdict { v.property = property; return v }

func (v verdict) awaiting(message string) verdict { v.message = message; return v }

func (v verdict) showing(state api.State) verdict { v.state = state; return v }

func (v verdict) lacking(step string) verdict { v.lacked = step; return v }

func ok() verdict { return verdict{} }

func wrong(code, format string, args ...any) verdict {
	return verdict{code: code, text: fmt.Sprintf(format, args...)}
}

// unobserved is for recordings that end too early. It is no failure if slow answers could be the reason.
func unobserved(h engine.History, format string, args ...any) verdict {
	if h.Tolerance() > 0 {
		return ok()
	}
	return wrong(Unobserved, format, args...)
}

// matcherBase is a matcher that calls a function. It has no state, so that checks can reuse it.
type matcherBase struct {
	what   string
	decide func(h engine.History) verdict
}

func (j *matcherBase) verdictOn(h engine.History) verdict { return j.decide(h) }

func (j *matcherBase) Match(actual any) (bool, error) {
	h, is := actual.(engine.History)
	if !is {
		return false, fmt.Errorf("%s: expected an engine.History, found %T", j.what, actual)
	}
	return j.decide(h).code == "", nil
}

func (j *matcherBase) FailureMessage(actual any) string {
	h := actual.(engine.History)
	failure := j.decide(h)
	if failure.lacked != "" {
		h.ReportMissingStep(failure.lacked)
	}
	if failure.beginsLate {
		h.ReportSymptoms([]reports.Symptom{{Code: failure.code, Cause: TooLate}})
	}
	if failure.isNeverSeen {
		h.ReportSymptoms([]reports.Symptom{{Code: failure.code, Cause: Never}})
	}

	return failure.code + ": " + failure.text
}

func (j *matcherBase) NegatedFailureMessage(any) string {
	return Unexpected + ": expected the opposite of: " + j.what
}

// stimulus returns the last event with the name, from which times are measured.
func stimulus(h engine.History, name string) (reports.Event, verdict) {
	events := h.Named(name).Events()
	if len(events) == 0 {
		return reports.Event{}, wrong(Missing, "the scenario has no step %q to measure from", name).lacking(name)
	}
	return events[len(events)-1], ok()
}

// tooEarly reports whether a change came before the window, given the longest possible time since its stimulus. A window that
// starts at 0 has no lower bound.
func tooEarly(h engine.History, latest time.Duration, w engine.Window) bool {
	return w.After > 0 && latest+h.Tolerance() <= w.After
}

// tooLate reports whether a change came after the window, given the shortest possible time since its stimulus.
func tooLate(h engine.History, earliest time.Duration, w engine.Window) bool {
	return earliest > w.Until+Grace+h.Tolerance()
}

// seconds returns a duration as text in seconds.
func seconds(d time.Duration) string { return fmt.Sprintf("%.2f s", d.Seconds()) }
