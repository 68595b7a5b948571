// Package journal keeps what a run must undo in a file in the user's cache directory, so that a later run can undo it if this one
// is killed. A run locks its file, so a file that can be locked belongs to a run that has ended. Unlike a process id, a lock cannot
// pass to another program.
package journal

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"sync"
)

// Journal has the numbered changes of one run that are not undone yet. Its methods are safe for concurrent use.
type Journal[T any] struct {
	kind, prefix string

	mu      sync.Mutex
	file    *file // nil before the first change, and after Close
	last    int
	changes map[int]T
}

// New returns the journal of a new run. kind is the directory of its file, and prefix the start of its name.
func New[T any](kind, prefix string) *Journal[T] {
	return &Journal[T]{kind: kind, prefix: prefix, changes: map[int]T{}}
}

// Add records a change before it is made. After an error the change is only in memory.
func (j *Journal[T]) Add(change T) (number int, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.last++
	j.changes[j.last] = change
	if j.file == nil {
		j.file, err = create(j.kind, j.prefix)
	}
	if err == nil {
		err = j.file.write(entry[T]{j.last, &change})
	}
	if err != nil {
		err = fmt.Errorf("keep a journal of what must be undone (XDG_CACHE_HOME names another directory for it): %w", err)
	}
	return j.last, err
}

// Sync makes the changes survive a crash of the machine. It is too slow to call for each of thousands.
func (j *Journal[T]) Sync() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file == nil {
		return nil
	}
	return j.file.Sync()
}

// Get returns a change, false if it is undone.
func (j *Journal[T]) Get(number int) (change T, pending bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	change, pending = j.changes[number]
	return change, pending
}

// Undone records that a change is undone.
func (j *Journal[T]) Undone(number int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	delete(j.changes, number)
	if j.file != nil {
		_ = j.file.write(entry[T]{Number: number}) // at worst, a later run looks at the change again
	}
}

// Pending returns the changes that are not undone, with their numbers, newest first.
func (j *Journal[T]) Pending() iter.Seq2[int, T] {
	j.mu.Lock()
	changes := maps.Clone(j.changes)
	j.mu.Unlock()
	return func(yield func(int, T) bool) {
		for _, number := range slices.Backward(slices.Sorted(maps.Keys(changes))) {
			if !yield(number, changes[number]) {
				return
			}
		}
	}
}

// Close leaves the pending changes to a later run, and returns the path of their file, "" for none. The journal is empty afterwards.
func (j *Journal[T]) Close() (kept string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file != nil {
		if len(j.changes) > 0 {
			kept = j.file.Name()
		}
		j.file.close(kept == "")
	}
	j.file = nil
	clear(j.changes)
	return kept
}
