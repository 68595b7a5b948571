package reports

import (
	"cmp"
	"slices"
	"strings"
)

// entry is one line in the list of a run with a baseline: all that one edit of the server has probably changed.
type entry struct {
	// Number counts from 1, and is the same in all reports.
	Number int
	Title  string
	// Word is the outcome, or says why the entry has no effect on the verdict.
	Word   string
	impact impact
	// Differences begin with the best example. An entry for checks that no changed answer explains has none.
	Differences []*checkDifference
	// claims have the differences that follow no other difference.
	claims []claim
	// Checks have an unexpected result for another reason than their differences.
	Checks []CheckResult
	// sharesChecksWith has the numbers of the other failing entries that the checks of this entry show.
	sharesChecksWith []int
}

// checkDifference is a difference with the id of its check.
type checkDifference struct {
	Difference
	check string
	// leader is the difference that explains this difference, or nil.
	leader *checkDifference
	// blamesWrite is true if the write of the case has changed, and not the read that shows the difference.
	blamesWrite bool
}

// impact orders the entries, the worst first.
type impact int

const (
	accessAllowed impact = iota
	accessRefused
	wrongData
	newError
	otherChange
	noVerdict
	noImpact
)

var impactTitles = map[impact]string{
	accessAllowed: "Access that was refused is now allowed",
	accessRefused: "Access that was allowed is now refused",
	wrongData:     "Lost or wrong data",
	newError:      "A success is now an error",
	otherChange:   "Other changes",
	noVerdict:     "Undecided checks and outdated known failures",
	noImpact:      "Changes that do not fail the run",
}

func (d Difference) impact() impact {
	a := d.Answer
	switch {
	case !d.Fails:
		return noImpact
	case d.Kind != ChangedBehaviour:
		return otherChange
	case d.IsOpenAccess:
		return accessAllowed
	case d.IsLoss:
		return wrongData
	case d.Count > 0:
		return newError
	case a == nil:
		return otherChange
	}

	// Another caller mostly asks for data that does not exist, so an ordinary error shows that the server has let the request in.
	isOfCaller := a.IsOfCaller && !d.IsEffect && !a.IsBlocked
	isLetIn := func(s AnswerSide) bool {
		return s.Class == AnswerSuccess || (isOfCaller && (s.Class == AnswerNotFound || s.Class == AnswerRefusal))
	}

	switch {
	case a.Before.Class == AnswerForbidden && isLetIn(a.After):
		return accessAllowed
	case a.IsProtected && a.Before.Class != AnswerSuccess && a.Before.Class != AnswerNoRoute && a.After.Class == AnswerSuccess:
		return accessAllowed
	case isLetIn(a.Before) && a.After.Class == AnswerForbidden:
		return accessRefused
	case a.IsAsNacos, a.IsWrite && a.isOfWholeBody() && a.form() == removedProperty: // an acknowledgement is no stored data
		return otherChange
	case a.Part == PartProperty && a.After.Value != "" && a.Before.Value == "null" && !a.isOfWholeBody(): // a property is now filled in
		return otherChange
	case a.isAboutData():
		return wrongData
	case a.Before.Class == AnswerSuccess:
		return newError
	}
	return otherChange
}

const (
	authArea = "auth"
	// forbiddenEffect is the requirement whose checks fail with a read, although a permission is their subject.
	forbiddenEffect = "auth.refused-without-effect"
)

// impact returns how bad the unexpected result of a check is.
func (c CheckResult) impact() impact {
	switch {
	case !failed(c.Verdict):
		return noVerdict
	case c.showsForbiddenEffect():
		return accessAllowed
	case c.Deviation == nil:
		return otherChange
	case c.wasForbidden():
		return accessRefused
	}

	switch c.Deviation.Kind {
	case MissingEntry, WrongContent, MissingProperty, MissingMessage:
		return wrongData
	case Refused, MissingRoute:
		return newError
	case Accepted:
		if c.Area == authArea {
			return accessAllowed
		}
	}
	return otherChange
}

func (c CheckResult) showsForbiddenEffect() bool {
	return c.Requirement == forbiddenEffect && c.Verdict == Fail
}

// isEffectOf reports whether the check has found the effect of a write that the server now allows, over the same transport.
func (c CheckResult) isEffectOf(d Difference) bool {
	a := d.answer()
	isOverGRPC := a.After.Status == 0
	return c.showsForbiddenEffect() && d.impact() == accessAllowed && a.IsWrite && isOverGRPC == strings.HasSuffix(c.ID, "grpc")
}

// changes returns the one list that all reports of a run with a baseline show. It depends only on the results of the checks.
func (r *Run) changes() []entry {
	if r.Baseline == nil {
		return nil
	}

	entries := groupDifferences(r.Checks)
	slices.SortStableFunc(entries, worstFirst)

	open := entry{Title: "Some checks could not be decided", Word: string(Inconclusive), impact: noVerdict}
	rest := *r
	rest.Checks = nil
	for _, c := range r.newResults() {
		if at := slices.IndexFunc(entries, c.failsBecauseOf()); at >= 0 {
			entries[at].Checks = append(entries[at].Checks, c)
		} else if c.Verdict == Inconclusive {
			open.Checks = append(open.Checks, c)
		} else {
			rest.Checks = append(rest.Checks, c)
		}
	}

	if len(open.Checks) > 0 {
		entries = append(entries, open)
	}
	for _, p := range rest.Problems() {
		first := p.Checks[0]
		entries = append(entries, entry{Title: titleOfChecks(p), Word: strings.ToLower(findingWord(first)), impact: first.impact(), Checks: p.Checks})
	}

	slices.SortStableFunc(entries, worstFirst)
	for i := range entries {
		entries[i].Number = i + 1
	}

	noteSharedChecks(entries)
	return entries
}

func noteSharedChecks(entries []entry) {
	numbers := map[string][]int{} // by check
	for _, e := range entries {
		for _, id := range e.checkIDs() {
			if e.Fails() {
				numbers[id] = append(numbers[id], e.Number)
			}
		}
	}

	for i, e := range entries {
		var all []int
		for _, id := range e.checkIDs() {
			all = append(all, numbers[id]...)
		}

		slices.Sort(all)
		entries[i].sharesChecksWith = slices.DeleteFunc(slices.Compact(all), func(n int) bool { return n == e.Number })
	}
}

// worstFirst orders entries of one impact too: server errors, then changes of ordinary requests, then the most cases.
func worstFirst(a, b entry) int {
	x, y := a.answer(), b.answer()
	return cmp.Or(
		cmp.Compare(a.impact, b.impact),
		falseFirst(x.After.Class != AnswerServerError, y.After.Class != AnswerServerError),
		falseFirst(!a.isOrdinary(), !b.isOrdinary()),
		cmp.Compare(len(b.Differences)+len(b.Checks), len(a.Differences)+len(a.Checks)),
		cmp.Compare(a.Title, b.Title))
}

// answer returns the zero value if the example has no answers.
func (e entry) answer() AnswerChange {
	if len(e.Differences) == 0 {
		return AnswerChange{}
	}
	return e.Differences[0].answer()
}

// isOrdinary reports whether the entry shows without unusual parameters.
func (e entry) isOrdinary() bool {
	return len(e.Checks) > 0 || slices.ContainsFunc(e.Differences, func(d *checkDifference) bool { return d.answer().IsOrdinary })
}

// Fails reports whether the entry fails the run.
func (e entry) Fails() bool { return e.impact < noVerdict }
