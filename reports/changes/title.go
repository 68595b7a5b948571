package changes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// claim is one sentence about an entry, with the differences that the sentence describes. The best example comes first.
//
// The first claim of an entry is its title. Reports print the other claims below the title, so the reader still sees each change that
// the grouping has put into the entry.
type claim []*Member

// MostInTitle is the number of routes, and of properties, that a claim names.
const MostInTitle = 2

// claimsOf joins the properties that have changed in the same way on the same routes.
func claimsOf(leaders []*Member) (all []claim) {
	byProperty := lists.GroupBy(leaders, (*Member).phrase)
	byRoutes := lists.GroupBy(byProperty, func(alike []*Member) [2]string {
		return [2]string{alike[0].phrase().verb, setOf(alike, (*Member).subject)}
	})

	for _, joined := range byRoutes {
		all = append(all, slices.Concat(joined...))
	}
	return all
}

// phrase is what a sentence says about its route. A sentence lists the objects of the phrases with its verb.
type phrase struct{ verb, object string }

// subject returns the route that has changed.
func (d *Member) subject() string {
	switch a := d.Answer; {
	case a == nil:
		return ""
	case d.blamesWrite, strings.HasPrefix(a.Request, a.Route+" ") && !d.IsEffect && !a.IsBlocked:
		return d.request()
	}
	return cmp.Or(d.Answer.Route, "The record of "+d.Answer.Operation)
}

func (d *Member) phrase() phrase {
	a := d.answer()

	switch {
	case d.Answer == nil:
		return d.phraseWithoutAnswers()
	case a.IsBlocked && a.After.Class == AnswerSuccess: // the two answers are of different steps
		return phrase{verb: "now gets the data of its set-up"}
	case a.IsBlocked:
		return phrase{verb: "answers " + a.After.Value + " in the set-up of other requests"}
	case d.impact() == AccessAllowed:
		return phrase{verb: "is now allowed"}
	case d.impact() == AccessRefused:
		return phrase{verb: "is now forbidden"}
	case d.blamesWrite:
		return a.phraseOfEffect()
	case d.RenamedTo != "":
		return phrase{"has renamed", a.Property + " to " + d.RenamedTo}
	case d.isWidespread && a.Before.Value != "" && a.After.Value != "":
		return a.phraseWithValues()
	}
	return a.phraseOfAnswer()
}

func (d Difference) phraseWithoutAnswers() phrase {
	switch {
	case d.IsInapplicable && d.IsOpenAccess:
		return phrase{verb: "A whole API no longer asks for a login"}
	case d.IsInapplicable:
		return phrase{verb: d.Cause + ": " + d.Detail}
	case d.Route != "" && d.Count == 0: // the cause of intermittent errors has their route
		return phrase{d.Cause + ":", d.Route}
	}
	return phrase{verb: d.Cause}
}

func (a AnswerChange) phraseOfAnswer() phrase {
	if a.Part == PartStatus {
		return phrase{verb: fmt.Sprintf("answers %s instead of %s", strings.TrimSpace(a.Path+" "+a.After.Value), a.Before.Value)}
	}

	switch a.form() {
	case removedProperty:
		return phrase{"no longer returns", a.Property}
	case addedProperty:
		return phrase{"now also returns", a.Property}
	case otherValue:
		return phrase{"returns another value of", a.Property}
	case fewerItems:
		return phrase{verb: "no longer lists some entries"}
	case moreItems:
		return phrase{verb: "lists additional entries"}
	case otherOrder:
		return phrase{verb: "lists its entries in another order"}
	case staleRead:
		return phrase{verb: "no longer shows a write"}
	case otherWording:
		return phrase{verb: "answers with another text"}
	}
	return phrase{verb: "returns other data"}
}

// phraseOfEffect follows the words "After the write,".
func (a AnswerChange) phraseOfEffect() phrase {
	switch form := a.form(); {
	case form == fewerItems && a.IsAsNacos:
		return phrase{verb: "the data is now gone, as on Nacos"}
	case form == moreItems && a.IsAsNacos:
		return phrase{verb: "the data is now there, as on Nacos"}
	case form == fewerItems && a.IsUnchanged:
		return phrase{verb: "the new data is missing"}
	case form == moreItems && a.IsUnchanged:
		return phrase{verb: "the data is still there"}
	case form == fewerItems:
		return phrase{verb: "some data is missing"}
	case form == moreItems:
		return phrase{verb: "there is additional data"}
	case form == otherValue && a.IsUnchanged:
		return phrase{"reads still show the old value of", a.Property}
	case form == otherValue:
		return phrase{"reads show another value of", a.Property}
	case a.IsUnchanged:
		return phrase{verb: "reads still show the old data"}
	}
	return phrase{verb: "reads show other data"}
}

func (c claim) String() string {
	first := c[0]
	what := strings.TrimSpace(first.phrase().verb + " " + plaintext.SomeOf(c.objects(), MostInTitle))
	if first.Answer == nil {
		return what + c.openRoute()
	}

	routes := c.subjects()
	if first.isWidespread && len(routes) >= ManyRoutes {
		return "On many endpoints, the server " + what
	}

	condition := claim(lists.Filter(c, func(d *Member) bool { return d.subject() == routes[0] })).condition()
	text := routes[0] + " " + what + condition + c.commonError()
	if first.blamesWrite {
		text = "After " + routes[0] + condition + ", " + what
	}

	if len(routes) > 1 {
		text += "; also " + routes[1]
	}
	if len(routes) > MostInTitle { // only a sample of these routes is repeated, so their number is not confirmed
		text += " and other endpoints"
	}
	return text
}

// openRoute names a route of an API that no longer asks for a login, with a comma before it. It is empty for other claims.
func (c claim) openRoute() string {
	at := slices.IndexFunc(c, func(d *Member) bool { return d.IsInapplicable && d.Route != "" })
	if at < 0 {
		return ""
	}
	return ", for example at " + c[at].Route
}

func (c claim) subjects() []string { return lists.Distinct(c, (*Member).subject) }

func (c claim) objects() []string {
	return lists.Distinct(c, func(d *Member) string { return d.phrase().object })
}

// parts divides a claim into what needs a confirmation of its own: each property on each named route, and on all other routes together.
func (c claim) parts() [][]*Member {
	routes := c.subjects()
	if c[0].isWidespread && len(routes) >= ManyRoutes { // its sentence names no route
		routes = nil
	}

	return lists.GroupBy(c, func(d *Member) string {
		return fmt.Sprint(min(slices.Index(routes, d.subject()), MostInTitle), " ", d.phrase().object)
	})
}

// condition says when the change shows, with a space before it. It is empty if the ordinary request shows the change.
func (c claim) condition() string {
	const longestName = 50
	first := c[0]
	_, name, _ := strings.Cut(first.Case, " ")
	hasOneCase := !slices.ContainsFunc(c, func(d *Member) bool { return d.Case != first.Case })
	inputs := c.decisiveInputs()

	switch a := first.Answer; {
	case a.IsBlocked:
		return ""
	case a.AgedItem != "":
		return " over time (" + a.AgedItem + ")"
	case holdsForAll(c, func(other AnswerChange) bool { return other.Relation != "" }):
		return c.conditionOfRelation()
	case first.IsEffect && !first.blamesWrite:
		return " after " + first.request()
	case slices.ContainsFunc(c, func(d *Member) bool { return d.Answer.IsOrdinary }):
		return ""
	case hasOneCase && name != "" && len(name) <= longestName:
		if situation, isSituation := strings.CutPrefix(name, "("); isSituation {
			return ` in the case "` + strings.Replace(situation, ")", `"`, 1)
		}
		if caller, isCaller := strings.CutPrefix(name, "from "); isCaller && a.IsOfCaller {
			return " for " + caller
		}
		return " " + name
	case a.IsOfCaller:
		return " for some callers"
	case len(inputs) > 0:
		return " for some values of " + strings.Join(inputs, " or ")
	}
	return " in some cases"
}

// decisiveInputs returns a few parameters of which each case varies at least one, or none.
func (c claim) decisiveInputs() []string {
	single := lists.Filter(c, func(d *Member) bool { return len(d.Answer.Inputs) == 1 })
	inputs := lists.Distinct(single, func(d *Member) string { return d.Answer.Inputs[0] })

	isUncovered := func(d *Member) bool { return !haveCommon(inputs, d.Answer.Inputs) }
	if len(inputs) > MostInTitle || slices.ContainsFunc(c, isUncovered) {
		return nil
	}
	return inputs
}

// commonError returns the error that all cases now get, or that all have lost, with a space before it.
func (c claim) commonError() string {
	const longest = 50
	if a := c[0].Answer; a.Part != PartStatus || a.IsOfCaller {
		return ""
	}

	before := lists.Distinct(c, func(d *Member) string { return d.Answer.Before.gist() })
	after := lists.Distinct(c, func(d *Member) string { return d.Answer.After.gist() })

	switch {
	case len(after) == 1 && after[0] != "":
		return " (`" + plaintext.Cut(after[0], longest) + "`)"
	case len(before) == 1 && before[0] != "" && !slices.Contains(after, before[0]):
		return " (before: `" + plaintext.Cut(before[0], longest) + "`)"
	}
	return ""
}

// Sentences returns what an entry has besides its title.
func (e Entry) Sentences() (sentences []string) {
	for _, c := range e.claims[min(1, len(e.claims)):] {
		sentences = append(sentences, c.String())
	}
	for _, d := range lists.Filter(e.Differences, func(d *Member) bool { return d.leader != nil && d.Count > 0 }) {
		sentences = append(sentences, d.Cause+": "+d.Detail)
	}
	return sentences
}
