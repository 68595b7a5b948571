package sweep

import (
	"cmp"
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Nacos answers some requests with success although one of their statements has failed, and nobody waits for its background jobs. Only
// its log shows such errors.

const (
	requestsScenario = Area + ".log-of-requests"
	jobsScenario     = Area + ".log-of-jobs"
	// firstJobs is when Nacos has first cleaned up its history and corrected its quotas, counted from its start.
	// Source: nacos 2.5.1 config/server/service/dump/DumpService.java:253, config/server/utils/PropertyUtil.java (correctUsageDelay)
	firstJobs = 10*time.Minute + 15*time.Second

	noLog = "the check reads the log of Nacos: use --dist"
)

func (s *Sweep) logScenarios() []engine.Scenario[*fixtures.Target] {
	return []engine.Scenario[*fixtures.Target]{
		{
			ID: requestsScenario, Class: engine.Exclusive, Duration: 10 * time.Second, Waiting: s.timeLimit(),
			Description: "Each route for configurations and namespaces gets its ordinary request. Then the log of the server is read.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				s.newRun(target).RecordLogOfRequests(ctx, s.standard.Ordinary, rec)
				return nil
			},
		},
		{
			ID: jobsScenario, Class: engine.Destructive, Group: "background-jobs", Duration: firstJobs,
			Description: "The server runs until its background jobs have used the database. Then its log is read.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				poll.Sleep(ctx, firstJobs)
				rec.Fact(judge.SQLErrorsEvent, send.SQLErrorTexts(target.SQLErrors(), nil))
				return nil
			},
		},
	}
}

func (s *Sweep) logChecks() []engine.Check {
	reason := cmp.Or(s.options.Excluded, s.options.NoDatabase)
	if !s.options.HasLog {
		reason = noLog
	}

	newCheck := func(variant, scenario string) engine.Check {
		const requirement = "config." + Area + ".log"
		return engine.Check{
			ID: requirement + "." + variant, Requirement: requirement, Scenarios: []string{scenario}, WithFaults: true,
			Rule: engine.Rule{
				Description: "The database should accept the statements of ordinary requests and of background jobs.",
				Violation:   "The log of the server has errors of SQL",
				Expected:    "no errors of SQL in the log", Level: reports.Should, Tier: "complete", Sources: s.sources(),
				Applies: reason == "", NotApplicableReason: reason, Obstacle: s.options.ExcludedBy,
			},
			Verify: judge.VerifyLog,
		}
	}
	return []engine.Check{newCheck("requests", requestsScenario), newCheck("background-jobs", jobsScenario)}
}
