package chaos

import (
	"cmp"
	"context"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Length returns how long a scenario takes, without the starts of nodes.
func (o Options) Length(s scenario.Scenario) time.Duration {
	_, length, _ := scenario.Plan(s.Steps, o.size()) // CanRun reports the error
	if len(s.Steps) > 0 {
		last := s.Steps[len(s.Steps)-1]
		length += max(invariant.Backoff(last.Fault, last.For.Value())-last.Then.Value(), 0)
	}
	return baseline + length + invariant.LimitsOf(o.line()).Observation()
}

// suite returns a scenario as an area of its own, with a check for each invariant.
func (o Options) suite(s scenario.Scenario) engine.Suite[cluster.Cluster] {
	const forNodesAndPeople = 30 * 24 * time.Hour // each step has its own time limit, except for an upgrade
	recorded := engine.Scenario[cluster.Cluster]{
		ID: timelineOf(s.Name), Description: s.Description, Class: engine.Shared, Duration: o.Length(s), Waiting: forNodesAndPeople,
		Run: func(ctx context.Context, c cluster.Cluster, rec *engine.Recorder) error {
			r := runner{Options: o, scenario: s, rec: rec}
			r.Cluster, r.Wait, r.Period = c, cmp.Or(o.Wait, DefaultWait), cmp.Or(o.Period, DefaultPeriod)
			return r.run(ctx)
		},
	}
	if s.Optional {
		recorded.Group = engine.Optional
	}
	obstacle := ""
	if err := o.CanRunScenario(s); err != nil {
		obstacle = err.Error()
	}
	return engine.Suite[cluster.Cluster]{Area: s.Name, Scenarios: []engine.Scenario[cluster.Cluster]{recorded}, Checks: checksOf(s.Name, o.line(), obstacle)}
}

func timelineOf(scenario string) string { return scenario + ".history" }

// checksOf returns the checks of a scenario. With an obstacle, they do not apply.
func checksOf(scenario, line, obstacle string) (checks []engine.Check) {
	limits := invariant.LimitsOf(line)
	for _, i := range invariant.All() {
		requirement := "chaos." + i.Name
		checks = append(checks, engine.Check{
			ID: requirement + "." + scenario, Requirement: requirement, Scenarios: []string{timelineOf(scenario)}, WithFaults: true,
			Rule: engine.Rule{
				Description: i.Description, Level: i.Level, Tier: i.Tier, Applies: obstacle == "", NotApplicableReason: obstacle,
				Expected: i.Expected(limits), Sources: []reports.Source{{Text: "clusters of three nodes of Nacos 1.4.8, 2.5.1 and 3.0.3, measured"}},
			},
			Verify: func(_ gomega.Gomega, recording engine.History) {
				result := i.Check(decodeOnce(recording), limits)
				for _, e := range result.Evidence {
					recording.AddEvidence(*e)
				}
				recording.Decide(result.Verdict, result.Code, result.Reason)
			},
		})
	}
	return checks
}

// decodeOnce returns the same history to all checks of a scenario.
func decodeOnce(recording engine.History) *history.History {
	first, _ := recording.First()
	return recording.Once(first, func(reports.Event) any {
		h, err := history.Decode(recording.Events())
		if err != nil {
			recording.Decide(reports.HarnessError, "log", err.Error())
		}
		return h
	}).(*history.History)
}
