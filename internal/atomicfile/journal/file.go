package journal

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"
)

// file is a locked file with one entry per line.
type file struct {
	*os.File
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

// create makes and locks a file whose name starts with prefix.
func create(kind, prefix string) (*file, error) {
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
	f := &file{lock: flock.New(locked.Name())}
	if err := errors.Join(locked.Close(), f.lock.Lock()); err != nil {
		return nil, err
	}
	f.File, err = os.OpenFile(strings.TrimSuffix(locked.Name(), lockEnding)+fileEnding, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		f.close(true)
		return nil, err
	}
	return f, nil
}

func (f *file) write(e any) error {
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	_, err = f.Write(append(line, '\n'))
	return err
}

// close unlocks the file and optionally removes it. If that fails, a later run reads it again, which is harmless.
func (f *file) close(remove bool) {
	if f.File != nil {
		_ = f.Close()
		if remove {
			_ = os.Remove(f.Name())
		}
	}
	_ = f.lock.Close()
	if remove {
		_ = os.Remove(f.lock.Path())
	}
}

// keptFor is how long unused files are kept.
const keptFor = 30 * 24 * time.Hour

// Abandoned locks and returns the journals of runs that have ended, and counts those of other runs. The caller must close them, also
// after an error.
func Abandoned[T any](kind, prefix string) (journals []*Journal[T], inUse int, err error) {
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
		switch j, err := reopen[T](path); {
		case errors.Is(err, os.ErrNotExist): // another run has finished it
		case err != nil:
			return journals, inUse, err
		case j == nil:
			inUse++
		default:
			journals = append(journals, j)
		}
	}
	return journals, inUse, nil
}

// reopen returns the journal of an earlier run, or nil if that run has not ended.
func reopen[T any](path string) (*Journal[T], error) {
	f := &file{lock: flock.New(strings.TrimSuffix(path, fileEnding) + lockEnding)}
	free, err := f.lock.TryLock()
	if err != nil || !free {
		return nil, err
	}
	j := &Journal[T]{file: f, changes: map[int]T{}}
	if f.File, err = os.OpenFile(path, os.O_RDWR|os.O_APPEND, 0); err == nil {
		err = j.load()
	}
	if err != nil {
		f.close(errors.Is(err, os.ErrNotExist))
		return nil, fmt.Errorf("read the journal %s: %w", path, err)
	}
	return j, nil
}

// longestEntry is more than any request that Nacos accepts.
const longestEntry = 16 << 20

func (j *Journal[T]) load() error {
	lines := bufio.NewScanner(j.file)
	for lines.Buffer(nil, longestEntry); lines.Scan(); {
		var e entry[T]
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			continue // the run was killed while it wrote this line, before it made the change
		}
		j.last = max(j.last, e.Number)
		if e.Change == nil {
			delete(j.changes, e.Number)
		} else {
			j.changes[e.Number] = *e.Change
		}
	}
	return lines.Err()
}
