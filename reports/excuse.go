package reports

import (
	"fmt"
	"slices"
	"strings"
)

// Excuse says why a result that is no pass does not change the exit code.
type Excuse string

const (
	ExcuseKnownFailure       Excuse = "known-failure"         // the expectations or the defects of the release have it
	ExcuseNewCheck           Excuse = "new-check"             // the check is newer than the expectations file
	ExcuseNewlyDecided       Excuse = "newly-decided"         // the release that wrote the expectations file could not decide the check
	ExcuseKnownOutcome       Excuse = "known-outcome"         // the check has no verdict, and the expectations file has that outcome or its failure
	ExcuseUnconfirmed        Excuse = "unconfirmed"           // no run has confirmed what the check demands
	ExcuseFailedInBaseline   Excuse = "failed-in-baseline"    // the baseline has the same symptoms
	ExcuseDecidedByBaseline  Excuse = "decided-by-baseline"   // only the differences from the baseline count
	ExcuseNoResultInBaseline Excuse = "no-result-in-baseline" // there is nothing to compare with
	ExcuseCleared            Excuse = "cleared"               // the failure was not reproduced, or the old build has it too
)

// Unexcused decides whether a failure is excused, for all kinds of runs. It returns the symptoms that no expectation allows. The failure
// is excused if there are none.
func Unexcused(c CheckResult, expectations []Expectation) (symptoms []Symptom) {
	for _, s := range c.Observed() {
		if !s.IsUnproven && !slices.ContainsFunc(expectations, func(e Expectation) bool { return e.allows(c, s) }) {
			symptoms = append(symptoms, s)
		}
	}
	return symptoms
}

// allows reports whether the expectation excuses one symptom of a check.
func (e Expectation) allows(c CheckResult, s Symptom) bool {
	known := e.Symptom
	switch {
	case !e.Covers(c.ID) || !e.hasVerdict(c.Verdict):
		return false
	case e.IsBlocked && !c.IsBlockedByStep():
		return false
	case e.allowsMilder(s):
		return true
	case e.Code != "" && e.Code != c.Code && e.Code != s.narrowestCode() && !s.hasCause(e.Code):
		return false
	case known.Code != "" && known.Code != s.Code && !s.hasCause(known.Code):
		return false
	case known.Case != "" && !slices.Contains([]string{s.Case, s.Race, s.narrowestCase(), c.formerCaseOf(s)}, known.Case):
		return false
	case known.Percent > 0 && s.Total > 0 && 100*s.Count > known.Percent*s.Total:
		return false
	case known.Limit == 0 || s.Count == 0:
		return true
	}
	return s.Count <= known.Limit && s.Count != s.Total
}

// formerCaseOf returns the case that releases up to 0.7.0 have given a symptom, or "" if it has not changed.
func (c CheckResult) formerCaseOf(s Symptom) string {
	if c.Deviation == nil || c.Deviation.FormerKind == "" || s.Case != (Result{Deviation: c.Deviation}).caseOfDeviation() {
		return ""
	}

	s.Case = string(c.Deviation.FormerKind)
	return s.narrowestCase()
}

func (e Expectation) hasVerdict(v Verdict) bool {
	return v == e.Verdict || (e.Verdict == "" && failed(v))
}

// Expecting returns expectations that excuse what an earlier run has observed in a check, and nothing else.
func Expecting(check string, observed []Symptom) (all []Expectation) {
	for _, s := range observed {
		all = append(all, Expectation{Check: check, Symptom: s.Known()})
	}
	return all
}

// describeSymptoms names the first symptoms in one line.
func describeSymptoms(symptoms []Symptom) string {
	const most = 3

	var parts []string
	for _, s := range symptoms[:min(len(symptoms), most)] {
		parts = append(parts, s.String())
	}
	if more := len(symptoms) - most; more > 0 {
		parts = append(parts, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(parts, "; ")
}
