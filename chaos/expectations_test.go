package chaos_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func failedCheck(invariant, scenario, code string) reports.CheckResult {
	requirement := "chaos." + invariant
	return reports.CheckResult{ID: requirement + "." + scenario, Requirement: requirement, Area: scenario, Verdict: reports.Fail, Code: code}
}

func TestABaselineWithoutSymptomsKeepsItsBroadExcuses(t *testing.T) {
	g := NewWithT(t)
	first := &reports.Run{Checks: []reports.CheckResult{
		failedCheck("unchanged", "kill", "changed"), failedCheck("unchanged", "pause", "changed"),
		failedCheck("configurations", "partition-leader", "lost"), failedCheck("metadata", "pause", "stale"),
	}}
	g.Expect(chaos.Baseline(first, scenario.Shipped())).To(HaveEach(HaveField("Renewal", ContainSubstring("--out"))))

	passed := failedCheck("unchanged", "kill", "")
	passed.Verdict = reports.Pass
	for _, c := range []struct {
		check  reports.CheckResult
		status reports.Status
	}{
		{passed, reports.Expected},
		{failedCheck("unchanged", "restart", "changed"), reports.Expected},
		{failedCheck("configurations", "one-way", "lost"), reports.Expected},
		{failedCheck("metadata", "kill", "missing"), reports.Expected},
		{failedCheck("configurations", "kill", "stale"), reports.Expected},
		{failedCheck("no-rollback", "partition", "rollback"), reports.Expected},
		{failedCheck("no-rollback", "kill", "rollback"), reports.Unexpected},
		{failedCheck("listeners", "partition", "stale"), reports.Expected},
		{failedCheck("listeners", "steady", "stale"), reports.Unexpected},
		{failedCheck("configurations", "kill", "lost"), reports.Unexpected},
		{failedCheck("namespaces", "partition-leader", "lost"), reports.Unexpected},
		{failedCheck("metadata", "pause", "lost"), reports.Unexpected},
		{failedCheck("availability", "kill", "unavailable"), reports.Unexpected},
	} {
		later := &reports.Run{Checks: []reports.CheckResult{c.check}}
		decision.Apply(chaos.Baseline(first, scenario.Shipped()), later.Checks)
		g.Expect(later.Checks[0].Expectation.Status).To(Equal(c.status), "%s with a baseline", c.check.ID)
	}
}
