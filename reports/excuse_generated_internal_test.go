package reports

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhichDoubtsAGeneratedEntryExplains(t *testing.T) {
	for name, row := range map[string]struct {
		edit    func(*Expectation, *CheckResult)
		isKnown bool
	}{
		"the same code":          {func(*Expectation, *CheckResult) {}, true},
		"late instead of never":  {func(_ *Expectation, c *CheckResult) { c.Code = codeTooLate }, true},
		"early instead of never": {func(_ *Expectation, c *CheckResult) { c.Code = codeTooEarly }, false},
		"late instead of early": {func(e *Expectation, c *CheckResult) {
			e.Symptom.Code = codeTooEarly
			c.Code = codeTooLate
		}, false},
		"an entry of the user": {func(e *Expectation, _ *CheckResult) { e.Finding = "" }, false},
		"no known failure":     {func(e *Expectation, _ *CheckResult) { e.Verdict = Inapplicable }, false},
		"a doubtful target":    {func(_ *Expectation, c *CheckResult) { c.Obstacle = ObstacleDoubtfulTarget }, false},
		"an internal error":    {func(_ *Expectation, c *CheckResult) { c.Verdict = HarnessError }, false},
		"another check":        {func(_ *Expectation, c *CheckResult) { c.ID = "b" }, false},
	} {
		g := NewWithT(t)
		e := Expectation{Check: "a", Finding: "it never comes", Verdict: Fail, Symptom: KnownSymptom{Code: codeNever}}
		c := CheckResult{ID: "a", Verdict: Inconclusive, Code: codeNever}
		row.edit(&e, &c)

		g.Expect(IsKnown(c, []Expectation{e})).To(Equal(row.isKnown), name)
		g.Expect(standingOf(c, []Expectation{e}).Excuse == ExcuseKnownOutcome).To(Equal(row.isKnown), name)
	}
}

func TestALateChangeIsMilderThanNone(t *testing.T) {
	never := func(assertion string) KnownSymptom { return KnownSymptom{Code: codeNever, Case: assertion} }
	late := Symptom{Code: codeTooLate}
	lateLater := Symptom{Code: codeTooLate, Case: CaseLaterAssertion}

	for name, row := range map[string]struct {
		entry     Expectation
		symptom   Symptom
		isAllowed bool
	}{
		"a generated entry":        {Expectation{Finding: "f", Symptom: never("")}, lateLater, true},
		"an earlier entry":         {Expectation{IsEarlier: true, Symptom: never("")}, late, true},
		"an entry of the user":     {Expectation{Symptom: never("")}, late, false},
		"the first assertion":      {Expectation{Finding: "f", Symptom: never("refused")}, late, true},
		"a later assertion":        {Expectation{Finding: "f", Symptom: never(CaseLaterAssertion)}, lateLater, true},
		"only known for the first": {Expectation{Finding: "f", Symptom: never("refused")}, lateLater, false},
		"an early change":          {Expectation{Finding: "f", Symptom: never("")}, Symptom{Code: codeTooEarly}, false},
		"known to be early":        {Expectation{Finding: "f", Symptom: KnownSymptom{Code: codeTooEarly}}, late, false},
	} {
		NewWithT(t).Expect(row.entry.allowsMilder(row.symptom)).To(Equal(row.isAllowed), name)
	}
}

func TestWhichEntriesDemandTheirVerdict(t *testing.T) {
	generated := func(v Verdict) Expectation { return Expectation{Check: "a", Finding: "f", Verdict: v} }
	ofUser := func(v Verdict) Expectation { return Expectation{Check: "a", Verdict: v} }
	newlyDecided := func(check, code string, v Verdict) Expectation {
		return Expectation{Check: check, Verdict: v, Excuse: ExcuseNewlyDecided, MayPass: true, Symptom: KnownSymptom{Code: code}}
	}

	for name, row := range map[string]struct {
		verdict Verdict
		entries []Expectation
		status  Status
	}{
		"a failure is gone":              {Pass, []Expectation{generated(Fail)}, Stale},
		"a doubt is gone":                {Pass, []Expectation{generated(Inconclusive)}, Expected},
		"a second generated verdict":     {Untestable, []Expectation{generated(Fail), generated(Untestable)}, Expected},
		"a second verdict of the user":   {Untestable, []Expectation{generated(Fail), ofUser(Untestable)}, Unexpected},
		"newly decided":                  {Fail, []Expectation{generated(Untestable), newlyDecided("a", "", "")}, Expected},
		"newly decided for another code": {Fail, []Expectation{newlyDecided("a", "other", "")}, Unexpected},
		"a new pass":                     {Pass, []Expectation{generated(Fail), newlyDecided("a", "", Pass)}, Expected},
		"a failure in place of a pass":   {Fail, []Expectation{newlyDecided("a", "", Pass)}, Unexpected},
		"another check is newly decided": {Fail, []Expectation{newlyDecided("b", "", "")}, Unexpected},
		"a pass no longer applies":       {Inapplicable, []Expectation{ofUser(Pass)}, Unexpected},
		"a pass is now unsupported":      {Unsupported, []Expectation{ofUser(Pass)}, Unexpected},
		"a pass stays":                   {Pass, []Expectation{ofUser(Pass)}, Expected},
		"the pass of another check":      {Inapplicable, []Expectation{{Check: "b", Verdict: Pass}, ofUser(Fail)}, Expected},
	} {
		checks := []CheckResult{{ID: "a", Verdict: row.verdict, Code: "code"}}
		Apply(row.entries, checks)

		NewWithT(t).Expect(checks[0].Expectation.Status).To(Equal(row.status), name)
	}
}

func TestWhichChecksAStepHasBlocked(t *testing.T) {
	blocking := &Deviation{Blocks: true}

	for name, row := range map[string]struct {
		check     CheckResult
		isBlocked bool
	}{
		"a blocking step":     {CheckResult{Verdict: Fail, Deviation: blocking}, true},
		"the own step":        {CheckResult{Verdict: Fail, Deviation: &Deviation{}}, false},
		"no known step":       {CheckResult{Verdict: Fail}, false},
		"a tolerated step":    {CheckResult{Verdict: Pass, Deviation: blocking}, false},
		"a case of the sweep": {CheckResult{Verdict: Fail, Deviation: blocking, Code: CaseDiffers}, false},
	} {
		NewWithT(t).Expect(row.check.IsBlockedByStep()).To(Equal(row.isBlocked), name)
	}
}

func TestWhichChecksTheTargetHasLeftOpen(t *testing.T) {
	for _, c := range []CheckResult{{Verdict: Inconclusive}, {Verdict: Inapplicable, Code: "setting"}} {
		NewWithT(t).Expect(c.IsLeftOpenByTarget()).To(BeTrue(), "%+v", c)
	}

	for _, c := range []CheckResult{
		{Verdict: Inconclusive, Obstacle: ObstacleOverload}, {Verdict: Inconclusive, Obstacle: ObstacleDoubtfulTarget},
		{Verdict: Inapplicable, Unselected: true}, {Verdict: Inapplicable, Code: NotExamined}, {Verdict: Fail},
	} {
		NewWithT(t).Expect(c.IsLeftOpenByTarget()).To(BeFalse(), "%+v", c)
	}
}

func TestWhichSymptomsAnotherRunMayLack(t *testing.T) {
	steady := Symptom{Code: "lost"}
	later := Symptom{Code: "lost", Case: CaseLaterAssertion}

	for name, row := range map[string]struct {
		first, symptom Symptom
		isByChance     bool
		knownCase      string
	}{
		"a steady symptom":        {steady, later, false, CaseLaterAssertion},
		"a race":                  {steady, Symptom{Code: "lost", Case: "r after 1 ms", Race: "r"}, true, "r"},
		"a blocked race":          {steady, Symptom{Code: CodeBlocked, Race: "r"}, false, "r"},
		"an unproven symptom":     {steady, Symptom{Code: "lost", IsUnproven: true}, true, ""},
		"an early change":         {steady, Symptom{Code: codeTooEarly}, true, ""},
		"a late state":            {steady, Symptom{Code: "stale", Cause: codeTooLate}, true, ""},
		"a lost write":            {steady, Symptom{Code: codeLostWrite}, true, ""},
		"after a mistimed change": {Symptom{Code: codeTooLate}, later, true, ""},
		"a property after it":     {Symptom{Code: codeTooLate}, Symptom{Code: "lost", Case: "c", Property: "p"}, true, "c: p"},
	} {
		g := NewWithT(t)
		c := CheckResult{Symptoms: []Symptom{row.first, row.symptom}}

		g.Expect(c.HasByChance(row.symptom)).To(Equal(row.isByChance), name)
		g.Expect(c.KnownAs(row.symptom).Case).To(Equal(row.knownCase), name)
	}
}

func TestSymptomsForPeople(t *testing.T) {
	g := NewWithT(t)
	c := CheckResult{Deviation: &Deviation{Kind: WrongContent}, Symptoms: []Symptom{
		{Code: "lost", Count: 1, Total: 9}, {Code: "wrong", Property: "weight", Count: 2}, {Code: "stale", Cause: codeTooLate}, {Code: "other"},
	}}

	const first = "lost, 1 of 9; wrong (wrong-content: weight), count 2; too-late (wrong-content)"
	g.Expect(describeSymptoms(c.Observed()[:3])).To(Equal(first))
	g.Expect(describeSymptoms(c.Observed())).To(Equal(first + "; and 1 more"))
}
