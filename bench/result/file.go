package result

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Write writes the result as JSON.
func (r *Run) Write(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(r)
}

// maxSize is enough for a test of several weeks.
const maxSize = 4 * inputfile.GiB

// Read reads a file that Write has written.
func Read(path string) (*Run, error) {
	b, err := inputfile.ReadText(path, maxSize)
	if err != nil {
		return nil, err
	}
	return Parse(path, b)
}

func notAResult(path string, cause error) error {
	return fmt.Errorf("%s: expected the result of a load test, found something else: %w", path, cause)
}

// Parse reads a result in JSON. The path is part of its errors.
func Parse(path string, b []byte) (*Run, error) {
	r := &Run{}
	if err := inputfile.DecodeJSON(b, r); err != nil {
		return nil, notAResult(path, err)
	}
	if r.Schema == 0 {
		return nil, notAResult(path, errors.New(`it has no key "schema"`))
	}
	if r.Schema > Schema {
		return nil, fmt.Errorf("%s: expected format %d or older, found %d: use the version of nacos-tck that wrote it, or a newer one",
			path, Schema, r.Schema)
	}
	if v := r.Verdict.Value; v != "" && !slices.Contains(Values(), v) {
		return nil, fmt.Errorf("%s: expected a verdict such as valid, found %q", path, v)
	}
	return r, nil
}
