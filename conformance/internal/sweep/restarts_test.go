package sweep

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
)

func TestARestartMayChangeOnlyTheHealthOfAStoredInstance(t *testing.T) {
	item := storedItem{testCase: &testCase{reads: fullSweep("2.5").parse([]string{"get-instance"})}}
	showing := func(healthy, weight string) observation {
		return observation{Reads: []view{{Outcome: accepted, Facts: compare.Facts{"healthy": healthy, "weight": weight}}}}
	}

	for name, test := range map[string]struct {
		after     observation
		isChanged bool
	}{
		"no health check has run yet": {showing("true", "3"), false},
		"another weight":              {showing("false", "1"), true},
		"no instance":                 {observation{Reads: []view{{Outcome: refused}}}, true},
	} {
		d := item.changeIn(storedEvent{Before: showing("false", "3"), After: test.after})
		if (d != nil) != test.isChanged {
			t.Errorf("%s: expected a change: %t, found %+v", name, test.isChanged, d)
		}
	}
}
