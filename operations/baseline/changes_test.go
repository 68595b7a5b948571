package baseline

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

func attemptOfAnswers(answer Answer, reads ...Answer) Attempt {
	return Attempt{Answer: answer, Reads: reads}
}

func withBody(body string) Answer { return answerWith(compare.Accepted, 200, body) }

func TestTheKindAndTheDetailOfAChange(t *testing.T) {
	written := func(body string) Answer {
		a := withBody(body)
		a.IsWrite = true
		return a
	}
	refused := func(status int, body string) Answer { return answerWith(compare.Refused, status, body) }

	for _, row := range []struct {
		old, now Answer
		kind     Kind
		detail   string
	}{
		{refused(400, `{}`), refused(409, `{}`), OfStatus, "the status was 400, and is 409"},
		{refused(400, `{"code":1}`), refused(400, `{"code":2}`), OfStatus, "code was 1, and is 2"},
		{withBody(`{}`), refused(200, `{}`), OfStatus, "the outcome was accepted, and is refused"},
		{answerWith(compare.Forbidden, 400, `"a"`), refused(400, `"b"`), OfWording, `data was "a", and is "b"`},
		{refused(400, `{"code":1}`), refused(400, `{}`), OfValue, "code was 1, and is absent"},
		{refused(400, `{}`), refused(400, `{"code":1}`), NewProperty, "code was absent, and is 1"},

		{refused(400, `{"error":"a"}`), refused(400, `{}`), OfWording, `error was "a", and is absent`},
		{refused(400, `{"error":null}`), refused(400, `{"error":"a"}`), OfWording, `error was null, and is "a"`},
		{refused(400, `{"error":"a"}`), refused(400, `{"error":1}`), OfValue, `error was "a", and is 1`},
		{refused(400, `{"error":1}`), refused(400, `{"error":"a"}`), OfValue, `error was 1, and is "a"`},
		{refused(400, `{"name":"a"}`), refused(400, `{"name":"b"}`), OfValue, `name was "a", and is "b"`},
		{written(`"ok"`), written(`"done"`), OfWording, `data was "ok", and is "done"`},
		{written(`{"data":"ok"}`), written(`{}`), OfValue, `data was "ok", and is absent`},
		{withBody(`"a"`), withBody(`"b"`), OfValue, `data was "a", and is "b"`},
		{withBody(`{"message":"a"}`), withBody(`{"message":"b"}`), OfWording, `message was "a", and is "b"`},
		{withBody(`{"message":"a"}`), withBody(`{}`), OfValue, `message was "a", and is absent`},
		{withBody(`["a","a"]`), withBody(`["a"]`), OfEntries, "the number of entries data[a] was 2, and is 1"},
	} {
		changes := New().between(Attempt{Answer: row.old}, Attempt{Answer: row.now})
		NewWithT(t).Expect(changes).To(ConsistOf(And(HaveField("Kind", row.kind), HaveField("Detail()", row.detail))))
	}
}

func TestAnotherOutcomeHidesItsEffects(t *testing.T) {
	first := withBody(`{"a":1}`)
	second := withBody(`{"a":2}`)
	otherStep := refusal
	otherStep.Route = "put.v1"

	for name, row := range map[string]struct {
		old, now Attempt
		causes   []string
	}{
		"another outcome": {attemptOfAnswers(success, first), attemptOfAnswers(refusal, second), []string{"The status 200 became 400 for get"}},
		"another error": {
			attemptOfAnswers(serverError, first), attemptOfAnswers(refusal, second),
			[]string{"The status 500 became 400", "The property a has another value"},
		},
		"a failed set-up": {
			attemptOfAnswers(refusal), Attempt{IsBlocked: true, Answer: refusal}, []string{"get is now refused, so other cases get no data"},
		},
		"another step of the set-up": {
			Attempt{IsBlocked: true, Answer: refusal}, Attempt{IsBlocked: true, Answer: otherStep}, []string{"put is now refused, so other cases get no data"},
		},
	} {
		NewWithT(t).Expect(causes(New().between(row.old, row.now))).To(Equal(row.causes), name)
	}
}

func TestAnAnswerMustEqualOneOfTwoStatusesOfTheBaseline(t *testing.T) {
	old := Case{Attempts: []Attempt{{Answer: refusal}, {Answer: withBody(`{"a":1}`)}}}

	for _, row := range []struct {
		now    Answer
		causes []string
	}{
		{refusal, nil},
		{withBody(`{"a":1}`), nil},
		{withBody(`{"a":2}`), []string{"The property a has another value"}},
		{serverError, []string{"The status 400 became 500"}},
	} {
		NewWithT(t).Expect(causes(New().Changes(old, []Attempt{{Answer: row.now}}))).To(Equal(row.causes), "%s", row.now)
	}
}

func TestWhatVariesInOtherCasesOfARoute(t *testing.T) {
	g := NewWithT(t)
	withValue := func(value string) []Attempt { return []Attempt{{Answer: withBody(`{"a":"` + value + `"}`)}} }

	f := New()
	f.Add("other", Case{Attempts: slices.Concat(withValue("x"), withValue("y"))})
	f.Errors = []Error{{Route: "GET /wrong", Kind: WrongData}, {Route: "GET /failing", Kind: NoAnswer}}

	old := Case{Attempts: withValue("{time, unchanged}")}
	g.Expect(f.Changes(old, withValue("{time, later than before}"))).To(BeEmpty(), "another relation of a time")
	g.Expect(f.Changes(old, withValue("never"))).To(HaveLen(1), "no time")

	steady := Change{Kind: OfValue, Path: "b", After: success}
	g.Expect(f.MayVary(Change{Kind: OfValue, Path: "a", After: success}, "GET /good")).To(BeTrue())
	g.Expect(f.MayVary(steady, "GET /wrong")).To(BeTrue())
	g.Expect(f.MayVary(steady, "GET /failing")).To(BeFalse())
}

func TestAListLosesItsOrderOnlyIfItKeepsItsEntries(t *testing.T) {
	first := withBody(`{"list":["a","b"],"n":1}`)
	swapped := withBody(`{"list":["b","a"],"n":1}`)
	ofOtherRoute := swapped
	ofOtherRoute.Route = "list.v1"

	for name, row := range map[string]struct {
		other       Attempt
		isUnordered bool
	}{
		"another order":    {attemptOfAnswers(swapped), true},
		"another property": {attemptOfAnswers(withBody(`{"list":["a","b"],"n":2}`)), false},
		"other entries":    {attemptOfAnswers(withBody(`{"list":["c","a"],"n":1}`)), false},
		"another route":    {attemptOfAnswers(ofOtherRoute), false},
		"a further read":   {attemptOfAnswers(first, swapped), false},
	} {
		g := NewWithT(t)
		f := New()
		f.NoteOrders([]Attempt{attemptOfAnswers(first), row.other})

		g.Expect(f.isUnordered(first, "list")).To(Equal(row.isUnordered), name)
		g.Expect(f.isUnordered(first, "")).To(Equal(row.isUnordered), name)
		g.Expect(f.isUnordered(first, "other")).To(BeFalse(), name)
	}
}

func TestTheNewNameOfALostProperty(t *testing.T) {
	for _, row := range []struct{ old, now, name string }{
		{`{"a":1}`, `{"x":1}`, "x"},
		{`{"a":1}`, `{"x":2}`, ""},
		{`{"a":1}`, `{"x":1,"y":1}`, ""},
		{`{"a":1,"b":1}`, `{"x":1}`, ""},
		{`{"a":1,"b":{"c":1}}`, `{"x":1}`, "x"},
		{`{"a":1}`, `{"a":2,"x":1}`, ""},
		{`{"a":{"c":1}}`, `{"x":{"c":1,"d":2}}`, "x"},
		{`{"a":{"c":1}}`, `{"x":{"c":2}}`, ""},
		{`{"a":["c"]}`, `{"x":["c"]}`, "x"},
		{`{"a":["c"]}`, `{"x":[]}`, ""},
	} {
		changes := changesOfBody(row.old, row.now)
		lost := changes[slices.IndexFunc(changes, func(c Change) bool { return c.Path == "a" })]

		NewWithT(t).Expect(New().NewName(lost, changes)).To(Equal(row.name), "%s became %s", row.old, row.now)
	}
}

func TestTheValueOfAChangeIsWhatMostAttemptsAnswer(t *testing.T) {
	for values, expected := range map[string]string{"1": "1", "211": "1", "121": "1", "112": varies, "12": varies, "1122": varies, "11122": varies} {
		var attempts []Attempt
		for value := range strings.SplitSeq(values, "") {
			attempts = append(attempts, attemptOfAnswers(withBody(`{"a":`+value+`,"b":0}`)))
		}

		NewWithT(t).Expect(New().Value([]Change{{Kind: OfValue, Path: "a"}}, attempts)).To(Equal("a is "+expected), values)
	}
}

func TestNodesNeedNotAgreeOnEmptyValues(t *testing.T) {
	NewWithT(t).Expect(New().FactsAcrossNodes(withBody(`{"a":"","b":null,"c":0}`))).To(Equal(compare.Facts{"c": "0"}))
}

func TestTheTimeOfAnErrorDoesNotDependOnAnEarlierError(t *testing.T) {
	changes := func(outcome compare.Outcome, now string) []Change {
		answer := func(relation string) Attempt {
			return Attempt{Answer: answerWith(outcome, 500, `{"timestamp":"`+relation+`"}`)}
		}
		return New().between(answer("{date}"), answer(now))
	}

	g := NewWithT(t)
	g.Expect(changes(compare.Refused, "{date, later than before}")).To(BeEmpty())
	g.Expect(changes(compare.Refused, "{date, earlier than before}")).To(HaveLen(1))
	g.Expect(changes(compare.Refused, "{time, unchanged}")).To(HaveLen(1))
	g.Expect(changes(compare.Accepted, "{date, unchanged}")).To(HaveLen(1))
}
