package reports

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Confirmation has what a run has found out by repeating some checks after all others.
type Confirmation struct {
	// Results replace the results of the checks that were inconclusive at first, or may have been due to timing.
	Results  []Result  `json:"results,omitempty"`
	Suspects []Suspect `json:"suspects,omitempty"`
	// Mistimed has a line for each new failure that was only about time, and whose result was replaced.
	Mistimed []string `json:"mistimed,omitempty"`
	// HasBase is true if the old build could be run. Otherwise the attempts in the baseline stand for that build.
	HasBase bool `json:"hasBase,omitempty"`
	// BaseName names the old build of a chaos run. Excuses allow the symptoms that it has shown in the checks of the suspects.
	BaseName string        `json:"baseName,omitempty"`
	Excuses  []Expectation `json:"excuses,omitempty"`
	// Problem says why a repetition could not be made. It is empty as a rule.
	Problem string        `json:"problem,omitempty"`
	Lasted  time.Duration `json:"lasted"`
}

// Suspect is a difference from the baseline, or a new failure of a check, that a run has repeated.
type Suspect struct {
	Check string `json:"check"`
	// Case and Cause identify a difference. Both are absent for a failure of the check.
	Case  string `json:"case,omitempty"`
	Cause string `json:"cause,omitempty"`
	// Detail is what the run has seen first, and Value the value of the difference in the repetitions.
	Detail string `json:"detail"`
	Value  string `json:"value,omitempty"`
	// RenamedTo is the new name of a lost property in the repetitions.
	RenamedTo string `json:"renamedTo,omitempty"`
	// Decision is changed, varies, not-reproduced, not-cleared or not-repeated.
	Decision Decision `json:"decision"`
	// New and Old say how often the repetitions on each build have shown the suspect.
	New Frequency `json:"new"`
	Old Frequency `json:"old"`
	// Replays says how often the builds have got the earlier requests of the run, because a fresh server did not show the suspect.
	// New and Old are then the counts after the last replay.
	Replays int `json:"replays,omitempty"`
}

// Decision is what the repetitions of a suspect prove.
type Decision string

const (
	DecisionChanged       Decision = "changed"        // it fails the run
	DecisionVaries        Decision = "varies"         // both builds show it
	DecisionNotReproduced Decision = "not-reproduced" // the new build has not shown it again, or too seldom to blame that build
	DecisionNotCleared    Decision = "not-cleared"    // it fails the run although it is rare, because only the new build has lost data or crashed
	DecisionNotRepeated   Decision = "not-repeated"   // it could not run again, so its check is inconclusive
)

var decisionTexts = map[Decision]string{
	DecisionChanged: "changed", DecisionVaries: "varies in both builds", DecisionNotReproduced: "not reproduced", DecisionNotRepeated: "not repeated",
	DecisionNotCleared: "not cleared",
}

// Clears reports whether a suspect with the decision has no effect on the exit code.
func (d Decision) Clears() bool { return d == DecisionVaries || d == DecisionNotReproduced }

// FailingEntry is one thing that the list of changes says, and that fails the run. Any of its members proves it.
// Each difference names its check, and the best example comes first.
type FailingEntry struct {
	Differences []Difference
	Checks      []CheckResult
}

// FailingEntries returns the changes since the baseline that fail the run. A title with several properties or routes gives several
// results. What only follows from another change is left out, until that change is cleared or accepted.
func (r *Run) FailingEntries() (all []FailingEntry) {
	for _, e := range r.changes() {
		if !e.Fails() {
			continue
		}

		if len(e.Differences) == 0 {
			all = append(all, FailingEntry{Checks: e.Checks})
		}
		for _, part := range e.Parts() {
			all = append(all, FailingEntry{Differences: part})
		}
	}
	return all
}

// ShowsOpenAccess reports whether the check has failed because the server has carried out a forbidden request.
func (c CheckResult) ShowsOpenAccess() bool { return c.impact() == changes.AccessAllowed }

// confirmationOf returns the zero value if a run has repeated nothing.
func confirmationOf(log *Log) Confirmation {
	if log.End == nil || log.End.Confirmation == nil {
		return Confirmation{}
	}
	return *log.End.Confirmation
}

// FinalResults returns the results, with those that a repetition has replaced.
func (l *Log) FinalResults() []Result {
	results := slices.Clone(l.Results)
	for _, repeated := range confirmationOf(l).Results {
		if at := slices.IndexFunc(results, func(r Result) bool { return r.Check == repeated.Check }); at >= 0 {
			results[at] = repeated
		}
	}
	return results
}

func (c Confirmation) suspectsOf(check string) (own []Suspect) {
	for _, s := range c.Suspects {
		if s.Check == check {
			own = append(own, s)
		}
	}
	return own
}

// applyDecisions leaves only the confirmed suspects as failures of the check. The comparison of the check must be a copy.
func (c *CheckResult) applyDecisions(suspects []Suspect) {
	for _, s := range suspects {
		if s.Case == "" {
			c.decideFailure(s)
		} else if c.Baseline != nil {
			c.Baseline.decideDifference(s)
		}
	}

	// This comes last, so that a cleared failure does not excuse a case that was not repeated.
	for _, s := range suspects {
		hasOwnFailure := failed(c.Verdict) && c.Expectation.Status == Unexpected
		if s.Decision == DecisionNotRepeated && (s.Case == "" || !hasOwnFailure) {
			c.Verdict = Inconclusive
			c.Code = string(DecisionNotRepeated)
			c.Reason = s.String()
			c.Deviation = nil
			c.Expectation = Standing{Status: Unexpected}
		}
	}
}

func (c *CheckResult) decideFailure(s Suspect) {
	switch {
	case !failed(c.Verdict): // a later release has evaluated the log again
	case s.Decision.Clears():
		c.Expectation = Standing{Status: Expected, Excuse: ExcuseCleared, Reason: s.evidence()}
	case c.Expectation.Excuse == ExcuseNoResultInBaseline:
		c.Expectation = Standing{Status: Unexpected}
	}
}

func (b *BaselineComparison) decideDifference(s Suspect) {
	isSuspect := func(d Difference) bool { return d.Case == s.Case && d.Cause == s.Cause }
	if s.Decision != DecisionChanged {
		b.Differences = slices.DeleteFunc(b.Differences, isSuspect)
		return
	}

	// A cause can change both the behaviour and a wording. The suspect then has only the value of the behaviour.
	changesBehaviour := slices.ContainsFunc(b.Differences, func(d Difference) bool { return isSuspect(d) && d.Kind == ChangedBehaviour })

	for i, d := range b.Differences {
		if isSuspect(d) {
			b.Differences[i].NeedsEarlierRequests = s.Replays > 0
		}

		hasValue := s.Value != "" && (d.Kind == ChangedBehaviour || !changesBehaviour)
		if isSuspect(d) && hasValue {
			b.Differences[i].Value = s.Value
			b.Differences[i].RenamedTo = s.RenamedTo
		}
	}
}

// String returns the suspect with its decision and its counts.
func (s Suspect) String() string {
	return fmt.Sprintf("%s: %s; %s", cmp.Or(s.Case, s.Check), s.Detail, s.evidence())
}

func (s Suspect) evidence() string {
	text := decisionTexts[s.Decision]
	if s.Replays > 0 {
		text += " after the same earlier requests"
	}
	return fmt.Sprintf("%s (new build: %d of %d, old build: %d of %d)", text, s.New.Shown, s.New.Of, s.Old.Shown, s.Old.Of)
}

// statements list the suspects that were not confirmed, and say why a repetition could not be made.
func (c Confirmation) statements() (all []Statement) {
	if c.Problem != "" {
		all = append(all, Statement{Topic: "not-repeated", Kind: StatementWarning, Text: "A repetition could not be made: " + c.Problem})
	}
	if len(c.Mistimed) > 0 {
		text := fmt.Sprintf("At first the run had %s that may be due to timing. A repetition had another result, which counts.", number(len(c.Mistimed), "new failure"))
		all = append(all, Statement{Topic: "mistimed", Kind: StatementWarning, Text: text, Details: c.Mistimed})
	}
	if len(c.Suspects) == 0 {
		return all
	}

	note := Statement{Topic: topicSuspects, Kind: StatementNote}
	counts := map[string]int{}
	for _, s := range c.Suspects {
		counts[decisionTexts[s.Decision]]++
		if s.Decision != DecisionChanged {
			note.Details = append(note.Details, s.String())
		}
	}

	var parts []string
	for _, text := range byFrequency(counts) {
		parts = append(parts, fmt.Sprintf("%s (%d)", text, counts[text]))
	}

	builds := "on the new build; --base would also run the old build"
	if c.HasBase {
		builds = "on both builds"
	}
	note.Text = fmt.Sprintf("To rule out chance, %d of the differing cases and checks ran again for %s, %s. Results: %s.",
		len(c.Suspects), Duration(c.Lasted), builds, plaintext.JoinWithAnd(parts))
	return slices.Concat(all, c.unclearedSuspects(), c.rareSuspects(), c.unexplainedSuspects(), []Statement{note})
}

// unclearedSuspects returns a warning that says why a rare failure counts, or none.
func (c Confirmation) unclearedSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision == DecisionNotCleared {
			details = append(details, s.Check+": "+s.evidence())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := "The repetitions have seldom or never shown " + number(len(details), "failure") + " of the list. " +
		"Lost or wrong data and a crash still count, unless the old build shows them too."
	return []Statement{{Topic: "uncleared-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// rareSuspects returns a warning about the cleared suspects that only the new build has shown again, or none.
func (c Confirmation) rareSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision.Clears() && s.New.Shown > 0 && s.Old.Shown == 0 {
			details = append(details, s.String())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := number(len(details), "suspected change") + " came again, but too seldom to fail the run."
	if !c.HasBase {
		text += " Name the old build with --base, to find out whether it varies too."
	}
	return []Statement{{Topic: "rare-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// unexplainedSuspects returns a warning about the suspects that may have lasted on one server, and that replays have cleared, or none.
func (c Confirmation) unexplainedSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision == DecisionNotReproduced && s.Replays > 0 {
			details = append(details, s.String())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := "The server was not seen to recover from " + number(len(details), "suspected change") + ", which the same requests did not reproduce."
	return []Statement{{Topic: "unexplained-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// needsEarlierRequests reports whether only a replay has confirmed the failure of a check.
func (r *Run) needsEarlierRequests(check string) bool {
	return slices.ContainsFunc(r.Suspects, func(s Suspect) bool {
		return s.Check == check && s.Case == "" && s.Replays > 0 && s.Decision == DecisionChanged
	})
}

const topicSuspects = "suspects"
