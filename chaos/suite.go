package chaos

import (
	"context"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Length returns how long a scenario takes, without the starts of nodes.
func (o Options) Length(s scenario.Scenario) time.Duration {
	_, length, _ := scenario.Plan(s.Steps, o.size()) // CanRun reports the error
	if len(s.Steps) > 0 {
		last := s.Steps[len(s.Steps)-1]
		length += max(invariant.Backoff(last.Fault, last.For.Value())-last.Then.Value(), 0)
	}
	observations := 1
	beforeFaults := timeOfReadBack
	if isUpgrade(s) {
		observations = len(s.Steps)
		beforeFaults = baseline
	}
	return beforeFaults + length + time.Duration(observations)*invariant.LimitsOf(o.line()).Observation()
}

// suite returns a scenario as an area of its own, with a check for each invariant.
func (o Options) suite(s scenario.Scenario) engine.Suite[cluster.Cluster] {
	if o.hidesLeader {
		s.Steps = scenario.InTurn(s.Steps, o.size())
	}

	const forNodesAndPeople = 30 * 24 * time.Hour // each step has its own time limit, except for an upgrade
	recorded := engine.Scenario[cluster.Cluster]{
		ID: timelineOf(s.Name), Description: s.Description, Class: engine.Shared, Duration: o.Length(s), Waiting: forNodesAndPeople,
		Run: func(ctx context.Context, _ cluster.Cluster, rec *engine.Recorder) error { return o.record(ctx, s, rec) },
	}
	if s.Optional {
		recorded.Group = engine.Optional
	}
	obstacle := ""
	if err := o.CanRunScenario(s); err != nil {
		obstacle = err.Error()
	}
	checks := checksOf(s.Name, o.line(), obstacle, o.gate)
	if s.Copies != nil {
		checks = lists.Filter(checks, func(c engine.Check) bool { return c.Requirement == readBackRequirement })
	}
	if isUpgrade(s) {
		checks = append(upgradeChecks(o.Watcher, obstacle), checks...)
	}
	if o.onlyShowsDefect(s) {
		for i := range checks {
			checks[i].Labels = append(checks[i].Labels, reports.LabelDefect)
		}
	}
	return engine.Suite[cluster.Cluster]{Area: s.Name, Scenarios: []engine.Scenario[cluster.Cluster]{recorded}, Checks: checks}
}

func timelineOf(scenario string) string { return scenario + ".history" }

// wordsOfUpgrade keep the invariants from calling a planned upgrade a fault.
var wordsOfUpgrade = strings.NewReplacer("the end of a fault", "the end of a step", "A fault of a minority", "Replacing a minority")

// checksOf returns the checks of a scenario. With an obstacle, they do not apply.
func checksOf(scenario, line, obstacle string, g *gate) (checks []engine.Check) {
	inWords := func(text string) string { return text }
	if scenario == upgradeScenario {
		inWords = wordsOfUpgrade.Replace
	}

	limits := limitsOf(scenario, line)
	for _, i := range invariant.All() {
		requirement := "chaos." + i.Name
		checks = append(checks, engine.Check{
			ID: requirement + "." + scenario, Requirement: requirement, Scenarios: []string{timelineOf(scenario)}, WithFaults: true,
			Labels: labelsOf(i),
			Rule: engine.Rule{
				Description: inWords(i.Description), Level: i.Level, Tier: i.Tier, Applies: obstacle == "", NotApplicableReason: obstacle,
				Violation: inWords(i.Violation), Expected: inWords(i.Expected(limits)),
				Sources: []reports.Source{{Text: "clusters of three nodes of Nacos 1.4.8, 2.5.1 and 3.0.3, measured"}},
			},
			Verify: func(_ gomega.Gomega, recording engine.History) {
				decide(recording, judge(i, scenario, decodeOnce(recording), line, g.expectations).Result)
			},
		})
	}
	return checks
}

// upgradeChecks returns the checks that only an upgrade has.
func upgradeChecks(watcher Watcher, obstacle string) (checks []engine.Check) {
	for _, c := range watcher.Checks() {
		requirement := "chaos." + c.Name
		checks = append(checks, engine.Check{
			ID: requirement + "." + upgradeScenario, Requirement: requirement, Scenarios: []string{timelineOf(upgradeScenario)}, WithFaults: true,
			Rule: engine.Rule{
				Description: c.Description, Level: reports.Must, Tier: "core", Applies: obstacle == "", NotApplicableReason: obstacle,
				Violation: c.Violation, Expected: "after each step of the upgrade",
				Sources: []reports.Source{{Text: "upgrades of Nacos 1.4.8 to 3.0.3, measured"}},
			},
			Verify: func(_ gomega.Gomega, recording engine.History) {
				result, err := c.Evaluate(decodeOnce(recording), recording.Events())
				if err != nil {
					recording.Decide(reports.HarnessError, "log", err.Error())
				}
				decide(recording, result)
			},
		})
	}
	return checks
}

func decide(recording engine.History, result invariant.Result) {
	for _, e := range result.Evidence {
		recording.AddEvidence(*e)
	}
	recording.ReportSymptoms(result.Observed())
	recording.DecideAs(reports.Result{Verdict: result.Verdict, Code: result.Code, Reason: result.Reason, Obstacle: result.Obstacle})
}

// limitsOf returns the limits of a scenario. An upgrade begins on one line, and may end on one that keeps copies for longer.
func limitsOf(scenario, line string) invariant.Limits {
	limits := invariant.LimitsOf(line)
	if scenario == upgradeScenario {
		limits.CopyExpiry = invariant.LimitsOf(fixtures.DefaultLine).CopyExpiry
	}
	return limits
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
