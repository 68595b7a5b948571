// Package teardown writes to disk how to undo a fault or remove a resource, before the fault acts or the resource is made. If the
// run is killed, Recover takes these steps.
package teardown

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile/journal"
)

// Journal has the steps that a run has yet to take. Its methods are safe for concurrent use.
type Journal struct {
	actions Actions
	steps   *journal.Journal[Step]
}

// New returns the journal of a new run. deployment is the name for RecoverOf. Steps need actions unless this package made them.
func New(deployment string, actions ...Actions) *Journal {
	j := &Journal{actions: builtIn(), steps: journal.New[Step](fileKind, filePrefix(deployment))}
	for _, a := range actions {
		maps.Copy(j.actions, a)
	}
	return j
}

const fileKind = "chaos"

func filePrefix(deployment string) string {
	return fmt.Sprintf("%.8x@", sha256.Sum256([]byte(deployment)))
}

// Add writes a step to disk and returns a function that takes it, unless it has succeeded before. After an error the caller must not
// do what the step would undo.
func (j *Journal) Add(s Step) (take func(context.Context) error, err error) {
	number, err := j.steps.Add(s)
	if err := errors.Join(err, j.steps.Sync()); err != nil {
		j.steps.Undone(number)
		return nil, err
	}
	return func(ctx context.Context) error { return j.take(ctx, number) }, nil
}

func (j *Journal) take(ctx context.Context, number int) error {
	s, open := j.steps.Get(number)
	if !open {
		return nil
	}
	action, known := j.actions[s.Action]
	if !known {
		return fmt.Errorf("%s: this version of nacos-tck does not know the action %q", s.Description, s.Action)
	}
	if err := action(ctx, s); err != nil {
		return fmt.Errorf("%s: %w", s.Description, err)
	}
	j.steps.Undone(number)
	return nil
}

// Close takes the remaining steps, newest first. Those that fail stay on disk for Recover.
func (j *Journal) Close() error {
	_, err := j.finish(context.Background())
	return err
}

func (j *Journal) finish(ctx context.Context) (done []string, err error) {
	for number, s := range j.steps.Pending() {
		if failure := j.take(ctx, number); failure != nil {
			err = errors.Join(err, failure)
		} else {
			done = append(done, s.Description)
		}
	}
	if kept := j.steps.Close(); err != nil {
		err = fmt.Errorf("%w; try again with nacos-tck chaos undo, or do it by hand and delete %s", err, kept)
	}
	return done, err
}
