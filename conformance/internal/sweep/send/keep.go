package send

import (
	"context"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// WholeReader returns the reader for the whole answer to a request.
func (a *Attempt) WholeReader(r *operations.Route, with operations.Variables) baseline.Reader {
	if !a.run.keepsAnswers() {
		return baseline.Reader{}
	}

	tags := a.Variables.And(with)["tagFilter"]
	return baseline.Reader{
		Route: r.ID(), Names: a.Names(), User: a.run.Target.User, IsWrite: r.IsWrite(), IsAboutServer: r.Shows != nil,
		ShowsOthers: r.ShowsOthers || isOutsideOwnNamespace(r, a.Variables.And(with)), HasOtherSettings: a.run.hasOtherSettings,
		HasTagFilter: tags != "" && tags != operations.Absent, IsUnrecorded: r.Area.IsUnrecorded,
	}
}

// isOutsideOwnNamespace reports whether a request is for the default namespace or for all, which have the data of others.
func isOutsideOwnNamespace(r *operations.Route, v operations.Variables) bool {
	if r.Area.Name == operations.CustomArea { // the keys of a user's parameters can mean anything
		return false
	}

	isOutside := func(key string) bool {
		return r.Area.Parameters[key] != nil && !strings.HasPrefix(strings.ToLower(r.Area.Expand("{"+key+"}", v)), "tck-")
	}
	return isOutside("namespace") || isOutside("searchedNamespace")
}

// ReadWhole returns zero values unless the run keeps whole answers.
func (a *Attempt) ReadWhole(reader baseline.Reader, answer Response) (baseline.Answer, baseline.Marks) {
	if !a.run.keepsAnswers() {
		return baseline.Answer{}, nil
	}

	reader.For = a.run.Answers
	return reader.Read(answer.Answer, answer.header)
}

// Collector sends cases until their whole answers are confirmed: by the baseline, or by another attempt.
type Collector struct {
	run *Run
	// record is for the attempts that checks evaluate, and count for the others.
	record, count func(*testcase.Case, *Attempt)

	mu      sync.Mutex
	results *judge.Results
}

// NewCollector returns a collector that passes each attempt to record or to count.
func (r *Run) NewCollector(record, count func(*testcase.Case, *Attempt)) *Collector {
	return &Collector{run: r, record: record, count: count, results: judge.NewResults(r.Oracle, r.Answers)}
}

// SendAll sends the cases. Afterwards the answers are in Run.Answers.
func (col *Collector) SendAll(ctx context.Context, cases []*testcase.Case) {
	if col.run.Oracle.Round.IsReplay {
		col.sendOthers(ctx, cases)
		col.sendSuspects(ctx, cases)
		return
	}

	col.sendSuspects(ctx, cases)
	col.sendOthers(ctx, cases)
}

// sendOthers sends the cases that are no suspects, until their answers are confirmed.
func (col *Collector) sendOthers(ctx context.Context, cases []*testcase.Case) {
	cases = slices.DeleteFunc(slices.Clone(cases), col.run.Oracle.IsSuspect)

	var differing []*testcase.Case
	var rounds sync.WaitGroup
	rounds.Go(func() { differing = col.run.Round(ctx, cases, BriefWaits, col.keepAnd(col.record)) })
	for _, further := range col.furtherRounds(cases) {
		rounds.Go(func() { col.run.Round(ctx, further, BriefWaits, col.keepAnd(col.count)) })
	}
	rounds.Wait()

	differing = slices.DeleteFunc(differing, col.run.Oracle.IsCompared)
	col.run.repeatDiffering(ctx, differing, col.keepAnd(col.record))
	col.noteOrders(cases)
	col.sampleOtherLists(ctx, cases)

	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return !c.HasWholeAnswers() })
	col.repeatUntilDecided(ctx, cases)

	// The server may be damaged by now. What differs only in this round must be asked again too, or it would count as ended.
	further := col.besideErrors(cases)
	col.run.Round(ctx, further, BriefWaits, col.keepAnd(col.count))
	col.repeatUntilDecided(ctx, further)

	col.keepDecided(cases)
}

// repeatUntilDecided leaves cases undecided if the server is slow in all rounds.
func (col *Collector) repeatUntilDecided(ctx context.Context, cases []*testcase.Case) {
	const mostRounds = 5

	pending := col.decide(cases)
	for round := 0; round < mostRounds && len(pending) > 0; round++ {
		col.repeat(ctx, pending)
		col.noteOrders(pending)
		pending = col.decide(cases)
	}
}

// keepDecided adds the confirmed answers to the next baseline.
func (col *Collector) keepDecided(cases []*testcase.Case) {
	for _, c := range cases {
		if d := col.results.Decisions[c]; !d.NeedsAttempt {
			col.run.Answers.Add(c.ID(), baseline.Case{Steps: col.run.Oracle.StepsOf(c), Attempts: d.Answers})
		}
	}
}

// betweenHalves delays the second half of the repetitions. Attempts that begin together also read together, so one pause of a server
// would show in all of them, and confirm a suspect.
const betweenHalves = 2500 * time.Millisecond

// sendSuspects makes the same number of attempts at each suspect among the cases, whatever the answers are.
func (col *Collector) sendSuspects(ctx context.Context, cases []*testcase.Case) {
	suspects := slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return !col.run.Oracle.IsSuspect(c) })
	times := col.run.Oracle.Round.Times

	// Each round creates its own configurations. On a server that outlasts the run, those leave rows, so all attempts share one round.
	leavesRows := func(c *testcase.Case) bool { return c.Route.Area.Name == operations.ConfigArea }
	if !col.run.Deployment.MayLeaveData && slices.ContainsFunc(suspects, leavesRows) {
		suspects = slices.Repeat(suspects, times)
		times = 1
	}

	var rounds sync.WaitGroup
	for i := range times {
		if i > 0 && i == times/2 && len(suspects) > 0 {
			poll.Sleep(ctx, betweenHalves)
		}

		// In a fixed order, a fault of every second request would always meet the same cases, and maybe others on the old build.
		shuffled := slices.Clone(suspects)
		rand.Shuffle(len(shuffled), func(a, b int) { shuffled[a], shuffled[b] = shuffled[b], shuffled[a] })
		rounds.Go(func() { col.run.Round(ctx, shuffled, LongWaits, col.keepAnd(col.count)) })
	}
	rounds.Wait()
}

// decide renews the decisions, and returns the cases that need further attempts.
func (col *Collector) decide(cases []*testcase.Case) (pending []*testcase.Case) {
	for _, c := range cases {
		if old, isCompared := col.run.Oracle.InBaseline(c); isCompared {
			col.results.Decisions[c] = judge.DecideCompared(col.run.Oracle.Baseline, old, col.results.Attempts[c])
		} else {
			col.results.Decisions[c] = judge.DecideAnswers(col.run.Answers, col.results.Attempts[c], col.isCostly(c))
		}

		if col.results.Decisions[c].NeedsAttempt {
			pending = append(pending, c)
		}
	}
	return pending
}

// furtherRounds returns the cases of the rounds beside the first one: a second attempt at each case that the baseline cannot confirm,
// and samples of the order of each list.
func (col *Collector) furtherRounds(cases []*testcase.Case) [][]*testcase.Case {
	var second, samples []*testcase.Case
	for _, c := range cases {
		if c.HasWholeAnswers() && !col.run.Oracle.IsCompared(c) && !col.isCostly(c) {
			second = append(second, c)
		}

		if c.Name == testcase.Ordinary && col.maySample(c) {
			samples = append(samples, c)
		}
	}

	slices.Reverse(second) // so that one bad moment of the server does not meet both attempts
	return append(slices.Repeat([][]*testcase.Case{samples}, baseline.OrderSamples), second)
}

// isCostly reports whether each attempt leaves rows on a server that outlasts the run, or has many tries. One attempt that fits the
// recording is then enough.
func (col *Collector) isCostly(c *testcase.Case) bool {
	if c.Form == testcase.NextRead {
		return true
	}
	return !col.run.Deployment.MayLeaveData && c.Route.IsWrite() && c.Route.Area.Name == operations.ConfigArea
}

var missingRole = regexp.MustCompile(`role .* not found`)

// keepAnd returns a function for round that keeps an attempt, and passes it on.
func (col *Collector) keepAnd(next func(*testcase.Case, *Attempt)) func(*testcase.Case, *Attempt) {
	return func(c *testcase.Case, a *Attempt) {
		r := judge.AttemptResult{
			Whole: a.Whole, Differs: a.Differs(c), DiffersFromNacos: a.run.Oracle.DiffersFromNacos(c, a.Observed),
			WaitsLong: a.pace == LongWaits, Before: a.Observed.Before, After: a.Observed.Reads,
			ShowsNoEffect: a.visibility != atOnce && a.Observed.Answer.Outcome == compare.Accepted && a.Observed.IsUnchanged(),
			MayBeLate:     a.effect != lost && a.pace != LongWaits,
			HasFreshData:  a.pace != LongWaits && (c.Route.IsWrite() || c.State != twinsState) && len(c.Given) > 0,
			HasOldData:    a.hasOldInstances,
			MissesRole:    missingRole.Match(a.Whole.Answer.Body),
		}
		if r.Differs && col.run.Oracle.IsCompared(c) {
			col.run.Oracle.NoteChanges(c, a.Whole)
			r.IsWidespread = col.run.Oracle.HasOnlyWidespreadChanges(c, a.Whole)
			r.Commands = a.commands(c)
			r.Request = a.request
		}

		// A discarded attempt can still show that nothing has changed, unless it has ended before its last read.
		old, isCompared := col.run.Oracle.InBaseline(c)
		hasAllReads := slices.ContainsFunc(old.Attempts, func(other baseline.Attempt) bool { return len(a.Whole.Reads) >= len(other.Reads) })
		showsNoChange := isCompared && hasAllReads && (!r.Differs || r.IsWidespread)

		col.mu.Lock()
		defer col.mu.Unlock()
		if a.Discarded == Usable || showsNoChange {
			col.results.Attempts[c] = append(col.results.Attempts[c], r)
		}
		next(c, a)
	}
}

func (col *Collector) noteOrders(cases []*testcase.Case) {
	for _, c := range cases {
		col.run.Answers.NoteOrders(judge.WholeAnswers(col.results.Attempts[c]))
	}
}

// repeat makes one more attempt at each case, with new names.
func (col *Collector) repeat(ctx context.Context, cases []*testcase.Case) {
	// A check that has a recording counts the repetitions of its cases, so it does not get these.
	note := col.keepAnd(func(c *testcase.Case, a *Attempt) {
		if col.run.Oracle.IsCompared(c) {
			col.record(c, a)
		} else {
			col.count(c, a)
		}
	})

	col.run.Round(ctx, cases, LongWaits, note)
}

// besideErrors returns the cases with one attempt whose check has met an intermittent error. The baseline has had two attempts at each,
// and a second attempt tells an accident from a route that fails seldom.
func (col *Collector) besideErrors(cases []*testcase.Case) []*testcase.Case {
	hasError := map[string]bool{} // by check
	for _, e := range col.results.Errors(cases, col.run.failedRequests) {
		hasError[e.Check] = hasError[e.Check] || (e.IsIntermittent && !e.MayComeFromSlowness())
	}

	return slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool {
		return !hasError[c.Check()] || !col.run.Oracle.IsCompared(c) || col.isCostly(c) || len(col.results.Attempts[c]) != 1
	})
}
