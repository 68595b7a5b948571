package merge

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const (
	maxLog       = 8 * inputfile.GiB   // of histograms or a worker; it is kept in memory
	maxOtherText = 128 * inputfile.MiB // before, between or after the results in the log of a worker
)

// Part is the result of one load generator.
type Part struct {
	Run *result.Run `json:"result"`
	// Histograms is the content of its histogram log.
	Histograms string `json:"histograms"`
}

// Read reads a part from its result and the file with its histograms.
func Read(resultFile, histograms string) (Part, error) {
	run, err := result.Read(resultFile)
	if err != nil {
		return Part{}, err
	}
	log, err := inputfile.ReadText(histograms, maxLog)
	return Part{run, string(log)}, err
}

// WriteLine writes the part as one line of JSON, for machines from which only a log comes back.
func (p Part) WriteLine(w io.Writer) error { return json.NewEncoder(w).Encode(p) }

// ReadLog reads the lines of WriteLine in a file, and ignores all others. The file can be in UTF-8, or in UTF-16 with a byte order mark.
func ReadLog(path string) (parts []Part, err error) {
	file, err := inputfile.Open(path, maxLog)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	log := inputfile.NewTextReader(file)
	for number := 1; ; number++ {
		skipped, err := skipToResult(log, path)
		switch {
		case errors.Is(err, io.EOF) && len(parts) == 0:
			return nil, fmt.Errorf("%s has no result of bench worker", path)
		case errors.Is(err, io.EOF):
			return parts, nil
		case err != nil:
			return nil, err
		}
		number += skipped
		part, err := readPart(log, fmt.Sprintf("%s:%d", path, number))
		if err != nil {
			return nil, err
		}
		parts = append(parts, part)
	}
}

// skipToResult returns the number of lines that it has skipped. A time or the name of a pod may come first in the line of a result.
func skipToResult(log *bufio.Reader, path string) (lines int, err error) {
	const start = `{"result":`
	for skipped := 0; skipped <= maxOtherText; {
		block, err := log.Peek(log.Size())
		other, _, found := bytes.Cut(block, []byte(start))
		if !found {
			if err != nil {
				return 0, err
			}
			other = other[:len(other)-len(start)] // the start may lie in two blocks
		}
		lines += bytes.Count(other, []byte("\n"))
		skipped += len(other)
		if _, err := log.Discard(len(other)); found || err != nil {
			return lines, err
		}
	}
	return 0, fmt.Errorf("%s: %w", path, inputfile.Exceeded("at most %s without a result of bench worker", inputfile.Size(maxOtherText)))
}

func readPart(log *bufio.Reader, where string) (Part, error) {
	line, err := inputfile.ReadLine(log, maxLog)
	if err != nil && !errors.Is(err, io.EOF) {
		return Part{}, fmt.Errorf("%s: cannot read the result: %w", where, err)
	}
	var raw struct {
		Result     json.RawMessage
		Histograms string
	}
	if err := json.Unmarshal(line, &raw); err != nil {
		return Part{}, fmt.Errorf("%s: the result is not complete: %w", where, err)
	}
	run, err := result.Parse(where, raw.Result)
	return Part{run, raw.Histograms}, err
}
