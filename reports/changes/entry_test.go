package changes

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// onRoutes returns a difference for each letter.
func onRoutes(routes string, difference func(route string) Difference) (all []Difference) {
	for route := range strings.SplitSeq(routes, "") {
		all = append(all, difference(route))
	}
	return all
}

func TestWhichDifferencesShareAnEntry(t *testing.T) {
	type all = []Difference

	opened := func(route string) Difference { return edited(status(route, 403, 200), ofCaller) }
	closed := func(route string) Difference { return edited(status(route, 200, 403), ofCaller) }
	builtIn := func(route string) Difference { return edited(status(route, 400, 200), ofBuiltIn) }
	silent := func(d Difference) Difference { return edited(d, withTexts("", "")) }
	replaced := func(route, before, after string) Difference {
		return edited(status(route, 400, 500), withTexts(before, after))
	}
	moved := func(route, text string) Difference { return replaced(route, text, "caused: "+text+";") }
	typed := func(route, before, after string) Difference {
		d := moved(route, "an error of route "+route)
		d.Cause = before + " became " + after
		d.Answer.Before.Value = before
		d.Answer.After.Value = after
		return d
	}
	otherText := with("y", edited(status("Put", 400, 400), ofWording, withTexts("not a draft", "no such version")))
	lostInY := with("y", changed("Put", "List", "[e]", "1", "0"))
	counted := Difference{Case: "Put", Route: "Put", Kind: ChangedBehaviour, Cause: "errors", Value: "status 503", Count: 3}

	inErrors := func(d *Difference) {
		d.Kind = NewWording
		d.Case += " with an error"
	}
	header := newHeader("new", "A")[0]

	for name, row := range map[string]struct {
		differences all
		entries     int
	}{
		"three opened handlers":              {onRoutes("ABC", opened), 3},
		"four opened handlers":               {onRoutes("ABCD", opened), 1},
		"three closed handlers":              {onRoutes("ABC", closed), 3},
		"four closed handlers":               {onRoutes("ABCD", closed), 1},
		"two opened and two closed handlers": {append(onRoutes("AB", opened), onRoutes("CD", closed)...), 4},
		"two writes of built-in items":       {onRoutes("AB", builtIn), 2},
		"four routes with other entries":     {onRoutes("ABCD", func(r string) Difference { return changed(r, r, "[e]", "1", "0") }), 4},

		"a new error on two routes":         {all{status("A", 200, 400), status("B", 200, 400)}, 1},
		"a new error that replaces another": {all{status("A", 200, 400), status("B", 500, 400)}, 1},
		"two new errors":                    {all{status("A", 200, 400), status("B", 200, 500)}, 2},
		"a new error for two callers":       {all{edited(status("A", 200, 400), ofCaller), edited(status("B", 200, 400), ofCaller)}, 1},
		"a lost error on two routes":        {all{status("A", 400, 200), status("B", 400, 200)}, 1},
		"two errors in place of one error":  {all{with("x", status("A", 400, 500)), with("y", status("A", 400, 404))}, 1},
		"no text, on two routes":            {all{silent(status("A", 200, 400)), silent(status("B", 200, 400))}, 2},
		"no text, in place of an error":     {all{silent(status("A", 200, 400)), with("x", silent(status("A", 500, 400)))}, 1},
		"two lost errors without a text":    {all{silent(status("A", 500, 200)), with("x", silent(status("A", 400, 200)))}, 1},

		"two errors with the same new status":   {all{moved("A", "no such service"), moved("B", "invalid group")}, 2},
		"one error with a new status":           {all{moved("A", "no such service"), moved("B", "no such service")}, 1},
		"two errors of one route":               {all{moved("A", "no such service"), with("x", moved("A", "invalid group"))}, 1},
		"a lost check before two errors":        {all{replaced("A", "too long", "no such service"), replaced("B", "too long", "invalid group")}, 1},
		"a new check before two errors":         {all{replaced("A", "no such service", "too long"), replaced("B", "invalid group", "too long")}, 1},
		"two pairs of errors":                   {all{replaced("A", "too long", "no such service"), replaced("B", "too short", "invalid group")}, 2},
		"no text, for one parameter":            {all{with("x", silent(status("A", 400, 500))), with("x", silent(status("B", 400, 500)))}, 1},
		"no text, for two parameters":           {all{with("x", silent(status("A", 400, 500))), with("y", silent(status("B", 400, 500)))}, 2},
		"two texts for one parameter":           {all{with("x", moved("A", "no such service")), with("x", moved("B", "invalid group"))}, 2},
		"the general type for two errors":       {all{typed("A", "AResponse", "ErrorResponse"), typed("B", "BResponse", "ErrorResponse")}, 1},
		"their own types for two errors":        {all{typed("A", "ErrorResponse", "AResponse"), typed("B", "ErrorResponse", "BResponse")}, 1},
		"types that change in both directions":  {all{typed("A", "AResponse", "ErrorResponse"), typed("B", "ErrorResponse", "BResponse")}, 2},
		"a property that is null or absent":     {all{changed("A", "A", "a", "1", "null"), changed("B", "B", "a", "1", "")}, 1},
		"a property that is absent or not zero": {all{changed("A", "A", "a", "0", "1"), changed("B", "B", "a", "0", "")}, 2},

		"a list with other entries in another order": {all{changed("L", "L", "[e]", "1", "0"), with("x", edited(changed("L", "L", "l", "a", "b"), ofOrder))}, 1},
		"two bodies":                         {all{changed("A", "A", "data", "1", "2"), changed("B", "B", "data", "1", "2")}, 2},
		"two lost properties of a route":     {all{with("x", changed("A", "A", "a", "1", "")), with("y", changed("A", "A", "b", "1", ""))}, 1},
		"two other values of a route":        {all{with("x", changed("A", "A", "a", "1", "2")), with("y", changed("A", "A", "b", "1", "2"))}, 2},
		"two effects of a write":             {all{with("x", changed("Put", "A", "a", "1", "2")), with("y", changed("Put", "B", "b", "1", "2"))}, 1},
		"one property after two writes":      {all{changed("Put", "A", "a", "1", "2"), changed("Edit", "A", "a", "1", "2")}, 1},
		"two changes of an old item":         {all{aged(changed("A", "A", "a", "1", "2")), aged(changed("B", "B", "b", "1", ""))}, 1},
		"a new name and another property":    {all{renamed("b", changed("A", "A", "a", "1", "")), changed("A", "A", "c", "", "1")}, 2},
		"an accepted new name":               {all{edited(renamed("b", changed("A", "A", "a", "1", "")), acceptedEdit), changed("A", "A", "b", "", "1")}, 1},
		"a write that misses its data":       {all{changed("Put", "List", "[e]", "1", "0"), given("Put", status("Edit", 200, 404))}, 1},
		"a write with another error":         {all{changed("Put", "List", "[e]", "1", "0"), given("Put", status("Edit", 400, 404))}, 2},
		"a count of another status":          {all{status("Put", 400, 500), counted}, 2},
		"an effect after a lost guard":       {all{with("x", status("Put", 400, 200)), otherText, lostInY}, 1},
		"an effect after another lost guard": {all{with("x", status("Put", 400, 200)), edited(otherText, withTexts("too long", "too short")), lostInY}, 2},
		"a closed read after a status":       {all{status("Put", 400, 500), edited(status("Put", 200, 403), ofRead, ofEffect, func(d *Difference) { d.Answer.Route = "Get" })}, 2},

		"a header in successes and errors":  {all{header, edited(header, inErrors)}, 1},
		"a wide header in errors too":       {append(newHeader("new", "ABCDE"), edited(header, inErrors)), 1},
		"a header that is accepted in part": {all{header, edited(header, inCase("A other"), acceptedEdit)}, 2},
		"a value in successes and errors":   {all{changed("A", "A", "a", "1", "2"), edited(changed("A", "A", "a", "1", "2"), inErrors)}, 2},
	} {
		NewWithT(t).Expect(sentencesOf(row.differences...)).To(HaveLen(row.entries), name)
	}
}

func TestAChangeIsWidespreadFromFiveRoutes(t *testing.T) {
	for routes, isWidespread := range map[string]bool{"ABCD": false, "AABCD": false, "ABCDE": true, "ABCDEA": true} {
		all := newHeader("new", routes)
		NewWithT(t).Expect(FindWidespread(all).Has(all[0])).To(Equal(isWidespread), routes)
	}
}

func TestTheOrderOfEntriesWithOneImpact(t *testing.T) {
	one := func(d Difference) []*Member { return []*Member{{Difference: d}} }
	ordinary := one(status("Put", 200, 400))
	rare := one(with("x", status("Put", 200, 400)))

	for name, pair := range map[string][2]Entry{
		"a server error":           {{Differences: one(with("x", status("Put", 200, 500)))}, {Differences: ordinary}},
		"an ordinary request":      {{Differences: ordinary}, {Differences: append(rare, rare...)}},
		"a failed check":           {{Results: []string{"a"}}, {Differences: append(rare, rare...)}},
		"more cases and checks":    {{Differences: ordinary, Results: []string{"a"}}, {Differences: ordinary}},
		"more checks than another": {{Results: []string{"a", "b"}}, {Results: []string{"a"}}},
	} {
		g := NewWithT(t)

		g.Expect(worstFirst(pair[0], pair[1])).To(BeNumerically("<", 0), name)
		g.Expect(worstFirst(pair[1], pair[0])).To(BeNumerically(">", 0), name)
	}
}

func TestTheExampleIsTheCaseThatIsEasiestToRepeat(t *testing.T) {
	shownIn := func(shown int) func(*Difference) {
		return func(d *Difference) { d.Attempts = &Attempts{Frequency: Frequency{Shown: shown, Of: 2}} }
	}
	easy := edited(status("Put", 400, 500), shownIn(2))

	for name, pair := range map[string][2]Difference{
		"each attempt shows it": {easy, edited(easy, shownIn(1))},
		"it is over HTTP":       {easy, edited(easy, overGRPC)},
		"its set-up is in curl": {easy, edited(easy, func(d *Difference) { d.Setup = []string{"# InstanceRequest"} })},
		"it is ordinary":        {easy, edited(easy, unusual)},
		"it is an order":        {edited(easy, ofOrder), easy},
	} {
		g := NewWithT(t)
		better := &Member{Difference: pair[0]}
		worse := &Member{Difference: pair[1]}

		g.Expect(bestExampleFirst(better, worse)).To(BeNumerically("<", 0), name)
		g.Expect(bestExampleFirst(worse, better)).To(BeNumerically(">", 0), name)
	}
}

func TestEntriesHaveNumbersAndSayWhyTheyDoNotFail(t *testing.T) {
	g := NewWithT(t)
	entries := listOf([]Difference{changed("A", "A", "a", "", "1"), edited(status("B", 200, 500), acceptedEdit), status("C", 200, 400)})

	g.Expect(entries).To(HaveExactElements(HaveField("Word", "changed"), HaveField("Word", "accepted change"), HaveField("Word", "new property")))
	g.Expect(entries).To(HaveExactElements(HaveField("Number", 1), HaveField("Number", 2), HaveField("Number", 3)))
	g.Expect(Entry{Results: []string{"a"}}.IsWidespread()).To(BeFalse())
}
