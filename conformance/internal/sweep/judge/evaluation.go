package judge

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// lostWrite is the code of the symptom of a check that loses some writes. It has no case, because chance chooses the cases.
const lostWrite = "lost-write"

// finding is a case with a difference.
type finding struct {
	testCase   *testcase.Case
	difference *Difference
	// event records the attempt that shows the difference, and requests counts the requests of that attempt.
	event    reports.Event
	requests int
}

func (f *finding) headline() string {
	return fmt.Sprintf("%s %s %s", f.testCase.Route.Title(), f.testCase.Name, f.difference.Claim)
}

// evaluation is the result of the cases of one check.
type evaluation struct {
	hasRecording bool
	// planned counts the cases with recorded answers, and decided those of them with a result.
	planned, decided, differing, repeated int
	// Each of these is the first case of its kind, or nil. known differs from Nacos, but only the baseline decides about it.
	failed, known, warning *finding
	// lacking is the first case that differs from Nacos, and for which the baseline lacks the answer.
	lacking *finding
	// symptoms has the cases that always fail or may do so, and lost counts the cases that have lost a write.
	symptoms []reports.Symptom
	lost     int
}

// evidence is what the event log has for one check.
type evidence struct {
	check string
	// planned counts the cases with recorded answers that the run was to send.
	planned int
	// attempts are by the names of their cases.
	attempts map[string][]recordedAttempt
	// expected has the recordings that hold for the server of the run.
	expected *Standard
	// comparison is nil without a baseline.
	comparison *reports.BaselineComparison
}

// readEvidence uses the fallback for a log that does not name its subject.
func readEvidence(h engine.History, check string, fallback *Standard) evidence {
	found := evidence{check: check, attempts: map[string][]recordedAttempt{}, expected: fallback}
	if event, exists := h.Named(PlannedEvent).First(); exists {
		found.planned = decodeOnce[map[string]int](h, event)[check]
	}
	if event, exists := h.Named(ComparedEvent(check)).First(); exists {
		found.comparison = new(decodeOnce[reports.BaselineComparison](h, event))
	}
	if event, exists := h.Named(SubjectEvent).First(); exists {
		found.expected = StandardFor(decodeOnce[Subject](h, event))
	}

	for _, event := range h.Named(check).Events() {
		a := decodeOnce[AttemptEvent](h, event)
		found.attempts[a.Case] = append(found.attempts[a.Case], recordedAttempt{a, event})
	}
	return found
}

// evaluate compares the attempts at each case with its recorded answers.
func evaluate(found evidence) evaluation {
	cases := found.expected.ByCheck[found.check]
	e := evaluation{planned: found.planned, hasRecording: len(cases) > 0}

	// A run plans and records only the cases that it evaluates. Any other case is from an earlier release.
	for name := range found.attempts {
		if !slices.ContainsFunc(cases, func(c *testcase.Case) bool { return c.Name == name }) {
			e.planned--
		}
	}

	for _, c := range cases {
		if len(found.attempts[c.Name]) > 0 {
			e.add(c, found.attempts[c.Name], found.expected.Recorded[c.ID()])
		}
	}

	if e.lost > 0 {
		e.symptoms = append(e.symptoms, reports.Symptom{Code: lostWrite, Count: e.lost})
	}
	return e
}

type recordedAttempt struct {
	data  AttemptEvent
	event reports.Event
}

func (a recordedAttempt) finding(c *testcase.Case, d *Difference) *finding {
	return &finding{testCase: c, difference: d, event: a.event, requests: a.data.Requests}
}

// add evaluates the attempts at one case.
func (e *evaluation) add(c *testcase.Case, attempts []recordedAttempt, recorded []view.Observation) {
	last := attempts[len(attempts)-1]
	d := Compare(c, last.data.Observed, recorded)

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
	isConfirmed := len(attempts) > Repetitions && !last.data.IsSlow
	switch {
	case last.data.IsLacking && c.Binding != testcase.NoDifferences:
		e.decided++
		e.lacking = firstOf(e.lacking, last.finding(c, d))
	case last.data.HasBaseline: // the comparison with the baseline has repeated the case, and says whether it is decided
		e.decided++
		isAsInBaseline := last.data.IsCompared && !last.data.HasChanged && !last.data.IsSlow
		if fails(c, d) && (isAsInBaseline || isConfirmed) {
			e.known = firstOf(e.known, last.finding(c, d))
		}
	case !fails(c, d):
		e.decided++
		if isConfirmed {
			e.warning = firstOf(e.warning, last.finding(c, d))
		}
	case isConfirmed:
		e.failed = firstOf(e.failed, last.finding(c, d))
		e.symptoms = append(e.symptoms, reports.Symptom{Code: symptomCode(c, last.data.Observed), Case: c.Name, Race: c.Race})
	default: // a written file needs the case for the runs that are fast enough to confirm it
		e.symptoms = append(e.symptoms, reports.Symptom{Code: symptomCode(c, last.data.Observed), Case: c.Name, Race: c.Race, IsUnproven: true})
	}
}

// symptomCode says how a case has failed. Baselines and expectations files store the codes.
func symptomCode(c *testcase.Case, found view.Observation) string {
	switch {
	case found.Blocked != "":
		return reports.CodeBlocked
	case c.Class == testcase.Racing:
		return "wrong-content"
	case found.Answer.Outcome == compare.Unanswered:
		return "no-answer"
	case found.Answer.Outcome == compare.Accepted && found.IsUnchanged():
		return "no-effect"
	case found.Answer.Outcome == compare.Accepted:
		return "wrong-content"
	case HasEffect(c, found, c.Written):
		return "refused-with-effect"
	case found.Wording.IsServerError():
		return "server-error"
	}
	return "refused"
}

// addLoss looks for an attempt whose write was lost, although it met the same data as the last attempt, which has worked.
func (e *evaluation) addLoss(c *testcase.Case, attempts []recordedAttempt) {
	worked := attempts[len(attempts)-1].data.Observed
	for _, a := range attempts[:len(attempts)-1] {
		metSameData := slices.EqualFunc(a.data.Observed.Before, worked.Before, view.Answer.ShowsSameData)
		if !a.data.IsLost || a.data.IsSlow || !metSameData || worked.IsUnchanged() {
			continue
		}

		e.differing++
		e.lost++
		d := wrongData(c.Route, "loses some of the writes that it acknowledges", "no read has shown the write, and the same write has worked later")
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

// evidence returns the exchanges of the attempt, without the repetitions of its reads.
func (f *finding) evidence(h engine.History) []reports.Event {
	exchanges := slices.DeleteFunc(slices.Clone(h.Named(ExchangesEvent(f.testCase)).Events()), func(e reports.Event) bool {
		return e.Seq > f.event.Seq
	})
	exchanges = exchanges[max(0, len(exchanges)-f.requests):]

	c := f.testCase
	if c.WithEffect != nil {
		c = c.WithEffect
	}

	switch {
	case len(exchanges) == 0:
		return []reports.Event{f.event}
	case f.difference.cause.Blocks:
		return exchanges[len(exchanges)-1:]
	}
	return exchanges[:min(len(exchanges), len(c.Requests())+len(c.Reads))]
}
