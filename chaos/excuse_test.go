package chaos_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// written returns the file that --write-expectations makes of a run.
func written(t *testing.T, run *reports.Run, before *fixtures.Expectations) *fixtures.Expectations {
	start := before.WithoutOutdated(run)
	start.Known = append(start.Known, chaos.KnownFailures(run, scenario.Shipped(), start.Known)...)

	file := filepath.Join(t.TempDir(), "known.yaml")
	NewWithT(t).Expect(fixtures.ExpectationsFrom(run, start).Write(file)).To(Succeed())
	known, err := fixtures.LoadExpectations(file)
	NewWithT(t).Expect(err).To(Succeed())
	return known
}

// newFailures names the failed checks that the expectations do not excuse, with their new symptoms.
func newFailures(known []reports.Expectation, checks ...reports.CheckResult) (all []string) {
	checks = slices.Clone(checks)
	decision.Apply(known, checks)
	for _, c := range checks {
		if c.Verdict == reports.Fail && c.Expectation.Status != reports.Expected {
			all = append(all, c.ID+": "+c.Expectation.NewSymptoms)
		}
	}
	return all
}

func showing(invariant, scenario, code, name string) reports.CheckResult {
	c := failedCheck(invariant, scenario, code)
	c.Symptoms = []reports.Symptom{{Code: code, Case: name}}
	return c
}

func wrongItems(scenario, code string, count int) reports.CheckResult {
	c := failedCheck("configurations", scenario, code)
	c.Symptoms = []reports.Symptom{{Code: code, Case: "added items", Count: count, Total: 60}}
	return c
}

func TestWhatAWrittenFailureExcuses(t *testing.T) {
	few := wrongItems("partition", "lost", 2)
	back := wrongItems("partition", "resurrected", 1)
	all := wrongItems("kill-all", "lost", 60)
	lostOf := func(count, total int) reports.CheckResult {
		c := wrongItems("kill-all", "lost", count)
		c.Symptoms[0].Total = total
		return c
	}
	refused := showing("availability", "kill", "unavailable", "writes of durable data")
	late := func(scenario string) reports.CheckResult {
		return showing("configurations", scenario, "stale", "configurations")
	}
	behind := func(name string) reports.CheckResult { return showing("listeners", "partition", "stale", name) }
	changed := func(scenario string) reports.CheckResult {
		return showing("unchanged", scenario, "changed", "metadata")
	}

	for name, c := range map[string]struct {
		seen, later reports.CheckResult
		isExcused   bool
	}{
		"a few more under the same fault": {few, wrongItems("one-way", "lost", 9), true},
		"many more":                       {few, wrongItems("partition", "lost", 30), false},
		"under another fault":             {few, wrongItems("kill", "lost", 1), false},
		"a loss that was repaired":        {few, late("kill"), true},
		"a rollback after a loss":         {few, showing("no-rollback", "partition", "rollback", ""), true},
		"a late listener after a loss":    {few, showing("listeners", "partition", "stale", invariant.CaseTemporary), true},
		"a listener that stays behind":    {few, showing("listeners", "partition", "stale", "configurations"), false},
		"a delay that reaches the end":    {behind(invariant.CaseTemporary), behind("configurations"), true},
		"a loss after a return":           {back, few, false},
		"a rollback after a return":       {back, showing("no-rollback", "partition", "rollback", ""), false},
		"the same loss of fewer items":    {lostOf(6, 40), lostOf(23, 24), false},
		"a similar part of more items":    {lostOf(15, 22), lostOf(30, 37), true},
		"nearly all of fewer items":       {lostOf(30, 50), lostOf(29, 30), false},
		"all items again":                 {all, all, true},
		"all items in another scenario":   {all, wrongItems("kill", "lost", 60), false},
		"a loss after a delay":            {late("partition"), few, false},
		"a delay without faults":          {late("kill"), late("steady"), false},
		"a race in another scenario":      {changed("kill"), changed("steady"), true},
		"the same refusals":               {refused, refused, true},
		"refused reads":                   {refused, showing("availability", "kill", "unavailable", "reads"), false},
		"refusals under another fault":    {refused, showing("availability", "pause", "unavailable", "writes of durable data"), false},
	} {
		first := &reports.Run{Checks: []reports.CheckResult{c.seen}}
		for _, known := range [][]reports.Expectation{written(t, first, &fixtures.Expectations{}).Reports(), chaos.Baseline(first, scenario.Shipped())} {
			if found := newFailures(known, c.later); (len(found) == 0) != c.isExcused {
				t.Errorf("%s: expected an excuse: %t, found the new failures %q", name, c.isExcused, found)
			}
		}
	}
}

// TestEachReasonCodeExcusesOnlyItsMilderForms tries all pairs of codes.
func TestEachReasonCodeExcusesOnlyItsMilderForms(t *testing.T) {
	codes := []string{
		"lost", "resurrected", "missing", "unhealthy", "stale", "not-removed", "empty", "empty-after-start", "not-linearizable", invariant.LoserServed,
	}

	for _, c := range []struct{ invariant, kind, seen, milder string }{
		{"subscribers", "grpc-instances", "lost", "missing unhealthy stale not-removed"},
		{"subscribers", "grpc-instances", "missing", "unhealthy stale"},
		{"subscribers", "grpc-instances", "unhealthy", ""},
		{"subscribers", "grpc-instances", "stale", "not-removed"},
		{"subscribers", "grpc-instances", "not-removed", "stale"},
		{"configurations", "configurations", "lost", "missing stale not-removed"},
		{"configurations", "configurations", "resurrected", "not-removed"},
		{"no-empty-list", "", "empty", "empty-after-start"},
		{"no-empty-list", "", "empty-after-start", ""},
		{"compare-and-set", "", "not-linearizable", invariant.LoserServed},
		{"compare-and-set", "", invariant.LoserServed, ""},
	} {
		first := &reports.Run{Checks: []reports.CheckResult{showing(c.invariant, "kill", c.seen, c.kind)}}
		known := chaos.Baseline(first, scenario.Shipped())

		isNew := func(code string) bool { return len(newFailures(known, showing(c.invariant, "kill", code, c.kind))) > 0 }
		excused := slices.DeleteFunc(slices.Clone(codes), isNew)
		NewWithT(t).Expect(excused).To(ConsistOf(append(strings.Fields(c.milder), c.seen)), "after %s of %s", c.seen, c.invariant)
	}
}

func TestARenewalNarrowsTheFileOfAnEarlierRelease(t *testing.T) {
	g := NewWithT(t)
	for kind, name := range map[reports.RunKind]string{reports.ChaosRun: "kill", reports.UpgradeRun: "upgrade"} {
		few := wrongItems(name, "lost", 2)
		all := wrongItems(name, "lost", 60)
		old := &fixtures.Expectations{About: "Written by nacos-tck 0.6.0.", Known: []fixtures.KnownFailure{
			{Checks: []string{few.ID}, Verdict: reports.Fail, MayPass: kind == reports.ChaosRun, Reason: "It does not sync."},
		}}
		g.Expect(newFailures(old.Reports(), all)).To(HaveLen(1), "an entry without symptoms covers no loss")
		g.Expect(old.Reports()).To(HaveEach(HaveField("Renewal", ContainSubstring("--write-expectations"))))

		run := &reports.Run{Kind: kind, Checks: []reports.CheckResult{few}}
		decision.Apply(old.Reports(), run.Checks)
		renewed := written(t, run, old)

		g.Expect(newFailures(renewed.Reports(), few, all)).To(ConsistOf(HaveSuffix("60 of 60")))
		g.Expect(renewed.Reports()).To(HaveEach(And(HaveField("Renewal", ""), HaveField("Reason", "It does not sync."))))
		g.Expect(written(t, run, renewed).Known).To(Equal(renewed.Known))
	}
}

// TestAKnownLossHidesNoWorseLoss breaks all kinds of durable data at once.
func TestAKnownLossHidesNoWorseLoss(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	var adds, deletes []string
	for _, data := range durableData {
		adds = append(adds, data.adds)
		deletes = append(deletes, data.deletes)
	}
	const briefly, atLength = "25s", "100s"
	dropping := func(requests []string, length scenario.Duration) *reports.Run {
		servers := &defective{defect: defect{requests: strings.Join(requests, "|"), answer: acknowledged}}
		return servers.run(t, scenario.Scenario{Name: "reset", Steps: []scenario.Step{{Fault: cluster.Reset, Nodes: "1", Then: length}}})
	}
	expectNew := func(first, later *reports.Run, code string) {
		found := newFailures(written(t, first, &fixtures.Expectations{}).Reports(), later.Checks...)
		for _, data := range durableData {
			g.Expect(found).To(ContainElement(HavePrefix("chaos.%s.reset: %s (", data.invariant, code)))
		}
	}

	few := dropping(adds, briefly)
	expectNew(few, dropping(adds, atLength), invariant.Lost)
	if testing.Short() {
		return
	}

	both := dropping(slices.Concat(adds, deletes), briefly)
	expectNew(few, both, invariant.Resurrected)
	expectNew(dropping(deletes, briefly), both, invariant.Lost)
	g.Expect(newFailures(written(t, few, &fixtures.Expectations{}).Reports(), dropping(adds, "35s").Checks...)).To(BeEmpty())
}

func TestAStoredRunWithoutSymptomsGetsItsBroadEntriesAndAWarning(t *testing.T) {
	g := NewWithT(t)
	stored := &reports.Run{Kind: reports.ChaosRun, Checks: []reports.CheckResult{failedCheck("no-empty-list", "kill", "empty")}}
	before := &fixtures.Expectations{Known: chaos.KnownFailures(stored, scenario.Shipped(), nil)}

	known := fixtures.ExpectationsFrom(stored, before).Reports()

	g.Expect(newFailures(known, failedCheck("no-empty-list", "pause", "empty"))).To(BeEmpty())
	g.Expect(known).To(HaveEach(HaveField("Renewal", Not(BeEmpty()))))
}

func TestAStoredResultWithoutAnObstacleShowsItsOverload(t *testing.T) {
	stored := reports.CheckResult{Verdict: reports.Inconclusive, Reason: "this proves nothing, because the test machine was overloaded: 70 %"}
	NewWithT(t).Expect(invariant.IsDueToOverload(stored)).To(BeTrue())
}

func TestAScenarioThatCouldNotBeginMayPassLater(t *testing.T) {
	g := NewWithT(t)
	with := func(area string, verdict reports.Verdict, code string) reports.CheckResult {
		c := failedCheck("configurations", area, code)
		c.Verdict = verdict
		return c
	}
	fileAfter := func(before *fixtures.Expectations, checks ...reports.CheckResult) *fixtures.Expectations {
		run := &reports.Run{Checks: checks}
		run.Kind = reports.ChaosRun
		return written(t, run, before)
	}
	statusWith := func(known *fixtures.Expectations, c reports.CheckResult) reports.Status {
		checks := []reports.CheckResult{c}
		decision.Apply(known.Reports(), checks)
		return checks[0].Expectation.Status
	}

	notBegun := with("partition", reports.Untestable, "prerequisite")
	passed := with("partition", reports.Pass, "")

	byChance := fileAfter(&fixtures.Expectations{}, notBegun, with("kill", reports.Pass, ""))
	g.Expect(statusWith(byChance, notBegun)).To(Equal(reports.Expected))
	g.Expect(statusWith(byChance, passed)).To(Equal(reports.Expected))
	g.Expect(statusWith(byChance, wrongItems("partition", "lost", 2))).To(Equal(reports.Unexpected))
	g.Expect(statusWith(fileAfter(byChance, notBegun), notBegun)).To(Equal(reports.Expected))
	g.Expect(statusWith(fileAfter(byChance, passed), notBegun)).To(Equal(reports.Unexpected), "a renewal must drop the entry")

	noneHasBegun := fileAfter(&fixtures.Expectations{}, notBegun)
	g.Expect(statusWith(noneHasBegun, passed)).To(Equal(reports.Stale))
}
