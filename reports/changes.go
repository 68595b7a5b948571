package reports

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// entry is a change with all that reports show of it.
type entry struct {
	changes.Entry
	// Checks have the ids in Results.
	Checks []CheckResult
	// Decided says how the repetitions have confirmed the entry. It is empty if they have not.
	Decided string
	// sharesChecks is true if a check of this entry is in another failing entry too.
	sharesChecks bool
}

var impactTitles = map[changes.Impact]string{
	changes.AccessAllowed: "Access that was refused is now allowed",
	changes.AccessRefused: "Access that was allowed is now refused",
	changes.WrongData:     "Lost or wrong data",
	changes.NewError:      "A success is now an error",
	changes.OtherChange:   "Other changes",
	changes.NoVerdict:     "Undecided checks and outdated known failures",
	changes.NoImpact:      "Changes that do not fail the run",
}

// changes returns the one list that all reports of a run with a baseline show. Package changes makes it from the results of the checks.
func (r *Run) changes() (entries []entry) {
	if r.Baseline == nil {
		return nil
	}

	var results []changes.Result
	byID := map[string]CheckResult{}
	for _, c := range r.newResults() {
		results = append(results, c.forGate())
		byID[c.ID] = c
	}

	checksOf := func(ids []string) (checks []CheckResult) {
		for _, id := range ids {
			checks = append(checks, byID[id])
		}
		return checks
	}
	groupRest := func(ids []string) []changes.Entry { return r.entriesOfChecks(checksOf(ids)) }

	for _, e := range changes.List(r.differences(), results, groupRest) {
		shown := entry{Entry: e, Checks: checksOf(e.Results)}
		shown.Decided = r.decidedAs(shown)
		entries = append(entries, shown)
	}

	noteSharedChecks(entries)
	return entries
}

// differences returns the differences of all checks, each with the id of its check.
func (r *Run) differences() (all []Difference) {
	for _, c := range r.Checks {
		if c.Baseline == nil {
			continue
		}

		for _, d := range c.Baseline.Differences {
			d.Check = c.ID
			all = append(all, d)
		}
	}
	return all
}

// entriesOfChecks returns one entry for all inconclusive checks, and an entry for each problem of the other checks.
func (r *Run) entriesOfChecks(checks []CheckResult) (entries []changes.Entry) {
	open := lists.Filter(checks, func(c CheckResult) bool { return c.Verdict == Inconclusive })
	if len(open) > 0 {
		entries = append(entries, changes.Entry{Title: "Some checks could not be decided", Word: string(Inconclusive), Impact: changes.NoVerdict, Results: idsOf(open)})
	}

	rest := *r
	rest.Checks = lists.Filter(checks, func(c CheckResult) bool { return c.Verdict != Inconclusive })
	for _, p := range rest.Problems() {
		first := p.Checks[0]
		entries = append(entries, changes.Entry{
			Title: titleOfChecks(p), Word: strings.ToLower(findingWord(first)), Impact: first.impact(), Results: idsOf(p.Checks),
			NeedsEarlierRequests: r.needsEarlierRequests(first.ID),
		})
	}
	return entries
}

func noteSharedChecks(entries []entry) {
	counts := map[string]int{} // by check
	for _, e := range lists.Filter(entries, entry.Fails) {
		for _, id := range e.checkIDs() {
			counts[id]++
		}
	}

	for i, e := range entries {
		entries[i].sharesChecks = slices.ContainsFunc(e.checkIDs(), func(id string) bool { return counts[id] > 1 })
	}
}
