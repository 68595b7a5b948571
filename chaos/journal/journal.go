// Package journal writes to disk how to undo a fault or remove a resource, before the fault acts or the resource is made. If the
// run is killed, Recover takes these steps.
package journal

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/undofile"
)

// Journal has the steps that a run has yet to take. Its methods are safe for concurrent use.
type Journal struct {
	deployment string
	actions    Actions

	mu    sync.Mutex
	file  *undofile.File[Step] // nil before the first step
	last  int
	steps map[int]Step // by number
}

// New returns the journal of a new run. deployment is the name for RecoverOf. Steps need actions unless this package made them.
func New(deployment string, actions ...Actions) *Journal {
	j := &Journal{deployment: deployment, actions: builtIn(), steps: map[int]Step{}}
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
	j.mu.Lock()
	defer j.mu.Unlock()
	j.last++
	number := j.last
	if j.file == nil {
		j.file, err = undofile.Create[Step](fileKind, filePrefix(j.deployment))
	}
	if err == nil {
		err = errors.Join(j.file.Add(number, s), j.file.Sync())
	}
	if err != nil {
		return nil, fmt.Errorf("keep a journal of what must be undone (XDG_CACHE_HOME names another directory for it): %w", err)
	}
	j.steps[number] = s
	return func(ctx context.Context) error { return j.take(ctx, number) }, nil
}

func (j *Journal) take(ctx context.Context, number int) error {
	j.mu.Lock()
	s, open := j.steps[number]
	j.mu.Unlock()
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
	j.mu.Lock()
	defer j.mu.Unlock()
	delete(j.steps, number)
	if j.file != nil {
		j.file.Undone(number)
	}
	return nil
}

// Close takes the remaining steps, newest first. Those that fail stay on disk for Recover.
func (j *Journal) Close() error {
	_, err := j.finish(context.Background())
	return err
}

func (j *Journal) finish(ctx context.Context) (done []string, err error) {
	j.mu.Lock()
	steps := maps.Clone(j.steps)
	j.mu.Unlock()
	for _, number := range slices.Backward(slices.Sorted(maps.Keys(steps))) {
		if failure := j.take(ctx, number); failure != nil {
			err = errors.Join(err, failure)
		} else {
			done = append(done, steps[number].Description)
		}
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file == nil {
		return done, err
	}
	if err != nil {
		err = fmt.Errorf("%w; try again with nacos-tck chaos undo, or do it by hand and delete %s", err, j.file.Name())
	}
	j.file.Close(len(j.steps) == 0)
	j.file = nil
	clear(j.steps)
	return done, err
}
