package conformance

import (
	"testing"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyTheSelectedTiersExplainAnUntestedArea(t *testing.T) {
	g := gomega.NewWithT(t)
	core := []string{"tier:core"}
	complete := []string{"tier:complete"}
	run := &reports.Run{Checks: []reports.CheckResult{
		{Area: "auth", Labels: core, Verdict: reports.Inapplicable, Reason: "no login"},
		{Area: "auth", Labels: complete, Verdict: reports.Inapplicable, Reason: "no cluster"},
		{Area: "auth", Labels: complete, Verdict: reports.Inapplicable, Reason: "no cluster"},
		{Area: "ops", Labels: complete, Verdict: reports.Inapplicable, Reason: "no request shows it"},
		{Area: "details", Labels: []string{"tier:strict"}, Verdict: reports.NotRun, Code: engine.NotInTier, Reason: "its tier is strict"},
	}}

	run.Selection.Tiers = []string{"core"}
	g.Expect(untestedAreas(run)).To(gomega.ConsistOf(gomega.HaveField("Text", "Not tested: the area auth (no login).")))

	run.Selection.Tiers = []string{"core", "complete"}
	g.Expect(untestedAreas(run)).To(gomega.ConsistOf(
		gomega.HaveField("Text", "Not tested: the area auth (no cluster); the area ops (no request shows it).")))

	run.Selection = reports.Selection{Tiers: []string{"core"}, Select: []string{"auth", "details"}}
	g.Expect(untestedAreas(run)).To(gomega.ConsistOf(
		gomega.HaveField("Text", "Not tested: the area auth (no login); the area details (its tier is strict).")))
}
