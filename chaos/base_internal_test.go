package chaos

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhichSymptomsOfTheOldBuildClearAFailure(t *testing.T) {
	type symptoms = []reports.Symptom
	lost := func(count int) reports.Symptom {
		return reports.Symptom{Code: invariant.Lost, Case: "added items", Count: count, Total: 60}
	}
	late := reports.Symptom{Code: stale, Case: "configurations"}
	notNotified := reports.Symptom{Code: stale, Case: "configurations", Cause: invariant.NotNotified}
	failure := func(observed symptoms) reports.CheckResult {
		return reports.CheckResult{ID: "chaos.configurations.kill", Requirement: "chaos.configurations", Verdict: reports.Fail, Symptoms: observed}
	}

	for name, c := range map[string]struct {
		onNew, onOld symptoms
		isCleared    bool
	}{
		"a few more items":             {symptoms{lost(9)}, symptoms{lost(2)}, true},
		"many more items":              {symptoms{lost(30)}, symptoms{lost(2)}, false},
		"a delay beside the same loss": {symptoms{lost(2), late}, symptoms{lost(2)}, true},
		"a delay in place of the loss": {symptoms{late}, symptoms{lost(2)}, false},
		"a loss beside the same delay": {symptoms{lost(2), late}, symptoms{late}, false},
		"without the old cause":        {symptoms{late}, symptoms{notNotified}, false},
		"with a new cause":             {symptoms{notNotified}, symptoms{late}, false},
		"another case":                 {symptoms{late}, symptoms{{Code: stale}}, false},
	} {
		onNew := failure(c.onNew)
		left := reports.Unexcused(onNew, excusesOfBase(onNew, failure(c.onOld)))

		if (len(left) == 0) != c.isCleared {
			t.Errorf("%s: expected that the failure is cleared: %t, found the new symptoms %v", name, c.isCleared, left)
		}
	}
}
