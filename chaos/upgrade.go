package chaos

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// upgradeScenario is the name of scenario.Upgrade.
const upgradeScenario = "upgrade"

func isUpgrade(s scenario.Scenario) bool {
	return s.Name == upgradeScenario && scenario.Has(s.Steps, cluster.Upgrade)
}

// Rehearsal returns the scenario in which a cluster takes a number of steps, one node after the other.
func Rehearsal(steps int) scenario.Scenario {
	s := scenario.Upgrade(true)
	s.Steps = slices.Repeat(s.Steps, steps)
	return s
}

// runUpgrade lets the watcher record the scenario.
func (r *runner) runUpgrade(ctx context.Context) error {
	isRehearsal := r.Upgrade == nil
	upgrade := Upgrade{
		Nodes: r.Cluster.Nodes(), Steps: make([]cluster.UpgradeStep, len(r.scenario.Steps)),
		IsRehearsal: isRehearsal, BeginsIn1x: r.leaves1x(), Restarts: isRehearsal && r.restartKind() != "",
		Limits: limitsOf(upgradeScenario, r.line()), Command: r.Header.Command,
		To: r.To, ReadOnly: r.ReadOnly, PersistentWrites: r.PersistentWrites, Disposable: r.Disposable,
		Unsupported: r.Unsupported, Wait: r.Wait,
	}
	copy(upgrade.Steps, r.Path)
	if r.Conformance != nil && !r.ReadOnly {
		upgrade.RunChecks = r.runChecks
	}

	return r.Watcher.Record(ctx, r, upgrade, r.rec)
}

// ReplaceNodes implements UpgradeScenario.
func (r *runner) ReplaceNodes(ctx context.Context, index int) (allCameBack bool, err error) {
	err = r.steps(ctx, r.scenario.Steps[index:index+1])
	return !r.lost, err
}

// RecoveringSince implements UpgradeScenario.
func (r *runner) RecoveringSince() time.Time { return r.resumed }

// FailsRun implements UpgradeScenario.
func (r *runner) FailsRun(name string, result invariant.Result) bool {
	id := "chaos." + name + "." + upgradeScenario
	isSelected := slices.ContainsFunc(r.gate.checks, func(c reports.PlannedCheck) bool { return c.ID == id && c.NotRun == "" })
	if !isSelected || result.Verdict != reports.Fail {
		return false
	}

	var check reports.CheckResult
	check.ID = id
	check.Verdict = result.Verdict
	check.Code = result.Code
	check.Symptoms = result.Observed()
	checks := []reports.CheckResult{check}
	decision.Apply(r.gate.expectations, checks)
	return checks[0].Expectation.Status == reports.Unexpected
}

// gate has what decides whether a failure changes the exit code.
type gate struct {
	checks       []reports.PlannedCheck
	expectations []reports.Expectation
}
