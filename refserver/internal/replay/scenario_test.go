package replay

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

// Scenario is what is sent to a server, step by step.
type Scenario struct {
	// Name is unique among all areas.
	Name string `yaml:"name"`
	// Area is the folder of the scenario.
	Area string `yaml:"-"`
	// About says what the scenario shows.
	About string `yaml:"about"`
	// Versions are those of Nacos that the scenario is for, or what they begin with: 2 stands for 2.0.4 and 2.5.1.
	Versions []string `yaml:"versions"`
	// Profile names the settings of the server that the scenario needs; see Plain. Empty stands for plain.
	Profile string `yaml:"profile"`
	// Exclusive scenarios change the whole server and run after all others, one at a time.
	Exclusive bool `yaml:"exclusive"`
	// Successors sends the requests of v1 to their successors in v3 (successor_test.go), for versions that lack v1.
	Successors bool `yaml:"successors"`
	// Keep are keys of answers that Compare compares here although they differ between most runs.
	Keep []string `yaml:"keep"`
	// Variables are set before the first step.
	Variables object `yaml:"variables"`
	Steps     []step `yaml:"steps"`
}

// AppliesTo reports whether the scenario is for a version of Nacos.
func (s *Scenario) AppliesTo(version string) bool { return covers(s.Versions, version) }

// covers reports whether a version is one of list, or begins with one. An empty list covers all.
func covers(list []string, version string) bool {
	return len(list) == 0 || slices.ContainsFunc(list, func(v string) bool { return v == version || strings.HasPrefix(version, v+".") })
}

// ParseScenarios reads the YAML documents of a file. Keys that no step has are errors, as are jq programs that do not compile.
func ParseScenarios(content []byte) ([]*Scenario, error) {
	var all []*Scenario
	for decoder := yaml.NewDecoder(bytes.NewReader(content), yaml.DisallowUnknownField(), yaml.AllowDuplicateMapKey(), yaml.UseOrderedMap()); ; {
		s := new(Scenario)
		err := decoder.Decode(s)
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		if s.Name == "" || len(s.Steps) == 0 {
			return nil, fmt.Errorf("scenario %q: expected a name and steps", s.Name)
		}
		all = append(all, s)
	}
}

// step is one entry of Scenario.Steps.
type step struct{ action }

// action is what a step does. It adds records under an id that begins with the given one.
type action interface {
	common() *StepHead
	run(r *runner, id string) error
}

// StepHead is what all steps have.
type StepHead struct {
	// ID names the step in recordings; it is its position, from 0, when the scenario gives none.
	ID string `yaml:"id"`
	// Versions restrict the step as Scenario.Versions do.
	Versions []string `yaml:"versions"`
}

func (h *StepHead) common() *StepHead { return h }

// kinds are the steps, by the key that only they have, or that they have beside one that is further down.
var kinds = []struct {
	key  string
	make func() action
}{
	{"wait", func() action { return new(waitStep) }},
	{"at", func() action { return new(atStep) }},
	{"together", func() action { return new(togetherStep) }},
	{"http", func() action { return new(httpStep) }},
	{"watch", func() action { return new(watchStep) }},
	{"beat", func() action { return new(beatStep) }},
	{"grpc", func() action { return new(callStep) }},
	{"conn", func() action { return new(connectStep) }},
	{"stream", func() action { return new(streamStep) }},
	{"pushes", func() action { return new(pushesStep) }},
	{"ackmode", func() action { return new(ackStep) }},
	{"end", func() action { return new(endStep) }},
	{"close", func() action { return new(closeStep) }},
	{"freeze", func() action { return new(freezeStep) }},
	{"thaw", func() action { return new(thawStep) }},
	{"wire", func() action { return new(wireStep) }},
	{"udp", func() action { return new(udpStep) }},
	{"udprecv", func() action { return new(udpReceiveStep) }},
	{"serve", func() action { return new(serveStep) }},
	{"unserve", func() action { return new(unserveStep) }},
	{"served", func() action { return new(servedStep) }},
}

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (s *step) UnmarshalYAML(decode func(any) error) error {
	var keys object
	if err := decode(&keys); err != nil {
		return err
	}
	for _, kind := range kinds {
		if slices.ContainsFunc(keys, func(m member) bool { return m.key == kind.key }) {
			s.action = kind.make()
			return decode(s.action)
		}
	}
	return fmt.Errorf("expected a step that the package knows, found %s", jsonText(keys))
}
