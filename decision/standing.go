package decision

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file compares the result of a check with the rules for that check.

// Apply compares the checks with the expectations. It returns the patterns that match no check.
func Apply(expectations []reports.Expectation, checks []reports.CheckResult) (unmatched []string) {
	for i := range checks {
		c := &checks[i]
		failIfLost(c, expectations)

		c.Expectation = standingOf(*c, expectations)
		if c.Expectation.Status != reports.Expected && c.Verdict != reports.HarnessError {
			c.Expectation = standingIfNew(*c, expectations)
		}
	}
	unmatched = []string{}
	for _, e := range expectations {
		if e.Verdict != reports.Pass && !slices.ContainsFunc(checks, func(c reports.CheckResult) bool { return e.Covers(c.ID) }) {
			unmatched = append(unmatched, e.Check)
		}
	}
	return slices.Compact(unmatched)
}

// standingIfNew overrules the standing of a check whose result the expectations file cannot know.
func standingIfNew(c reports.CheckResult, expectations []reports.Expectation) reports.Standing {
	for _, e := range expectations {
		switch {
		case e.Check == c.ID && excuseOf(e) == reports.ExcuseNewCheck:
			return reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseNewCheck, Reason: reports.ReasonNewCheck}
		case excusesAnyResult(e, c):
			return reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseNewlyDecided, Reason: reports.ReasonNewlyDecided}
		}
	}
	return c.Expectation
}

// excusesAnyResult reports whether an expectation for a newly decided check overrules the entries of its file. If it is only about
// some symptoms, or about a pass, it only keeps those entries from being outdated.
func excusesAnyResult(e reports.Expectation, c reports.CheckResult) bool {
	isWhole := e.Symptom == reports.KnownSymptom{} && e.Verdict == "" && !e.IsOnlyOrdinary
	isOutdated := c.Expectation.Status == reports.Stale && e.Symptom.Code == ""
	return e.Excuse == reports.ExcuseNewlyDecided && e.Check == c.ID && (isWhole || isOutdated)
}

// standingOf reads the expectations of a check in their order, until they excuse all its symptoms or demand another verdict.
func standingOf(c reports.CheckResult, expectations []reports.Expectation) reports.Standing {
	covering := lists.Filter(expectations, func(e reports.Expectation) bool { return e.Verdict != reports.Pass && e.Covers(c.ID) })
	if at := slices.IndexFunc(covering, func(e reports.Expectation) bool { return explainsDoubt(e, c) }); at >= 0 {
		return reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseKnownOutcome, Reason: covering[at].Reason, Link: covering[at].Link}
	}

	var own []reports.Expectation
	for _, e := range covering {
		if !e.MayPass && !hasVerdict(e, c.Verdict) && !yieldsToOther(e, c, covering) {
			return reports.Standing{Status: statusWithOtherVerdict(c), Reason: e.Reason, Link: e.Link}
		}

		own = append(own, e)
		if len(Unexcused(c, own)) == 0 {
			return reports.Standing{Status: reports.Expected, Excuse: excuseOf(e), Reason: e.Reason, Link: e.Link, KnownDefect: isKnownDefect(e)}
		}
	}

	hasKnownSymptoms := slices.ContainsFunc(own, func(e reports.Expectation) bool { return e.Symptom.Code != "" })
	broad := slices.IndexFunc(own, func(e reports.Expectation) bool { return e.IsOnlyOrdinary && (!e.MayPass || e.Renewal != "") })

	switch {
	case c.Verdict.IsFailure() && broad >= 0: // a renewal replaces that entry, and keeps its reason
		return reports.Standing{Status: reports.Unexpected, NewSymptoms: describeSymptoms(Unexcused(c, own)), Reason: own[broad].Reason, Link: own[broad].Link}
	case c.Verdict.IsFailure() && hasKnownSymptoms:
		return reports.Standing{Status: reports.Unexpected, NewSymptoms: describeSymptoms(Unexcused(c, own))}
	case c.Verdict.IsFailure(), c.Verdict == reports.Inconclusive, c.Verdict == reports.HarnessError:
		return reports.Standing{Status: reports.Unexpected}
	}
	return reports.Standing{Status: reports.Expected}
}

func isKnownDefect(e reports.Expectation) bool {
	return e.MayPass && e.Finding == "" && e.Excuse != reports.ExcuseNewlyDecided
}

// ReasonsOfKnownDefects returns the reasons of all known defects that a check has shown, if they excuse it.
// The field Expectation of the check has room for only one of them.
func ReasonsOfKnownDefects(c reports.CheckResult, expectations []reports.Expectation) []string {
	if c.Verdict != reports.Fail || !c.Expectation.KnownDefect {
		return nil
	}

	reasons := []string{c.Expectation.Reason}
	for _, s := range c.Observed() {
		at := slices.IndexFunc(expectations, func(e reports.Expectation) bool { return allows(e, c, s) })
		if !s.IsUnproven && at >= 0 && isKnownDefect(expectations[at]) {
			reasons = append(reasons, expectations[at].Reason)
		}
	}
	return lists.Unique(reasons)
}

func excuseOf(e reports.Expectation) reports.Excuse {
	switch {
	case e.Unconfirmed:
		return reports.ExcuseUnconfirmed
	case e.IsNewCheckOfEarlierLog():
		return reports.ExcuseNewCheck
	case e.Finding != "" && !e.Verdict.IsFailure():
		return reports.ExcuseKnownOutcome
	}
	return cmp.Or(e.Excuse, reports.ExcuseKnownFailure)
}

// statusWithOtherVerdict is for a check that must fail, and lacks the expected verdict.
func statusWithOtherVerdict(c reports.CheckResult) reports.Status {
	switch v := c.Verdict; {
	case v == reports.NotRun, v == reports.Inapplicable:
		return reports.Expected
	case isUnreachable(c): // earlier releases failed the check, or called it untestable
		return reports.Expected
	case v == reports.Pass && c.Deviation != nil: // earlier releases failed the check for the step that it now tolerates
		return reports.Expected
	case v == reports.Pass, v == reports.Unsupported:
		return reports.Stale
	}
	return reports.Unexpected
}

func isUnreachable(c reports.CheckResult) bool {
	return c.Verdict == reports.Inconclusive && c.Code == reports.CodeUnreachable
}

// describeSymptoms names the first symptoms in one line.
func describeSymptoms(symptoms []reports.Symptom) string {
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

// caseOpenAPI is the case of a check that no longer applies because its API asks for no login.
const caseOpenAPI = reports.DeviationKind(reports.ObstacleOpenAPI)

// failIfLost fails a check that is expected to pass, and was not decided because of the target. For example, a library that can no longer
// resolve any name does not reach the subject of the checks with host names. Without this rule, its run would pass with fewer checks.
func failIfLost(c *reports.CheckResult, expectations []reports.Expectation) {
	if c.Verdict != reports.Inapplicable && c.Verdict != reports.Unsupported {
		return
	}
	at := slices.IndexFunc(expectations, func(e reports.Expectation) bool { return e.Verdict == reports.Pass && mustApply(e, *c, expectations) })
	if at < 0 {
		return
	}

	c.Reason += "; " + expectations[at].Reason
	c.Verdict = reports.Fail
	c.Code = reports.NoLongerApplies
	if c.Obstacle == reports.ObstacleOpenAPI {
		c.Symptoms = []reports.Symptom{{Code: c.Code, Case: string(caseOpenAPI)}}
	}
}

// mustApply reports whether a rule with the verdict pass is about a check. A rule without a code names one check of a client library.
// Checks of a server also stop to apply because of the flags of a run, so their rules name the obstacle that only the server decides.
// An API that asks for no login is such a setting.
func mustApply(e reports.Expectation, c reports.CheckResult, all []reports.Expectation) bool {
	if e.Code == "" {
		return e.Check == c.ID
	}

	isOpen := c.Obstacle == reports.ObstacleOpenAPI
	if !e.Covers(c.ID) || !IsLeftOpenByTarget(c) || cannotBeCompared(c) || (!isOpen && e.Code != string(c.Obstacle)) {
		return false
	}

	// A known failure of a permission does not excuse an API that asks for no login at all.
	return !slices.ContainsFunc(all, func(other reports.Expectation) bool {
		isListed := other.Verdict == reports.Inapplicable || other.Excuse == reports.ExcuseNewCheck || !isOpen
		return other.Verdict != reports.Pass && other.Symptom.Code != reports.NoLongerApplies && isListed && other.Covers(c.ID)
	})
}
