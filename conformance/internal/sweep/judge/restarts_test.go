package judge

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

func TestARestartMayChangeOnlyTheHealthOfAStoredInstance(t *testing.T) {
	item := testcase.StoredItem{Case: &testcase.Case{Reads: testcase.NewLine("2.5").Parse([]string{"get-instance"})}}
	showing := func(healthy, weight string) view.Observation {
		return view.Observation{Reads: []view.Answer{{Outcome: compare.Accepted, Facts: compare.Facts{"healthy": healthy, "weight": weight}}}}
	}

	for name, test := range map[string]struct {
		after     view.Observation
		isChanged bool
	}{
		"no health check has run yet": {showing("true", "3"), false},
		"another weight":              {showing("false", "1"), true},
		"no instance":                 {view.Observation{Reads: []view.Answer{{Outcome: compare.Refused}}}, true},
	} {
		d := ChangeIn(item, StoredEvent{Before: showing("false", "3"), After: test.after})
		if (d != nil) != test.isChanged {
			t.Errorf("%s: expected a change: %t, found %+v", name, test.isChanged, d)
		}
	}
}
