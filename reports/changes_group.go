package reports

import (
	"cmp"
	"slices"
	"strings"
)

// trait is what the differences of an entry have in common. Most of its fields are empty.
type trait struct {
	word string
	// access is the title of the impact of a changed permission.
	access string
	// newError and oldError are the gist of an error that has appeared or gone.
	newError, oldError         string
	operation, cause, agedItem string
	// inputs and cases are lists.
	inputs, cases string
}

// groupDifferences returns an entry for each trait that the differences of the checks have.
func groupDifferences(checks []CheckResult) (entries []entry) {
	cases := differencesByCase(checks)

	// A new check of the server also replaces other errors, and those cases belong to its entry.
	isNewError := map[string]bool{}
	for _, d := range slices.Concat(cases...) {
		if a := d.answer(); d.Kind == ChangedBehaviour && a.Before.Class == AnswerSuccess && a.After.Class != AnswerNotFound && !a.IsOfCaller {
			isNewError[a.After.gist()] = true
		}
	}

	var narrow groups
	for _, ofCase := range cases {
		for i, d := range ofCase {
			leader := leaderOf(i, ofCase)
			d.follows = leader != i || d.answer().IsBlocked

			t := ofCase[leader].trait(isNewError)
			t.word = d.word()
			narrow.add(t, d)
		}
	}

	for _, all := range narrow.merged(narrow.byAccess).merged(narrow.byAgedItem).merged(byValuesOfCases).merged(byInputs).members {
		slices.SortStableFunc(all, bestExampleFirst)
		entries = append(entries, entry{Title: titleOf(all), Word: all[0].word(), impact: all[0].impact(), Differences: all})
	}
	return entries
}

func differencesByCase(checks []CheckResult) [][]checkDifference {
	var cases groups
	for _, c := range checks {
		if c.Baseline == nil {
			continue
		}
		for _, d := range c.Baseline.Differences {
			cases.add(trait{cases: d.Case}, checkDifference{Difference: d, check: c.ID})
		}
	}
	return cases.members
}

// leaderOf returns the index of the difference that explains another difference of its case, or else the same index. Other entries of a
// list, or another body, explain the totals and the properties of that answer.
func leaderOf(i int, ofCase []checkDifference) int {
	at := slices.IndexFunc(ofCase, func(other checkDifference) bool {
		a := other.answer()
		isSameAnswer := other.Before == ofCase[i].Before && other.After == ofCase[i].After
		return isSameAnswer && a.isAboutData() && (a.Part == PartEntries || a.isOfWholeBody())
	})
	if at < 0 {
		return i
	}
	return at
}

// trait returns what other differences with the same cause in the server would have too. The branches go from the most telling fact
// to the least.
func (d Difference) trait(isNewError map[string]bool) trait {
	a := d.answer()
	gist := a.After.gist()

	switch impact := d.impact(); {
	case d.Answer == nil:
		return trait{cause: d.Cause}
	case impact == accessRefused:
		return trait{access: impactTitles[impact]}
	case impact == accessAllowed && a.IsOfCaller:
		return trait{access: impactTitles[impact], operation: a.Operation}
	case a.isAboutData() && (a.Part == PartStatus || a.Part == PartEntries || a.isOfWholeBody()):
		return trait{operation: a.Operation}
	case gist != "" && (isNewError[gist] || a.Before.Class == AnswerSuccess):
		return trait{newError: gist}
	case a.After.Class == AnswerSuccess && a.Before.gist() != "":
		return trait{oldError: a.Before.gist()}
	case a.Part == PartStatus && (a.Before.Class == AnswerSuccess || a.After.Class == AnswerSuccess):
		return trait{newError: string(a.After.Class), operation: a.Operation}
	}
	return trait{cause: d.Cause}
}

// groups has differences by their trait, in the order in which the traits have come.
type groups struct {
	index   map[trait]int
	traits  []trait
	members [][]checkDifference
}

func (g *groups) add(t trait, differences ...checkDifference) {
	if g.index == nil {
		g.index = map[trait]int{}
	}
	if _, isKnown := g.index[t]; !isKnown {
		g.index[t] = len(g.traits)
		g.traits = append(g.traits, t)
		g.members = append(g.members, nil)
	}
	g.members[g.index[t]] = append(g.members[g.index[t]], differences...)
}

// merged joins the groups that get the same wider trait.
func (g *groups) merged(widen func(trait, []checkDifference) trait) *groups {
	var wider groups
	for i, t := range g.traits {
		shared := widen(t, g.members[i])
		shared.word = t.word
		wider.add(shared, g.members[i]...)
	}
	return &wider
}

// byAccess joins the operations that are now open, if they are too many for mistakes in single handlers.
func (g *groups) byAccess(t trait, _ []checkDifference) trait {
	alike := slices.DeleteFunc(slices.Clone(g.traits), func(other trait) bool { return other.access != t.access })
	if t.access != "" && len(alike) > mostNamed {
		t.operation = ""
	}
	return t
}

// byAgedItem joins what the reads of an item show, if fresh data does not show it. A change of several items goes to the item with the
// most changes.
func (g *groups) byAgedItem(t trait, all []checkDifference) trait {
	if showsInFreshData(all) {
		return t
	}

	own := agedItemsOf(all)
	aged := slices.DeleteFunc(slices.Clone(g.members), showsInFreshData)
	for _, item := range agedItemsOf(slices.Concat(aged...)) {
		if slices.Contains(own, item) {
			return trait{agedItem: item}
		}
	}
	return t
}

func showsInFreshData(all []checkDifference) bool {
	return slices.ContainsFunc(all, func(d checkDifference) bool { return d.answer().AgedItem == "" })
}

func agedItemsOf(all []checkDifference) []string {
	return valuesOf(all, func(d checkDifference) string { return d.answer().AgedItem })
}

// byValuesOfCases joins the properties that have other values in exactly the same cases.
func byValuesOfCases(t trait, all []checkDifference) trait {
	if slices.ContainsFunc(all, func(d checkDifference) bool { return !d.isOtherValue() }) {
		return t
	}
	return trait{cases: strings.Join(valuesOf(all, func(d checkDifference) string { return d.Case }), "\n")}
}

// byInputs joins the changes of data that show only if the same parameters have other values than the ordinary ones.
func byInputs(t trait, all []checkDifference) trait {
	if inputs := commonInputs(all); len(inputs) > 0 && all[0].answer().isAboutData() {
		return trait{inputs: strings.Join(inputs, "\n")}
	}
	return t
}

func commonInputs(all []checkDifference) []string {
	common := slices.Clone(all[0].answer().Inputs)
	for _, d := range all {
		common = slices.DeleteFunc(common, func(input string) bool { return !slices.Contains(d.answer().Inputs, input) })
	}
	return common
}

func (d Difference) isOtherValue() bool {
	a := d.answer()
	return a.Part == PartProperty && a.isAboutData() && !a.isOfWholeBody() && a.Before.Value != "" && a.After.Value != ""
}

// bestExampleFirst prefers the worst difference, and then the difference that is easiest to repeat and to understand.
func bestExampleFirst(a, b checkDifference) int {
	x, y := a.answer(), b.answer()
	return cmp.Or(
		falseFirst(a.follows, b.follows),
		cmp.Compare(a.impact(), b.impact()),
		falseFirst(x.AgedItem != "", y.AgedItem != ""),
		falseFirst(!a.HasSetup, !b.HasSetup),
		falseFirst(a.IsEffect, b.IsEffect),
		falseFirst(a.needsGRPC(), b.needsGRPC()),
		falseFirst(x.After.Status == 0, y.After.Status == 0),
		falseFirst(!x.IsOrdinary, !y.IsOrdinary),
		cmp.Compare(len(a.Case), len(b.Case)))
}

// valuesOf returns the different values of a part of the differences, the most frequent first, without the empty value.
func valuesOf(all []checkDifference, part func(checkDifference) string) []string {
	counts := map[string]int{}
	for _, d := range all {
		counts[part(d)]++
	}
	delete(counts, "")
	return byFrequency(counts)
}
