package reports

import "fmt"

// clientBaseStatements are the baselineStatements of a client library, whose checks have no cases.
func (r *Run) clientBaseStatements(b *Baseline) []Statement {
	all := []Statement{{
		Topic: "baseline", Kind: StatementSummary,
		Text: fmt.Sprintf("Compared with the old build, %s: %s.", b.Run.Target.title(), r.countChanges()),
	}}

	var undecided []string
	for _, c := range r.Checks {
		if c.Expectation.Excuse == ExcuseNoResultInBaseline {
			undecided = append(undecided, c.ID+": "+c.found())
		}
	}
	if len(undecided) == 0 {
		return all
	}

	text := "Not compared: " + Number(len(undecided), "check") + " that neither build has decided."
	return append(all, Statement{Topic: "not-compared", Kind: StatementSummary, Text: text, Details: undecided})
}

// acceptsByID is false for a client library. Each of its changes has other checks, so --select chooses a change.
func (r *Run) acceptsByID() bool { return len(r.Findings) > 1 && !r.Kind.info().testsClient }
