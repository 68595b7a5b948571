package sweep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// RestartScenario is the scenario that needs a server with a data directory.
const RestartScenario = Area + ".restarts"

func (s *Sweep) restartScenario() engine.Scenario[*fixtures.Target] {
	return engine.Scenario[*fixtures.Target]{
		ID: RestartScenario, Class: engine.Exclusive, Need: engine.NeedsCPU,
		Duration: plannedTime, RestartsAfter: time.Second, Waiting: s.timeLimit(),
		Description: "Each kind of stored item is written before and after the server is killed. Two more restarts follow.",
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			items := slices.DeleteFunc(s.line.StoredItems(), func(item testcase.StoredItem) bool { return s.obstacleToItem(item) != "" })
			return s.newRun(target).RecordRestarts(ctx, items, s.planned[testcase.ManyConfigsCheck], rec)
		},
	}
}

func (s *Sweep) obstacleToItem(item testcase.StoredItem) string {
	reason := cmp.Or(s.options.Excluded, s.options.NoStorage, s.deployment.ChangingSetting(item.Case))
	if s.options.IsCluster {
		reason = cmp.Or(reason, "the check restarts a single server")
	}
	if item.Area.InDatabase {
		reason = cmp.Or(reason, s.options.NoDatabase)
	}
	if item.Area.Name == operations.AuthArea {
		reason = cmp.Or(reason, s.options.NoLogin)
	}
	for _, step := range item.Case.Requests() {
		reason = cmp.Or(reason, s.deployment.HarmOf(step))
	}
	return reason
}

func (s *Sweep) restartCheck(item testcase.StoredItem) engine.Check {
	reason := s.obstacleToItem(item)
	return engine.Check{
		ID: item.Check, Requirement: item.Area.Name + "." + Area + ".stored", Scenarios: []string{RestartScenario}, Features: item.Case.Features(),
		Rule: engine.Rule{
			Description: "The server must keep what it has stored through a kill and two further restarts.",
			Violation:   fmt.Sprintf("Data of the area %s changes with a kill and two further restarts", item.Area.Name),
			Expected:    "the same answers as before", Level: reports.Must, Tier: "complete", Sources: s.sources(),
			Applies: reason == "", NotApplicableReason: reason, Obstacle: s.options.ExcludedBy,
		},
		Verify: func(g gomega.Gomega, h engine.History) {
			judge.VerifyStored(g, h, item)
		},
	}
}

func (s *Sweep) manyConfigsCheck() engine.Check {
	config := operations.Load().Operations["publish"].Area
	requests := &testcase.Case{Given: s.line.Parse([]string{"publish", "get-config"})}
	check := s.restartCheck(testcase.StoredItem{Check: testcase.ManyConfigsCheck, Area: config, Case: requests})

	check.Verify = judge.VerifyManyConfigs
	return check
}
