package chaos

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// delays are the reason codes of durable data that was wrong for too long, but was not shown to be lost.
var delays = []string{string(history.Missing), string(history.Stale), string(history.NotRemoved), invariant.MissingDuringChange}

// KnownFailures returns the entries of an expectations file for the failures of a run that the given entries do not excuse.
//
// Races decide which scenario shows a defect. So an entry covers its invariant in all scenarios, and lets it pass. Lost data is covered
// only in the scenarios that have the same kinds of faults.
func KnownFailures(run *reports.Run, scenarios []scenario.Scenario, before []fixtures.KnownFailure) (added []fixtures.KnownFailure) {
	for _, c := range run.Checks {
		isExcused := func(k fixtures.KnownFailure) bool { return k.Excuses(c) }
		if c.Verdict != reports.Fail || slices.ContainsFunc(slices.Concat(before, added), isExcused) {
			continue
		}

		k := fixtures.KnownFailure{
			Checks: []string{c.Requirement}, Verdict: reports.Fail, MayPass: true, Reason: "observed in " + c.Area + ": " + plaintext.Line(c.Cause()),
		}
		switch {
		case c.Expectation.KnownDefect && slices.Contains(invariant.Causes(), c.Code):
			k.Codes = []string{c.Code}
			k.Reason = c.Expectation.Reason
		case isLoss(c):
			added = append(added, delaysOf(c, k, slices.Concat(before, added))...)
			k.Checks = withSameFaults(c, scenarios)
		case keepsData(c):
			k.Codes = delays
		}
		added = append(added, k)
	}
	return added
}

// delaysOf returns the entry for late data of a kind that the server loses, unless there is such an entry. In another run, a later write
// can repair the same loss, which then looks like a delay.
func delaysOf(loss reports.CheckResult, k fixtures.KnownFailure, known []fixtures.KnownFailure) []fixtures.KnownFailure {
	hasEntry := slices.ContainsFunc(known, func(other fixtures.KnownFailure) bool {
		return slices.Contains(other.Checks, loss.Requirement) && slices.Equal(other.Codes, delays)
	})
	if hasEntry {
		return nil
	}

	k.Codes = delays
	return []fixtures.KnownFailure{k}
}

// Baseline returns expectations that excuse the failures of an earlier run as KnownFailures does, in the given scenarios.
func Baseline(earlier *reports.Run, scenarios []scenario.Scenario) []reports.Expectation {
	var known fixtures.Expectations
	for _, k := range KnownFailures(earlier, scenarios, nil) {
		k.Reason = "The baseline has this failure too: " + k.Reason
		known.Known = append(known.Known, k)
	}
	return known.Reports()
}

func keepsData(c reports.CheckResult) bool {
	return slices.ContainsFunc(invariant.All(), func(i invariant.Invariant) bool { return "chaos."+i.Name == c.Requirement && i.KeepsData() })
}

// isLoss reports whether a failed check has found durable data that is wrong for good.
func isLoss(c reports.CheckResult) bool { return keepsData(c) && !slices.Contains(delays, c.Code) }

// withSameFaults returns the checks that can show the loss which a check has found, in the scenarios that have all its kinds of faults.
func withSameFaults(c reports.CheckResult, scenarios []scenario.Scenario) (ids []string) {
	own := slices.IndexFunc(scenarios, func(s scenario.Scenario) bool { return s.Name == c.Area })
	if own < 0 {
		return nil // the faults of a scenario from another file are not known
	}

	kinds := scenario.Kinds(scenarios[own].Steps)
	for _, s := range scenarios {
		isLacking := func(kind cluster.Kind) bool { return !scenario.Has(s.Steps, kind) }
		if slices.ContainsFunc(kinds, isLacking) {
			continue
		}

		ids = append(ids, c.Requirement+"."+s.Name)
		if c.Requirement == "chaos.configurations" {
			// A node that loses a change serves the older content again, or never tells its listeners of the change.
			ids = append(ids, "chaos.no-rollback."+s.Name, "chaos.listeners."+s.Name)
		}
	}
	return ids
}
