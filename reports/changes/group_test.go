package changes

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// changed returns a difference of the ordinary case of a request, which a read shows. A path in brackets is an entry.
func changed(request, read, path, before, after string) Difference {
	a := &AnswerChange{
		Operation: read, Route: read, Request: request, Part: PartProperty, Path: path, Property: path, IsOrdinary: true,
		Before: AnswerSide{Value: before, Class: AnswerSuccess}, After: AnswerSide{Value: after, Class: AnswerSuccess},
	}
	d := Difference{Case: request + ".v1 ordinary", Route: request, Kind: ChangedBehaviour, Cause: path, Value: "v", IsEffect: request != read, Answer: a}

	if strings.HasPrefix(path, "[") {
		a.Part = PartEntries
		d.Cause = read
	}
	if before == "" {
		d.Kind = NewProperty
	}
	return d
}

func with(input string, d Difference) Difference {
	d.Case = d.Route + ".v1 with " + input
	d.Answer.IsOrdinary = false
	d.Answer.Inputs = []string{input}
	return d
}

func given(write string, d Difference) Difference {
	d.Answer.Given = []string{write}
	return d
}

func renamed(name string, d Difference) Difference {
	d.RenamedTo = name
	return d
}

func aged(d Difference) Difference {
	d.Case = "edited"
	d.Answer.AgedItem = "edited"
	d.Answer.IsOrdinary = false
	return d
}

// status returns another status of a write.
func status(request string, before, after int) Difference {
	sides := map[int]AnswerSide{
		200: {Value: "200", Status: 200, Class: AnswerSuccess},
		400: {Value: "400", Status: 400, Class: AnswerRefusal, Message: "not a draft"},
		403: {Value: "403", Status: 403, Class: AnswerForbidden},
		404: {Value: "404", Status: 404, Class: AnswerNotFound},
		500: {Value: "500", Status: 500, Class: AnswerServerError, Message: "it has failed"},
		501: {Value: "501", Status: 501, Class: AnswerNoRoute},
	}

	d := changed(request, request, "", "1", "2")
	d.Cause = fmt.Sprint(before, " became ", after)
	d.Answer.Part = PartStatus
	d.Answer.IsWrite = true
	d.Answer.Before = sides[before]
	d.Answer.After = sides[after]
	return d
}

func movedTime(write string) Difference {
	d := changed(write, "Get", "time", "1", "2")
	d.Answer.IsTime = true
	return d
}

// newHeader has a route for each letter.
func newHeader(value, routes string) (all []Difference) {
	for route := range strings.SplitSeq(routes, "") {
		d := changed(route, route, ContentType, "old", value)
		d.Replacements = []Replacement{{ContentType, "old", value}}
		all = append(all, d)
	}
	return all
}

func listOf(all []Difference, results ...Result) []Entry {
	for i, d := range all {
		all[i].Fails = d.Kind == ChangedBehaviour && d.Accepted == ""
	}
	return List(all, results, func([]string) []Entry { return nil })
}

func sentencesOf(differences ...Difference) (all []string) {
	for _, e := range listOf(differences) {
		all = append(all, strings.Join(append([]string{e.Title}, e.Sentences()...), " + "))
	}
	return all
}

func TestOneCauseIsOneEntry(t *testing.T) {
	for name, row := range map[string]struct {
		differences []Difference
		entries     []string
	}{
		"the same answers": {
			[]Difference{changed("Get", "Get", "a", "1", ""), changed("Get", "Get", "b", "1", ""), changed("Get", "Get", "c", "1", "2")},
			[]string{"Get no longer returns a and b + Get returns another value of c"},
		},
		"only some of the same answers": {
			[]Difference{changed("Get", "Get", "a", "1", ""), with("x", changed("Get", "Get", "a", "1", "")), with("x", changed("Get", "Get", "[e]", "1", "0"))},
			[]string{"Get no longer returns a", "Get no longer lists some entries with x"},
		},
		"a read that shows an effect": {
			[]Difference{changed("Put", "List", "[e]", "1", "0"), given("Put", changed("List", "List", "[e]", "1", "0"))},
			[]string{"List no longer lists some entries"},
		},
		"a read and a write": {
			[]Difference{changed("Delete", "List", "[e]", "0", "1"), with("x", changed("List", "List", "[e]", "0", "1"))},
			[]string{"After Delete, there is additional data", "List lists additional entries with x"},
		},
		"a write that other cases need": {
			[]Difference{
				changed("Put", "List", "[e]", "1", "0"), changed("Put", "Get", "[e]", "1", "0"),
				given("Put", changed("Edit", "List", "[e]", "1", "0")), given("Put", changed("Edit", "Get", "[e]", "1", "0")),
				given("Put", changed("List", "List", "[e]", "1", "0")), given("Put", changed("Get", "Get", "[e]", "1", "0")),
				given("Put", changed("Get", "Get", "a", "1", "")),
			},
			[]string{"After Put, some data is missing", "Get no longer returns a"},
		},
		"two writes": {
			[]Difference{changed("Put", "List", "[e]", "1", "0"), changed("Delete", "List", "[e]", "0", "1")},
			[]string{"After Put, some data is missing", "After Delete, there is additional data"},
		},
		"a new name": {
			[]Difference{renamed("b", changed("Get", "Get", "a", "1", "")), changed("Get", "Get", "b", "", "1")},
			[]string{"Get has renamed a to b"},
		},
		"a list with its total and another value": {
			[]Difference{changed("List", "List", "[e]", "0", "1"), changed("List", "List", "totalCount", "0", "1"), changed("List", "List", "a", "1", "2")},
			[]string{"List lists additional entries + List returns another value of a"},
		},
		"old data on the same route": {
			[]Difference{changed("Get", "Get", "a", "1", "2"), aged(changed("Get", "Get", "a", "7", "8"))},
			[]string{"Get returns another value of a"},
		},
		"old data on another route": {
			[]Difference{changed("Get", "Get", "a", "1", "2"), aged(changed("List", "List", "a", "7", "1"))},
			[]string{"Get returns another value of a; also List"},
		},
		"a new server error that is counted too": {
			[]Difference{
				status("GET /a", 400, 500),
				{Case: "GET /a", Route: "GET /a", Kind: ChangedBehaviour, Cause: "GET /a fails some requests", Detail: "3 errors", Value: "status 500", Count: 3},
				{Case: "GET /b", Route: "GET /b", Kind: ChangedBehaviour, Cause: "GET /b fails some requests", Value: "status 500", Count: 3},
			},
			[]string{"GET /a answers 500 instead of 400 (`it has failed`) + GET /a fails some requests: 3 errors", "GET /b fails some requests"},
		},
		"a new property with another value": {
			[]Difference{changed("Get", "Get", "a", "1", ""), changed("Get", "Get", "b", "", "2")},
			[]string{"Get no longer returns a", "Get now also returns b"},
		},
		"a list that became null": {
			[]Difference{changed("List", "List", "a", AnyList, "null"), changed("List", "List", "a[e]", "1", "0")},
			[]string{"List no longer returns a"},
		},
		"a status with its effect": {
			[]Difference{with("x", changed("Put", "Get", "a", "1", "2")), with("x", status("Put", 400, 500))},
			[]string{"Put answers 500 instead of 400 with x (`it has failed`) + After Put with x, reads show another value of a"},
		},
		"a status, and lost data in another case": {
			[]Difference{with("y", changed("Put", "List", "[e]", "1", "0")), with("x", status("Put", 400, 500))},
			[]string{"Put answers 500 instead of 400 with x (`it has failed`)", "After Put with y, some data is missing"},
		},
		"a lost guard": {
			[]Difference{with("x", status("Put", 400, 500)), with("y", status("Put", 400, 200)), with("z", movedTime("Put"))},
			[]string{"Put answers 200 instead of 400 with y (before: `not a draft`) + Put answers 500 instead of 400 with x (`it has failed`) + " +
				"After Put with z, reads show another value of time"},
		},
		"a header, and lost data in one of its answers": {
			append(newHeader("new", "ABCDE"), changed("A", "A", "a", "1", "")),
			[]string{"On many endpoints, the server returns header Content-Type as `new` instead of `old`", "A no longer returns a"},
		},
		"a header with another value on one route": {
			append(newHeader("html", "A"), newHeader("new", "BCDEF")...),
			[]string{"On many endpoints, the server returns header Content-Type as `new` instead of `old` + " +
				"A returns header Content-Type as `html` instead of `old`"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(sentencesOf(row.differences...)).To(ConsistOf(row.entries))
		})
	}
}

func TestTimesAndOrdersComeAfterLostData(t *testing.T) {
	order := changed("Search", "Search", "list", "a, b", "b, a")
	order.Answer.Part = PartOrder

	NewWithT(t).Expect(sentencesOf(movedTime("Edit"), order, with("x", changed("Put", "List", "[e]", "1", "0")))).To(HaveExactElements(
		HaveSuffix("data is missing"), HaveSuffix("another order"), HaveSuffix("value of time")))
}

func TestAStatusHidesNoEffect(t *testing.T) {
	g := NewWithT(t)
	all := []Difference{status("Put", 400, 500), changed("Put", "List", "[e]", "1", "0")}

	joined := listOf(all)[0]
	g.Expect(joined.Impact).To(Equal(WrongData))
	g.Expect(joined.Parts()).To(HaveLen(2), "the effect has its own confirmation")

	all[0].Accepted = "intended"
	g.Expect(listOf(all)).To(HaveExactElements(HaveField("Impact", WrongData), HaveField("Impact", NoImpact)))
}

func TestAnOpenRouteExplainsNoCheckThatHasItInTheSetUp(t *testing.T) {
	open := status("Put", 403, 200)
	open.Answer.IsOfCaller = true
	put := Exchange{IsFor: func(route string) bool { return route == "Put" }, Status: 200}

	entries := listOf([]Difference{open},
		Result{Check: "subject", IsAboutAccess: true, Evidence: []Exchange{put}},
		Result{Check: "set-up", IsAboutAccess: true, Evidence: []Exchange{put, put}},
		Result{Check: "refused", IsAboutAccess: true, Evidence: []Exchange{put}, Impact: AccessRefused})
	NewWithT(t).Expect(entries[0].Results).To(ConsistOf("subject"))
}

func TestAWidespreadChangeSharesNoEntryWithLostData(t *testing.T) {
	for _, lost := range [][3]string{{"weight", "2", ""}, {"weight", "2", "1"}} {
		all := newHeader("new", "abcde")
		for _, d := range all {
			all = append(all, changed(d.Route, d.Route, lost[0], lost[1], lost[2]))
		}
		NewWithT(t).Expect(sentencesOf(all...)).To(HaveLen(2), "%v", lost)
	}
}
