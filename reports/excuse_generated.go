package reports

import (
	"fmt"
)

// CodeBlocked is the code of the symptom of a case of the sweep whose set-up has failed.
const CodeBlocked = "blocked"

// CaseLaterAssertion is the case of the symptoms after the first assertion that has failed.
const CaseLaterAssertion = "later-assertion"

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
		Number(len(ids), "check"))
	return []Statement{{Topic: TopicLeftOpen, Kind: StatementWarning, Text: text, Details: ids}}
}
