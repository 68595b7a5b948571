package reports

import "testing"

func TestCheckThatNoLongerAppliesIsAChangeUnlessARequestWasLate(t *testing.T) {
	for code, expected := range map[string]int{"setting": 1, NoRequest: 0} {
		var c CheckResult
		c.Verdict = Inapplicable
		c.Code = code
		if found := c.differenceOfVerdict(Pass, nil); len(found) != expected {
			t.Errorf("%s: expected %d differences, found %v", code, expected, found)
		}
	}
}
