// Package inputfile reads the files that users name, with limits, so that a wrong file ends in an error and not in a lack of
// memory. docs/reference/limits.md lists the limits.
package inputfile

import (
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

// maxPipe limits input whose size is known only when it has been read.
const maxPipe = 64 * MiB

// Reader fails after its limit, with an error that names the file.
type Reader struct {
	from    io.Reader
	path    string
	regular bool
	size    int64 // of a regular file
	limit   int64
	read    int64
	sizeErr error
}

// Limit returns a reader of at most limit bytes. For a regular file that is larger, the first read fails.
func Limit(from io.Reader, path string, limit int64) *Reader {
	r := &Reader{from: from, path: path}
	r.setLimit(limit, Exceeded("at most %s", Size(limit)))
	if file, ok := from.(fs.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			r.regular = true
			r.size = info.Size()
		}
	}
	return r
}

func (r *Reader) setLimit(limit int64, err error) {
	r.limit = limit
	r.sizeErr = &fs.PathError{Op: "read", Path: r.path, Err: err}
}

func (r *Reader) Read(p []byte) (int, error) {
	if max(r.size, r.read) > r.limit {
		return 0, r.sizeErr
	}
	n, err := r.from.Read(p)
	if r.read += int64(n); r.read > r.limit {
		return 0, r.sizeErr
	}
	return n, err
}

// File is an open file with a limit.
type File struct {
	*Reader
	io.Closer
}

// Open opens a file of at most limit bytes; see [Limit]. A pipe or device is also limited to 64 MiB. Errors name the file.
func Open(path string, limit int64) (*File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return &File{limitFile(file, path, limit), file}, nil
}

func limitFile(file fs.File, path string, limit int64) *Reader {
	r := Limit(file, path, limit)
	if !r.regular && limit > maxPipe {
		r.setLimit(maxPipe, limitError("expected at most "+Size(maxPipe)+" from a pipe or device, found more: name a regular file"))
	}
	return r
}
