package reports

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Confirmation has what a run has found out by repeating some checks after all others.
type Confirmation struct {
	// Results replace the results of the checks that were inconclusive at first, or may have been due to timing.
	Results  []Result  `json:"results,omitempty"`
	Suspects []Suspect `json:"suspects,omitempty"`
	// Races are the failures that only some attempts have shown. Only a run that writes an expectations file counts them.
	Races []Race `json:"races,omitempty"`
	// Mistimed has a line for each failure whose result a release up to 0.9.0 has replaced, because it was only about time.
	Mistimed []string `json:"mistimed,omitempty"`
	// HasBase is true if the old build could be run. Otherwise the attempts in the baseline stand for that build.
	HasBase bool `json:"hasBase,omitempty"`
	// BaseName names the old build of a chaos run. Excuses allow the symptoms that it has shown in the checks of the suspects.
	BaseName string        `json:"baseName,omitempty"`
	Excuses  []Expectation `json:"excuses,omitempty"`
	// RareLosses allow the symptoms that the rare suspects of a chaos run have had.
	RareLosses []Expectation `json:"rareLosses,omitempty"`
	// Copies has the findings of a chaos run that were repeated on their own.
	Copies []CopiedFinding `json:"copies,omitempty"`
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
	// Decision is changed or not-cleared if it fails the run, varies if it is known, not-reproduced if it is flaky, rare, or
	// not-repeated if it is undecided.
	Decision Decision `json:"decision"`
	// New and Old say how often the repetitions on each build have shown the suspect.
	New Frequency `json:"new"`
	Old Frequency `json:"old"`
	// Control says what Old counts: "baseline", "expectations", "catalogue", "other server" or "before the upgrade". It is absent for
	// the old build.
	Control string `json:"control,omitempty"`
	// Sightings is set if the suspect was not repeated, because the main run has decided it. It counts the scenarios that have shown it
	// there. Old then has only the number of scenarios that the expectations explain.
	Sightings int `json:"sightings,omitempty"`
	// Replays says how often the builds have got the earlier requests of the run, because a fresh server did not show the suspect.
	// New and Old are then the counts after the last replay.
	Replays int `json:"replays,omitempty"`
}

// CopiedFinding is a finding of a chaos run whose item has met the same faults again, in many copies.
type CopiedFinding struct {
	Title string `json:"title"`
	// Scenario has shown the finding in the item that Recipe makes.
	Scenario string `json:"scenario"`
	Recipe   Recipe `json:"recipe"`
	// New and Old count the copies that have shown the finding on each build.
	New Frequency `json:"new"`
	Old Frequency `json:"old"`
}

// Decision is what the repetitions of a suspect prove.
type Decision string

const (
	DecisionFailed    Decision = "changed"        // the tested build shows it clearly more often than the control
	DecisionSevere    Decision = "not-cleared"    // it fails although it was not shown to be frequent, because only the control could clear it
	DecisionKnown     Decision = "varies"         // the control shows it too
	DecisionFlaky     Decision = "not-reproduced" // the tested build has not shown it again, or too seldom to blame that build
	DecisionRare      Decision = "rare"           // data was lost once, in a way in which the control loses data by chance
	DecisionUndecided Decision = "not-repeated"   // it was repeated too few times, so its check is inconclusive
)

var decisionTexts = map[Decision]string{
	DecisionFailed: "failed", DecisionSevere: "failed", DecisionKnown: "known", DecisionFlaky: "flaky", DecisionRare: "rare",
	DecisionUndecided: "undecided",
}

// Clears reports whether a suspect with the decision has no effect on the exit code.
func (d Decision) Clears() bool { return d == DecisionKnown || d == DecisionFlaky || d == DecisionRare }

// Fails reports whether a suspect with the decision fails the run.
func (d Decision) Fails() bool { return d == DecisionFailed || d == DecisionSevere }

// Race is a failure of a check that only some attempts have shown.
type Race struct {
	Check    string         `json:"check"`
	Verdict  Verdict        `json:"verdict"`
	Symptoms []KnownSymptom `json:"symptoms"`
	// Detail says what one attempt has found.
	Detail string `json:"detail"`
	// Rate counts the attempts with any race of the check, or only those with a severe race if it has one.
	Rate Frequency `json:"rate"`
}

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

// Confirmation returns the zero value if the run has repeated nothing.
func (l *Log) Confirmation() Confirmation {
	if l.End == nil || l.End.Confirmation == nil {
		return Confirmation{}
	}
	return *l.End.Confirmation
}

// FinalResults returns the results, with those that a repetition has replaced.
func (l *Log) FinalResults() []Result {
	results := slices.Clone(l.Results)
	for _, repeated := range l.Confirmation().Results {
		if at := slices.IndexFunc(results, func(r Result) bool { return r.Check == repeated.Check }); at >= 0 {
			results[at] = repeated
		}
	}
	return results
}

// String returns the suspect with its decision and its counts.
func (s Suspect) String() string {
	return fmt.Sprintf("%s: %s; %s", cmp.Or(s.Case, s.Check), s.Detail, s.Evidence())
}

// ControlCatalogue is the control of an official release: its known defects.
const ControlCatalogue = "catalogue"

// Evidence says how the suspect was decided: "failed: 12 of 12 times; old build 0 of 12".
func (s Suspect) Evidence() string {
	const noDefect = "no known defect explains it"
	isAgainstCatalogue := s.Control == ControlCatalogue && s.Old.Shown == 0 // no other server has run, so there is nothing to count

	switch {
	case s.Sightings > 0 && s.Decision == DecisionSevere && isAgainstCatalogue:
		return "failed: severe, so once is enough; " + noDefect
	case s.Sightings > 0 && s.Decision == DecisionSevere:
		return "failed: severe, so once is enough; " + cmp.Or(s.Control, "old build") + " never"
	case s.Sightings > 0:
		return fmt.Sprintf("failed: in %s of the run; %s %d", Number(s.Sightings, "scenario"), cmp.Or(s.Control, "expectations"), s.Old.Shown)
	}

	when := ""
	if s.Replays > 0 {
		when = " after the same earlier requests"
	}

	onControl := fmt.Sprintf("%s %d of %d", cmp.Or(s.Control, "old build"), s.Old.Shown, s.Old.Of)
	if isAgainstCatalogue {
		onControl = noDefect
	}
	return fmt.Sprintf("%s: %d of %d times%s; %s", decisionTexts[s.Decision], s.New.Shown, s.New.Of, when, onControl)
}

// statements list the suspects that were not confirmed, and say why a repetition could not be made.
func (c Confirmation) statements() (all []Statement) {
	if c.Problem != "" {
		all = append(all, Statement{Topic: "not-repeated", Kind: StatementWarning, Text: "A repetition could not be made: " + c.Problem})
	}
	if len(c.Mistimed) > 0 {
		text := fmt.Sprintf("At first the run had %s that may be due to timing. A repetition had another result, which counts.", Number(len(c.Mistimed), "new failure"))
		all = append(all, Statement{Topic: "mistimed", Kind: StatementWarning, Text: text, Details: c.Mistimed})
	}
	c.Suspects = lists.Filter(c.Suspects, func(s Suspect) bool { return s.Sightings == 0 })
	if len(c.Suspects) == 0 {
		return all
	}

	note := Statement{Topic: topicSuspects, Kind: StatementNote}
	counts := map[string]int{}
	for _, s := range c.Suspects {
		counts[decisionTexts[s.Decision]]++
		if s.Decision != DecisionFailed {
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
	note.Text = fmt.Sprintf("To rule out chance, %d of the differing requests and checks ran again for %s, %s. Results: %s.",
		len(c.Suspects), Duration(c.Lasted), builds, plaintext.JoinWithAnd(parts))
	return slices.Concat(all, c.unclearedSuspects(), c.seldomSuspects(), c.unexplainedSuspects(), []Statement{note})
}

// unclearedSuspects returns a warning that says why a rare failure counts, or none.
func (c Confirmation) unclearedSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision == DecisionSevere && s.Sightings == 0 {
			details = append(details, s.Check+": "+s.Evidence())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := "No frequent repetition has confirmed " + Number(len(details), "failure") + " of the list. " +
		"Lost or wrong data, open access and a crash still count, unless the old build or the expectations have them too."
	return []Statement{{Topic: "uncleared-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// seldomSuspects returns a warning about the cleared suspects that only the new build has shown again, or none.
func (c Confirmation) seldomSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision.Clears() && s.New.Shown > 0 && s.Old.Shown == 0 {
			details = append(details, s.String())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := Number(len(details), "suspected change") + " came again, but too seldom to fail the run."
	if !c.HasBase {
		text += " Name the old build with --base, to find out whether it varies too."
	}
	return []Statement{{Topic: "rare-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// unexplainedSuspects returns a warning about the suspects that may have lasted on one server, and that replays have cleared, or none.
func (c Confirmation) unexplainedSuspects() []Statement {
	var details []string
	for _, s := range c.Suspects {
		if s.Decision == DecisionFlaky && s.Replays > 0 {
			details = append(details, s.String())
		}
	}
	if len(details) == 0 {
		return nil
	}

	text := "The server was not seen to recover from " + Number(len(details), "suspected change") + ", which the same requests did not reproduce."
	return []Statement{{Topic: "unexplained-suspects", Kind: StatementWarning, Text: text, Details: details}}
}

// rareLosses returns a statement for the verdict about the data that was lost by chance, or none.
func (r *Run) rareLosses() []Statement {
	var details []string
	for _, s := range r.Suspects {
		if s.Decision == DecisionRare {
			details = append(details, s.String())
		}
	}

	if len(details) == 0 {
		return nil
	}
	text := "Data was lost or wrong once in " + Number(len(details), "check") + ", as it is by chance with the old build, the expectations or this release. " +
		"That fails a run only with --defects."
	return []Statement{{Topic: "rare-losses", Kind: StatementSummary, Text: text, Details: details}}
}

// decidedAs returns how the repetitions have confirmed an entry, or "".
func (r *Run) decidedAs(e entry) string {
	for _, s := range r.Suspects {
		isOfDifference := func(d *changes.Member) bool { return d.Case == s.Case && d.Cause == s.Cause }
		isOfCheck := s.Case == "" && slices.Contains(e.Results, s.Check)
		if s.Decision.Fails() && (isOfCheck || slices.ContainsFunc(e.Differences, isOfDifference)) {
			return s.Evidence()
		}
	}
	return ""
}

// needsEarlierRequests reports whether only a replay has confirmed the failure of a check.
func (r *Run) needsEarlierRequests(check string) bool {
	return slices.ContainsFunc(r.Suspects, func(s Suspect) bool {
		return s.Check == check && s.Case == "" && s.Replays > 0 && s.Decision == DecisionFailed
	})
}

const topicSuspects = "suspects"

// IsNewFailure reports whether a check has failed, and nothing excuses that.
func (c CheckResult) IsNewFailure() bool {
	return c.Verdict.IsFailure() && c.Expectation.Status == Unexpected
}
