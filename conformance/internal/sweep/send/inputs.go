package send

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

const (
	// mostRestarts is enough for the first attempts, their repetitions, and one round that was too slow.
	mostRestarts = 3
	// triesPerRestart is how often the steps on one side of a restart are sent while they are too slow. That costs less than a restart.
	triesPerRestart = 3
)

// restartedAttempt is an attempt at a case with a restart among its reads.
type restartedAttempt struct {
	c       *testcase.Case
	attempt *Attempt
}

// RecordInputs sends cases that have a restart among their reads. All attempts of a round share one restart.
func (r *Run) RecordInputs(ctx context.Context, cases []*testcase.Case, rec *engine.Recorder) error {
	defer r.CloseClients()
	if r.Target.Restart == nil {
		return engine.NotApplicable("the check restarts the server: use --dist or --process")
	}

	count := func(_ *testcase.Case, a *Attempt) { a.writeRequests(rec) }
	col := r.NewCollector(count, count)
	cases = slices.DeleteFunc(r.sendable(cases), r.Deployment.LacksFeatureOf)
	cases = r.withoutAbsentAreas(ctx, cases, rec)

	pending := cases
	for round := 0; round < mostRestarts && len(pending) > 0; round++ {
		attempts := r.attemptsOfRound(pending, round)
		if round > 0 {
			rec.ExpectCases(len(attempts))
		}

		if err := r.sendAroundRestart(ctx, attempts, rec); err != nil {
			return err
		}
		for _, made := range attempts {
			col.keepAnd(count)(made.c, made.attempt)
		}

		col.noteOrders(pending)
		pending = col.decide(cases)
	}

	col.keepDecided(cases)
	col.writeComparisons(cases, rec)
	return nil
}

// attemptsOfRound returns as many attempts at each case as its decision needs, so that an unchanged server restarts once.
func (r *Run) attemptsOfRound(cases []*testcase.Case, round int) (all []*restartedAttempt) {
	for _, c := range cases {
		times := judge.Repetitions
		switch {
		case round > 0:
		case r.Oracle.IsSuspect(c):
			times = r.Oracle.Round.Times
		case r.Oracle.IsCompared(c):
			times = 1
		}

		for range times {
			all = append(all, &restartedAttempt{c: c})
		}
	}
	return all
}

func (r *Run) sendAroundRestart(ctx context.Context, attempts []*restartedAttempt, rec *engine.Recorder) error {
	r.AwaitStorage(ctx) // a server that has just started refuses some writes

	// While the database stores a large value, other writes would get no answer in time.
	for _, areLarge := range []bool{false, true} {
		together := lists.Filter(attempts, func(made *restartedAttempt) bool { return made.c.IsAtLimit == areLarge })
		r.sideBySide(together, func(made *restartedAttempt) {
			made.attempt = r.sendUpToRestart(ctx, made.c)
			rec.CountCase() // the reads after the restart take little time
		})
	}

	// Nacos replays its log in order, so the last write shows when it has loaded all data.
	isLoaded := r.AwaitStorage(ctx)
	wasShown := isLoaded()

	if err := r.Target.Restart(ctx); err != nil {
		return engine.Untestable("a server that starts again is needed: %w", err)
	}
	r.CloseClients()

	if wasShown {
		poll.Until(ctx, client.LoadTime, time.Second, isLoaded)
	}
	r.waitOutVisibility(ctx)

	r.sideBySide(attempts, func(made *restartedAttempt) { made.attempt.readAfterRestart(ctx, made.c) })
	return ctx.Err()
}

// sideBySide lets the attempts that change the whole server, or must run alone, take turns.
func (r *Run) sideBySide(attempts []*restartedAttempt, do func(*restartedAttempt)) {
	places := make(chan struct{}, mostCases)

	var running sync.WaitGroup
	for _, made := range attempts {
		limit := places
		if made.c.Route.ChangesServer || made.c.Schedule == testcase.Alone {
			limit = r.alone
		}

		running.Go(func() {
			limit <- struct{}{}
			defer func() { <-limit }()
			do(made)
		})
	}
	running.Wait()
}

func (r *Run) sendUpToRestart(ctx context.Context, c *testcase.Case) (a *Attempt) {
	firstPart := *c
	firstPart.Reads, _ = c.SplitAtRestart()

	for range triesPerRestart {
		a = r.NewAttempt(LongWaits)
		a.Cleanup = testcase.NoUndo
		a.hasLargeValue = c.IsAtLimit
		a.sendSequence(ctx, &firstPart)
		a.close(ctx)

		if a.Discarded == Usable {
			break
		}
	}
	return a
}

func (a *Attempt) readAfterRestart(ctx context.Context, c *testcase.Case) {
	if a.Whole.IsBlocked || a.Discarded != Usable {
		return
	}

	_, steps := c.SplitAtRestart()
	earlierReads := a.Whole.Reads
	a.sentBeforeRestart = len(a.sent)

	for range triesPerRestart {
		a.Discarded = Usable
		a.Whole.Reads = earlierReads
		a.sent = a.sent[:a.sentBeforeRestart]

		for _, s := range steps {
			a.Whole.Reads = append(a.Whole.Reads, a.answerTo(ctx, c, s))
		}
		if a.Discarded == Usable {
			break
		}
	}
}
