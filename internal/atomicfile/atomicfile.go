// Package atomicfile replaces files atomically: readers see either the old or the new content.
package atomicfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// WriteFile is an atomic os.WriteFile.
func WriteFile(path string, content []byte, mode fs.FileMode) error {
	return Write(path, mode, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// Write creates or replaces a file with what render writes. After an error the old file is unchanged.
func Write(path string, mode fs.FileMode, render func(io.Writer) error) (err error) {
	draft, err := create(path)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.Remove(draft.Name()))
		}
	}()
	if err := errors.Join(render(draft), draft.Chmod(mode), draft.Sync(), draft.Close()); err != nil {
		return err
	}
	return os.Rename(draft.Name(), target(path))
}

// Check returns an error if Write would fail. It leaves the file unchanged.
func Check(path string) error {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		what := "special file"
		if info.IsDir() {
			what = "directory"
		}
		return fmt.Errorf("%s is a %s", path, what)
	}
	draft, err := create(path)
	if err != nil {
		return err
	}
	return errors.Join(draft.Close(), os.Remove(draft.Name()))
}

// create opens a temporary file in the directory of path, because files can be renamed only within a file system.
func create(path string) (*os.File, error) {
	path = target(path)
	draft, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		return nil, &fs.PathError{Op: "write", Path: path, Err: cause.Err} // without the name of the temporary file
	}
	return draft, err
}

// target follows a symbolic link, so that Write replaces the file and not the link.
func target(path string) string {
	if file, err := filepath.EvalSymlinks(path); err == nil {
		return file
	}
	return path
}

// IsSame reports whether two paths lead to one existing file, so that a write to one replaces the other.
func IsSame(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}
