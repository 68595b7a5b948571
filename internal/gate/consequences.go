package gate

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/gate/lists"
)

// A build loses the guard that has refused a write. The write then gets another status, and each later read shows other values, times
// or entries. This file makes the write the entry, and puts those reads below it.

// explainByFirstOutcome gives the first request of a case with another status all that differs after that request.
// A later read is no such request, because it changes nothing.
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

// explainByOtherCases is for the cases in which a write has kept its status, although it has another status in other cases.
// Their effects follow that write if they have lost the same error, or are only about times and orders. Any other effect may have a
// cause of its own.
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

// follow leaves a change of access alone, because that must stay a title.
func (d *Member) follow(request *Member) {
	if d.impact() > AccessRefused {
		d.leader = request
		d.isConsequence = true
	}
}

func (d Difference) isOutcomeOfRequest() bool {
	return d.Answer.Part == PartStatus && (d.step() == 0 || d.Answer.IsWrite)
}

// step also works for the logs that only tell a request from its effect.
func (d Difference) step() int {
	if d.IsEffect {
		return max(1, d.answer().Step)
	}
	return d.answer().Step
}

// addConsequences gives them their lines. The entry is as bad as the worst of them.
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
