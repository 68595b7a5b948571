package replay

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"os"
)

// Recording has the answers of a server to a scenario: a line of JSON about the run, then lines for the steps.
type Recording struct {
	head  recordingHead
	lines []byte
}

type recordingHead struct {
	// Scenario comes first: parseRecordings recognizes the first line of a recording by it.
	Scenario string `json:"scenario"`
	// Version is that of the server.
	Version string `json:"label"`
	UID     string `json:"uid"`
	// Seconds is how long the run took.
	Seconds float64  `json:"seconds"`
	Keep    []string `json:"keep,omitempty"`
}

func newRecording(head recordingHead, records []any) (*Recording, error) {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	for _, record := range append([]any{head}, records...) {
		if err := encoder.Encode(record); err != nil {
			return nil, fmt.Errorf("encode the recording of %s: %w", head.Scenario, err)
		}
	}
	return &Recording{head, b.Bytes()}, nil
}

// parseRecordings reads recordings that follow each other.
func parseRecordings(content []byte) ([]*Recording, error) {
	const first = `{"scenario":`
	var all []*Recording
	for line := range bytes.Lines(content) {
		if bytes.HasPrefix(line, []byte(first)) {
			r := &Recording{}
			if err := json.Unmarshal(line, &r.head); err != nil {
				return nil, fmt.Errorf("the first line of a recording: %w", err)
			}
			all = append(all, r)
		}
		if len(all) == 0 {
			return nil, fmt.Errorf("expected %s at the beginning of the first line", first)
		}
		last := all[len(all)-1]
		last.lines = append(last.lines, line...)
	}
	return all, nil
}

func readRecordings(file string) ([]*Recording, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	unpacked, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(unpacked)
	if err != nil {
		return nil, err
	}
	return parseRecordings(content)
}

func writeRecordings(file string, all []*Recording) error {
	var b bytes.Buffer
	packed, err := gzip.NewWriterLevel(&b, gzip.BestCompression)
	if err != nil {
		return err
	}
	for _, r := range all {
		if _, err := packed.Write(r.lines); err != nil {
			return err
		}
	}
	if err := packed.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, b.Bytes(), 0o644)
}

// recorded is what Compare reads of a record.
type recorded struct {
	Step string `json:"step"`
	// These say what was sent.
	HTTP  string `json:"http"`
	GRPC  string `json:"grpc"`
	Watch string `json:"watch"`
	Beat  string `json:"beat"`
	// These are the answers.
	Response    map[string]any   `json:"response"`
	ServerCheck map[string]any   `json:"serverCheck"`
	Changes     []change         `json:"changes"`
	Seen        []map[string]any `json:"seen"`
	Ended       *ending          `json:"ended"`
	Wire        []arrival        `json:"wire"`
	From        float64          `json:"from"`
	Timed       bool             `json:"timed"`
	Tolerance   float64          `json:"tol"`
}

func (r *Recording) records() ([]recorded, error) {
	var all []recorded
	_, steps, _ := bytes.Cut(r.lines, []byte("\n"))
	decoder := json.NewDecoder(bytes.NewReader(steps))
	decoder.UseNumber()
	for decoder.More() {
		var record recorded
		if err := decoder.Decode(&record); err != nil {
			return nil, fmt.Errorf("read record %d of %s: %w", len(all)+1, r.head.Scenario, err)
		}
		all = append(all, record)
	}
	return all, nil
}
