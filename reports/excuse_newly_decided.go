package reports

import "fmt"

// ReasonNewlyDecided is the reason of an expectation with ExcuseNewlyDecided.
const ReasonNewlyDecided = "the release that wrote the expectations file could not decide the check"

// newlyDecided returns the warning about checks whose results an earlier expectations file cannot know, or none.
func (r *Run) newlyDecided() []Statement {
	var failures, passes []string
	for _, c := range r.Checks {
		switch {
		case c.Expectation.Excuse != ExcuseNewlyDecided:
		case c.Verdict == Pass:
			passes = append(passes, c.ID+": passes")
		default:
			failures = append(failures, fmt.Sprintf("%s: %s", c.ID, c.Cause()))
		}
	}
	if len(failures)+len(passes) == 0 {
		return nil
	}

	text := fmt.Sprintf("The release that wrote your expectations file could not decide %s with another result now: %d with a pass, and %d without. "+
		"Such checks change the exit code only after you renew the file with --write-expectations.",
		Number(len(failures)+len(passes), "check"), len(passes), len(failures))
	return []Statement{{Topic: "newly-decided", Kind: StatementWarning, Text: text, Details: append(failures, passes...)}}
}
