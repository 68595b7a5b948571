// Package journal keeps on disk how to undo faults.
//
// Deprecated: use target.Open of package fixtures/target, which keeps a journal, and the command "nacos-tck chaos undo".
package journal

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// The types have moved, and are the same.
type (
	Journal = teardown.Journal
	Report  = teardown.Report
	Step    = teardown.Step
	Actions = teardown.Actions
)

// New returns the journal of a new run.
func New(deployment string, actions ...Actions) *Journal {
	return teardown.New(deployment, actions...)
}

// Recover takes the remaining steps of the user's runs that have ended.
func Recover(ctx context.Context, actions ...Actions) (Report, error) {
	return teardown.Recover(ctx, actions...)
}

// RecoverOf is Recover for the runs on one deployment.
func RecoverOf(ctx context.Context, deployment string, actions ...Actions) (Report, error) {
	return teardown.RecoverOf(ctx, deployment, actions...)
}

// Command returns a step that runs a shell command in the present directory.
func Command(description, command string) Step {
	return teardown.Command(description, command)
}
