package judge

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// logged is an event of a scenario.
type logged struct {
	name string
	data any
}

// resultOf decides a check as a run does, from the events of its scenario.
func resultOf(verify func(Gomega, engine.History), events ...logged) reports.Result {
	log := &reports.Log{Ends: []reports.TimelineEnd{{Timeline: "sweep", Outcome: reports.OutcomeRecorded}}}
	recorder := engine.NewRecorder("sweep", time.Time{}, func(e reports.Event) { log.Events = append(log.Events, e) })
	for _, e := range events {
		recorder.Record(reports.KindFact, e.name, time.Time{}, time.Time{}, e.data)
	}

	check := engine.Check{ID: "check", Rule: engine.Rule{Applies: true}, Scenarios: []string{"sweep"}, Verify: verify}
	return engine.Evaluate([]engine.Check{check}, log, engine.LatenessPolicy{})[0]
}

// summaryOf returns the verdict, the code and the reason as one text.
func summaryOf(r reports.Result) string { return fmt.Sprintf("%s/%s: %s", r.Verdict, r.Code, r.Reason) }

var steps = sync.OnceValue(func() map[string]*operations.Route { return testcase.NewLine("2.5").Steps })

// writeCase returns a case of the check "check" that creates a service and reads it, after some edits.
func writeCase(edits ...func(*testcase.Case)) *testcase.Case {
	c := &testcase.Case{Route: steps()["create-service"], Name: "one", OwnCheck: "check", Reads: []testcase.Step{{Route: steps()["get-service"]}}}
	for _, edit := range edits {
		edit(c)
	}
	return c
}

func asRead(c *testcase.Case) {
	c.Route = steps()["get-service"]
	c.Reads = nil
}

func ofClass(class testcase.Class) func(*testcase.Case) {
	return func(c *testcase.Case) { c.Class = class }
}
func boundBy(b testcase.Binding) func(*testcase.Case) {
	return func(c *testcase.Case) { c.Binding = b }
}
func asOrdinary(c *testcase.Case) { c.Name = testcase.Ordinary }
func forWording(c *testcase.Case) { c.Expects = testcase.SameWording }

func weighing(weight string) view.Answer {
	return view.Answer{Outcome: compare.Accepted, Facts: compare.Facts{"weight": weight}}
}

// observed returns a write with an outcome, and the weight that a read shows afterwards. The weight was 1 before.
func observed(outcome compare.Outcome, weight string) view.Observation {
	return view.Observation{Answer: view.Answer{Outcome: outcome}, Before: []view.Answer{weighing("1")}, Reads: []view.Answer{weighing(weight)}}
}

func withStatus(status int, o view.Observation) view.Observation {
	o.Wording.Status = status
	return o
}

// standardWith returns a standard in which each case changes the weight to 2.
func standardWith(cases ...*testcase.Case) *Standard {
	s := &Standard{Line: &testcase.Line{}, Recorded: Recording{}, ByCheck: map[string][]*testcase.Case{"check": cases}}
	for _, c := range cases {
		s.Recorded[c.ID()] = []view.Observation{observed(compare.Accepted, "2")}
	}
	return s
}

// attemptEvents returns an event for each letter: right, wrong, lost, or slow and wrong.
func attemptEvents(name, letters string, edits ...func(*AttemptEvent)) (all []logged) {
	for _, letter := range letters {
		weight := map[rune]string{'r': "2", 'w': "3", 'l': "1", 's': "3"}[letter]
		a := AttemptEvent{Case: name, Observed: observed(compare.Accepted, weight), IsLost: letter == 'l', IsSlow: letter == 's'}
		for _, edit := range edits {
			edit(&a)
		}
		all = append(all, logged{"check", a})
	}
	return all
}

func planning(cases int) logged { return logged{PlannedEvent, map[string]int{"check": cases}} }

func TestTheVerdictOfACheckOfTheSweep(t *testing.T) {
	type comparison = reports.BaselineComparison

	withBaseline := func(a *AttemptEvent) { a.HasBaseline = true }
	asInBaseline := func(a *AttemptEvent) { a.IsCompared = true }
	changed := func(a *AttemptEvent) { a.HasChanged = true }
	lacking := func(a *AttemptEvent) { a.IsLacking = true }
	slow := func(a *AttemptEvent) { a.IsSlow = true }
	one := func(letters string, edits ...func(*AttemptEvent)) []logged {
		return append(attemptEvents("one", letters, edits...), planning(1))
	}
	compared := func(c comparison) []logged { return []logged{{ComparedEvent("check"), c}} }

	const (
		passes    = "^pass/: 1 cases$"
		fails     = "^fail/" + reports.CaseDiffers + `: .*weight is "3".* \(1 of 1 requests differ\)`
		known     = "^fail/" + reports.DiffersFromNacos
		undecided = "^inconclusive/undecided: .* 1 of 1 requests"
	)

	for name, row := range map[string]struct {
		testCase *testcase.Case
		events   []logged
		summary  string
	}{
		"a right answer":            {writeCase(), one("r"), passes},
		"right when repeated":       {writeCase(), one("wr"), "^pass/" + PassedWhenRepeated + ": 1 cases, 1 of them"},
		"wrong three times":         {writeCase(), one("www"), fails},
		"wrong twice":               {writeCase(), one("ww"), undecided},
		"slow at last":              {writeCase(), one("wws"), undecided},
		"no attempt":                {writeCase(), one(""), undecided},
		"a lost write":              {writeCase(), one("wlr"), "^fail/" + reports.CaseDiffers + `: no read has shown the write.* \(1 of 1 requests`},
		"lost on a slow server":     {writeCase(), one("lr", slow), "^pass/" + PassedWhenRepeated},
		"a case of another release": {writeCase(), slices.Concat(attemptEvents("one", "r"), attemptEvents("gone", "w"), []logged{planning(2)}), passes},

		"a tolerated difference":   {writeCase(boundBy(testcase.SeriousDifferences)), one("www"), "^pass/" + MayBeIntended},
		"tolerated and unproven":   {writeCase(boundBy(testcase.SeriousDifferences)), one("w"), passes},
		"a serious difference":     {writeCase(boundBy(testcase.SeriousDifferences)), one("lll"), "^fail/"},
		"no binding recording":     {writeCase(boundBy(testcase.NoDifferences)), one("lll"), "^pass/" + MayBeIntended},
		"wrong as in the baseline": {writeCase(), one("w", withBaseline, asInBaseline), known},
		"slow as in the baseline":  {writeCase(), one("s", withBaseline, asInBaseline), passes},
		"changed once":             {writeCase(), one("w", withBaseline, asInBaseline, changed), passes},
		"changed three times":      {writeCase(), one("www", withBaseline, asInBaseline, changed), known},
		"not in the baseline":      {writeCase(), one("w", withBaseline), passes},
		"lacking in the baseline":  {writeCase(), one("w", withBaseline, lacking), "^inconclusive/" + reports.LacksBaseline},
		"lacking, without binding": {writeCase(boundBy(testcase.NoDifferences)), one("www", withBaseline, lacking), passes},

		"only compared cases":       {writeCase(), compared(comparison{Compared: 2}), "^pass/: 2 cases$"},
		"an undecided comparison":   {writeCase(), compared(comparison{Compared: 2, Undecided: 2}), "^inconclusive/undecided: .* 2 of 4 requests"},
		"no case was kept":          {writeCase(), compared(comparison{NotKept: 2, NotInBaseline: 2}), "^inconclusive/" + reports.NoUsableCase},
		"one case was kept":         {writeCase(), compared(comparison{NotKept: 1, NotInBaseline: 2}), "^" + string(reports.Inapplicable) + "/" + reports.AnswersKept},
		"no new case was kept":      {writeCase(), compared(comparison{NotKept: 1, NotInBaseline: 1, Compared: 1}), passes},
		"nothing to compare":        {writeCase(), nil, "^" + string(reports.Inapplicable) + "/" + reports.AnswersKept},
		"no caller was sent":        {writeCase(ofClass(testcase.ByCaller)), nil, "^" + string(reports.Inapplicable) + "/setting"},
		"callers are only compared": {writeCase(ofClass(testcase.ByCaller)), compared(comparison{Compared: 1}), passes},
	} {
		result := resultOf(func(_ Gomega, h engine.History) { Verdict(h, standardWith(row.testCase), row.testCase) }, row.events...)
		NewWithT(t).Expect(summaryOf(result)).To(MatchRegexp(row.summary), name)
	}
}

func TestAFailureHasTheSymptomsOfAllCasesAndTheRequestsOfTheFirst(t *testing.T) {
	g := NewWithT(t)
	named := func(name string) *testcase.Case { return writeCase(func(c *testcase.Case) { c.Name = name }) }
	cases := []*testcase.Case{named("first"), named("second"), named("unproven"), named("lost")}

	// The last attempt has sent its write and its read, and has then repeated that read.
	exchanges := slices.Repeat([]logged{{name: cases[0].ID()}}, 5)
	events := slices.Concat(exchanges, attemptEvents("first", "www", func(a *AttemptEvent) { a.Requests = 4 }), exchanges,
		attemptEvents("second", "lll"), attemptEvents("unproven", "w"), attemptEvents("lost", "lr"), []logged{planning(4)})

	var diagnosis engine.Diagnosis
	result := resultOf(func(_ Gomega, h engine.History) {
		diagnosis, _ = Diagnose(h, standardWith(cases...), cases[0])
		Verdict(h, standardWith(cases...), cases[0])
	}, events...)

	g.Expect(result.Reason).To(HaveSuffix("(4 of 4 requests differ)"))
	g.Expect(result.Symptoms).To(HaveExactElements(
		reports.Symptom{Code: "wrong-content", Case: "first"}, reports.Symptom{Code: "no-effect", Case: "second"},
		reports.Symptom{Code: "wrong-content", Case: "unproven", IsUnproven: true}, reports.Symptom{Code: lostWrite, Count: 1}))
	g.Expect(result.Evidence).To(HaveExactElements(HaveField("Seq", 2), HaveField("Seq", 3), HaveField("Seq", 4)))
	g.Expect(diagnosis.Deviation.Step).To(HaveSuffix("first has another effect"))
}

func TestTheCodeOfASymptom(t *testing.T) {
	for code, found := range map[string]view.Observation{
		reports.CodeBlocked:   {Blocked: "register"},
		"no-answer":           observed(compare.Unanswered, "1"),
		"refused-with-effect": observed(compare.Refused, "2"),
		"server-error":        withStatus(500, observed(compare.Refused, "1")),
		"refused":             withStatus(400, observed(compare.Refused, "1")),
	} {
		NewWithT(t).Expect(symptomCode(writeCase(), found)).To(Equal(code))
	}
}

func TestTheVerdictOfOldData(t *testing.T) {
	for _, row := range []struct {
		compared, undecided int
		doubt               string
		verdict             reports.Verdict
		code                string
	}{
		{2, 0, "", reports.Pass, ""},
		{2, 0, "a pause", reports.Pass, AnswersNotKept},
		{2, 1, "", reports.Inconclusive, "undecided"},
		{0, 0, "a pause", reports.Inapplicable, AnswersNotKept},
		{0, 0, "", reports.Inapplicable, reports.AnswersKept},
	} {
		result := resultOf(func(_ Gomega, h engine.History) { VerifyOldData(h, "check") }, logged{"check", AgedEvent{Doubt: row.doubt}},
			logged{ComparedEvent("check"), reports.BaselineComparison{Compared: row.compared, Undecided: row.undecided}})

		NewWithT(t).Expect(result).To(And(HaveField("Verdict", row.verdict), HaveField("Code", row.code)), "%+v", row)
	}
}

func TestTwoBuildsThatRefuseARouteAlikeDoNotPass(t *testing.T) {
	refused := func(check string) logged { return logged{RefusedEvent, map[string]string{check: "it is refused"}} }
	compared := func(differences, undecided int) logged {
		return logged{ComparedEvent("check"), reports.BaselineComparison{Compared: 1, Undecided: undecided, Differences: make([]reports.Difference, differences)}}
	}

	for name, row := range map[string]struct {
		events []logged
		code   string
	}{
		"without a baseline": {[]logged{refused("check")}, NoSuccess},
		"as in the baseline": {[]logged{{AbsentEvent, nil}, refused("check"), compared(0, 0)}, NoSuccess},
		"another refusal":    {[]logged{refused("check"), compared(1, 0)}, ""},
		"an undecided case":  {[]logged{refused("check"), compared(1, 1)}, "undecided"},
		"another route":      {[]logged{refused("other"), compared(0, 0)}, ""},
	} {
		result := resultOf(func(_ Gomega, h engine.History) { VerdictOfUnrecorded(h, standardWith(), "check") }, row.events...)
		NewWithT(t).Expect(result.Code).To(Equal(row.code), name)
	}
}

func TestTheVerdictsOfRestartsAndLogs(t *testing.T) {
	const fewest = testcase.ManyConfigs - testcase.UpdatedConfigs/2

	many := func(stored, wrong int) logged {
		return logged{testcase.ManyConfigsCheck, ManyConfigsEvent{Stored: stored, Wrong: wrong}}
	}
	stored := func(g Gomega, h engine.History) {
		VerifyStored(g, h, testcase.StoredItem{Check: "check", Case: writeCase()})
	}
	restarted := func(before view.Observation, weight string) logged {
		return logged{"check", StoredEvent{Before: before, After: observed(compare.Accepted, weight)}}
	}

	written := observed(compare.Accepted, "2")
	blocked := written
	blocked.Blocked = "register"

	for name, row := range map[string]struct {
		verify  func(Gomega, engine.History)
		event   logged
		verdict reports.Verdict
	}{
		"enough configurations":  {VerifyManyConfigs, many(fewest, 0), reports.Pass},
		"too few configurations": {VerifyManyConfigs, many(fewest-1, 0), reports.Untestable},
		"a lost configuration":   {VerifyManyConfigs, many(fewest, 1), reports.Fail},
		"a kept item":            {stored, restarted(written, "2"), reports.Pass},
		"a changed item":         {stored, restarted(written, "1"), reports.Fail},
		"a refused item":         {stored, restarted(blocked, "1"), reports.Untestable},
		"an item never shown":    {stored, restarted(view.Observation{Reads: []view.Answer{{}}}, "1"), reports.Untestable},
		"a clean log":            {VerifyLog, logged{SQLErrorsEvent, nil}, reports.Pass},
		"an error of SQL":        {VerifyLog, logged{SQLErrorsEvent, []string{"no such column"}}, reports.Fail},
		"accepted writes":        {VerifyFirstWrites, logged{FirstWritesEvent, ""}, reports.Pass},
		"a refused write":        {VerifyFirstWrites, logged{FirstWritesEvent, "it is refused"}, reports.Untestable},
	} {
		g := NewWithT(t)
		result := resultOf(row.verify, row.event)

		g.Expect(result.Verdict).To(Equal(row.verdict), name)
		g.Expect(len(result.Symptoms) > 0).To(Equal(row.verdict == reports.Fail), name)
	}
}
