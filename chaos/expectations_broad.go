package chaos

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// delays are the reason codes of durable data that was wrong for too long, but was not shown to be lost.
var delays = []string{missing, stale, notRemoved, invariant.MissingDuringChange}

// broadEntries returns the entries for a failure in a stored run up to release 0.6.0, which has no symptoms. They excuse all that they
// excused in that release.
func broadEntries(c reports.CheckResult, scenarios []scenario.Scenario, known []fixtures.KnownFailure) (added []fixtures.KnownFailure) {
	if slices.ContainsFunc(known, func(k fixtures.KnownFailure) bool { return k.Excuses(c) }) {
		return nil
	}

	k := newEntry(c, []string{c.Requirement})
	switch {
	case c.Expectation.KnownDefect && slices.Contains(invariant.Causes(), c.Code):
		k.Codes = []string{c.Code}
		k.Reason = c.Expectation.Reason
	case isLoss(c):
		added = delaysOf(c, k, known)
		same := withSameFaults(c, scenarios)
		k.Checks = checksIn(same, c.Requirement)
		if c.Requirement == "chaos.configurations" {
			k.Checks = slices.Concat(k.Checks, checksIn(same, "chaos.no-rollback"), checksIn(same, "chaos.listeners"))
		}
	case keepsData(c):
		k.Codes = delays
	}
	return append(added, k)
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

// isLoss reports whether a failed check has found durable data that is wrong for good.
func isLoss(c reports.CheckResult) bool { return keepsData(c) && !slices.Contains(delays, c.Code) }
