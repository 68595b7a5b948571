package suites_test

import (
	"slices"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/heartbeat"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// TestDefaultRunIsShort limits how long a run without options takes.
func TestDefaultRunIsShort(t *testing.T) {
	const longest, exclusive = 43 * time.Second, 25 * time.Second
	for _, line := range fixtures.Lines() {
		lacks := func(feature string) bool { return slices.Contains(fixtures.UnsupportedFeatures(line), feature) }
		var alone time.Duration
		for _, scenario := range heartbeat.Suite().Scenarios {
			switch {
			case scenario.Group != "" || slices.ContainsFunc(scenario.Features, lacks):
			case scenario.Class == engine.Exclusive:
				alone += scenario.Duration
			case scenario.Duration > longest:
				t.Errorf("line %s: %s takes %s, expected %s at most", line, scenario.ID, scenario.Duration, longest)
			}
		}
		if alone > exclusive {
			t.Errorf("line %s: the exclusive scenarios take %s together, expected %s at most", line, alone, exclusive)
		}
	}
}
