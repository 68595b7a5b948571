package judge

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// wrongAnswers returns an error for each attempt at a case with open access, wrong data, or a new server error in all attempts.
// Those can depend on load, so they still count if a quiet repetition does not show them.
func (res *Results) wrongAnswers(c *testcase.Case) (all []baseline.Error) {
	attempts := res.Attempts[c]
	if !c.HasWholeAnswers() || c.Risk == testcase.SpoilsServer || len(attempts) == 0 {
		return nil
	}

	right := likeliestRight(attempts)
	file := res.oracle.Baseline
	usual, isCompared := res.oracle.InBaseline(c)
	if !isCompared {
		file = res.answers
		usual = baseline.Case{Attempts: []baseline.Attempt{right.Whole}}
	}
	alwaysFails := !slices.ContainsFunc(attempts, func(a AttemptResult) bool { return !a.hasError() })

	for _, a := range attempts {
		for _, change := range file.Changes(usual, []baseline.Attempt{a.Whole}) {
			kind := kindOfWrongAnswer(c, change, a, right)
			if alwaysFails && isCompared && kind == "" {
				kind = change.NewError()
			}
			if kind == "" {
				continue
			}

			all = append(all, baseline.Error{
				Route: routeOf(c, change.After), Kind: kind, Place: c.ID(), Check: c.Check(),
				Change: change.Cause, Detail: change.Detail(), IsIntermittent: true, IsNewPlace: !isCompared,
			})
			break
		}
	}
	return all
}

// likeliestRight returns the last attempt that fits the recording, or else the last attempt, which has waited longest.
func likeliestRight(attempts []AttemptResult) AttemptResult {
	for _, a := range slices.Backward(attempts) {
		if !a.DiffersFromNacos {
			return a
		}
	}
	return attempts[len(attempts)-1]
}

// kindOfWrongAnswer returns baseline.OpenAccess, baseline.WrongData, or "" for a change that a repetition may clear.
// right is the attempt that is most likely right.
func kindOfWrongAnswer(c *testcase.Case, change baseline.Change, a, right AttemptResult) string {
	isEffect := change.Answer > 0 && c.Route.IsWrite()
	hasSeenData := isEffect && slices.EqualFunc(a.Before, right.Before, view.Answer.ShowsSameData)

	switch {
	case a.Whole.IsBlocked:
		return ""
	case c.Caller != nil && !slices.Contains(c.Caller.Permitted, c.Route.Access) && change.OpensAccess():
		return baseline.OpenAccess
	case !change.IsOfStoredData() || c.Route.Shows != nil || a.HasOldData:
		return ""
	case isEffect && a.showsPreviousValue(change): // a write whose effect never shows counts as lost
		return ""
	case a.HasFreshData && !hasSeenData && !isUnwrittenContent(c, change): // the read may show an earlier step of the set-up
		return ""
	}
	return baseline.WrongData
}

// isUnwrittenContent reports whether a read shows a content that no request of the case has.
func isUnwrittenContent(c *testcase.Case, change baseline.Change) bool {
	name := compare.PropertyOf(change.Path)
	content, isText := compare.Decode(`{"value":` + change.New + `}`)["value"].(string)
	if change.Kind != baseline.OfValue || !isText || (name != "content" && name != compare.WholeBody) {
		return false
	}

	return !slices.ContainsFunc(c.Requests(), func(s testcase.Step) bool {
		return s.Route.Request(c.ForAllSteps.And(s.With)).FieldsIn("")["content"] == content
	})
}

// showsPreviousValue reports whether a read after a write has the same value as before that write, at the place of a change.
func (r AttemptResult) showsPreviousValue(change baseline.Change) bool {
	read := change.Answer - 1
	if read >= min(len(r.Before), len(r.After)) {
		return true // without the previous value, no value is known to be wrong
	}

	before, after := r.Before[read], r.After[read]
	return before.ShowsSameData(after) || (change.Kind != baseline.OfStatus && before.Facts[change.Path] == after.Facts[change.Path])
}
