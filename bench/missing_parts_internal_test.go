package bench

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

func TestARefusalHoldsOnlyForRequestsOfItsSizeAndAPI(t *testing.T) {
	missing := missingPart{foundIn: &scenario.Scenario{}}
	missing.foundIn.ConfigLength = 100_000
	missing.foundIn.MetadataLength = 100

	for name, c := range map[string]struct {
		change func(*scenario.Scenario)
		holds  bool
	}{
		"the same":         {func(*scenario.Scenario) {}, true},
		"larger":           {func(s *scenario.Scenario) { s.ConfigLength++ }, true},
		"the default size": {func(s *scenario.Scenario) { s.ConfigLength = 0 }, false},
		"less metadata":    {func(s *scenario.Scenario) { s.MetadataLength-- }, false},
		"another API":      {func(s *scenario.Scenario) { s.API = "v2" }, false},
	} {
		later := *missing.foundIn
		c.change(&later)

		if missing.holdsFor(&later) != c.holds {
			t.Errorf("%s: expected %t", name, c.holds)
		}
	}
}
