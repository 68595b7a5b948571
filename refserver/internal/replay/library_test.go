package replay

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Library is a directory with scenarios/AREA/FILE.yaml and recordings/VERSION.ndjson.gz.
type Library struct {
	directory string
	scenarios []*Scenario
	// recordings are by version of Nacos and name of the scenario.
	recordings map[string]map[string]*Recording
}

// Open reads a library and checks that each recording has a scenario.
func Open(directory string) (*Library, error) {
	l := &Library{directory: directory, recordings: map[string]map[string]*Recording{}}
	return l, errors.Join(l.readScenarios(), l.readRecordings())
}

func (l *Library) readScenarios() error {
	files, err := filepath.Glob(filepath.Join(l.directory, "scenarios", "*", "*.yaml"))
	if err != nil {
		return err
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		all, err := ParseScenarios(content)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		for _, s := range all {
			if l.scenario(s.Name) != nil {
				return fmt.Errorf("%s: there is another scenario with the name %s", file, s.Name)
			}
			s.Area = filepath.Base(filepath.Dir(file))
			l.scenarios = append(l.scenarios, s)
		}
	}
	return nil
}

func (l *Library) scenario(name string) *Scenario {
	i := slices.IndexFunc(l.scenarios, func(s *Scenario) bool { return s.Name == name })
	if i < 0 {
		return nil
	}
	return l.scenarios[i]
}

func (l *Library) readRecordings() error {
	files, err := filepath.Glob(l.recordingsOf("*"))
	if err != nil {
		return err
	}
	for _, file := range files {
		all, err := readRecordings(file)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		version := strings.TrimSuffix(filepath.Base(file), recordingsSuffix)
		l.recordings[version] = map[string]*Recording{}
		for _, r := range all {
			if l.scenario(r.head.Scenario) == nil {
				return fmt.Errorf("%s: there is no scenario %s", file, r.head.Scenario)
			}
			l.recordings[version][r.head.Scenario] = r
		}
	}
	return nil
}

const recordingsSuffix = ".ndjson.gz"

// recordingsOf is the file with the recordings of a version.
func (l *Library) recordingsOf(version string) string {
	return filepath.Join(l.directory, "recordings", version+recordingsSuffix)
}

// Versions returns the versions of Nacos that have recordings, oldest first.
func (l *Library) Versions() []string {
	return release.Versions(func(r release.Release) bool { return l.recordings[r.Version] != nil })
}

// Recording returns what a version of Nacos did, nil when it was not recorded.
func (l *Library) Recording(version, scenario string) *Recording {
	return l.recordings[version][scenario]
}

// Save adds recordings of a version to the library. Earlier ones of the same scenarios are replaced.
func (l *Library) Save(version string, recordings []*Recording) error {
	all := l.recordings[version]
	if all == nil {
		all = map[string]*Recording{}
		l.recordings[version] = all
	}
	for _, r := range recordings {
		all[r.head.Scenario] = r
	}
	var sorted []*Recording
	for _, name := range slices.Sorted(maps.Keys(all)) {
		sorted = append(sorted, all[name])
	}
	return writeRecordings(l.recordingsOf(version), sorted)
}

// Selection chooses scenarios.
type Selection struct {
	// Areas are directories of scenarios; none stands for all.
	Areas []string
	// Only is a pattern of path.Match that the name of a scenario must match; empty for any.
	Only string
}

// Check returns an error when the selection cannot select anything.
func (l *Library) Check(s Selection) error {
	if _, err := path.Match(s.Only, ""); err != nil {
		return fmt.Errorf("scenarios %q: expected a pattern such as v1-*: %w", s.Only, err)
	}
	var known []string
	for _, scenario := range l.scenarios {
		known = append(known, scenario.Area)
	}
	known = slices.Compact(known)
	for _, area := range s.Areas {
		if !slices.Contains(known, area) {
			return fmt.Errorf("area %q: expected one of %s", area, strings.Join(known, ", "))
		}
	}
	return nil
}

func (s Selection) selects(scenario *Scenario) bool {
	matches, _ := path.Match(cmp.Or(s.Only, "*"), scenario.Name) // Check finds bad patterns
	return matches && (len(s.Areas) == 0 || slices.Contains(s.Areas, scenario.Area))
}

// For returns the scenarios for a version of Nacos.
func (l *Library) For(version string, selection Selection) []*Scenario {
	return slices.DeleteFunc(slices.Clone(l.scenarios), func(s *Scenario) bool { return !selection.selects(s) || !s.AppliesTo(version) })
}

// Recorded returns the scenarios that were recorded for a version of Nacos.
func (l *Library) Recorded(version string, selection Selection) []*Scenario {
	return slices.DeleteFunc(l.For(version, selection), func(s *Scenario) bool { return l.Recording(version, s.Name) == nil })
}
