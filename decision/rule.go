package decision

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file matches rules with the symptoms of a check.

// Unexcused decides whether a failure is excused, for all kinds of runs. It returns the symptoms that no expectation allows. The failure
// is excused if there are none.
func Unexcused(c reports.CheckResult, expectations []reports.Expectation) (symptoms []reports.Symptom) {
	for _, s := range c.Observed() {
		if !s.IsUnproven && !slices.ContainsFunc(expectations, func(e reports.Expectation) bool { return allows(e, c, s) }) {
			symptoms = append(symptoms, s)
		}
	}
	return symptoms
}

// allows reports whether the expectation excuses one symptom of a check.
func allows(e reports.Expectation, c reports.CheckResult, s reports.Symptom) bool {
	known := e.Symptom
	switch {
	case !e.Covers(c.ID) || !hasVerdict(e, c.Verdict):
		return false
	case e.IsOnlyOrdinary && SeverityOf(c.ID, s) != Ordinary && !namesLossOfClient(e, s):
		return false
	case e.IsBlocked && !IsBlockedByStep(c):
		return false
	case allowsMilder(e, s):
		return true
	case e.Code != "" && e.Code != c.Code && e.Code != s.NarrowestCode() && !hasCause(s, e.Code):
		return false
	}

	if known.Case != "" && known.Case == formerCaseOf(c, s) {
		known.Case = ""
	}
	return describes(known, s)
}

// describes reports whether a symptom is of a known kind, and within its limits.
func describes(known reports.KnownSymptom, s reports.Symptom) bool {
	switch {
	case known.Code != "" && known.Code != s.Code && !hasCause(s, known.Code):
		return false
	case !slices.Contains([]string{"", s.Case, s.Race, s.NarrowestCase(), caseWithoutCause(s)}, known.Case):
		return false
	case !s.IsWithin(known.Where):
		return false
	case known.Percent > 0 && s.Total > 0 && 100*s.Count > known.Percent*s.Total:
		return false
	case known.Limit == 0 || s.Count == 0:
		return true
	}
	return s.Count <= known.Limit && s.Count != s.Total
}

// caseWithoutCause returns the case that a symptom of the read-back had before the catalogue knew its cause, or "". That case names the
// last write. A new known defect would otherwise invalidate the entries of users for the same symptom.
func caseWithoutCause(s reports.Symptom) string {
	writes := lists.Distinct(s.Violations(), func(v reports.Violation) string { return string(v.Signature.LastWrite) })
	if s.Cause == "" || len(writes) != 1 {
		return ""
	}
	return s.NarrowestCase() + " after " + writes[0]
}

// namesLossOfClient reports whether a rule describes a loss by its check alone. A requirement for client libraries has one subject,
// and nearly always fails because that is missing or wrong. A pattern or a whole area describes nothing, and no id describes a crash.
func namesLossOfClient(e reports.Expectation, s reports.Symptom) bool {
	namesRequirement := strings.HasPrefix(e.Check, "client.") && strings.Count(e.Check, ".") >= 2 && !strings.Contains(e.Check, "*")
	return namesRequirement && s.Code != reports.ClientCrashed
}

// formerCaseOf returns the case that releases up to 0.7.0 have given a symptom, or "" if it has not changed.
func formerCaseOf(c reports.CheckResult, s reports.Symptom) string {
	if c.Deviation == nil || c.Deviation.FormerKind == "" || s.Case != (reports.Result{Deviation: c.Deviation}).CaseOfDeviation() {
		return ""
	}

	s.Case = string(c.Deviation.FormerKind)
	return s.NarrowestCase()
}

func hasVerdict(e reports.Expectation, v reports.Verdict) bool {
	return v == e.Verdict || (e.Verdict == "" && v.IsFailure())
}

// Expecting returns expectations that excuse what an earlier run has observed in a check, and nothing else.
func Expecting(check string, observed []reports.Symptom) (all []reports.Expectation) {
	for _, s := range observed {
		all = append(all, reports.Expectation{Check: check, Symptom: Known(s)})
	}
	return all
}

// IsKnown reports whether the expectations have the outcome of a check that has not passed, with all its symptoms.
func IsKnown(c reports.CheckResult, expectations []reports.Expectation) bool {
	return len(Unexcused(c, expectations)) == 0 || slices.ContainsFunc(expectations, func(e reports.Expectation) bool { return explainsDoubt(e, c) })
}

// explainsDoubt reports whether an inconclusive check has only failed as is known. That failure needs no proof.
func explainsDoubt(e reports.Expectation, c reports.CheckResult) bool {
	hasCode := e.Symptom.Code == c.Code || (e.Symptom.Code == codeNever && c.Code == codeTooLate)
	isDoubtOfCheck := c.Verdict == reports.Inconclusive && c.Obstacle != reports.ObstacleDoubtfulTarget
	return e.Finding != "" && e.Verdict.IsFailure() && isDoubtOfCheck && c.Code != "" && hasCode && e.Covers(c.ID)
}

// allowsMilder reports whether a change has come late that is known not to come at all. The end of the recording decides between both.
func allowsMilder(e reports.Expectation, s reports.Symptom) bool {
	isSameAssertion := e.Symptom.Case == "" || (e.Symptom.Case == reports.CaseLaterAssertion) == (s.Case == reports.CaseLaterAssertion)
	return e.Symptom.Code == codeNever && s.Code == codeTooLate && isSameAssertion
}

// yieldsToOther reports whether an entry says nothing about a check with another verdict. A generated entry for a check that was not
// decided demands nothing, and a generated entry with the verdict of the check comes first.
func yieldsToOther(e reports.Expectation, c reports.CheckResult, all []reports.Expectation) bool {
	hasVerdict := func(other reports.Expectation) bool {
		return other.Finding != "" && other.Verdict == c.Verdict && other.Covers(c.ID)
	}
	return (e.Finding != "" && !e.Verdict.IsFailure()) || slices.ContainsFunc(all, hasVerdict)
}

func hasCause(s reports.Symptom, code string) bool {
	return code == s.Cause || slices.Contains(strings.Fields(s.OtherCauses), code)
}

// WithoutRaces returns the rules that hold whatever the rate of a failure is. The others only apply after its repetitions.
func WithoutRaces(expectations []reports.Expectation) []reports.Expectation {
	return lists.Filter(expectations, func(e reports.Expectation) bool { return e.Rate.Of == 0 })
}

// KnownRate returns the rate that an expectations file has for the races of a check, or the zero value.
func KnownRate(check string, expectations []reports.Expectation) reports.Frequency {
	if at := slices.IndexFunc(expectations, func(e reports.Expectation) bool { return e.Rate.Of > 0 && e.Covers(check) }); at >= 0 {
		return expectations[at].Rate
	}
	return reports.Frequency{}
}

// RacesLike returns the rules that let any check show a symptom by chance.
func RacesLike(s reports.Symptom, expectations []reports.Expectation) []reports.Expectation {
	return lists.Filter(expectations, func(e reports.Expectation) bool {
		return e.MayPass && e.Excuse == "" && e.Symptom.Code != "" && hasSymptom(e.Symptom, s)
	})
}

func hasSymptom(known reports.KnownSymptom, s reports.Symptom) bool {
	return known.Code == s.NarrowestCode() && slices.Contains([]string{"", s.Case, s.Race, s.NarrowestCase()}, known.Case)
}

// SightingsInFile returns in how many checks a run can be expected to meet a symptom by chance. The run that wrote the file has seen
// it in some checks, with AttemptsOfFile attempts at each. A frequent race comes in each run.
func SightingsInFile(s reports.Symptom, expectations []reports.Expectation) int {
	chances := map[string]float64{}
	for _, e := range RacesLike(s, expectations) {
		chances[e.Check] = max(e.Rate.Share(), 1.0/AttemptsOfFile)
	}

	sum := 0.0
	for _, check := range slices.Sorted(maps.Keys(chances)) {
		sum += chances[check]
	}
	return int(math.Ceil(sum))
}
