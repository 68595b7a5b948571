package judge

import (
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

func bodyOf(body string) baseline.Answer {
	return baseline.Answer{Route: "get-service.v1", Status: http.StatusOK, Outcome: compare.Accepted, Body: []byte(body)}
}

// writeShowing returns an accepted write with the body of its read.
func writeShowing(body string) baseline.Attempt {
	return baseline.Attempt{Answer: baseline.Answer{Outcome: compare.Accepted, IsWrite: true}, Reads: []baseline.Answer{bodyOf(body)}}
}

// oracleFor returns an oracle whose baseline has some attempts at a case, or lacks that case.
func oracleFor(c *testcase.Case, old ...baseline.Attempt) *Oracle {
	o := &Oracle{Standard: standardWith(c), Baseline: baseline.New(), Deployment: &testcase.Deployment{}}
	if len(old) > 0 {
		o.Baseline.Add(c.ID(), baseline.Case{Steps: o.StepsOf(c), Attempts: old})
	}
	return o
}

func TestWhichCasesTheBaselineShouldHave(t *testing.T) {
	c := writeCase()
	madeBy := func(version string) func(*Oracle) { return func(o *Oracle) { o.Baseline.Tool.Version = version } }

	for name, row := range map[string]struct {
		edit  func(*Oracle)
		lacks bool
	}{
		"the same release":         {madeBy(""), true},
		"the same recordings":      {madeBy(sameRecordings), true},
		"an older release":         {madeBy("0.6.0"), false},
		"no baseline":              {func(o *Oracle) { o.Baseline = nil }, false},
		"another line":             {func(o *Oracle) { o.Baseline.Line = "1.4" }, false},
		"a check that has not run": {func(o *Oracle) { clear(o.Baseline.Verdicts) }, false},
		"a case that it has":       {func(o *Oracle) { o.Baseline.Add(c.ID(), baseline.Case{}) }, false},
		"a case without a recording": {func(o *Oracle) {
			madeBy(sameRecordings)(o)
			clear(o.Standard.Recorded)
		}, false},
	} {
		o := oracleFor(c)
		o.Baseline.Verdicts["check"] = reports.Pass
		row.edit(o)

		NewWithT(t).Expect(o.Lacks(c)).To(Equal(row.lacks), name)
	}
}

func TestARoundLeavesOutOnlyTheOtherCasesOfItsChecks(t *testing.T) {
	c := writeCase()

	for name, row := range map[string]struct {
		round     Round
		isLeftOut bool
	}{
		"a main run":   {Round{}, false},
		"the suspect":  {Round{Cases: map[string][]string{"check": {c.ID()}}}, false},
		"another case": {Round{Cases: map[string][]string{"check": {"other"}}}, true},
		"a replay":     {Round{Cases: map[string][]string{"check": {"other"}}, IsReplay: true}, false},
	} {
		NewWithT(t).Expect((&Oracle{Round: row.round}).IsLeftOut(c)).To(Equal(row.isLeftOut), name)
	}
}

func TestOnlyOtherDataInAReadIsWorthAWait(t *testing.T) {
	c := writeCase()
	old := writeShowing(`{"weight":2,"message":"ok"}`)
	wrong := observed(compare.Accepted, "3")

	otherAnswer := old
	otherAnswer.Answer.Status = http.StatusCreated

	for name, row := range map[string]struct {
		whole                  baseline.Attempt
		differs, effectDiffers bool
	}{
		"the same":       {old, false, false},
		"another weight": {writeShowing(`{"weight":3,"message":"ok"}`), true, true},
		"a new property": {writeShowing(`{"weight":2,"message":"ok","trace":1}`), true, false},
		"a new wording":  {writeShowing(`{"weight":2,"message":"fine"}`), true, false},
		"another status": {otherAnswer, true, false},
	} {
		g := NewWithT(t)

		g.Expect(oracleFor(c, old).Differs(c, wrong, row.whole)).To(Equal(row.differs), name)
		g.Expect(oracleFor(c, old).EffectDiffers(c, wrong, row.whole)).To(Equal(row.effectDiffers), name)
		g.Expect(oracleFor(c).EffectDiffers(c, wrong, row.whole)).To(BeTrue(), "without a baseline, the recording decides")
	}
}

func TestWhenAComparedCaseNeedsAnotherAttempt(t *testing.T) {
	old := baseline.Case{Attempts: WholeAnswers(attemptsOf("b"))}

	for letters, kept := range map[string]string{"b": "b", "vb": "b", "v": "", "vv": "", "vvv": "v"} {
		expected := Decision{NeedsAttempt: kept == "", Answers: WholeAnswers(attemptsOf(kept))}
		NewWithT(t).Expect(DecideCompared(baseline.New(), old, attemptsOf(letters))).To(Equal(expected), letters)
	}
}

func TestEachCaseCountsOnceInItsComparison(t *testing.T) {
	type comparison = reports.BaselineComparison

	c := writeCase()
	race := writeCase(ofClass(testcase.Racing))

	for name, row := range map[string]struct {
		old, now     string
		needsAttempt bool
		expected     comparison
	}{
		"compared":       {"b", "b", false, comparison{Compared: 1}},
		"undecided":      {"b", "", true, comparison{Undecided: 1}},
		"no set-up":      {"s", "s", false, comparison{NotSent: 1}},
		"no set-up now":  {"b", "s", false, comparison{NotSent: 1}},
		"lacking":        {"", "b", false, comparison{NotInBaseline: 1, Lacking: 1}},
		"lacking, again": {"", "", true, comparison{NotInBaseline: 1, Lacking: 1, NotKept: 1}},
	} {
		res := NewResults(oracleFor(c, WholeAnswers(attemptsOf(row.old))...), nil)
		res.oracle.Baseline.Verdicts["check"] = reports.Pass
		res.Decisions[c] = Decision{NeedsAttempt: row.needsAttempt}
		for _, whole := range WholeAnswers(attemptsOf(row.now)) {
			res.Attempts[c] = append(res.Attempts[c], AttemptResult{Whole: whole})
		}

		row.expected.Repeated = map[string]int{}
		NewWithT(t).Expect(res.Comparisons([]*testcase.Case{race, c})).To(HaveKeyWithValue("check", &row.expected), name)
	}
}

func TestOnlyTheRepeatedRacesAreCounted(t *testing.T) {
	race := writeCase(ofClass(testcase.Racing))
	other := writeCase(ofClass(testcase.Racing), asOrdinary)
	whole := writeCase(asOrdinary)

	res := NewResults(&Oracle{Round: Round{Cases: map[string][]string{"check": {race.Name, whole.ID()}}}}, nil)
	res.Attempts[race] = attemptsOf("bvb")

	byCheck := map[string]*reports.BaselineComparison{}
	res.CountRaces([]*testcase.Case{whole, other, race}, byCheck)

	NewWithT(t).Expect(byCheck["check"].Races).To(Equal(map[string]reports.Frequency{race.Name: {Shown: 1, Of: 3}}))
}

func TestASuspectIsRandomIfItsAttemptsHaveSeveralValues(t *testing.T) {
	c := writeCase()

	for values, isRandom := range map[string]bool{"22": false, "23": true, "233": true} {
		g := NewWithT(t)
		res := NewResults(oracleFor(c, writeShowing(`{"api":1}`)), nil)
		for _, value := range values {
			res.Attempts[c] = append(res.Attempts[c], AttemptResult{Whole: writeShowing(`{"api":` + string(value) + `}`), Differs: true})
		}

		suspects, _ := res.suspectsOf(c)
		g.Expect(suspects[0].isRandom).To(Equal(isRandom), values)
		g.Expect(suspects[0].replacements).To(ContainElement(HaveField("To", "2")), values)
	}
}

func TestWhichAttemptsCountAsErrorsOfTheirRoute(t *testing.T) {
	// Each attempt changes the weight from 1, and the second attempt is right.
	wrote := func(weight string, edits ...func(*AttemptResult)) AttemptResult {
		a := AttemptResult{
			Whole: writeShowing(`{"weight":` + weight + `}`), Before: []view.Answer{weighing("1")}, After: []view.Answer{weighing(weight)},
			Differs: weight != "2", DiffersFromNacos: weight != "2", ShowsNoEffect: weight == "1",
		}
		for _, edit := range edits {
			edit(&a)
		}
		return a
	}
	read := func(body string, edits ...func(*AttemptResult)) AttemptResult {
		return wrote("3", append(edits, func(a *AttemptResult) { a.Whole = baseline.Attempt{Answer: bodyOf(body)} })...)
	}
	answered := func(outcome compare.Outcome, status int) AttemptResult {
		return AttemptResult{Whole: baseline.Attempt{Answer: baseline.Answer{Outcome: outcome, Status: status, IsWrite: true}}}
	}

	fresh := func(a *AttemptResult) { a.HasFreshData = true }
	otherData := func(a *AttemptResult) { a.Before = []view.Answer{weighing("0")} }
	caller := func(rights ...string) *testcase.Case {
		return writeCase(ofClass(testcase.ByCaller), func(c *testcase.Case) { c.Caller = &testcase.Caller{Permitted: rights} })
	}

	right := wrote("2")
	forbidden := answered(compare.Forbidden, http.StatusForbidden)
	failure := answered(compare.Refused, http.StatusInternalServerError)

	for name, row := range map[string]struct {
		testCase     *testcase.Case
		first, right AttemptResult
		kind         string
	}{
		"no error":                 {writeCase(), right, right, ""},
		"a wrong weight":           {writeCase(), wrote("3"), right, baseline.WrongData},
		"wrong in fresh data":      {writeCase(), wrote("3", fresh), right, baseline.WrongData},
		"an unfinished set-up":     {writeCase(), wrote("3", fresh, otherData), right, ""},
		"an expired instance":      {writeCase(), wrote("3", func(a *AttemptResult) { a.HasOldData = true }), right, ""},
		"a spoiled server":         {writeCase(func(c *testcase.Case) { c.Risk = testcase.SpoilsServer }), wrote("3"), right, ""},
		"a lost write":             {writeCase(), wrote("1"), right, baseline.LostWrite},
		"a write that may be late": {writeCase(), wrote("1", func(a *AttemptResult) { a.MayBeLate = true }), right, ""},
		"no effect on other data":  {writeCase(), wrote("1", otherData, func(a *AttemptResult) { a.After = a.Before }), right, ""},
		"never an effect":          {writeCase(), wrote("1"), wrote("1"), ""},
		"a wrong read":             {writeCase(asRead), read(`{"weight":3}`), read(`{"weight":2}`), baseline.WrongData},
		"an early read":            {writeCase(asRead), read(`{"weight":3}`, fresh), read(`{"weight":2}`), ""},
		"a content of nobody":      {writeCase(asRead), read(`{"content":"a"}`, fresh), read(`{"content":"b"}`), baseline.WrongData},
		"an early description":     {writeCase(asRead), read(`{"desc":"a"}`, fresh), read(`{"desc":"b"}`), ""},
		"open access":              {caller(), answered(compare.Accepted, http.StatusOK), forbidden, baseline.OpenAccess},
		"permitted access":         {caller(writeCase().Route.Access), answered(compare.Accepted, http.StatusOK), forbidden, ""},
		"one server error":         {writeCase(), failure, right, ""},
	} {
		res := NewResults(oracleFor(row.testCase, row.right.Whole), baseline.New())
		res.Attempts[row.testCase] = []AttemptResult{row.first, row.right}

		var kinds []string
		for _, e := range res.Errors([]*testcase.Case{row.testCase}, nil) {
			kinds = append(kinds, e.Kind)
			NewWithT(t).Expect(e.IsNewPlace).To(BeFalse(), name)
		}
		NewWithT(t).Expect(strings.Join(kinds, ", ")).To(Equal(row.kind), name)
	}

	c := writeCase()
	res := NewResults(oracleFor(c, right.Whole), baseline.New())
	res.Attempts[c] = []AttemptResult{failure, failure}
	NewWithT(t).Expect(res.wrongAnswers(c)).To(HaveEach(HaveField("Kind", "status 500")), "a new server error in all attempts")
}

func TestWhatTheCopiesOfOldDataProve(t *testing.T) {
	type counts struct{ compared, undecided, differences, notInBaseline, lacking int }

	timeline := func(body string) baseline.Timeline {
		return baseline.Timeline{Spans: []baseline.Span{{Answer: bodyOf(body), Until: time.Minute}}}
	}
	copyOf := func(body, doubt string) StageResult {
		return StageResult{Timelines: []baseline.Timeline{timeline(`{"weight":2}`), timeline(body)}, Doubt: doubt}
	}

	same := copyOf(`{"weight":2}`, "")
	other := copyOf(`{"weight":3}`, "")
	otherInDoubt := copyOf(`{"weight":3}`, "a pause")
	otherForm := copyOf(`{"weight":2,"trace":1}`, "")

	// Each copy has a read that the baseline lacks, and then a read that it has.
	for name, row := range map[string]struct {
		isWatched bool
		copies    []StageResult
		expected  counts
	}{
		"the same answers":          {true, []StageResult{same, same}, counts{1, 0, 0, 1, 1}},
		"one copy differs":          {true, []StageResult{other, same}, counts{1, 0, 0, 1, 1}},
		"both copies differ":        {true, []StageResult{other, other}, counts{1, 0, 1, 1, 1}},
		"a rare read differs":       {false, []StageResult{other, other}, counts{1, 0, 1, 1, 0}},
		"two causes":                {true, []StageResult{other, otherForm}, counts{0, 1, 0, 1, 1}},
		"two causes of a rare read": {false, []StageResult{other, otherForm}, counts{0, 0, 0, 1, 0}},
		"a copy with a doubt":       {true, []StageResult{other, otherInDoubt}, counts{0, 1, 0, 1, 0}},
		"a rare read with a doubt":  {false, []StageResult{other, otherInDoubt}, counts{0, 1, 0, 1, 0}},
		"a new property":            {true, []StageResult{otherForm, otherForm}, counts{1, 0, 1, 1, 1}},
		"rare, with a new property": {false, []StageResult{otherForm, otherForm}, counts{1, 0, 1, 1, 0}},
	} {
		file := baseline.New()
		file.Add("known", baseline.Case{Steps: "steps", Attempts: []baseline.Attempt{same.Timelines[1].End()}, Timelines: same.Timelines[1:]})

		stage := AgedStage{Steps: "steps", ShouldBeKept: true, Copies: row.copies, Lasts: time.Minute}
		stage.Cases = []AgedCase{{ID: "new", IsWatched: row.isWatched}, {ID: "known", IsWatched: row.isWatched}}

		var r reports.BaselineComparison
		stage.Compare(file, isNeverWidespread, &r)

		NewWithT(t).Expect(counts{r.Compared, r.Undecided, len(r.Differences), r.NotInBaseline, r.Lacking}).To(Equal(row.expected), name)
	}
}

func TestOnlyOwnAnswersOfFiveRoutesMakeAChangeWidespread(t *testing.T) {
	for routes, isWidespread := range map[string]bool{"abcde": true, "aabcd": false, "abcdE": false, "aaEbcde": true} {
		var changes []baseline.Change
		for _, route := range routes {
			c := baseline.Change{Kind: baseline.NewProperty, Path: "trace", New: "1", After: baseline.Answer{Route: string(route)}}
			if route == 'E' { // the read of an effect
				c.Answer = 1
			}
			changes = append(changes, c)
		}

		var w widespread
		w.note(changes)
		NewWithT(t).Expect(w.has(changes[0])).To(Equal(isWidespread), routes)
	}
}

func TestTheDifferencesOfOldDataAddUpOverStages(t *testing.T) {
	timeline := func(body string) []baseline.Timeline {
		return []baseline.Timeline{{Spans: []baseline.Span{{Answer: bodyOf(body), Until: time.Minute}}}}
	}
	old := timeline(`{"weight": 1, "name": "a"}`)
	file := baseline.New()
	file.Add("read", baseline.Case{Attempts: []baseline.Attempt{old[0].End()}, Timelines: old})

	changed := StageResult{Timelines: timeline(`{"weight": 2, "name": "b"}`)}
	lessChanged := StageResult{Timelines: timeline(`{"weight": 2, "name": "a"}`)}
	var r reports.BaselineComparison

	AgedStage{Cases: []AgedCase{{ID: "read"}}, Copies: []StageResult{changed}}.Compare(file, isNeverWidespread, &r)
	NewWithT(t).Expect(r.Differences).To(HaveExactElements(
		HaveField("Detail", Not(ContainSubstring(" after "))), HaveField("Detail", Not(ContainSubstring(" after ")))))

	AgedStage{Cases: []AgedCase{{ID: "read"}}, Copies: []StageResult{changed, lessChanged}, Lasts: time.Minute}.Compare(file, isNeverWidespread, &r)
	NewWithT(t).Expect(r.Differences[2:]).To(HaveExactElements(HaveField("Detail", MatchRegexp(`weight.* after \d+ s$`))))
	NewWithT(t).Expect(r.Compared).To(Equal(2))
}
