package netswitch

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"
	"time"
)

// Capture keeps the latest packets on disk as they were sent, lost ones included.
type Capture struct {
	dir         string
	segmentSize int64

	mu       sync.Mutex
	segments []segment // oldest first
	file     *os.File  // of the last segment
	buffer   *bufio.Writer
	err      error // ends the capture
}

// segment is a file of pcap records.
type segment struct {
	path string
	size int64
}

const maxSegments = 8

// The pcap format: a file header, and a record for each packet.
const (
	pcapMagic, pcapVersion, linkTypeEthernet = 0xa1b2c3d4, 2<<16 | 4, 1
	recordHeader                             = 16
)

// NewCapture returns a capture of at most limit bytes in a directory, which the caller removes after Close.
func NewCapture(dir string, limit int64) *Capture {
	return &Capture{dir: dir, segmentSize: limit / maxSegments, buffer: bufio.NewWriterSize(nil, 1<<16)}
}

func (c *Capture) add(at time.Time, f frame) {
	c.mu.Lock()
	defer c.mu.Unlock()
	size := int64(recordHeader + len(f))
	if c.err == nil && (c.file == nil || c.segments[len(c.segments)-1].size+size > c.segmentSize) {
		c.err = c.rotate()
	}
	if c.err != nil {
		return
	}
	header := appendWords(c.buffer.AvailableBuffer(), uint32(at.Unix()), uint32(at.Nanosecond()/1000), uint32(len(f)), uint32(len(f)))
	_, c.err = c.buffer.Write(append(header, f...))
	c.segments[len(c.segments)-1].size += size
}

func appendWords(b []byte, words ...uint32) []byte {
	for _, word := range words {
		b = binary.BigEndian.AppendUint32(b, word)
	}
	return b
}

func (c *Capture) rotate() (err error) {
	if c.file != nil {
		if err := errors.Join(c.buffer.Flush(), c.file.Close()); err != nil {
			return err
		}
	}
	if len(c.segments) == maxSegments {
		if err := os.Remove(c.segments[0].path); err != nil {
			return err
		}
		c.segments = c.segments[1:]
	}
	if c.file, err = os.CreateTemp(c.dir, "packets-"); err != nil {
		return err
	}
	c.buffer.Reset(c.file)
	c.segments = append(c.segments, segment{path: c.file.Name()})
	return nil
}

// WriteCapture writes the packets of a period that are still kept, in the pcap format. The switch goes on meanwhile.
func (c *Capture) WriteCapture(w io.Writer, from, to time.Time) error {
	c.mu.Lock()
	segments := slices.Clone(c.segments)
	err := errors.Join(c.err, c.buffer.Flush())
	c.mu.Unlock()
	if err != nil {
		return fmt.Errorf("capture packets: %w", err)
	}
	out := bufio.NewWriter(w)
	_, _ = out.Write(appendWords(nil, pcapMagic, pcapVersion, 0, 0, maxFrame, linkTypeEthernet)) // Flush has the error
	for _, s := range segments {
		if err := s.copyTo(out, from, to); err != nil && !errors.Is(err, os.ErrNotExist) { // rotate may remove the oldest
			return err
		}
	}
	return out.Flush()
}

func (s segment) copyTo(w io.Writer, from, to time.Time) error {
	file, err := os.Open(s.path)
	if err != nil {
		return err
	}
	defer file.Close()
	in := bufio.NewReader(io.LimitReader(file, s.size))
	for {
		header, err := in.Peek(recordHeader)
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		word := func(i int) int64 { return int64(binary.BigEndian.Uint32(header[4*i:])) }
		out := w
		if at := time.Unix(word(0), 1000*word(1)); at.Before(from) || at.After(to) {
			out = io.Discard
		}
		if _, err := io.CopyN(out, in, recordHeader+word(2)); err != nil {
			return err
		}
	}
}

// Close ends the capture.
func (c *Capture) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.err = os.ErrClosed
	if c.file != nil {
		_ = c.file.Close() // nothing reads it any more
	}
}
