package archive

import (
	"context"
	"io"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

var errTooLarge = inputfile.Exceeded("an archive of at most %s, also when extracted", inputfile.Size(maxSize))

// budget adds up entries before they are written.
type budget struct{ entries, size uint64 }

func (b *budget) add(size uint64) error {
	if b.entries++; b.entries > maxEntries {
		return inputfile.Exceeded("at most %d entries", maxEntries)
	}
	if size > maxSize-b.size {
		return errTooLarge
	}
	b.size += size
	return nil
}

// stream fails after maxSize bytes, or when the context ends.
type stream struct {
	ctx  context.Context
	from io.Reader
	read int64
}

func (s *stream) Read(p []byte) (int, error) {
	if err := s.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := s.from.Read(p)
	if s.read += int64(n); s.read > maxSize {
		return 0, errTooLarge
	}
	return n, err
}

// indexReader limits the list of entries, which package zip loads before they can be counted.
type indexReader struct {
	from io.ReaderAt
	read int64
	done bool
}

func (r *indexReader) ReadAt(p []byte, offset int64) (int, error) {
	if r.read += int64(len(p)); !r.done && r.read > maxZipIndex {
		return 0, inputfile.Exceeded("a list of entries of at most %s", inputfile.Size(maxZipIndex))
	}
	return r.from.ReadAt(p, offset)
}
