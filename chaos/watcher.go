package chaos

import (
	"context"
	"errors"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Watcher adds what only an upgrade has to the scenario of an upgrade: the versions of the nodes, the data of the user, and the checks
// of both. Package upgrade/watch implements it. It builds on this package, so the caller passes it in.
type Watcher interface {
	// Record takes the scenario through the steps of the upgrade, and records the state before it and after each step.
	// The recorder keeps its events.
	Record(ctx context.Context, scenario UpgradeScenario, upgrade Upgrade, rec *engine.Recorder) error
	// Checks returns the checks that only an upgrade has.
	Checks() []UpgradeCheck
	// AddResult adds the summary of an upgrade to the run, and marks the history as an upgrade. It ignores other scenarios.
	AddResult(run *reports.Run, h *history.History, events []reports.Event)
}

var errNoWatcher = errors.New("expected a Watcher for the scenario of an upgrade, found none")

// UpgradeCheck is a check of what a Watcher has recorded.
type UpgradeCheck struct {
	Name, Description string
	// Violation is the headline of a failure.
	Violation string
	// Evaluate fails if the events cannot be decoded.
	Evaluate func(*history.History, []reports.Event) (invariant.Result, error)
}

// UpgradeScenario is the running scenario whose faults are the steps of the upgrade.
type UpgradeScenario interface {
	// WithWorkload calls run while the clients run, and removes their data afterwards.
	WithWorkload(ctx context.Context, leaves1x bool, run func(*workload.Workload) error) error
	// ReplaceNodes takes all nodes through the step with this index, and reports whether all have come back.
	ReplaceNodes(ctx context.Context, index int) (allCameBack bool, err error)
	// RestartNodes restarts one node after the other, and then all together if that is asked for. It reports whether all have come back.
	RestartNodes(ctx context.Context, thenTogether bool) (allCameBack bool, err error)
	// RecoveringSince returns when the nodes have come back for the last time.
	RecoveringSince() time.Time
	// ObservationTime returns for how long the clients must run from now on, until the cluster must have recovered.
	ObservationTime() time.Duration
	// FailsRun reports whether the result of a check or an invariant is a failure that the user has selected and does not expect.
	FailsRun(name string, result invariant.Result) bool
	// ShowProgress prints a line for the user.
	ShowProgress(text string)
}

// Upgrade describes an upgrade to its Watcher.
type Upgrade struct {
	Nodes []*fixtures.Target
	// Steps has an entry for each step, which is empty if nothing is known about that step.
	Steps []cluster.UpgradeStep
	// IsRehearsal is false if the user upgrades. The run then only watches. In a rehearsal, it does what the runbook says.
	IsRehearsal bool
	// Restarts is true if each step ends with restarts of the nodes.
	Restarts bool
	// Limits are the time limits of the invariants.
	Limits invariant.Limits
	// BeginsIn1x is true if a node was detected as Nacos 1.x.
	BeginsIn1x bool
	// RunChecks runs the selected conformance checks at a node. It is nil for an upgrade without conformance checks.
	RunChecks func(ctx context.Context, node int, selection engine.Options) ([]reports.CheckResult, error)
	// Command is the command line of the run, for the commands that it prints.
	Command string

	// Options explains the other fields.
	To                                     string
	ReadOnly, PersistentWrites, Disposable bool
	Unsupported                            []string
	Wait                                   time.Duration
}
