package sequence

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// file is a sequence as YAML.
type file struct {
	// About is for readers.
	About string `yaml:"about,omitempty"`
	Steps []Step `yaml:"steps"`
}

// Marshal returns the content of a file for Load.
func (q Sequence) Marshal(about string) []byte {
	text, _ := yamlfile.Marshal(file{About: about, Steps: q}) // texts always encode
	return text
}

// mostSteps keeps an attempt shorter than the minute after which servers remove empty services.
const mostSteps = 12

// Load reads a sequence. It accepts only values of the pools, so a file cannot name the data of other users. Its error has a line for
// each mistake.
func Load(name string) (Sequence, error) {
	text, err := inputfile.Read(name, yamlfile.MaxSize)
	if err != nil {
		return nil, fmt.Errorf("read the sequence: %w", err)
	}
	var f file
	lines, err := yamlfile.Decode(name, text, &f)
	if err != nil {
		return nil, err
	}
	if len(f.Steps) == 0 || len(f.Steps) > mostSteps {
		return nil, fmt.Errorf("%s: expected 1 to %d steps, found %d", name, mostSteps, len(f.Steps))
	}
	var mistakes []error
	for i, s := range f.Steps {
		if err := s.check(); err != nil {
			mistakes = append(mistakes, fmt.Errorf("%s: %w", lines.Of(fmt.Sprintf("steps[%d]", i)), err))
		}
	}
	if len(mistakes) > 0 {
		return nil, errors.Join(mistakes...)
	}
	return f.Steps, nil
}

func (s Step) check() error {
	op := s.Operation()
	if op == nil {
		return unexpected("an operation", slices.Collect(maps.Keys(byName())), s.Do)
	}
	if !slices.Contains(op.APIs, s.Version()) {
		var names []string
		for _, v := range op.APIs {
			names = append(names, v.Name)
		}
		return unexpected("an API of "+s.Do, names, s.API)
	}
	arguments := slices.DeleteFunc(slices.Clone(op.arguments), func(name string) bool { return !pools()[name].isIn(s.Version()) })
	for _, name := range slices.Sorted(maps.Keys(s.With)) {
		if !slices.Contains(arguments, name) {
			return unexpected("an argument of "+s.ID(), arguments, name)
		}
		values := slices.DeleteFunc(pools()[name].all(), func(value string) bool { return value == "" })
		if !slices.Contains(values, s.With[name]) {
			return unexpected("a value of "+name, values, s.With[name])
		}
	}
	return nil
}

func unexpected(kind string, valid []string, found string) error {
	slices.Sort(valid)
	return fmt.Errorf("expected %s (%s), found %.80q", kind, strings.Join(slices.Compact(valid), ", "), found)
}
