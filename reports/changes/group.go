package changes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// trait is what the differences of an entry have in common. Most of its fields are empty.
type trait struct {
	word                 string
	needsEarlierRequests bool
	// widespread is the name of a header or a property.
	widespread string
	// isWidespread is kept in all merges, so a widespread change never shares an entry with another kind of change. Otherwise a user
	// who accepts a new header could also accept a changed status or lost data.
	isWidespread bool
	// access says whether a request is now allowed or forbidden.
	access string
	// lostProperty is the name of a property that has no value now.
	lostProperty string
	// newError and oldError name an error that has appeared or gone.
	newError, oldError         string
	operation, cause, agedItem string
	// write is an operation with another effect.
	write string
	// item is a kind of item whose sequences have changed.
	item      string
	isAsNacos bool
	// inputs, routes and answers are lists.
	inputs, routes, answers string
}

// groupDifferences returns an entry for each probable cause of the differences.
func groupDifferences(differences []Difference) (entries []Entry) {
	widespread := FindWidespread(differences)
	var all []*Member
	for _, d := range differences {
		all = append(all, &Member{Difference: d, isWidespread: widespread.Has(d)})
	}
	explain(all)

	entryOf := map[*Member]int{}
	for i, leaders := range groupLeaders(lists.Filter(all, func(d *Member) bool { return d.leader == nil })) {
		entries = append(entries, newEntry(leaders))
		for _, d := range leaders {
			entryOf[d] = i
		}
	}

	for _, d := range lists.Filter(all, func(d *Member) bool { return d.leader != nil }) {
		e := &entries[entryOf[d.root()]]
		e.Differences = append(e.Differences, d)
	}
	for i := range entries {
		entries[i].addConsequences()
	}
	return entries
}

func newEntry(leaders []*Member) Entry {
	slices.SortStableFunc(leaders, bestExampleFirst)
	if leaders[0].isWidespread { // its most frequent value is the title
		byValue := lists.GroupBy(leaders, (*Member).phrase)
		slices.SortStableFunc(byValue, func(a, b []*Member) int { return cmp.Or(cmp.Compare(a[0].impact(), b[0].impact()), len(b)-len(a)) })
		leaders = slices.Concat(byValue...)
	}
	first := leaders[0]

	// A blocked case could not create its data. If the entry has the failing request itself, blocked cases add nothing, and get no
	// sentence.
	claims := claimsOf(lists.Filter(leaders, func(d *Member) bool { return d.answer().IsBlocked == first.answer().IsBlocked }))
	return Entry{
		Title: claims[0].String(), Word: first.word(), Impact: first.impact(), Differences: leaders, claims: claims,
		NeedsEarlierRequests: first.NeedsEarlierRequests,
	}
}

// groupLeaders groups the differences that no other difference explains: first by their traits, and then by where they show.
func groupLeaders(leaders []*Member) [][]*Member {
	replaced := findReplacedErrors(leaders)

	var narrow groups
	for _, d := range leaders {
		t := d.trait(replaced)
		t.word = d.word()
		t.needsEarlierRequests = d.NeedsEarlierRequests
		narrow.add(t, d)
	}

	wide := narrow.merged(narrow.byAccess).merged(narrow.byAgedItem).merged(byWrite).merged(byRoutes).merged(byAnswers).merged(byInputs)
	return wide.merged(byItem).members
}

// trait returns what a difference probably shares with all differences that have the same cause in the server. The first matching
// branch wins, so the facts that identify a cause best come first.
func (d *Member) trait(replaced replacedErrors) trait {
	a := d.answer()

	switch impact := d.impact(); {
	case d.Answer == nil:
		return trait{cause: d.phraseWithoutAnswers().verb}
	case d.isWidespread:
		return trait{widespread: a.Property, isWidespread: true}
	case (impact == AccessRefused && a.IsOfCaller) || (impact == AccessAllowed && (a.IsOfCaller || a.IsProtected)):
		return trait{access: fmt.Sprint(impact), operation: a.Operation}
	case a.Part == PartDelay:
		return trait{cause: d.Cause, operation: a.Operation}
	case d.blamesWrite && a.isOfItems():
		return trait{write: d.operation(), isAsNacos: a.IsAsNacos}
	case a.isAboutData() && (a.Part == PartStatus || a.Part == PartEntries || a.Part == PartOrder || a.isOfWholeBody()):
		return trait{operation: a.Operation}
	case a.hasOtherOutcome() && (a.Before.Class != AnswerSuccess || a.After.Class != AnswerSuccess):
		return replaced.traitOf(a)
	case a.losesValue():
		return trait{lostProperty: a.Property}
	}
	return trait{cause: d.Cause}
}

// groups has differences by their trait, in the order in which the traits have come.
type groups struct {
	index   map[trait]int
	traits  []trait
	members [][]*Member
}

func (g *groups) add(t trait, differences ...*Member) {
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
func (g *groups) merged(widen func(trait, []*Member) trait) *groups {
	var wider groups
	for i, t := range g.traits {
		shared := widen(t, g.members[i])
		shared.word = t.word
		shared.isWidespread = t.isWidespread
		shared.needsEarlierRequests = t.needsEarlierRequests
		wider.add(shared, g.members[i]...)
	}
	return &wider
}

// byAccess joins the operations whose access has changed in the same direction, if there are more than three. A few can be separate
// mistakes in their handlers, but so many probably come from one change in the shared check of permissions.
func (g *groups) byAccess(t trait, _ []*Member) trait {
	const mostHandlers = 3
	alike := slices.DeleteFunc(slices.Clone(g.traits), func(other trait) bool { return other.access != t.access })
	if t.access != "" && len(alike) > mostHandlers {
		t.operation = ""
	}
	return t
}

// byAgedItem joins the changes that show only in old data, with one group for each item of that data. A change that shows in several
// items goes to the item with the most changes.
func (g *groups) byAgedItem(t trait, all []*Member) trait {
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

func showsInFreshData(all []*Member) bool {
	return slices.ContainsFunc(all, func(d *Member) bool { return d.answer().AgedItem == "" })
}

func agedItemsOf(all []*Member) []string {
	return lists.ByFrequency(all, func(d *Member) string { return d.answer().AgedItem })
}

// byWrite joins the changes that show only in the effect of one write.
func byWrite(t trait, all []*Member) trait {
	write := all[0].operation()
	if slices.ContainsFunc(all, func(d *Member) bool { return !d.blamesWrite || d.operation() != write }) {
		return t
	}
	return trait{write: write, isAsNacos: t.isAsNacos}
}

// byRoutes joins the groups for which exactly the same routes have changed in the same way: they have lost or gained properties, or
// their errors have the same new status. It compares routes and not answers, because an optional property or an error is only in some
// answers of its route.
func byRoutes(t trait, all []*Member) trait {
	routes := setOf(all, (*Member).subject)

	switch {
	case t.agedItem != "":
		return t
	case holdsForAll(all, func(a AnswerChange) bool { return a.losesValue() || a.form() == addedProperty }):
		return trait{routes: routes}
	case holdsForAll(all, AnswerChange.hasOtherErrorStatus):
		return trait{routes: routes, cause: setOf(all, func(d *Member) string { return d.Cause })}
	}
	return t
}

func holdsForAll(all []*Member, condition func(AnswerChange) bool) bool {
	return !slices.ContainsFunc(all, func(d *Member) bool { return !condition(d.answer()) })
}

// byAnswers joins the changes that appear in exactly the same answers. A change in only some of those answers has another cause.
func byAnswers(t trait, all []*Member) trait {
	if all[0].Answer == nil || t.agedItem != "" {
		return t
	}
	return trait{answers: setOf(all, func(d *Member) string { return d.Case + " " + d.subject() })}
}

// byInputs joins the changes that show only if the same parameters have other values than the ordinary ones. It joins changes of data,
// and errors with the same new status that no text tells apart.
func byInputs(t trait, all []*Member) trait {
	inputs := strings.Join(commonInputs(all), "\n")

	switch {
	case inputs == "":
		return t
	case all[0].answer().isAboutData():
		return trait{inputs: inputs}
	case all[0].impact() > AccessRefused && holdsForAll(all, AnswerChange.hasNewErrorWithoutText):
		return trait{inputs: inputs, cause: setOf(all, func(d *Member) string { return d.Answer.Before.Value + " " + d.Answer.After.Value })}
	}
	return t
}

func commonInputs(all []*Member) []string {
	common := slices.Clone(all[0].answer().Inputs)
	for _, d := range all {
		common = slices.DeleteFunc(common, func(input string) bool { return !slices.Contains(d.answer().Inputs, input) })
	}
	return common
}

// bestExampleFirst prefers the worst difference, and then the difference that is easiest to repeat and to understand.
func bestExampleFirst(a, b *Member) int {
	x, y := a.answer(), b.answer()
	return cmp.Or(
		lists.FalseFirst(x.IsBlocked, y.IsBlocked),
		cmp.Compare(a.impact(), b.impact()),
		lists.FalseFirst(x.AgedItem != "", y.AgedItem != ""),
		lists.FalseFirst(a.isOfSequence(), b.isOfSequence()),
		lists.FalseFirst(a.isIntermittent(), b.isIntermittent()),
		lists.FalseFirst(x.IsTime, y.IsTime),
		lists.FalseFirst(!a.isWriteWithOtherOutcome(), !b.isWriteWithOtherOutcome()),
		lists.FalseFirst(!a.HasSetup, !b.HasSetup),
		lists.FalseFirst(a.IsEffect, b.IsEffect),
		lists.FalseFirst(a.NeedsGRPC(), b.NeedsGRPC()),
		lists.FalseFirst(x.After.Status == 0, y.After.Status == 0),
		lists.FalseFirst(!x.IsOrdinary, !y.IsOrdinary),
		lists.FalseFirst(x.Part != PartOrder, y.Part != PartOrder), // another order puts other entries on a page
		lists.FalseFirst(!x.isOfItems(), !y.isOfItems()),
		cmp.Compare(len(a.Case), len(b.Case)))
}

func (d Difference) isIntermittent() bool {
	return d.Attempts != nil && d.Attempts.Frequency.Shown < d.Attempts.Frequency.Of
}

// setOf returns the different values of a part of the differences as one text.
func setOf(all []*Member, part func(*Member) string) string {
	return strings.Join(slices.Sorted(slices.Values(lists.Distinct(all, part))), "\n")
}
