package client

import "testing"

func TestFormerValuesOfSwitchesCanBeSet(t *testing.T) {
	for _, test := range []struct {
		value any
		want  string
	}{{nil, "null"}, {"", "null"}, {"READ_ONLY", "READ_ONLY"}, {true, "true"}, {5000.0, "5000"}, {0.7, "0.7"}} {
		if got := settingOf(test.value); got != test.want {
			t.Errorf("%#v: expected %s, found %s", test.value, test.want, got)
		}
	}
}
