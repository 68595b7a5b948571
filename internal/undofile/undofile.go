// Package undofile keeps what a run must undo in a file in the user's cache directory. A run locks its file, so a file that can be
// locked belongs to a run that has ended. Unlike a process id, a lock cannot pass to another program.
package undofile

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"
)

// File has numbered changes of type T, one entry per line.
type File[T any] struct {
	// Left has the changes that an earlier run did not undo, by number.
	Left map[int]T

	file *os.File
	lock *flock.Flock
}

// entry records a change, or without Change that the change with this number is undone.
type entry[T any] struct {
	Number int `json:"number"`
	Change *T  `json:"change,omitempty"`
}

const fileEnding, lockEnding = ".ndjson", ".lock"

// Dir returns the directory for one kind of files.
func Dir(kind string) (string, error) {
	dir, err := os.UserCacheDir()
	return filepath.Join(dir, "nacos-tck", kind), err
}

// Create makes and locks a file whose name starts with prefix.
func Create[T any](kind, prefix string) (*File[T], error) {
	dir, err := Dir(kind)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	locked, err := os.CreateTemp(dir, prefix+"*"+lockEnding)
	if err != nil {
		return nil, err
	}
	f := &File[T]{lock: flock.New(locked.Name())}
	if err := errors.Join(locked.Close(), f.lock.Lock()); err != nil {
		return nil, err
	}
	f.file, err = os.OpenFile(strings.TrimSuffix(locked.Name(), lockEnding)+fileEnding, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		f.Close(true)
		return nil, err
	}
	return f, nil
}

// Name returns the path of the file.
func (f *File[T]) Name() string { return f.file.Name() }

// Add records a change.
func (f *File[T]) Add(number int, change T) error { return f.write(entry[T]{number, &change}) }

// Sync makes the entries survive a crash of the machine.
func (f *File[T]) Sync() error { return f.file.Sync() }

// Undone records that a change is undone. If that fails, at worst the change is undone twice.
func (f *File[T]) Undone(number int) { _ = f.write(entry[T]{Number: number}) }

func (f *File[T]) write(e entry[T]) error {
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	_, err = f.file.Write(append(line, '\n'))
	return err
}

// Close unlocks the file and optionally removes it. If that fails, a later run reads it again, which is harmless.
func (f *File[T]) Close(remove bool) {
	if f.file != nil {
		_ = f.file.Close()
		if remove {
			_ = os.Remove(f.file.Name())
		}
	}
	_ = f.lock.Close()
	if remove {
		_ = os.Remove(f.lock.Path())
	}
}

// keptFor is how long files are kept that nobody asks for.
const keptFor = 30 * 24 * time.Hour

// Abandoned locks and returns the files of runs that have ended, and counts those of other runs. The caller must close them, also
// after an error.
func Abandoned[T any](kind, prefix string) (files []*File[T], inUse int, err error) {
	dir, err := Dir(kind)
	if err != nil {
		return nil, 0, nil // without a cache directory there are no files
	}
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, 0, err
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > keptFor {
			_ = os.Remove(path)
			continue
		}
		if !strings.HasPrefix(e.Name(), prefix) || !strings.HasSuffix(e.Name(), fileEnding) {
			continue
		}
		switch f, err := reopen[T](path); {
		case errors.Is(err, os.ErrNotExist): // another run has finished it
		case err != nil:
			return files, inUse, err
		case f == nil:
			inUse++
		default:
			files = append(files, f)
		}
	}
	return files, inUse, nil
}

// reopen returns the file of an earlier run, or nil if that run has not ended.
func reopen[T any](path string) (*File[T], error) {
	f := &File[T]{Left: map[int]T{}, lock: flock.New(strings.TrimSuffix(path, fileEnding) + lockEnding)}
	if free, err := f.lock.TryLock(); err != nil || !free {
		return nil, err
	}
	content, err := os.ReadFile(path)
	if err == nil {
		f.file, err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	}
	if err != nil {
		f.Close(errors.Is(err, os.ErrNotExist))
		return nil, err
	}
	for line := range strings.Lines(string(content)) {
		var e entry[T]
		if json.Unmarshal([]byte(line), &e) != nil {
			continue // the run was killed while it wrote this line, before it made the change
		}
		if e.Change == nil {
			delete(f.Left, e.Number)
		} else {
			f.Left[e.Number] = *e.Change
		}
	}
	return f, nil
}
