package watch

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// baseline is what was known about the behaviour of a node before the upgrade.
type baseline struct {
	// passed says for the id of each check that has run whether it has passed.
	passed map[string]bool
	// failures has the symptoms of the checks that have failed, by their ids.
	failures map[string][]reports.Symptom
	// from1x is true if the checks of naming could not run, because the node ran 1.x.
	from1x bool
	// sentDatagrams is true if the workload has got a push over UDP from such a node.
	sentDatagrams bool
}

// with returns a copy that also has the results of the checks.
func (b baseline) with(checks []reports.CheckResult) baseline {
	passed := map[string]bool{}
	maps.Copy(passed, b.passed)
	failures := map[string][]reports.Symptom{}
	maps.Copy(failures, b.failures)

	for _, c := range checks {
		if c.Verdict != reports.NotRun && c.Verdict != reports.Inapplicable {
			passed[c.ID] = c.Verdict == reports.Pass
			delete(failures, c.ID)
		}
		if c.Verdict == reports.Fail {
			failures[c.ID] = c.Observed()
		}
	}

	b.failures = failures
	b.passed = passed
	return b
}

// requires reports whether a failure of the check counts against the upgrade.
func (b baseline) requires(c reports.CheckResult) bool {
	if known, hasFailed := b.failures[c.ID]; hasFailed {
		return c.Verdict.IsFailure() && len(decision.Unexcused(c, decision.Expecting(c.ID, known))) > 0
	}
	if passed, hasRun := b.passed[c.ID]; hasRun || !b.from1x {
		return passed
	}
	if needsDatagram(c) && !b.sentDatagrams {
		return false // the servers may never have been able to reach this machine
	}
	return slices.Contains(c.Labels, "tier:core") // clients depend on these
}

// severityOf returns the severity of the new symptoms of a failure.
func (b baseline) severityOf(c reports.CheckResult) decision.Severity {
	return decision.SeverityOf(c.ID, decision.Unexcused(c, decision.Expecting(c.ID, b.failures[c.ID]))...)
}

// hadPrerequisites reports whether the check is known to have been possible before the upgrade.
func (b baseline) hadPrerequisites(c reports.CheckResult) bool {
	return b.passed[c.ID] || b.sentDatagrams && needsDatagram(c)
}

func needsDatagram(c reports.CheckResult) bool { return slices.Contains(c.Labels, "needs:datagram") }
