package sweep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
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

	sqlErrorsEvent = "errors of SQL"
	noLog          = "the check reads the log of Nacos: use --dist"
)

func (s *Sweep) logScenarios() []engine.Scenario[*fixtures.Target] {
	return []engine.Scenario[*fixtures.Target]{
		{
			ID: requestsScenario, Class: engine.Exclusive, Duration: 10 * time.Second, Waiting: s.timeLimit(),
			Description: "Each route for configurations and namespaces gets its ordinary request. Then the log of the server is read.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				s.newRun(target).recordLogOfRequests(ctx, rec)
				return nil
			},
		},
		{
			ID: jobsScenario, Class: engine.Destructive, Group: "background-jobs", Duration: firstJobs,
			Description: "The server runs until its background jobs have used the database. Then its log is read.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				poll.Sleep(ctx, firstJobs)
				rec.Fact(sqlErrorsEvent, textsOf(target.SQLErrors(), nil))
				return nil
			},
		},
	}
}

// recordLogOfRequests runs alone, because other cases have values that a database must refuse.
func (r *run) recordLogOfRequests(ctx context.Context, rec *engine.Recorder) {
	defer r.closeClients()
	cases := slices.DeleteFunc(slices.Clone(r.ordinary), func(c *testCase) bool {
		area := c.route.Area
		return !area.InDatabase || area.Name == description.AuthArea || r.obstacleTo(c) != "" || r.lacksFeatureOf(c)
	})

	errors, succeeded := r.errorsOfRound(ctx, cases, rec)

	// The check of its route judges a request that has failed, and knows the defects of the release. So its errors do not count here.
	if len(errors) > 0 && len(succeeded) < len(cases) {
		errors, _ = r.errorsOfRound(ctx, succeeded, rec)
	}
	rec.Fact(sqlErrorsEvent, errors)
}

// errorsOfRound sends the cases. It returns the errors of SQL that count, and the cases in which no request has failed.
func (r *run) errorsOfRound(ctx context.Context, cases []*testCase, rec *engine.Recorder) (errors []string, succeeded []*testCase) {
	before := r.target.SQLErrors()
	r.round(ctx, cases, false, func(c *testCase, a *attempt) {
		a.writeCount(rec)
		if a.observed.Answer.Outcome == accepted && !a.hasServerError.Load() {
			succeeded = append(succeeded, c)
		}
	})

	isNew := func(e fixtures.SQLError) bool { return !slices.Contains(before, e) }
	return textsOf(r.target.SQLErrors(), isNew), succeeded
}

// textsOf returns the different errors of background jobs, and the errors of requests that count. counts can be nil.
func textsOf(errors []fixtures.SQLError, counts func(fixtures.SQLError) bool) []string {
	texts := []string{}
	for _, e := range errors {
		isFinding := !e.IsOfRequest || (counts != nil && counts(e))
		if isFinding && !slices.Contains(texts, e.Text) {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

func (s *Sweep) logChecks() []engine.Check {
	reason := cmp.Or(s.Excluded, s.NoDatabase)
	if !s.HasLog {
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
				Applies: reason == "", NotApplicableReason: reason, Obstacle: s.ExcludedBy,
			},
			Verify: verifyLog,
		}
	}
	return []engine.Check{newCheck("requests", requestsScenario), newCheck("background-jobs", jobsScenario)}
}

func verifyLog(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(sqlErrorsEvent).First()
	g.Expect(exists).To(gomega.BeTrue())

	if errors := decodeEvent[[]string](event).([]string); len(errors) > 0 {
		h.ReportSymptoms([]reports.Symptom{{Code: "sql-error", Count: len(errors)}})
		h.AddEvidence(event)
		h.Decide(reports.Fail, "sql-error", fmt.Sprintf("%s (different errors: %d)", errors[0], len(errors)))
	}
}
