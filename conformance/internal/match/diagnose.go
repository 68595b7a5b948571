package match

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Names of events that all scenarios can have.
const (
	// WaitExpired marks that a scenario has given up waiting for the effect of a write.
	WaitExpired = "wait-expired"
	// CleanupStep is the name of the requests that undo a scenario.
	CleanupStep = "cleanup"
)

// Diagnose finds the step at which a check went wrong. It prefers what is certain: a missing route or property comes before an
// error, which the scenario may have provoked, and that before the mere description of the examined answer.
func Diagnose(f engine.Failure) (engine.Diagnosis, bool) {
	d := newDiagnosis(f)
	if m, knowsCause := f.Assertion.Matcher.(*faultMatcher); knowsCause {
		return d.diagnoseFault(m.find(f.History)), true
	}

	found, isFound := d.diagnose()

	// The checks can read instances in a list with another name, so that name must not hide what they have found.
	if found.Kind == reports.MissingProperty {
		d.acceptsOtherLists = true
		if other, hasOther := d.diagnose(); hasOther && other.Text != found.Text {
			other.FormerKind = found.Kind
			return other, true
		}
	}
	return found, isFound
}

func (d diagnosis) diagnose() (engine.Diagnosis, bool) {
	steps := d.stepsUpToFailure()
	if d.Result.Verdict == reports.Fail && d.examined.isExchange() && d.lacksRoute(d.examined) { // no earlier step can explain that
		steps = append([]Answer{d.examined}, steps...)
	}

	for _, search := range []func(Answer) (reports.Deviation, bool){d.missingIn, d.refusalIn} {
		for _, step := range steps {
			if found, is := search(step); is {
				found.Consequence = d.consequenceOf(step)
				return engine.Diagnosis{Deviation: found, Event: step.Event.Ref()}, true
			}
		}
	}
	found, is := d.wrongSuccess()
	if is || d.Result.Verdict != reports.Fail {
		return engine.Diagnosis{Deviation: found, Event: d.examined.Event.Ref()}, is
	}

	found, is = d.symptom()
	return engine.Diagnosis{Deviation: found, Event: d.examined.Event.Ref(), Trigger: d.trigger()}, is
}

// diagnosis is a failure with its recording.
type diagnosis struct {
	engine.Failure
	// verdict is that of the failed matcher, if it is one of this package.
	verdict verdict
	// response is the failed matcher if it examines a response, and otherwise an empty one.
	response *ResponseMatcher
	// steps are the events without the clean-up.
	steps []Answer
	// examined is the last event of the evidence. For an untestable check it is the last request of the scenario.
	examined Answer
	// acceptsOtherLists is true if instances over v3 may be in any list that the checks can read.
	acceptsOtherLists bool
}

func newDiagnosis(f engine.Failure) diagnosis {
	d := diagnosis{Failure: f, response: &ResponseMatcher{}}
	d.steps = stepsOf(f.History)
	h, isHistory := f.Assertion.Actual.(engine.History)
	if m, isOurs := f.Assertion.Matcher.(interface{ verdictOn(engine.History) verdict }); isOurs && isHistory {
		d.verdict = m.verdictOn(h)
	}
	if m, is := f.Assertion.Matcher.(*ResponseMatcher); is {
		d.response = m
	}
	untestable := f.Result.Verdict == reports.Untestable
	if untestable {
		d.verdict.expected = f.Result.Reason
	}
	for _, step := range d.steps {
		isLastEvidence := len(f.Result.Evidence) > 0 && step.Event.Ref() == f.Result.Evidence[len(f.Result.Evidence)-1]
		if untestable && step.isExchange() || !untestable && isLastEvidence {
			d.examined = step
		}
	}
	return d
}

// stepsOf returns the events without the clean-up. It joins the answer to a long poll, which is recorded as a message, with its request.
func stepsOf(h engine.History) []Answer {
	var steps []Answer
	var poll request
	for _, e := range h.Events() {
		step := read(h, e)
		method, rest, _ := strings.Cut(step.Type, " ")
		switch {
		case e.Name == CleanupStep:
			continue
		case e.Kind == reports.KindSend && method == http.MethodPost:
			poll = request{method: method, url: rest}
		case e.Kind == reports.KindPush && method == "HTTP":
			if status, _ := strconv.Atoi(rest); status >= http.StatusBadRequest {
				step.Event.Kind = reports.KindRequest
				step.Status = status
				step.request = poll
			}
		}
		steps = append(steps, step)
	}
	return steps
}

// stepsUpToFailure ends with the examined step. Any step can be the reason why a message did not come.
func (d diagnosis) stepsUpToFailure() []Answer {
	if i := slices.IndexFunc(d.steps, d.isExamined); i >= 0 && !d.awaitsMessage() {
		return d.steps[:i+1]
	}
	return d.steps
}

// missingIn returns a route or a property that the check needs, and that a step lacks.
func (d diagnosis) missingIn(step Answer) (reports.Deviation, bool) {
	if !d.needs(step) {
		return reports.Deviation{}, false
	}
	if d.lacksRoute(step) {
		if !d.mayHaveCaused(step) {
			return reports.Deviation{}, false
		}

		found := missingRoute(step)
		found.FurtherRoutes = d.missingRoutesBeside(found.Route)
		found.Blocks = true
		return found, true
	}
	name := ""
	switch {
	case d.isExamined(step):
		name = d.lackedByExamined()
	case step.isError():
	case step.Event.Name == d.examined.Event.Name: // an earlier one of the same series
		name = cmp.Or(d.unreadableWithout(step), d.lackedForExpectation(step))
	case !step.isWrite():
		name = d.unreadableWithout(step)
	}
	if name == "" {
		return reports.Deviation{}, false
	}
	found := missingProperty(step, name)
	found.Blocks = !d.Assertion.IsLast || d.verdict.property != name
	return found, true
}

// refusalIn returns the error of a step that should have worked.
func (d diagnosis) refusalIn(step Answer) (reports.Deviation, bool) {
	findsNothing := !step.isWrite() && step.isError() && (step.IsNotFound() || step.Config().IsAbsent)
	switch {
	case d.isExamined(step) && step.isExchange() && step.IsMissing() && d.isProvoked(step): // it was neither accepted nor rejected
		found := deviation(reports.Refused, step, "Invalid requests", "get no answer")
		found.Blocks = true
		return found, true
	case !step.isError() || findsNothing || d.isProvoked(step):
		return reports.Deviation{}, false
	case !d.isExamined(step) && step.request.isCompareAndSet(): // a refusal is one of its two regular outcomes
		return reports.Deviation{}, false
	case !d.isExamined(step) && d.hasWorkedLater(step):
		return reports.Deviation{}, false
	case !d.isExamined(step) && (!d.prepares(step) || !d.shouldHaveWorked(step) || d.isForOtherInstance(step)):
		return reports.Deviation{}, false
	}
	found := refusal(step)
	found.Blocks = !d.isExamined(step) || !d.endsWithSuccess()
	return found, true
}

// wrongSuccess returns the text or type of the examined success, if the check has failed for it.
func (d diagnosis) wrongSuccess() (found reports.Deviation, is bool) {
	x := d.examined
	switch {
	case x.isError() || d.isProvoked(x):
		return found, false
	case d.verdict.code == WrongType:
		found = wrongSuccess(x, d.verdict.expected)
	case d.verdict.expected == acknowledgement && x.Status == http.StatusOK:
		found = wrongSuccess(x, successOf(x))
	default:
		return found, false
	}
	found.Blocks = !d.endsWithSuccess() && d.History.Requirement() != x.request.operation().answerCheck
	return found, true
}

// endsWithSuccess reports whether the success of the examined step is the last thing that the check asks for, and so its subject.
func (d diagnosis) endsWithSuccess() bool { return d.Assertion.IsLast && d.response.wants == success }

func deviation(kind reports.DeviationKind, x Answer, subject, text string) reports.Deviation {
	return reports.Deviation{Kind: kind, Step: x.Event.Name, Route: x.request.route(), Subject: subject, Text: text}
}

func refusal(x Answer) reports.Deviation {
	subject := x.request.operation().name
	if x.IsMissing() {
		return deviation(reports.Refused, x, subject, "get no answer")
	}
	return deviation(reports.Refused, x, subject, "are refused with "+quote(errorText(x)))
}

// errorText returns the message of an error, wherever the server has put it, or else its status.
func errorText(x Answer) string {
	object := x.JSON()
	for _, key := range []string{"data", "message", "error", "msg"} {
		if text, _ := object[key].(string); text != "" {
			return text
		}
	}
	if object == nil && strings.TrimSpace(x.Body) != "" {
		return x.Body
	}
	return strings.TrimSpace(x.Type + " " + http.StatusText(x.Status))
}
