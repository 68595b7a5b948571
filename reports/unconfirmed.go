package reports

import (
	"fmt"
	"slices"
)

// unconfirmed returns the warning about failures that do not count because no run has confirmed what their checks demand. It returns
// none if there are no such failures.
func (r *Run) unconfirmed() []Statement {
	var reasons []string
	failures := 0
	for _, c := range r.Checks {
		if c.Expectation.Excuse != ExcuseUnconfirmed {
			continue
		}
		failures++
		if !slices.Contains(reasons, c.Expectation.Reason) {
			reasons = append(reasons, c.Expectation.Reason)
		}
	}
	if failures == 0 {
		return nil
	}
	text := fmt.Sprintf("The server fails %s of changes that no run has confirmed. That does not change the exit code.",
		Number(failures, "check"))
	return []Statement{{Topic: "unconfirmed", Kind: StatementWarning, Text: text, Details: reasons}}
}
