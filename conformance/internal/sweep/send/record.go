package send

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// CountAttempts returns how many attempts the cases need if none differs.
func (r *Run) CountAttempts(cases []*testcase.Case) int {
	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return r.Deployment.ObstacleTo(c) != "" })
	if !r.keepsAnswers() {
		return len(cases)
	}

	further := r.NewCollector(nil, nil).furtherRounds(cases)
	return len(cases) + len(slices.Concat(further...))
}

// Record sends the cases that the server can get, and writes an event for each attempt.
func (r *Run) Record(ctx context.Context, cases []*testcase.Case, subject judge.Subject, rec *engine.Recorder) error {
	defer r.CloseClients()
	r.expectCases = rec.ExpectCases

	if r.lacksAdministrator(ctx) {
		return engine.NotApplicable("the sweep needs an administrator: name one with --user")
	}

	cases = r.withoutAbsentAreas(ctx, r.casesToSend(ctx, cases), rec)
	planned := map[string]int{}
	for _, c := range cases {
		if r.Oracle.HasRecording(c) {
			planned[c.Check()]++
		}
	}
	rec.Fact(judge.PlannedEvent, planned)
	rec.Fact(judge.SubjectEvent, subject)

	record := func(c *testcase.Case, a *Attempt) { a.writeEvents(c, rec) }
	if !r.keepsAnswers() {
		r.repeatDiffering(ctx, r.Round(ctx, cases, BriefWaits, record), record)
		return nil
	}

	col := r.NewCollector(record, func(_ *testcase.Case, a *Attempt) { a.WriteCount(rec) })

	r.createBlankUsers(ctx, cases)
	for _, together := range testcase.InPhases(cases, r.Answers.Rules.HasEarlierSetUps()) {
		col.SendAll(ctx, together)
	}

	rec.Fact(judge.ErrorsEvent, col.results.Errors(cases, r.failedRequests))
	col.writeComparisons(cases, rec)
	col.writeRefusals(cases, rec)
	return nil
}

// createBlankUsers lets all attempts find the users that they share. Otherwise only the attempt that happens to be the first would
// succeed. A baseline keeps the last attempts, so those of earlier releases have found the users too. The order is fixed, because a
// database takes an empty name and a space for one name.
func (r *Run) createBlankUsers(ctx context.Context, cases []*testcase.Case) {
	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return !c.CreatesBlankUser() })
	slices.SortFunc(cases, func(a, b *testcase.Case) int { return cmp.Compare(a.ID(), b.ID()) })

	for _, c := range cases {
		a := r.NewAttempt(BriefWaits)
		a.sendCase(ctx, c)
		a.close(ctx)
	}
}

// writeComparisons records the comparison of each check. Without a baseline, it records only the checks whose answers were not all kept.
func (col *Collector) writeComparisons(cases []*testcase.Case, rec *engine.Recorder) {
	old := col.run.Oracle.Baseline
	if old != nil {
		col.run.Answers.InheritOrders(old)
	}

	comparisons := col.results.Comparisons(cases)
	col.results.CountRaces(cases, comparisons)

	for _, check := range slices.Sorted(maps.Keys(comparisons)) {
		if old != nil || comparisons[check].NotKept > 0 {
			rec.Fact(judge.ComparedEvent(check), comparisons[check])
		}
	}
}

// casesToSend returns the cases that the server can get. The ordinary requests come first, so that a slow server gets at least those.
func (r *Run) casesToSend(ctx context.Context, cases []*testcase.Case) []*testcase.Case {
	needsProtection := func(c *testcase.Case) bool { return c.Class == testcase.ByCaller && !c.IsAnonymous() }

	var protected map[string]bool
	if slices.ContainsFunc(cases, needsProtection) {
		protected = r.protectedAPIs(ctx, r.Oracle.Standard.Ordinary)
	}

	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool {
		isOpen := needsProtection(c) && !protected[c.Route.AuthSwitch()]
		return isOpen || !r.Deployment.CanGet(c)
	})
	slices.SortStableFunc(cases, func(a, b *testcase.Case) int { return cmp.Compare(a.Rank(), b.Rank()) })
	return cases
}

// writeEvents records an attempt.
func (a *Attempt) writeEvents(c *testcase.Case, rec *engine.Recorder) {
	if !a.run.Oracle.HasRecording(c) {
		a.WriteCount(rec)
		return
	}

	// The exchanges of all cases would make the log ten times as large.
	_, isCompared := a.run.Oracle.InBaseline(c)
	if a.effect == lost || (a.pace == LongWaits && !isCompared && a.Differs(c)) {
		for _, x := range a.exchanges {
			rec.Record(reports.KindRequest, judge.ExchangesEvent(c), x.sent, x.received, x.data)
		}
	}

	observed := a.Observed
	if c.Expects != testcase.SameWording {
		observed.Wording.Text = ""
	}
	rec.CountCase()
	rec.Fact(c.Check(), judge.AttemptEvent{
		Case: c.Name, Observed: observed, IsSlow: a.Discarded != Usable, IsLost: a.effect == lost, Requests: len(a.exchanges),
		HasBaseline: a.run.Oracle.Baseline != nil && c.HasWholeAnswers(), IsCompared: isCompared, HasChanged: isCompared && a.hasOwnChange(c),
		IsLacking: a.run.Oracle.Lacks(c),
	})
}

// WriteCount records an attempt that no check evaluates, for the load of the run.
func (a *Attempt) WriteCount(rec *engine.Recorder) {
	rec.CountCase()
	a.writeRequests(rec)
}

func (a *Attempt) writeRequests(rec *engine.Recorder) {
	rec.Fact("further attempt", struct {
		Requests int `json:"requests"`
	}{len(a.exchanges)})
}

// lacksAdministrator reports whether the server forbids the user of the run to look for an account.
func (r *Run) lacksAdministrator(ctx context.Context) bool {
	search := r.Line.Steps["search-users"].Request(operations.Variables{"id": r.space})
	return api.HTTPAnswer(r.Target.HTTPOptions().Send(ctx, search.HTTP(), client.RequestTimeout)).IsForbidden()
}
