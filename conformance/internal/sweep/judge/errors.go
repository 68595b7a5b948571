package judge

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// FailedRequest is a request of a case that has got an error. A request of the clean-up has no RouteID.
type FailedRequest struct {
	Case                        *testcase.Case
	Place, Route, RouteID, Kind string
	IsTimeout, IsAfterExpiry    bool
}

// Errors returns the errors and the wrong answers of all attempts. It leaves out the errors that are the usual answers of their cases.
func (res *Results) Errors(cases []*testcase.Case, failed []FailedRequest) (all []baseline.Error) {
	add := func(r FailedRequest, isIntermittent bool) {
		c := r.Case
		if c.Risk == testcase.SpoilsServer && !c.Route.ChangesServer { // such cases spoil each other by chance
			return
		}
		all = append(all, baseline.Error{
			Route: r.Route, Kind: r.Kind, Place: r.Place, Check: c.Check(), IsTimeout: r.IsTimeout, IsAfterExpiry: r.IsAfterExpiry,
			IsIntermittent: isIntermittent, IsNewPlace: c.HasWholeAnswers() && !res.oracle.IsCompared(c),
		})
	}

	for _, r := range failed {
		attempts := res.Attempts[r.Case]
		showsError := func(a AttemptResult) bool { return a.Whole.Shows(r.RouteID, r.Kind) }
		// An attempt whose set-up has failed, or which lacks an answer, does not show that the request can work.
		hasWorked := func(a AttemptResult) bool { return a.Whole.IsComplete() && !showsError(a) }

		isShown := slices.ContainsFunc(attempts, showsError)
		isUsual := isShown && !slices.ContainsFunc(attempts, hasWorked)
		if len(attempts) > 0 && !isUsual {
			add(r, isShown)
		}
	}

	for _, c := range cases {
		for _, e := range res.wrongAnswers(c) {
			e.IsTimeout = isTimeout(e, failed)
			e.IsAfterExpiry = isAfterExpiry(e, failed)
			all = append(all, e)
		}

		if c.HasWholeAnswers() && c.Class != testcase.ByCaller && res.hasLostWrite(c) {
			add(FailedRequest{Case: c, Place: c.ID(), Route: c.Route.String(), Kind: baseline.LostWrite}, true)
		}
	}
	return all
}

func isTimeout(e baseline.Error, failed []FailedRequest) bool {
	return holdsForRequestsOf(e, failed, func(r FailedRequest) bool { return r.IsTimeout })
}

func isAfterExpiry(e baseline.Error, failed []FailedRequest) bool {
	return holdsForRequestsOf(e, failed, func(r FailedRequest) bool { return r.IsAfterExpiry })
}

// holdsForRequestsOf reports whether all failed requests behind an error meet a condition. An error without requests at its own place
// is from the set-up of a shared state.
func holdsForRequestsOf(e baseline.Error, failed []FailedRequest, condition func(FailedRequest) bool) bool {
	var ofRoute, ofPlace []FailedRequest
	for _, r := range failed {
		if r.Route != e.Route || r.Kind != e.Kind {
			continue
		}

		ofRoute = append(ofRoute, r)
		if r.Place == e.Place {
			ofPlace = append(ofPlace, r)
		}
	}

	if len(ofPlace) == 0 {
		ofPlace = ofRoute
	}
	return len(ofPlace) > 0 && !slices.ContainsFunc(ofPlace, func(r FailedRequest) bool { return !condition(r) })
}

// hasLostWrite reports whether an acknowledged write had no effect, although another attempt with the same data had an effect.
// Without a baseline, few attempts wait for a late effect, so the next baseline gets each write that may be lost.
func (res *Results) hasLostWrite(c *testcase.Case) bool {
	attempts := res.Attempts[c]
	old, isCompared := res.oracle.InBaseline(c)

	for _, lost := range attempts {
		hasWorked := func(a AttemptResult) bool {
			hasEffect := a.Whole.Answer.Outcome == compare.Accepted && !a.ShowsNoEffect && !a.hasError()
			hasSameData := slices.EqualFunc(a.Before, lost.Before, view.Answer.ShowsSameData)
			return hasEffect && hasSameData && (!isCompared || !lost.hasOwnChange() || res.differsMore(old, lost, a))
		}
		hasWaited := !lost.MayBeLate || !isCompared
		if lost.ShowsNoEffect && hasWaited && !lost.hasError() && slices.ContainsFunc(attempts, hasWorked) {
			return true
		}
	}
	return false
}

// differsMore reports whether an attempt has a change that another attempt lacks. A read that has changed in all attempts does not
// show that the write should have had an effect.
func (res *Results) differsMore(old baseline.Case, a, other AttemptResult) bool {
	shared := res.oracle.Baseline.Changes(old, []baseline.Attempt{other.Whole})
	return slices.ContainsFunc(res.oracle.Baseline.Changes(old, []baseline.Attempt{a.Whole}), func(own baseline.Change) bool {
		return !slices.ContainsFunc(shared, own.IsSame)
	})
}
