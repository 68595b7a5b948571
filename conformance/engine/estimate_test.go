package engine

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAnEstimateFollowsScenariosThatTakeLongerThanPlanned(t *testing.T) {
	const planned = 10 * time.Second
	plan := &Plan[any]{phases: [][]Scenario[any]{{{ID: "a", Duration: planned}}, {{ID: "b", Duration: planned}}}}

	for name, c := range map[string]struct {
		now    time.Duration
		states map[string]scenarioState
		left   time.Duration
	}{
		"on time": {planned, map[string]scenarioState{"a": {ended: planned, hasEnded: true}}, planned},
		"early":   {time.Second, map[string]scenarioState{"a": {ended: time.Second, hasEnded: true}}, planned},
		"late":    {3 * planned, map[string]scenarioState{"a": {ended: 3 * planned, hasEnded: true}}, 3 * planned},
		"overdue": {3 * planned, map[string]scenarioState{"a": {}}, 4 * planned},
	} {
		e := estimator[any]{Plan: plan, now: c.now, states: c.states}
		NewWithT(t).Expect(e.leftOf(plan.phases[0])+e.leftOf(plan.phases[1])).To(Equal(c.left), name)
	}
}
