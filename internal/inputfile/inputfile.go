// Package inputfile reads the files that users name, with limits, so that a wrong file ends in an error and not in a lack of
// memory. docs/limits.md lists the limits.
package inputfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Units of limits.
const (
	KiB = 1 << 10
	MiB = 1 << 20
	GiB = 1 << 30
)

// ErrLimit matches the errors for input above a limit.
var ErrLimit = errors.New("the input is above a limit")

type limitError string

func (e limitError) Error() string      { return string(e) }
func (limitError) Is(target error) bool { return target == ErrLimit }

// Exceeded returns an error that matches [ErrLimit]. The arguments describe the limit, such as "at most 64 levels".
func Exceeded(format string, args ...any) error {
	return limitError("expected " + fmt.Sprintf(format, args...) + ", found more: check that it is the right file")
}

// Size formats a limit in bytes.
func Size(n int64) string {
	for i, unit := range []string{"GiB", "MiB", "KiB"} {
		if size := int64(GiB) >> (10 * i); n > 0 && n%size == 0 {
			return fmt.Sprintf("%d %s", n/size, unit)
		}
	}
	return fmt.Sprintf("%d bytes", n)
}

// Read is like [os.ReadFile] for a file of at most limit bytes. A larger file is refused unread, a pipe or device after limit
// bytes. Errors name the file.
func Read(path string, limit int64) ([]byte, error) {
	file, err := Open(path, limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return readAll(file, file.size)
}

// readAll collects blocks and joins them at the end, so that input that is refused has not been copied.
func readAll(r io.Reader, expected int64) ([]byte, error) {
	var blocks [][]byte
	block := make([]byte, 0, expected+bytes.MinRead)
	for {
		n, err := r.Read(block[len(block):cap(block)])
		block = block[:len(block)+n]
		switch {
		case errors.Is(err, io.EOF) && blocks == nil:
			return block, nil
		case errors.Is(err, io.EOF):
			return bytes.Join(append(blocks, block), nil), nil
		case err != nil:
			return nil, err
		case len(block) == cap(block):
			blocks, block = append(blocks, block), make([]byte, 0, min(2*len(block), MiB))
		}
	}
}

// File is an open file whose Read fails after the limit.
type File struct {
	file  fs.File
	path  string
	size  int64 // 0 for pipes and devices
	limit int64
	read  int64
}

// Open opens a file of at most limit bytes. Errors, also those of reading, name the file.
func Open(path string, limit int64) (*File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return limited(file, path, limit)
}

func limited(file fs.File, path string, limit int64) (*File, error) {
	f := &File{file: file, path: path, limit: limit}
	if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
		f.size = info.Size()
	}
	if f.size > limit {
		_ = file.Close()
		return nil, f.tooLarge()
	}
	return f, nil
}

func (f *File) Read(p []byte) (int, error) {
	n, err := f.file.Read(p)
	if f.read += int64(n); f.read > f.limit {
		return 0, f.tooLarge()
	}
	return n, err
}

// Close closes the file.
func (f *File) Close() error { return f.file.Close() }

func (f *File) tooLarge() error {
	return &fs.PathError{Op: "read", Path: f.path, Err: Exceeded("at most %s", Size(f.limit))}
}
