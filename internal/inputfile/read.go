package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"iter"
	"math"
)

// Check returns an error if no valid input starts with the prefix. With a check, a limit can be high and a wrong file still cheap.
type Check func(prefix []byte) error

const firstPrefix, prefixGrowth = 128 * KiB, 4

// Prefixes returns the growing lengths at which input is checked. Together they are less than two thirds of its size.
func Prefixes(size int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for n := int64(firstPrefix); n < int64(size/2) && yield(int(n)); {
			n *= prefixGrowth
		}
	}
}

// Read is like [os.ReadFile] for a file of at most limit bytes; see [Open].
func Read(path string, limit int64) ([]byte, error) { return ReadChecked(path, limit, nil) }

// ReadChecked is like [Read], and checks the [Prefixes] of a regular file before it reads on. It returns the error of the check as
// it is; all others are of type [fs.PathError]. A file with a check must pass [CheckText] too.
func ReadChecked(path string, limit int64, check Check) ([]byte, error) {
	file, err := Open(path, min(limit, math.MaxInt-bytes.MinRead))
	if err != nil {
		return nil, err
	}
	defer file.Close()

	// The kind of a wrong file says more than its size or its syntax.
	if check != nil || file.size > file.limit {
		if err := CheckText(file.head()); err != nil {
			return nil, &fs.PathError{Op: "read", Path: path, Err: err}
		}
	}
	return file.readAll(check)
}

// head returns the start of a regular file, and leaves the position as it is.
func (r *Reader) head() []byte {
	file, canSeek := r.from.(io.ReaderAt)
	if !canSeek || !r.regular {
		return nil
	}

	head := make([]byte, headSize)
	n, _ := file.ReadAt(head, 0) // the next read fails again
	return head[:n]
}

// ReadFS is like [Read] for a file of a file system.
func ReadFS(from fs.FS, path string, limit int64) ([]byte, error) {
	file, err := from.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return limitFile(file, path, limit).readAll(nil)
}

func (r *Reader) readAll(check Check) ([]byte, error) {
	if r.size > r.limit {
		return nil, r.sizeErr
	}
	var block []byte
	for n := range Prefixes(int(r.size)) {
		if check == nil {
			break
		}
		block = append(make([]byte, 0, n), block...)
		if _, err := io.ReadFull(r, block[len(block):n]); err != nil {
			return nil, &fs.PathError{Op: "read", Path: r.path, Err: err}
		}
		block = block[:n]
		if err := check(block); err != nil {
			return nil, err
		}
	}
	var blocks [][]byte // joined at the end, so that input that is refused has not been copied
	for block = append(make([]byte, 0, r.size+bytes.MinRead), block...); ; {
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
			blocks = append(blocks, block)
			block = make([]byte, 0, min(len(block), MiB))
		}
	}
}

// ReadLine is like [bufio.Reader.ReadSlice] for a line of at most limit bytes: the line has its newline, and is valid until the
// next read. The check, which can be nil, gets the first prefixes of a long line. A line with a check must pass [CheckText] too.
func ReadLine(from *bufio.Reader, limit int64, check Check) ([]byte, error) {
	var blocks [][]byte
	for size, next := int64(0), int64(firstPrefix); ; {
		block, err := from.ReadSlice('\n')
		if check != nil && blocks == nil {
			if err := CheckText(block); err != nil {
				return nil, err
			}
		}

		size += int64(len(block))
		switch {
		case size > limit:
			return nil, Exceeded("a line of at most %s", Size(limit))
		case (err == nil || errors.Is(err, io.EOF)) && blocks == nil:
			return block, err
		case err == nil || errors.Is(err, io.EOF):
			return bytes.Join(append(blocks, block), nil), err
		case !errors.Is(err, bufio.ErrBufferFull):
			return nil, err
		}
		blocks = append(blocks, bytes.Clone(block))
		if check != nil && size >= next && next <= LongPrefix {
			if err := check(bytes.Join(blocks, nil)); err != nil {
				return nil, err
			}
			next *= prefixGrowth
		}
	}
}

// LongPrefix is the length of the prefix by which a file must have shown what it is.
const LongPrefix = 8 * MiB
