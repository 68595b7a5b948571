package reports

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// gated returns the log of a run in which the check "a" has a result, and has had a verdict in the baseline.
func gated(before Verdict, now Result, suspects ...Suspect) *Log {
	now.Check = "a"
	for i := range suspects {
		suspects[i].Check = "a"
	}

	return &Log{
		Header: Header{Baseline: &Baseline{Verdicts: map[string]Verdict{"a": before}, Symptoms: map[string][]Symptom{"a": {{Code: "known"}}}}},
		Plan:   Plan{Checks: []PlannedCheck{{ID: "a"}}}, Results: []Result{now}, End: &End{Confirmation: &Confirmation{Suspects: suspects}},
	}
}

func withDifferences(r Result, cases ...string) Result {
	r.Baseline = &BaselineComparison{Compared: len(cases)}
	for _, id := range cases {
		r.Baseline.Differences = append(r.Baseline.Differences, Difference{Case: id, Kind: ChangedBehaviour, Cause: "cause", Value: "first"})
	}
	return r
}

func TestWhatTheRepetitionsLeaveOfAResult(t *testing.T) {
	newFailure := Result{Verdict: Fail, Code: "new"}
	knownFailure := Result{Verdict: Fail, Code: "known"}
	pass := Result{Verdict: Pass}

	of := func(id string, d Decision) Suspect { return Suspect{Case: id, Cause: "cause", Decision: d} }
	undecided := func(r Result) Result {
		r.Baseline = &BaselineComparison{Undecided: 1}
		return r
	}

	for name, row := range map[string]struct {
		log  *Log
		exit int
		code string
	}{
		"a confirmed failure":             {gated(Pass, newFailure, of("", DecisionFailed)), ExitFailed, "new"},
		"a cleared failure":               {gated(Pass, newFailure, of("", DecisionKnown)), ExitExpected, "new"},
		"a failure that was not repeated": {gated(Pass, newFailure, of("", DecisionUndecided)), ExitInconclusive, string(DecisionUndecided)},
		"no result in the baseline":       {gated(Inconclusive, newFailure), ExitExpected, "new"},
		"confirmed without that result":   {gated(Inconclusive, newFailure, of("", DecisionFailed)), ExitFailed, "new"},
		"a known failure":                 {gated(Fail, knownFailure, of("", DecisionFailed)), ExitExpected, "known"},

		"a cleared case":                  {gated(Pass, withDifferences(pass, "1"), of("1", DecisionFlaky)), ExitExpected, ""},
		"one of two cases is cleared":     {gated(Pass, withDifferences(pass, "1", "2"), of("1", DecisionKnown)), ExitFailed, Changed},
		"a case that was not repeated":    {gated(Fail, withDifferences(knownFailure, "1"), of("1", DecisionUndecided)), ExitInconclusive, string(DecisionUndecided)},
		"a new failure beside that case":  {gated(Pass, withDifferences(newFailure, "1"), of("1", DecisionUndecided)), ExitFailed, "new"},
		"a new failure beside a change":   {gated(Pass, withDifferences(newFailure, "1")), ExitFailed, "new"},
		"a known failure beside a change": {gated(Fail, withDifferences(knownFailure, "1")), ExitFailed, Changed},

		"a known failure with undecided cases":   {gated(Fail, undecided(knownFailure)), ExitInconclusive, "known"},
		"a cleared failure with undecided cases": {gated(Pass, undecided(newFailure), of("", DecisionKnown)), ExitInconclusive, "new"},
		"a new failure with undecided cases":     {gated(Pass, undecided(newFailure)), ExitFailed, "new"},
		"undecided cases of a new check":         {gated("", undecided(Result{Verdict: Inconclusive})), ExitInconclusive, ""},
		"a case that the baseline lacks":         {gated("", Result{Verdict: Inconclusive, Code: LacksBaseline}), ExitInconclusive, LacksBaseline},
		"another doubt of a new check":           {gated("", Result{Verdict: Inconclusive, Baseline: &BaselineComparison{}}), ExitExpected, ""},

		"a pass no longer applies":    {gated(Pass, Result{Verdict: Inapplicable, Baseline: &BaselineComparison{}}), ExitFailed, Changed},
		"a failure no longer applies": {gated(Fail, Result{Verdict: Inapplicable}), ExitUsage, ""},
		"a failure at an open API":    {gated(Fail, Result{Verdict: Inapplicable, Obstacle: ObstacleOpenAPI}), ExitFailed, Changed},
		"an API that was always open": {gated("", Result{Verdict: Inapplicable, Obstacle: ObstacleOpenAPI}), ExitUsage, ""},
		"only other cases":            {gated(Pass, Result{Verdict: Inapplicable, Baseline: &BaselineComparison{NotInBaseline: 1, NotSent: 1}}), ExitUsage, ""},
	} {
		g := NewWithT(t)
		run := Assemble(row.log)

		g.Expect(run.Exit).To(Equal(row.exit), name)
		g.Expect(run.Checks[0].Code).To(Equal(row.code), name)
	}
}

func TestAConfirmedDifferenceGetsTheValueOfItsRepetitions(t *testing.T) {
	for value, expected := range map[string]string{"second": "second", "": "first"} {
		confirmed := Suspect{Case: "1", Cause: "cause", Decision: DecisionFailed, Value: value}
		run := Assemble(gated(Pass, withDifferences(Result{Verdict: Pass}, "1", "2"), confirmed))

		NewWithT(t).Expect(run.Checks[0].Baseline.Differences).To(HaveExactElements(HaveField("Value", expected), HaveField("Value", "first")))
	}
}

func TestAFailureThatIsGoneIsListedUnlessItsCasesSayMore(t *testing.T) {
	for name, row := range map[string]struct {
		now      Result
		mayPass  string
		isListed bool
	}{
		"a pass":                   {Result{Verdict: Pass, Baseline: &BaselineComparison{}}, "b", true},
		"a known defect":           {Result{Verdict: Pass}, "a", false},
		"compared and other cases": {Result{Verdict: Pass, Baseline: &BaselineComparison{Compared: 1, NotSent: 1}}, "b", false},
		"the same failure":         {Result{Verdict: Fail, Code: "known"}, "b", false},
	} {
		log := gated(Fail, row.now)
		log.Expectations = []Expectation{{Check: row.mayPass, MayPass: true}}

		NewWithT(t).Expect(len(Assemble(log).differences()) > 0).To(Equal(row.isListed), name)
	}
}

func TestTheEndOfALogReplacesResultsAndAddsErrors(t *testing.T) {
	g := NewWithT(t)
	log := gated(Pass, Result{Verdict: Inconclusive})
	log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: "b"})
	log.Results = append(log.Results, Result{Check: "b", Verdict: Pass})

	log.End.Confirmation.Results = []Result{{Check: "a", Verdict: Pass}}
	g.Expect(Complete(log, time.Second).Exit).To(Equal(ExitExpected))

	log.End.Errors = &BaselineComparison{Differences: []Difference{{Check: "a", Case: "GET /a", Kind: ChangedBehaviour, Count: 3}}}
	g.Expect(Assemble(log).Checks).To(HaveExactElements(HaveField("Verdict", Fail), HaveField("Verdict", Pass)))
}

func TestWhichSuspectsGetAWarning(t *testing.T) {
	once := Frequency{Shown: 1, Of: 8}

	for name, row := range map[string]struct {
		suspect Suspect
		topic   string
	}{
		"confirmed":           {Suspect{Decision: DecisionFailed, New: once, Replays: 2}, ""},
		"never again":         {Suspect{Decision: DecisionFlaky}, ""},
		"in both builds":      {Suspect{Decision: DecisionKnown, New: once, Old: once}, ""},
		"seldom":              {Suspect{Decision: DecisionFlaky, New: once}, "rare-suspects"},
		"cleared by a replay": {Suspect{Decision: DecisionFlaky, Replays: 1}, "unexplained-suspects"},
		"a rare loss":         {Suspect{Decision: DecisionSevere}, "uncleared-suspects"},
	} {
		g := NewWithT(t)
		all := Confirmation{Suspects: []Suspect{row.suspect}}.statements()
		note := all[len(all)-1]

		var warnings string
		for _, s := range all[:len(all)-1] {
			warnings += s.Topic
		}
		g.Expect(warnings).To(Equal(row.topic), name)
		g.Expect(note.Text).To(HaveSuffix(decisionTexts[row.suspect.Decision]+" (1)."), name)
		g.Expect(len(note.Details) == 0).To(Equal(row.suspect.Decision == DecisionFailed), name)
	}
}

func TestOnlyAReplayOfTheFailureBlamesEarlierRequests(t *testing.T) {
	for suspect, needs := range map[Suspect]bool{
		{Check: "a", Replays: 2, Decision: DecisionFailed}:            true,
		{Check: "a", Decision: DecisionFailed}:                        false,
		{Check: "b", Replays: 2, Decision: DecisionFailed}:            false,
		{Check: "a", Replays: 2, Decision: DecisionKnown}:             false,
		{Check: "a", Case: "1", Replays: 2, Decision: DecisionFailed}: false,
	} {
		g := NewWithT(t)

		g.Expect((&Run{Suspects: []Suspect{suspect}}).needsEarlierRequests("a")).To(Equal(needs), "%+v", suspect)
		g.Expect(suspect.String()).To(MatchRegexp(map[bool]string{true: `times after the same earlier requests;`, false: `failed: 0 of 0 times;`}[suspect.Replays > 0]))
	}
}

func TestWhichUnusedAcceptancesTheRunHasTested(t *testing.T) {
	compared := Result{Verdict: Pass, Baseline: &BaselineComparison{AcceptedCases: []string{"1"}}}

	for name, row := range map[string]struct {
		log        *Log
		testCase   string
		isUntested bool
	}{
		"a compared case":        {gated(Pass, compared, Suspect{Case: "1", Decision: DecisionKnown}), "1", false},
		"another case":           {gated(Pass, compared), "2", true},
		"a case not repeated":    {gated(Pass, compared, Suspect{Case: "1", Decision: DecisionUndecided}), "1", true},
		"a case with other data": {gated(Pass, withDifferences(compared, "2")), "2", false},
		"a decided check":        {gated(Fail, Result{Verdict: Fail}), "a", false},
		"an undecided check":     {gated(Pass, Result{Verdict: Inconclusive}), "a", true},
		"a new check":            {gated("", Result{Verdict: Pass}), "a", true},
	} {
		g := NewWithT(t)
		row.log.Header.Baseline.Accepted = []Acceptance{{Case: row.testCase, Cause: "cause", Value: "accepted"}}
		run := Assemble(row.log)

		g.Expect(len(run.UntestedAcceptances) > 0).To(Equal(row.isUntested), name)
		g.Expect(run.about("unused-acceptances")).To(ConsistOf(HaveField("Details", ConsistOf(row.testCase+": cause: accepted"))), name)
		g.Expect(run.about(TopicBroadExcuses)).To(BeEmpty(), name)
	}
}

func TestAcceptingOneChangeLeavesTheOthersOut(t *testing.T) {
	g := NewWithT(t)
	run := Assemble(gated(Pass, withDifferences(Result{Verdict: Fail, Code: "new"}, "1")))

	for _, e := range run.changes() {
		isOwnFailure := len(e.Results) > 0
		narrowed, err := run.WithOnlyChanges(e.IDs()[:1])

		g.Expect(err).To(Succeed())
		g.Expect(narrowed.Checks[0].Verdict == Fail).To(Equal(isOwnFailure))
		g.Expect(narrowed.Checks[0].Baseline.Differences[0].Fails).To(Equal(!isOwnFailure))
	}

	g.Expect(run.changes()).To(HaveLen(2))
	g.Expect(run.WithOnlyChanges([]string{"unknown"})).Error().To(HaveOccurred())
}

// answeredWith returns a failed check whose deviation has a route, and whose evidence is one exchange.
func answeredWith(kind DeviationKind, status int) CheckResult {
	data := fmt.Sprintf(`{"method":"GET","url":"/nacos/v1/a?b=c","status":%d}`, status)
	return CheckResult{ID: "a", Verdict: Fail, Deviation: &Deviation{Kind: kind, Route: "GET /a"}, Evidence: []Evidence{{Data: []byte(data)}}}
}

func TestTheImpactOfAFailedCheck(t *testing.T) {
	aboutAccess := answeredWith(Accepted, 200)
	aboutAccess.Area = authArea

	for _, row := range []struct {
		check  CheckResult
		impact changes.Impact
	}{
		{answeredWith(Refused, 403), changes.AccessRefused},
		{answeredWith(Refused, 401), changes.AccessRefused},
		{answeredWith(Refused, 500), changes.NewError},
		{CheckResult{Verdict: Fail, Deviation: &Deviation{Kind: Refused}}, changes.NewError},
		{answeredWith(WrongError, 403), changes.OtherChange},
		{aboutAccess, changes.AccessAllowed},
	} {
		g := NewWithT(t)

		g.Expect(row.check.forGate()).To(And(HaveField("Impact", row.impact), HaveField("IsAboutAccess", row.check.Area == authArea)))
	}
}

func TestWhichRouteAnExchangeIsFor(t *testing.T) {
	for route, isFor := range map[string]bool{"GET /v1/a": true, "PUT /v1/a": false, "GET /v1/b": false, "InstanceRequest": false, "": false} {
		NewWithT(t).Expect(exchange{Method: "GET", URL: "/nacos/v1/a?b=c"}.isFor(route)).To(Equal(isFor), route)
	}
}

func TestTheTitleOfNewFailuresNamesTheirRoute(t *testing.T) {
	at := func(route string, symptoms ...Symptom) CheckResult {
		return CheckResult{Verdict: Fail, Deviation: &Deviation{Kind: WrongContent, Route: route}, Symptoms: symptoms}
	}
	weight := Symptom{Code: "wrong", Property: "weight"}

	withoutDeviation := answeredWith("", 200)
	withoutDeviation.Deviation = nil

	for _, row := range []struct {
		checks []CheckResult
		title  string
	}{
		{[]CheckResult{at("Get")}, "It fails (at Get)"},
		{[]CheckResult{at("Get"), at("Put")}, "It fails (at Get and 1 more)"},
		{[]CheckResult{at("Get", weight)}, "Get no longer has a valid weight"},
		{[]CheckResult{at("Get", weight), at("Get", weight)}, "It fails (at Get)"},
		{[]CheckResult{at("")}, "It fails"},
		{[]CheckResult{at("fails")}, "It fails"},
		{[]CheckResult{answeredWith(MissingMessage, 200)}, "It fails"},
		{[]CheckResult{withoutDeviation}, "It fails (at GET /v1/a)"},
	} {
		NewWithT(t).Expect(titleOfChecks(Problem{Title: "It fails", Checks: row.checks})).To(Equal(row.title))
	}
}

func TestAStepThatWentWrongOnTheOldBuildNamesNoNewFailure(t *testing.T) {
	refusal := Deviation{Kind: Refused, Text: "it is refused", Consequence: &Consequence{Kind: MissingEntry}}
	other := func(excuse Excuse) CheckResult {
		return CheckResult{Verdict: Fail, Deviation: &refusal, Expectation: Standing{Status: Expected, Excuse: excuse}}
	}

	for name, row := range map[string]struct {
		oldCase DeviationKind
		other   CheckResult
		kind    DeviationKind
	}{
		"a new refusal":        {WrongTime, other(ExcuseCleared), Refused},
		"old in this check":    {Refused, other(ExcuseCleared), MissingEntry},
		"old in another check": {WrongTime, other(ExcuseFailedInBaseline), MissingEntry},
	} {
		own := CheckResult{Verdict: Fail, Deviation: &refusal, BaselineSymptoms: []Symptom{{Case: string(row.oldCase)}}}
		run := &Run{Checks: []CheckResult{row.other, {Verdict: Fail}, own}}

		NewWithT(t).Expect(run.newResults()[1].Deviation.Kind).To(Equal(row.kind), name)
	}
}

func TestARefusalBlocksOnlyIfItConcernsSeveralRequirements(t *testing.T) {
	for _, row := range []struct {
		kind         DeviationKind
		verdict      Verdict
		requirements string
		isBlocked    bool
	}{
		{Refused, Fail, "aa", false}, {MissingProperty, Fail, "a", false},
		{Refused, Fail, "ab", true}, {Refused, Untestable, "a", true}, {MissingRoute, Fail, "a", true},
	} {
		var checks []CheckResult
		for _, requirement := range row.requirements {
			checks = append(checks, CheckResult{Requirement: string(requirement), Verdict: row.verdict, Deviation: &Deviation{Kind: row.kind, Blocks: true}})
		}

		markBlocked(checks)
		NewWithT(t).Expect(checks).To(HaveEach(HaveField("Blocked", row.isBlocked)), "%+v", row)
	}
}
