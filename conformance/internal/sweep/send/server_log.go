package send

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// RecordLogOfRequests runs alone, because other cases have values that a database must refuse.
func (r *Run) RecordLogOfRequests(ctx context.Context, ordinary []*testcase.Case, rec *engine.Recorder) {
	defer r.CloseClients()
	cases := slices.DeleteFunc(slices.Clone(ordinary), func(c *testcase.Case) bool {
		area := c.Route.Area
		return !area.InDatabase || area.Name == operations.AuthArea || !r.Deployment.CanGet(c)
	})

	errors, succeeded := r.errorsOfRound(ctx, cases, rec)

	// The check of its route judges a request that has failed, and knows the defects of the release. So its errors do not count here.
	if len(errors) > 0 && len(succeeded) < len(cases) {
		errors, _ = r.errorsOfRound(ctx, succeeded, rec)
	}
	rec.Fact(judge.SQLErrorsEvent, errors)
}

// errorsOfRound sends the cases. It returns the errors of SQL that count, and the cases in which no request has failed.
func (r *Run) errorsOfRound(ctx context.Context, cases []*testcase.Case, rec *engine.Recorder) (errors []string, succeeded []*testcase.Case) {
	before := r.Target.SQLErrors()
	r.Round(ctx, cases, BriefWaits, func(c *testcase.Case, a *Attempt) {
		a.WriteCount(rec)
		if a.Observed.Answer.Outcome == compare.Accepted && a.serverErrors.Load() == 0 {
			succeeded = append(succeeded, c)
		}
	})

	isNew := func(e fixtures.SQLError) bool { return !slices.Contains(before, e) }
	return SQLErrorTexts(r.Target.SQLErrors(), isNew), succeeded
}

// SQLErrorTexts returns the different errors of background jobs, and the errors of requests that count. counts can be nil.
func SQLErrorTexts(errors []fixtures.SQLError, counts func(fixtures.SQLError) bool) []string {
	texts := []string{}
	for _, e := range errors {
		isFinding := !e.IsOfRequest || (counts != nil && counts(e))
		if isFinding && !slices.Contains(texts, e.Text) {
			texts = append(texts, e.Text)
		}
	}
	return texts
}
