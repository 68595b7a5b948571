package merge

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/nacos-tck/nacos-tck/bench/result"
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
	log, err := os.ReadFile(histograms)
	return Part{run, string(log)}, err
}

// WriteLine writes the part as one line of JSON, for machines from which only a log comes back.
func (p Part) WriteLine(w io.Writer) error { return json.NewEncoder(w).Encode(p) }

// ReadLog reads the lines of WriteLine in a file, and ignores all others.
func ReadLog(path string) (parts []Part, err error) {
	log, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	for i, line := range bytes.Split(log, []byte("\n")) {
		start := bytes.Index(line, []byte(`{"result":`)) // a time or the name of a pod may come first
		if start < 0 {
			continue
		}
		var raw struct {
			Result     json.RawMessage
			Histograms string
		}
		where := fmt.Sprintf("%s:%d", path, i+1)
		if err := json.Unmarshal(line[start:], &raw); err != nil {
			return nil, fmt.Errorf("%s: the result is not complete: %w", where, err)
		}
		run, err := result.Parse(where, raw.Result)
		if err != nil {
			return nil, err
		}
		parts = append(parts, Part{run, raw.Histograms})
	}
	if len(parts) == 0 {
		return nil, fmt.Errorf("%s has no result of bench worker", path)
	}
	return parts, nil
}
