package sweep

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The reason codes of checks that pass, but not with all their cases.
const (
	mayBeIntended      = "may-be-intended"
	passedWhenRepeated = "passed-when-repeated"
)

// lostWrite is the code of the symptom of a check that loses some writes. It has no case, because chance chooses the cases.
const lostWrite = "lost-write"

// finding is a case with a difference.
type finding struct {
	testCase   *testCase
	difference *difference
	// event records the attempt that shows the difference, and requests counts the requests of that attempt.
	event    reports.Event
	requests int
}

func (f *finding) headline() string {
	return fmt.Sprintf("%s %s %s", f.testCase.route.Title(), f.testCase.name, f.difference.claim)
}

// evaluation is the result of the cases of one check.
type evaluation struct {
	isOfCallers, hasRecording bool
	// planned counts the cases with recorded answers, and decided those of them with a result.
	planned, decided, differing, repeated int
	// Each of these is the first case of its kind, or nil. known differs from Nacos, but only the baseline decides about it.
	failed, known, warning *finding
	// symptoms has the cases that always fail, and lost counts the cases that have lost a write.
	symptoms []reports.Symptom
	lost     int
	// comparison is nil without a baseline.
	comparison *reports.BaselineComparison
}

func (s *Sweep) evaluate(example *testCase, h engine.History) evaluation {
	check := example.check()
	e := evaluation{isOfCallers: example.class == byCaller}
	if event, exists := h.Named(plannedEvent).First(); exists {
		e.planned = h.Once(event, decodeEvent[map[string]int]).(map[string]int)[check]
	}
	if event, exists := h.Named(comparedEvent(check)).First(); exists {
		e.comparison = new(h.Once(event, decodeEvent[reports.BaselineComparison]).(reports.BaselineComparison))
	}

	attempts := map[string][]recordedAttempt{}
	for _, event := range h.Named(check).Events() {
		a := h.Once(event, decodeEvent[attemptEvent]).(attemptEvent)
		attempts[a.Case] = append(attempts[a.Case], recordedAttempt{a, event})
	}

	expected := s.standard
	if event, exists := h.Named(subjectEvent).First(); exists {
		expected = standardFor(h.Once(event, decodeEvent[Subject]).(Subject))
	}

	// A run plans and records only the cases that it evaluates. Any other case is from an earlier release.
	for name := range attempts {
		if !slices.ContainsFunc(expected.byCheck[check], func(c *testCase) bool { return c.name == name }) {
			e.planned--
		}
	}

	e.hasRecording = len(expected.byCheck[check]) > 0
	for _, c := range expected.byCheck[check] {
		if len(attempts[c.name]) > 0 {
			e.add(c, attempts[c.name], expected.recorded[c.id()])
		}
	}

	if e.lost > 0 {
		e.symptoms = append(e.symptoms, reports.Symptom{Code: lostWrite, Count: e.lost})
	}
	return e
}

type recordedAttempt struct {
	data  attemptEvent
	event reports.Event
}

func (a recordedAttempt) finding(c *testCase, d *difference) *finding {
	return &finding{testCase: c, difference: d, event: a.event, requests: a.data.Requests}
}

// add evaluates the attempts at one case.
func (e *evaluation) add(c *testCase, attempts []recordedAttempt, recorded []observation) {
	last := attempts[len(attempts)-1]
	d := c.difference(last.data.Observed, recorded)

	isRight := d == nil
	if last.data.IsCompared {
		isRight = !last.data.HasChanged
	}
	if isRight && len(attempts) > 1 {
		e.repeated++
		e.addLoss(c, attempts)
	}
	if d == nil {
		e.decided++
		return
	}

	e.differing++
	isConfirmed := len(attempts) > repetitions && !last.data.IsSlow
	switch {
	case last.data.HasBaseline: // the comparison with the baseline has repeated the case, and says whether it is decided
		e.decided++
		isAsInBaseline := last.data.IsCompared && !last.data.HasChanged && !last.data.IsSlow
		if c.fails(d) && (isAsInBaseline || isConfirmed) {
			e.known = firstOf(e.known, last.finding(c, d))
		}
	case !c.fails(d):
		e.decided++
		if isConfirmed {
			e.warning = firstOf(e.warning, last.finding(c, d))
		}
	case isConfirmed:
		e.failed = firstOf(e.failed, last.finding(c, d))
		e.symptoms = append(e.symptoms, reports.Symptom{Code: c.symptomCode(last.data.Observed), Case: c.name})
	}
}

// symptomCode says how a case has failed. Baselines and expectations files store the codes.
func (c *testCase) symptomCode(found observation) string {
	switch {
	case found.Blocked != "":
		return "blocked"
	case c.class == racing:
		return "wrong-content"
	case found.Answer.Outcome == unanswered:
		return "no-answer"
	case found.Answer.Outcome == accepted && found.isUnchanged():
		return "no-effect"
	case found.Answer.Outcome == accepted:
		return "wrong-content"
	case c.hasEffect(found, c.written):
		return "refused-with-effect"
	case found.Wording.isServerError():
		return "server-error"
	}
	return "refused"
}

// addLoss looks for an attempt whose write was lost, although it met the same data as the last attempt, which has worked.
func (e *evaluation) addLoss(c *testCase, attempts []recordedAttempt) {
	worked := attempts[len(attempts)-1].data.Observed
	for _, a := range attempts[:len(attempts)-1] {
		metSameData := slices.EqualFunc(a.data.Observed.Before, worked.Before, view.showsSameData)
		if !a.data.IsLost || a.data.IsSlow || !metSameData || worked.isUnchanged() {
			continue
		}

		e.differing++
		e.lost++
		d := wrongData(c.route, "loses some of the writes that it acknowledges", "no read has shown the write, and the same write has worked later")
		e.failed = firstOf(e.failed, a.finding(c, d))
		return
	}
}

func firstOf(earlier, later *finding) *finding {
	if earlier != nil {
		return earlier
	}
	return later
}

// decodeEvent returns the zero value for a damaged event, which then counts for no case.
func decodeEvent[T any](e reports.Event) any {
	var data T
	_ = json.Unmarshal(e.Data, &data)
	return data
}

func (e evaluation) decide(h engine.History) {
	var compared reports.BaselineComparison
	if e.comparison != nil {
		compared = *e.comparison
		h.ReportComparison(compared)
	}
	count := fmt.Sprintf("%d of %d cases differ", e.differing, e.planned)
	undecided := max(e.planned-e.decided, compared.Undecided)

	// A known failure comes after the undecided cases, because one of those could be a change.
	switch {
	case e.failed != nil:
		h.ReportSymptoms(e.symptoms)
		h.AddEvidence(e.failed.evidence(h)...)
		h.Decide(reports.Fail, reports.CaseDiffers, fmt.Sprintf("%s (%s)", e.failed.difference.proof, count))
	case undecided > 0:
		total := max(e.planned, compared.Compared+compared.Undecided)
		h.Decide(reports.Inconclusive, "undecided", fmt.Sprintf("the server was too slow for %d of %d cases", undecided, total))
	case e.known != nil:
		h.Decide(reports.Fail, reports.DiffersFromNacos, fmt.Sprintf("%s: %s (%s)", e.known.headline(), e.known.difference.proof, count))
	case e.planned+compared.Compared == 0 && e.isOfCallers && e.hasRecording:
		h.Decide(reports.Inapplicable, "setting", "the server does not check logins for this API")
	case e.planned+compared.Compared == 0:
		h.Decide(reports.Inapplicable, reports.AnswersKept, keptForBaseline)
	case e.warning != nil:
		h.Decide(reports.Pass, mayBeIntended, fmt.Sprintf("%s: %s (%s)", e.warning.headline(), e.warning.difference.proof, count))
	case e.repeated > 0:
		h.Decide(reports.Pass, passedWhenRepeated, fmt.Sprintf("%d cases, %d of them only when repeated", e.planned, e.repeated))
	}
	h.Decide(reports.Pass, "", fmt.Sprintf("%d cases", max(e.planned, compared.Compared)))
}

const keptForBaseline = "neither a recording nor a baseline has answers for them; the answers of this run can be a baseline"

// evidence returns the exchanges of the attempt, without the repetitions of its reads.
func (f *finding) evidence(h engine.History) []reports.Event {
	exchanges := slices.DeleteFunc(slices.Clone(h.Named(f.testCase.exchangesEvent()).Events()), func(e reports.Event) bool {
		return e.Seq > f.event.Seq
	})
	exchanges = exchanges[max(0, len(exchanges)-f.requests):]

	c := f.testCase
	if c.withEffect != nil {
		c = c.withEffect
	}

	switch {
	case len(exchanges) == 0:
		return []reports.Event{f.event}
	case f.difference.cause.Blocks:
		return exchanges[len(exchanges)-1:]
	}
	return exchanges[:min(len(exchanges), len(c.requests())+len(c.reads))]
}

func (e evaluation) diagnosis(h engine.History) (_ engine.Diagnosis, found bool) {
	if e.failed == nil {
		return engine.Diagnosis{}, false
	}

	cause := e.failed.difference.cause
	cause.Step = e.failed.headline()
	return engine.Diagnosis{Deviation: cause, Event: e.failed.evidence(h)[0].Ref()}, true
}
