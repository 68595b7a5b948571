package send

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// withoutAbsentAreas leaves out the cases of the unrecorded areas that the server lacks. A case that the baseline has is always sent, so
// the loss of an area is a change.
func (r *Run) withoutAbsentAreas(ctx context.Context, cases []*testcase.Case, rec *engine.Recorder) (kept []*testcase.Case) {
	refusals := map[*operations.Area]string{}
	absent := map[string]string{} // by check

	for _, c := range cases {
		area := c.Route.Area
		if area.Probe == "" || r.Oracle.IsCompared(c) {
			kept = append(kept, c)
			continue
		}

		if _, isProbed := refusals[area]; !isProbed {
			refusals[area] = r.refusalOf(ctx, area.RouteOfStep(area.Probe))
		}
		if refusals[area] == "" {
			kept = append(kept, c)
		} else if c.OwnCheck == "" { // any other check also has cases of other areas
			absent[c.Check()] = refusals[area]
		}
	}

	if len(absent) > 0 {
		rec.Fact(judge.AbsentEvent, absent)
	}
	return kept
}

// refusalOf returns "" unless the server refuses a read several times.
func (r *Run) refusalOf(ctx context.Context, probe *operations.Route) string {
	const times = 3
	a := r.NewAttempt(BriefWaits)
	defer a.close(ctx)

	var answer Response
	for range times {
		answer = a.Send(ctx, probe, nil)
		if answer.IsMissing() || a.Discarded != Usable || view.OutcomeOf(probe, answer.Answer) == compare.Accepted {
			return ""
		}
	}
	return fmt.Sprintf("the server lacks this API: it answers %s with the status %d", probe, answer.Status)
}

// writeRefusals records the unrecorded routes whose ordinary request has never succeeded, and the checks of rights without users.
func (col *Collector) writeRefusals(cases []*testcase.Case, rec *engine.Recorder) {
	isSuccess := func(a baseline.Attempt) bool { return !a.IsBlocked && a.Answer.Outcome == compare.Accepted }
	refusals := map[string]string{} // by check

	for _, c := range cases {
		answers := col.results.Decisions[c].Answers
		if !c.Route.Area.IsUnrecorded || c.Name != testcase.Ordinary || len(answers) == 0 || slices.ContainsFunc(answers, isSuccess) {
			continue
		}

		route := c.Route.String()
		refusals[c.Check()] = fmt.Sprintf("the ordinary request does not succeed: %s gets %.200s", answers[0].Answer.Route, answers[0].Answer)
		if reason := operations.Omissions([]string{route})[route]; reason != "" && c.Route.Area.Name != operations.CustomArea {
			refusals[c.Check()] = reason
		}
	}

	for _, check := range []string{testcase.EnoughRightsCheck, testcase.MissingRightCheck} {
		if reason := col.whyAllAreBlocked(cases, check); reason != "" {
			refusals[check] = reason
		}
	}

	if len(refusals) > 0 {
		rec.Fact(judge.RefusedEvent, refusals)
	}
}

// whyAllAreBlocked returns "" unless the server has refused the set-up of each case of a check.
func (col *Collector) whyAllAreBlocked(cases []*testcase.Case, check string) (reason string) {
	for _, c := range cases {
		if c.Check() != check {
			continue
		}

		answers := col.results.Decisions[c].Answers
		if len(answers) == 0 || slices.ContainsFunc(answers, func(a baseline.Attempt) bool { return !a.IsBlocked }) {
			return ""
		}
		reason = fmt.Sprintf("no set-up of a case succeeds: %s gets %.200s", answers[0].Answer.Route, answers[0].Answer)
	}
	return reason
}

// wholeView returns the view of a read of an unrecorded area. No list says which of its properties show a write, so all do.
func (a *Attempt) wholeView(reader baseline.Reader, answer Response) view.Answer {
	reader.Before = nil
	whole, _ := a.ReadWhole(reader, answer)

	shown := view.Answer{Outcome: whole.Outcome}
	if whole.Outcome == compare.Accepted {
		shown.Facts = compare.Facts{compare.WholeBody: compare.TextOf(string(whole.Body))}
	}
	return shown
}
