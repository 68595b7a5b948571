package suites

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Over returns a scenario for each version of the API. Unlike Scenario.APIs, it tells the scenario when the version is gRPC.
func Over(versions []*api.Version, of func(*api.Version) Scenario) (all []Scenario) {
	for _, version := range versions {
		s := of(version)
		s.ID = s.ID + "." + version.Name
		s.APIs = []*api.Version{version}
		all = append(all, s)
	}
	return all
}

// LabelHistory is the label of checks whose scenarios write configurations, because Nacos cannot delete their history.
const LabelHistory = "leaves:history"

// WritingConfigs marks the scenarios whose ids begin with one of the prefixes. Their checks get LabelHistory, and they may take
// longer than planned; see client.Session.ConfigPatience.
func WritingConfigs(suite engine.Suite[*fixtures.Target], prefixes ...string) engine.Suite[*fixtures.Target] {
	writes := func(scenario string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(scenario, prefix) })
	}
	for i := range suite.Scenarios {
		if s := &suite.Scenarios[i]; writes(s.ID) {
			s.Waiting = 3 * time.Minute
			s.Writes = append(slices.Clip(s.Writes), string(harm.ManyConfigs)) // the rehearsal misses payloads that are sent as text
		}
	}
	for i := range suite.Checks {
		if c := &suite.Checks[i]; writes(c.Scenarios[0]) {
			c.Labels = append(c.Labels, LabelHistory)
		}
	}
	return suite
}

// CodeSwitchedOff is the reason code of checks that do not apply because of the settings of the server, as after
// client.Session.Assume.
const CodeSwitchedOff = "setting"
