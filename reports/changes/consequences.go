package changes

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// This file is about a write that has another outcome than in the baseline.
//
// Suppose that a build no longer refuses an invalid write. The write gets another status, and each later read of the case shows other
// values, times or entries. Without these rules, each of those reads would be an entry, and would hide the cause. With them, the write
// is the entry, and the reads are listed below it as its consequences.

// explainByFirstOutcome finds the first request of each case that has another status, and makes it the leader of all later differences
// in that case. Only the case's own request or a later write can be that leader. A later read changes no data, so it explains nothing.
func explainByFirstOutcome(all []*Member) {
	fresh := lists.Filter(unexplained(all), func(d *Member) bool { return d.Answer.AgedItem == "" })

	for _, ofCase := range lists.GroupBy(fresh, func(d *Member) [2]string { return [2]string{d.Case, d.word()} }) {
		requests := lists.Filter(ofCase, (*Member).isOutcomeOfRequest)
		if len(requests) == 0 {
			continue
		}

		first := slices.MinFunc(requests, func(a, b *Member) int { return cmp.Compare(a.step(), b.step()) })
		for _, d := range ofCase {
			if d.step() > first.step() {
				d.follow(first)
			}
		}
	}
}

// explainByOtherCases handles a write that has another status in some cases, but the same status as before in other cases.
//
// The reads after that write can differ in those other cases too. Such a difference follows the changed write if its case has lost the
// same error message as that write, or if only a time or an order differs. Any other difference may have a cause of its own, and stays
// unexplained.
func explainByOtherCases(all []*Member) {
	lostErrors := map[string]string{} // by case
	for _, d := range all {
		if a := d.answer(); a.Part == PartWording && d.step() == 0 && !d.isWidespread && a.Before.gist() != a.After.gist() {
			lostErrors[d.Case] = a.Before.gist()
		}
	}

	for _, alike := range lists.GroupBy(unexplained(all), func(d *Member) [2]string { return [2]string{d.operation(), d.word()} }) {
		writes := lists.Filter(alike, func(d *Member) bool { return d.isOutcomeOfRequest() && d.step() == 0 && !d.Answer.IsOfCaller })

		for _, d := range lists.Filter(alike, func(d *Member) bool { return d.IsEffect }) {
			lost := lostErrors[d.Case]
			at := slices.IndexFunc(writes, func(write *Member) bool { return lost != "" && lost == write.Answer.Before.gist() })

			switch {
			case at >= 0:
				d.follow(writes[at])
			case len(writes) > 0 && d.Answer.isTimeOrOrder():
				d.follow(writes[0])
			}
		}
	}
}

// follow makes a difference a consequence of a request. A change of access never becomes a consequence, because the reader must see it
// in the title of an entry.
func (d *Member) follow(request *Member) {
	if d.impact() > AccessRefused {
		d.leader = request
		d.isConsequence = true
	}
}

func (d Difference) isOutcomeOfRequest() bool {
	return d.Answer.Part == PartStatus && (d.step() == 0 || d.Answer.IsWrite)
}

// step returns the position of the answer in its case, which is 0 for the request of the case. Logs up to release 0.8.0 have no
// positions, so each effect counts as step 1 there.
func (d Difference) step() int {
	if d.IsEffect {
		return max(1, d.answer().Step)
	}
	return d.answer().Step
}

// addConsequences adds sentences about the consequences to an entry. If a consequence is worse than the entry, the entry gets its
// impact.
func (e *Entry) addConsequences() {
	consequences := lists.Filter(e.Differences, func(d *Member) bool { return d.isConsequence })
	if len(consequences) == 0 {
		return
	}

	slices.SortStableFunc(consequences, func(a, b *Member) int {
		return cmp.Or(cmp.Compare(a.impact(), b.impact()), lists.FalseFirst(a.Answer.isTimeOrOrder(), b.Answer.isTimeOrOrder()), bestExampleFirst(a, b))
	})
	e.claims = append(e.claims, claimsOf(consequences)...)
	e.Impact = min(e.Impact, consequences[0].impact())
}
