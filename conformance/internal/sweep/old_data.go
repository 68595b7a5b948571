package sweep

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/aging"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// RestartedDataScenario needs a server with a data directory.
const RestartedDataScenario = aging.RestartedScenario

func (s *Sweep) oldDataScenarios() []engine.Scenario[*fixtures.Target] {
	return []engine.Scenario[*fixtures.Target]{
		{
			ID: aging.Scenario, Class: engine.Shared, Need: engine.NeedsTime, Duration: 305 * time.Second, Waiting: s.timeLimit(),
			Description: "Items and their twins are edited, emptied or abandoned, and read through all routes while they age.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				aging.Record(ctx, s.newOldRun(target), s.planned, rec)
				return nil
			},
		},
		{
			ID: aging.RestartedScenario, Class: engine.Exclusive, Need: engine.NeedsTime, Server: &engine.Server{Name: "old-data"},
			Duration: 270 * time.Second, Waiting: s.timeLimit(),
			Description: "Items are stored before and after a snapshot of Raft, and read through all routes while the restarted server ages.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				return aging.RecordAfterRestart(ctx, s.newOldRun(target), s.planned, rec)
			},
		},
	}
}

func (s *Sweep) newOldRun(target *fixtures.Target) *send.Run {
	own := *target
	own.UseSystemNetwork()

	return s.newRun(&own)
}

func (s *Sweep) oldDataChecks() (checks []engine.Check) {
	for _, item := range aging.Items() {
		reason, obstacle := s.obstacleToOldItem(item)
		check := engine.Check{
			ID: item.Check(), Requirement: item.Requirement(), Scenarios: []string{item.Scenario()}, WithFaults: true,
			Rule: engine.Rule{
				Description: "The background jobs of the server should treat old data as in the baseline.",
				Expected:    "the answers of the baseline, at the same ages", Level: reports.Should, Tier: "complete", Sources: s.sources(),
				Applies: reason == "", NotApplicableReason: reason, Obstacle: obstacle,
			},
			Verify: func(_ gomega.Gomega, h engine.History) { judge.VerifyOldData(h, item.Check()) },
		}
		if reason == "" {
			check.Features = aging.AsCase(s.line, item).Features()
		}
		checks = append(checks, check)
	}
	return checks
}

func (s *Sweep) obstacleToOldItem(item *aging.Item) (string, reports.Obstacle) {
	c := aging.AsCase(s.line, item)
	switch {
	case s.options.Excluded != "":
		return s.options.Excluded, s.options.ExcludedBy
	case c == nil:
		return fmt.Sprintf("Nacos %s lacks an operation of this check", s.line.Version), reports.ObstacleRelease
	case !s.keepsAnswers():
		return notRecorded, ""
	case !s.options.IsStarted || s.options.IsCluster:
		return "the check needs a single server that nacos-tck starts: use --dist or --process", ""
	case item.Scenario() == aging.RestartedScenario:
		return cmp.Or(s.options.NoStorage, s.deployment.ObstacleTo(c)), ""
	}
	return s.deployment.ObstacleTo(c), ""
}
