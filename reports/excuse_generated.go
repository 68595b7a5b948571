package reports

import (
	"fmt"
	"slices"
)

// This file has the rules for the entries that nacos-tck writes into an expectations file, which are those with a finding. They must
// hold for each later run of the same server, and for no worse server.

// These reason codes are those of package match and of the sweep.
const (
	codeTooEarly  = "too-early"
	codeTooLate   = "too-late"
	codeNever     = "never"
	codeLostWrite = "lost-write"
)

// CodeBlocked is the code of the symptom of a case of the sweep whose set-up has failed.
const CodeBlocked = "blocked"

// CaseLaterAssertion is the case of the symptoms after the first assertion that has failed.
const CaseLaterAssertion = "later-assertion"

// IsKnown reports whether the expectations have the outcome of a check that has not passed, with all its symptoms.
func IsKnown(c CheckResult, expectations []Expectation) bool {
	return len(Unexcused(c, expectations)) == 0 || slices.ContainsFunc(expectations, func(e Expectation) bool { return e.explainsDoubt(c) })
}

// explainsDoubt reports whether an inconclusive check has only failed as is known. Nobody needs a proof of that failure.
func (e Expectation) explainsDoubt(c CheckResult) bool {
	hasCode := e.Symptom.Code == c.Code || (e.Symptom.Code == codeNever && c.Code == codeTooLate)
	isDoubtOfCheck := c.Verdict == Inconclusive && c.Obstacle != ObstacleDoubtfulTarget
	return e.Finding != "" && failed(e.Verdict) && isDoubtOfCheck && c.Code != "" && hasCode && e.Covers(c.ID)
}

// allowsMilder reports whether a change has come late that is known not to come at all. The end of the recording decides between both.
func (e Expectation) allowsMilder(s Symptom) bool {
	isSameAssertion := e.Symptom.Case == "" || (e.Symptom.Case == CaseLaterAssertion) == (s.Case == CaseLaterAssertion)
	return (e.Finding != "" || e.IsEarlier) && e.Symptom.Code == codeNever && s.Code == codeTooLate && isSameAssertion
}

// yieldsToOther reports whether an entry says nothing about a check with another verdict. A generated entry for a check that was not
// decided demands nothing, and a generated entry with the verdict of the check comes first.
func (e Expectation) yieldsToOther(c CheckResult, all []Expectation) bool {
	hasVerdict := func(other Expectation) bool {
		return other.Finding != "" && other.Verdict == c.Verdict && other.Covers(c.ID)
	}
	return (e.Finding != "" && !failed(e.Verdict)) || slices.ContainsFunc(all, hasVerdict)
}

// IsBlockedByStep is Blocked without regard to the other checks of a run. It is false for the sweep, whose symptoms name the blocked cases.
func (c CheckResult) IsBlockedByStep() bool {
	return c.Verdict == Fail && c.Deviation != nil && c.Deviation.Blocks && c.Code != CaseDiffers
}

// IsLeftOpenByTarget reports whether the check is inconclusive or does not apply, and neither the flags of the run nor its machine are the cause.
func (c CheckResult) IsLeftOpenByTarget() bool {
	if c.Verdict == Inconclusive {
		return c.Obstacle != ObstacleOverload && c.Obstacle != ObstacleDoubtfulTarget
	}

	isByPlan := c.Unselected || slices.Contains([]string{"line", NotExamined, AnswersKept}, c.Code)
	return c.Verdict == Inapplicable && !isByPlan
}

// IsMistimed reports whether a change has come, but outside its window.
func (s Symptom) IsMistimed() bool { return s.Code == codeTooEarly || s.narrowestCode() == codeTooLate }

// HasByChance reports whether another run of the same server may lack a symptom of the check. What follows a mistimed change can be
// its consequence.
func (c CheckResult) HasByChance(s Symptom) bool {
	isRace := s.Race != "" && s.Code != CodeBlocked
	return isRace || s.IsUnproven || s.IsMistimed() || s.Code == codeLostWrite || c.Observed()[0].IsMistimed()
}

// KnownAs returns what a file says about a symptom of the check.
func (c CheckResult) KnownAs(s Symptom) KnownSymptom {
	known := s.Known()

	switch {
	case s.Race != "":
		known.Case = s.Race
	case s.Case == CaseLaterAssertion && c.Observed()[0].IsMistimed(): // it is the first failure if that change is in time
		known.Case = ""
	}
	return known
}

// TopicLeftOpen is the topic of the warning about inconclusive checks that an expectations file excuses.
const TopicLeftOpen = "known-inconclusive"

// isKnownDoubt reports whether the check is inconclusive as its generated entry says.
func (c CheckResult) isKnownDoubt() bool {
	return c.Verdict == Inconclusive && c.Expectation.Excuse == ExcuseKnownOutcome
}

// knownDoubts returns the warning that a run passes without a verdict on some checks, or none.
func (r *Run) knownDoubts() []Statement {
	var ids []string
	for _, c := range r.Checks {
		if c.isKnownDoubt() {
			ids = append(ids, c.ID)
		}
	}
	if len(ids) == 0 {
		return nil
	}

	text := fmt.Sprintf("The run has not decided %s. That does not change the exit code, because the expectations file has the same outcome or failure.",
		number(len(ids), "check"))
	return []Statement{{Topic: TopicLeftOpen, Kind: StatementWarning, Text: text, Details: ids}}
}
