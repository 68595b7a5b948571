// Package inputfile reads the files that users name, with limits, so that a wrong file ends in an error and not in a lack of
// memory. docs/reference/limits.md lists the limits.
package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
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

const (
	// maxPipe limits input whose size is known only when it has been read.
	maxPipe = 64 * MiB
	// maxInMemory lowers the largest limits on machines with 32 bits.
	maxInMemory = math.MaxInt - bytes.MinRead
)

// limitReader is an [io.LimitedReader] that fails after its limit, so that a part of a file cannot pass for the whole.
type limitReader struct {
	rest     io.LimitedReader // allows one byte more than the limit
	tooLarge error
}

func (r *limitReader) Read(p []byte) (int, error) {
	n, err := r.rest.Read(p)
	if r.rest.N == 0 {
		return 0, r.tooLarge
	}
	return n, err
}

// Limit returns a reader of at most limit bytes. For a regular file that is larger, the first read fails. The error names the file.
func Limit(from io.Reader, path string, limit int64) io.Reader {
	return newLimitReader(from, path, limit, Exceeded("at most %s", Size(limit)))
}

func newLimitReader(from io.Reader, path string, limit int64, cause error) *limitReader {
	r := &limitReader{io.LimitedReader{R: from, N: limit + 1}, &fs.PathError{Op: "read", Path: path, Err: cause}}
	if size, _ := regularSize(from); size > limit {
		r.rest.N = 0
	}
	return r
}

// regularSize returns the size of a regular file, and false for other readers.
func regularSize(from io.Reader) (int64, bool) {
	if file, ok := from.(fs.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			return info.Size(), true
		}
	}
	return 0, false
}

// File is an open file with a limit.
type File struct {
	io.Reader
	io.Closer
	size int64 // of a regular file within the limit, otherwise 0
}

// Open opens a file of at most limit bytes; see [Limit]. A pipe or device is also limited to 64 MiB. Errors name the file.
func Open(path string, limit int64) (*File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return limitFile(file, path, limit), nil
}

func limitFile(file fs.File, path string, limit int64) *File {
	size, isRegular := regularSize(file)
	if !isRegular && limit > maxPipe {
		cause := limitError("expected at most " + Size(maxPipe) + " from a pipe or device, found more: name a regular file")
		return &File{Reader: newLimitReader(file, path, maxPipe, cause), Closer: file}
	}
	if size > limit {
		size = 0
	}
	return &File{Limit(file, path, limit), file, size}
}

// Read is like [os.ReadFile] for a file of at most limit bytes; see [Open].
func Read(path string, limit int64) ([]byte, error) {
	file, err := Open(path, min(limit, maxInMemory))
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readAll(file, file.size)
}

// ReadFS is like [Read] for a file of a file system.
func ReadFS(from fs.FS, path string, limit int64) ([]byte, error) {
	opened, err := from.Open(path)
	if err != nil {
		return nil, err
	}
	defer opened.Close()
	file := limitFile(opened, path, limit)
	return readAll(file, file.size)
}

// readAll is like [io.ReadAll], and allocates only once for input of the expected size.
func readAll(from io.Reader, expectedSize int64) ([]byte, error) {
	content := bytes.NewBuffer(make([]byte, 0, expectedSize+bytes.MinRead))
	if _, err := content.ReadFrom(from); err != nil {
		return nil, err
	}
	return content.Bytes(), nil
}

// ReadLine is like [bufio.Reader.ReadSlice] for a line of at most limit bytes: the line has its newline, and is valid until the
// next read.
func ReadLine(from *bufio.Reader, limit int64) ([]byte, error) {
	var blocks [][]byte // joined at the end, so that a line that is refused has not been copied again
	for size := int64(0); ; {
		block, err := from.ReadSlice('\n')
		size += int64(len(block))
		switch {
		case size > limit:
			return nil, Exceeded("a line of at most %s", Size(limit))
		case errors.Is(err, bufio.ErrBufferFull):
			blocks = append(blocks, bytes.Clone(block))
		case err != nil && !errors.Is(err, io.EOF):
			return nil, err
		case blocks == nil:
			return block, err
		default:
			return bytes.Join(append(blocks, block), nil), err
		}
	}
}
