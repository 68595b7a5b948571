// Package journal keeps on disk how to undo faults.
//
// Deprecated: use target.Open of package fixtures/target, which keeps a journal, and the command "nacos-tck chaos undo".
package journal

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// Journal has the steps that a run has yet to take. Its methods are safe for concurrent use.
type Journal = teardown.Journal

// Report is what Recover did.
type Report = teardown.Report

// Step undoes something. It may be taken twice, or although the run was killed before it did that thing.
type Step = teardown.Step

// Actions take steps, by Step.Action.
type Actions = teardown.Actions

// New returns the journal of a new run. deployment is the name for RecoverOf. Steps need actions unless Command made them.
func New(deployment string, actions ...Actions) *Journal {
	return teardown.New(deployment, actions...)
}

// Recover takes the remaining steps of the user's runs that have ended. Its error lists the steps that failed.
func Recover(ctx context.Context, actions ...Actions) (Report, error) {
	return teardown.Recover(ctx, actions...)
}

// RecoverOf is Recover for the runs on one deployment.
func RecoverOf(ctx context.Context, deployment string, actions ...Actions) (Report, error) {
	return teardown.RecoverOf(ctx, deployment, actions...)
}

// Command returns a step that runs a shell command in the present directory. It keeps the environment variables that select a
// deployment, but no others, which may be secret.
func Command(description, command string) Step {
	return teardown.Command(description, command)
}
