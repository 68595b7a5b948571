package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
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

// counts returns the numbers of the checks that ran, which add up: "251 of 514 checks passed, 263 failed".
func (r *Run) counts() string {
	total := r.total()
	parts := []string{fmt.Sprintf("%d of %s passed", total.Counts[passed], Number(total.Checks, "check"))}
	if r.Baseline != nil && r.Exit == ExitExpected && total.Counts[passed] == 0 { // "0 passed" would contradict the verdict above it
		parts[0] = Number(total.Checks, "check") + " compared"
	}

	add := func(count int, words group) {
		if count > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", count, words))
		}
	}
	add(total.failures(), failing)
	parts = append(parts, r.expectedFailures()...)
	add(total.Counts[newerThanFile], newerThanFile)
	add(total.inconclusive(), undecided)

	if outdated := r.Summary.Expectations[Stale]; outdated > 0 {
		return strings.Join(parts, ", ") + "; " + Number(outdated, "outdated known failure")
	}
	return strings.Join(parts, ", ")
}

// expectedFailures counts the checks that differ from Nacos without failing the run: "2 known failures", "1 with an accepted change".
func (r *Run) expectedFailures() (parts []string) {
	isAccepted := func(d Difference) bool { return d.Accepted != "" }

	var known, cleared, accepted int
	for _, c := range r.Checks {
		switch {
		case groupOf(c) != knownFailure:
		case c.Expectation.Excuse == ExcuseCleared:
			cleared++
		case c.Baseline != nil && slices.ContainsFunc(c.Baseline.Differences, isAccepted):
			accepted++
		default:
			known++
		}
	}

	if known > 0 {
		parts = append(parts, Number(known, "known failure"))
	}
	isClearedByRepetition := func(s Suspect) bool { return s.Decision == DecisionFlaky || s.Decision == DecisionRare }
	if cleared > 0 && r.Kind == ChaosRun && !slices.ContainsFunc(r.Suspects, isClearedByRepetition) {
		parts = append(parts, fmt.Sprintf("%d cleared by the old build", cleared))
	} else if cleared > 0 {
		parts = append(parts, fmt.Sprintf("%d flaky", cleared))
	}
	if accepted > 0 {
		parts = append(parts, fmt.Sprintf("%d with an accepted change", accepted))
	}
	return parts
}

// Number returns a count with its noun: "1 case", "2 cases".
func Number(count int, thing string) string {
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
			doubts = append(doubts, fmt.Sprintf("self-check %s: expected %s, found %s: nacos-tck has a defect, do not rely on any verdict",
				canary.ID, canary.Want, canary.Got))
		}
	}
	for _, pattern := range r.Unmatched {
		doubts = append(doubts, fmt.Sprintf("known failure %q matches no check: correct or remove it", pattern))
	}
	if r.Stop != nil && r.hasStatement(TopicRestarts) {
		doubts = append(doubts, plaintext.Line(r.Stop.Reason))
	} else if r.Stop != nil {
		doubts = append(doubts, "not complete: "+plaintext.Line(r.Stop.Reason))
	}
	if r.HasOnlyKeptAnswers() {
		doubts = append(doubts, "nothing was compared: the answers of this run are kept for a later run with --baseline")
	} else if r.Summary.Ran() == 0 && r.Upgrade == nil { // the summary of an upgrade says how far it came
		doubts = append(doubts, "no check ran: nothing was tested")
	}
	return append(doubts, r.Cleanup.Failures()...)
}

// notes are sentences about the server that do not change the outcome.
func (r *Run) notes() []string {
	notes := r.Target.notes()
	listed := r.hasStatement(TopicKnownDefects) || r.hasStatement(TopicKnownFailuresMet)
	for _, c := range r.Checks {
		if e := c.Expectation; e.KnownDefect && !listed && !slices.Contains(notes, e.Reason) {
			notes = append(notes, e.Reason)
		}
	}
	return append(notes, r.Cleanup.Notes()...)
}

// leftOut says in one line which checks did not run, and how to run them. It is empty if all have run.
func (r *Run) leftOut() string {
	counts := map[string]int{}
	for _, c := range r.Checks {
		if reason := r.reasonForLeavingOut(c); reason != "" {
			counts[reason]++
		}
	}
	reasons := byFrequency(counts)
	for i, reason := range reasons {
		reasons[i] = fmt.Sprintf("%d %s", counts[reason], reason)
	}
	if len(reasons) == 0 {
		return ""
	}
	return "Skipped checks: " + strings.Join(reasons, ", ") + "."
}

// notSelected is the reason code of checks that the selection of the user leaves out.
const notSelected = "selection"

// isUnselected also works for reports of earlier releases, which have only the reason code.
func (c CheckResult) isUnselected() bool { return c.Unselected || c.Code == notSelected }

// flagToRun returns the flag that would run a check which the plan has left out, or "".
func (r *Run) flagToRun(c CheckResult) string {
	switch {
	case c.Code == "slow":
		return "--all"
	case c.Code == "defects":
		return "--defects"
	case c.Code == "harm" && (r.Kind == ChaosRun || r.Kind == UpgradeRun):
		return "--disposable"
	case c.Code == "destructive", c.Code == "harm" && !r.Selection.Destructive:
		return "--destructive"
	case c.Code == "tier":
		for _, label := range c.Labels {
			if tier, isTier := strings.CutPrefix(label, "tier:"); isTier {
				return "--tier " + tier
			}
		}
	}
	return ""
}

// reasonForLeavingOut returns a few words that can follow a number, or "" for a check that has run.
func (r *Run) reasonForLeavingOut(c CheckResult) string {
	switch {
	case c.isUnselected():
		return "not selected"
	case c.Code == NotExamined:
		return "not examined on line " + r.Line
	case c.Verdict == Inapplicable && c.Code == NotExercised:
		return "not exercised"
	case c.Verdict == Inapplicable:
		return "not applicable"
	case c.Verdict == Unsupported:
		return "declared as unsupported"
	case c.Verdict != NotRun:
		return ""
	case c.Code == "budget":
		return "beyond the budget"
	}
	if flag := r.flagToRun(c); flag != "" {
		return "without " + flag
	}
	return "not run"
}

// notes makes one line of each note, because notes quote the members and the errors of a server.
func (t Target) notes() (lines []string) {
	for _, note := range t.Notes {
		lines = append(lines, plaintext.Line(note))
	}
	return lines
}
