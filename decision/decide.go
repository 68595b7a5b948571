// Package decision decides whether a failure counts, for every kind of run. It sends nothing, and all its functions are pure.
// docs/reference/decision.md has the main rules for users, with their error rates.
//
// A check fails with symptoms. Each symptom that no rule allows is a finding, and has a severity (severity.go).
//
// A rule is a reports.Expectation. Entries of an expectations file, known defects of a release and the failures of a baseline
// all become rules, and Unexcused matches them (rule.go). Intended changes are matched in the same way (accepted.go).
//
// The control is what a build is compared with: the old build, a baseline, an expectations file, or the catalogue for an official
// release. A run without a control is an audit, in which each finding fails. With a control, a product repeats its findings, and Decide
// reads the counts (this file).
// Package suspect keeps those counts, and chooses what to repeat next. A crash ends its run, and has its own count (crashes.go).
//
// Assemble applies the rules and the stored decisions to an event log, and gives the exit code (run.go).
package decision

import "github.com/nacos-tck/nacos-tck/reports"

// Evidence is what the repetitions of a finding have shown. The first result does not count, because it has chosen the finding.
type Evidence struct {
	Severity Severity
	// New has the repetitions on the tested build. Control has those on the old build, or the attempts that a file rests on.
	New, Control reports.Frequency
	// IsStoredRace is true if the control is the rate of this very race in an earlier run, and so under another load of the machine.
	IsStoredRace bool
	// IsHarmKnown is true if the control has ever shown the same loss or open access, also outside these counts.
	IsHarmKnown bool
	// RaceLimit is the highest rate of a race that the control can have missed. Zero stands for UsualRaceLimit.
	RaceLimit float64
	// MustBeSteady is true if a stored control says that the result varies, but not how often. Only a result in all attempts is then new.
	MustBeSteady bool
	// IsLast is true if the time for repetitions is over.
	IsLast bool
	// Findings is the number of findings that the run has repeated.
	Findings int
}

// Open is the decision that asks for further repetitions.
const Open reports.Decision = ""

// Decide returns what the evidence proves. It returns Open only while further repetitions are possible.
func Decide(e Evidence) reports.Decision {
	decision, isCertain := weigh(e)
	if isCertain || e.IsLast {
		return decision
	}
	return Open
}

// weigh is the table of decisions: the first row that applies gives the decision, and says whether further repetitions are needless.
func weigh(e Evidence) (_ reports.Decision, isCertain bool) {
	isSevere := e.Severity != Ordinary
	showsAgain := e.New.Shown > 0
	controlShows := e.Control.Shown > 0

	switch {
	case e.New.Of == 0, e.Control.Of == 0 && (showsAgain || isSevere):
		return reports.DecisionUndecided, false
	case e.isClearlyWorse():
		return reports.DecisionFailed, true

	// A race that loses data once in a hundred runs is a regression too. So only the control can clear it, and gets all its time for that.
	case isSevere && !e.IsHarmKnown, isSevere && showsAgain && !controlShows:
		return reports.DecisionSevere, false

	case !showsAgain && e.Severity == Loss:
		return reports.DecisionRare, e.New.Of >= enoughAttempts
	case !showsAgain && (controlShows || isSevere):
		return reports.DecisionKnown, e.New.Of >= enoughAttempts
	case !showsAgain:
		return reports.DecisionFlaky, e.New.Of >= enoughAttempts

	case e.MustBeSteady && isAlways(e.New):
		return reports.DecisionFailed, e.New.Of >= enoughAttempts
	case e.MustBeSteady, controlShows && e.isAboutAsOften():
		return reports.DecisionKnown, true

	// The remaining rows apply when the time is over.
	case controlShows && e.isProbablyWorse():
		return reports.DecisionUndecided, false
	case controlShows:
		return reports.DecisionKnown, false
	case e.isProbablyNoRace():
		return reports.DecisionFailed, false
	case e.New.Of < enoughAttempts && !isSeldom(e.New):
		return reports.DecisionUndecided, false
	}
	return reports.DecisionFlaky, false
}

// DecideSlow is Decide for a finding whose repetitions take minutes each. It stops after two attempts that agree, or else after four.
func DecideSlow(e Evidence) reports.Decision {
	agree := e.New.Shown == 0 || isAlways(e.New)
	e.IsLast = e.IsLast || e.New.Of >= MostSlowAttempts || (e.New.Of >= 2 && agree)
	return Decide(e)
}

// DecideReplay is Decide for the attempts after one replay of all earlier requests. It asks for less proof of a failure, because only
// two replays confirm one.
func DecideReplay(e Evidence) reports.Decision {
	if isAlways(e.New) && e.Control.Of > 0 && e.Control.Shown == 0 {
		return reports.DecisionFailed
	}

	e.IsLast = true
	e.Findings = 1
	return Decide(e)
}

// MostSlowAttempts is the highest number of attempts that DecideSlow asks for.
const MostSlowAttempts = 4

// IsMoreUnderLoad decides about a fault that quiet repetitions cannot clear, because it may need the load of a whole run. It gets the
// numbers of sightings under that load, which count as the repetitions.
func IsMoreUnderLoad(severity Severity, onNew, onControl int) bool {
	const factor = 3

	isNewAccess := severity == OpenAccess && onNew > 0 && onControl == 0
	return isNewAccess || onNew >= factor*(1+onControl)
}
