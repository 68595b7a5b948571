package result

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
)

// Write writes the result as JSON.
func (r *Run) Write(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(r)
}

// Read reads a file that Write has written.
func Read(path string) (*Run, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return Parse(path, b)
}

// Parse reads a result in JSON. The path is part of its errors.
func Parse(path string, b []byte) (*Run, error) {
	r := &Run{}
	if err := json.Unmarshal(b, r); err != nil || r.Schema == 0 {
		return nil, fmt.Errorf("%s: expected the result of a load test, found something else", path)
	}
	if r.Schema > Schema {
		return nil, fmt.Errorf("%s: expected format %d or older, found %d: use the version of nacos-tck that wrote it, or a newer one", path, Schema, r.Schema)
	}
	if v := r.Verdict.Value; v != "" && !slices.Contains(Values(), v) {
		return nil, fmt.Errorf("%s: expected a verdict such as valid, found %q", path, v)
	}
	return r, nil
}
