// Package histogramlog limits logs of HdrHistogram. The reader of the library accepts lines of any length, and skips any amount of
// other text.
package histogramlog

import (
	"bufio"
	"bytes"
	"io"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const (
	// MaxSize is the limit of a file in bytes.
	MaxSize = 64 * inputfile.GiB
	// MaxOperations is the limit of operations. Each has two tags, and each tag needs a histogram in memory.
	MaxOperations = 128

	maxLine      = inputfile.MiB
	maxOtherText = inputfile.MiB
)

type reader struct {
	lines     *bufio.Reader
	line      []byte // the part that has not been returned
	otherText int
	err       error
}

// Limit returns a reader of the lines with histograms. It fails at a line that is too long, or after too many other lines.
// Those are left out, because the library would match each against several regular expressions.
func Limit(from io.Reader) io.Reader { return &reader{lines: inputfile.NewTextReader(from)} }

func (r *reader) Read(p []byte) (int, error) {
	for len(r.line) == 0 && r.err == nil {
		r.line, r.err = inputfile.ReadLine(r.lines, maxLine)
		if !bytes.Contains(r.line, []byte(",HIST")) { // the start of every encoded histogram
			r.otherText += len(r.line)
			r.line = nil
		}
		if r.otherText > maxOtherText {
			r.err = inputfile.Exceeded("histograms with at most %s of other text", inputfile.Size(maxOtherText))
		}
	}
	if len(r.line) == 0 {
		return 0, r.err
	}
	n := copy(p, r.line)
	r.line = r.line[n:]
	return n, nil
}
