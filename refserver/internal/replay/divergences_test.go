package replay

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/goccy/go-yaml"
)

// Declared are differences that a server is meant to have, and notes which of them were found.
type Declared struct {
	entries []divergence

	mu    sync.Mutex
	found map[claim]bool
}

// divergence is an entry of the file of declared differences.
type divergence struct {
	Scenario string `yaml:"scenario"`
	// Lines are versions of Nacos, or what they begin with.
	Lines []string `yaml:"lines"`
	// Differs holds, for each step, what differs there as Difference.What has it; * stands for any text, as a step for any step.
	Differs map[string][]string `yaml:"differs"`
	Why     string              `yaml:"why"`
	// Defect is an id of the catalogue, whose tests compare it with Lines.
	Defect string `yaml:"defect"`
}

// claim is one pattern of one entry for one of its lines: the smallest part that can be out of date.
type claim struct {
	entry               int
	line, step, pattern string
}

// ParseDeclared reads a file of declared differences.
func ParseDeclared(content []byte) (*Declared, error) {
	var file struct {
		Divergences []divergence `yaml:"divergences"`
		// Tolerated is for the sweep and explore, and the catalogue checks it.
		Tolerated any `yaml:"tolerated"`
		// Uncompared is only for readers.
		Uncompared []struct {
			Lines        []string
			Differs, Why string
		} `yaml:"uncompared"`
	}
	if err := yaml.NewDecoder(bytes.NewReader(content), yaml.DisallowUnknownField()).Decode(&file); err != nil {
		return nil, err
	}
	var problems []error
	for i, d := range file.Divergences {
		for _, problem := range d.problems() {
			problems = append(problems, fmt.Errorf("entry %d (%s): %s", i+1, d.Scenario, problem))
		}
	}
	return &Declared{entries: file.Divergences, found: map[claim]bool{}}, errors.Join(problems...)
}

func (d divergence) problems() []string {
	var all []string
	if d.Scenario == "" {
		all = append(all, "expected the name of a scenario")
	}
	if strings.TrimSpace(d.Why) == "" {
		all = append(all, "expected a reason under why")
	}
	if len(d.Lines) == 0 {
		all = append(all, "expected lines")
	}
	if len(d.Differs) == 0 {
		all = append(all, "expected steps under differs")
	}
	for step, patterns := range d.Differs {
		if len(patterns) == 0 || slices.Contains(patterns, "") {
			all = append(all, fmt.Sprintf("step %s: expected what differs", step))
		}
	}
	return all
}

// claims returns all claims of the file, in its order.
func (d *Declared) claims() []claim {
	var all []claim
	for i, entry := range d.entries {
		for _, line := range entry.Lines {
			for _, step := range slices.Sorted(maps.Keys(entry.Differs)) {
				for _, pattern := range entry.Differs[step] {
					all = append(all, claim{i, line, step, pattern})
				}
			}
		}
	}
	return all
}

// Undeclared returns the differences from a version of Nacos that the file does not declare.
func (d *Declared) Undeclared(version string, differences []Difference) []Difference {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(differences), func(found Difference) bool {
		declared := false
		for _, c := range d.claims() {
			if d.entries[c.entry].Scenario == found.Scenario && (c.step == "*" || c.step == found.Step) && covers([]string{c.line}, version) && matches(c.pattern, found.What) {
				d.found[c], declared = true, true
			}
		}
		return declared
	})
}

// Stale returns the declarations that should be removed: those of scenarios that were replayed without the difference, and
// those of scenarios that have no recording. Replayed reports whether a scenario was replayed for a line, and recorded
// whether it could have been.
func (d *Declared) Stale(replayed, recorded func(line, scenario string) bool) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	var stale []string
	for _, c := range d.claims() {
		switch scenario := d.entries[c.entry].Scenario; {
		case !recorded(c.line, scenario):
			stale = append(stale, fmt.Sprintf("%s: there is no recording of this scenario for line %s", scenario, c.line))
		case replayed(c.line, scenario) && !d.found[c]:
			stale = append(stale, fmt.Sprintf("%s, step %s, line %s: there is no difference %q", scenario, c.step, c.line, c.pattern))
		}
	}
	return slices.Compact(stale)
}

// matches reports whether a text fits a pattern, in which * stands for any text.
func matches(pattern, text string) bool {
	parts := strings.Split(pattern, "*")
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return regexp.MustCompile(`(?s)^` + strings.Join(parts, ".*") + `$`).MatchString(text)
}
