package reports

import (
	"fmt"
	"slices"
	"strings"
)

// Conclusion returns the outcome of the run in a few words: "passed", "failed".
func (r *Run) Conclusion() string {
	return map[int]string{
		ExitExpected:     "passed",
		ExitFailed:       "failed",
		ExitInconclusive: "inconclusive",
		ExitStale:        "expectations outdated",
		ExitUsage:        "nothing tested",
		ExitTarget:       "server lost",
		ExitDefect:       "internal error",
		ExitInterrupted:  "interrupted",
	}[r.Exit]
}

// counts returns the numbers of checks that ran, by outcome: "251 of 514 checks passed, 263 failed for 29 reasons".
func (r *Run) counts(problems []Problem) string {
	s := r.Summary
	failures, reasons := 0, 0
	for _, p := range problems {
		if failed(p.Checks[0].Verdict) {
			failures, reasons = failures+len(p.Checks), reasons+1
		}
	}
	known := s.Verdicts[Fail] + s.Verdicts[Undeclared] + s.Verdicts[Untestable] - failures
	parts := []string{fmt.Sprintf("%d of %s passed", s.Verdicts[Pass], number(s.Ran(), "check"))}
	add := func(count int, text string) {
		if count > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", count, text))
		}
	}
	add(failures, "failed for "+number(reasons, "reason"))
	add(known, "failed as expected")
	add(s.Verdicts[Inconclusive], "inconclusive")
	add(s.Verdicts[HarnessError], "with an internal error")
	if outdated := s.Expectations[Stale]; outdated > 0 {
		parts = append(parts, number(outdated, "outdated expectation"))
	}
	return strings.Join(parts, ", ")
}

func number(count int, thing string) string {
	if count != 1 {
		thing += "s"
	}
	return fmt.Sprintf("%d %s", count, thing)
}

// doubts are problems that concern the whole run.
func (r *Run) doubts() []string {
	var doubts []string
	for _, canary := range r.Canaries {
		if canary.Got != canary.Want {
			doubts = append(doubts, fmt.Sprintf("self-check %s: expected %s, found %s: nacos-tck has a defect, do not rely on any verdict", canary.ID, canary.Want, canary.Got))
		}
	}
	for _, pattern := range r.Unmatched {
		doubts = append(doubts, fmt.Sprintf("expectation %q matches no check: correct or remove it", pattern))
	}
	if r.Stop != nil {
		doubts = append(doubts, "not complete: "+r.Stop.Reason)
	}
	if r.Summary.Ran() == 0 {
		doubts = append(doubts, "no check ran: nothing was tested")
	}
	return append(doubts, r.Cleanup.Failures()...)
}

// notes are sentences about the server that do not change the outcome.
func (r *Run) notes() []string {
	notes := slices.Clone(r.Target.Notes)
	listed := r.hasStatement(TopicKnownDefects)
	for _, c := range r.Checks {
		if e := c.Expectation; e.KnownDefect && !listed && !slices.Contains(notes, e.Reason) {
			notes = append(notes, e.Reason)
		}
	}
	return append(notes, r.Cleanup.Notes()...)
}
