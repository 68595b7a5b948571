package send

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// storedCopy is an item on the server.
type storedCopy struct {
	item    testcase.StoredItem
	attempt *Attempt
	event   judge.StoredEvent
}

// RecordRestarts stores the items between restarts, and writes an event for each copy. storesMany adds testcase.ManyConfigsCheck.
func (r *Run) RecordRestarts(ctx context.Context, items []testcase.StoredItem, storesMany bool, rec *engine.Recorder) error {
	defer r.CloseClients()
	kill := r.Target.KillAndStart
	if kill == nil {
		kill = r.Target.Restart
	}

	var copies []*storedCopy
	var many []*numberedConfig
	stages := []struct {
		written string
		restart func(context.Context) error
	}{
		{"", r.Target.Restart}, // other scenarios share this restart, and end before the next one
		{"before a kill", kill},
		{"after a kill", r.Target.Restart},
		{"", r.Target.Restart},
	}
	for i, stage := range stages {
		if i == len(stages)-1 && storesMany { // they make each start slower
			many = r.storeMany(ctx)
		}
		if stage.written != "" {
			copies = append(copies, r.store(ctx, items, stage.written, copies)...)
		}
		if err := engine.Restart(ctx, stage.restart); err != nil {
			return engine.Untestable("a server that starts again is needed: %w", err)
		}
		client.NoteRestart(r.Target, rec)
		r.CloseClients()
	}

	deadline := time.Now().Add(client.LoadTime)
	for _, c := range copies {
		for c.isLost(ctx) && time.Now().Before(deadline) && ctx.Err() == nil {
			poll.Sleep(ctx, time.Second)
		}
		rec.Fact(c.item.Check, c.event)
	}

	if storesMany {
		rec.Fact(testcase.ManyConfigsCheck, r.readMany(ctx, many, deadline))
	}
	return nil
}

// store writes and reads one item of each kind. It tries again while a server that has just started refuses writes.
// An item that was refused for all that time among the earlier copies gets one try, because its check has already failed.
func (r *Run) store(ctx context.Context, items []testcase.StoredItem, written string, earlier []*storedCopy) (copies []*storedCopy) {
	deadline := time.Now().Add(client.LoadTime)
	for _, item := range items {
		wasRefused := slices.ContainsFunc(earlier, func(c *storedCopy) bool { return c.item.Check == item.Check && c.event.Before.Blocked != "" })

		var a *Attempt
		poll.UnlessRefused(ctx, time.Until(deadline), time.Second, func() (isDone, isRefused bool) {
			a = r.NewAttempt(BriefWaits)
			a.Create(ctx, item.Case.Given)
			return wasRefused || a.Observed.Blocked == "" || a.Observed.Answer.Outcome == compare.NoRoute, a.isRefused
		})
		copies = append(copies, &storedCopy{item: item, attempt: a})
	}

	r.waitOutVisibility(ctx) // no read shows when the server has stored the changes
	for _, c := range copies {
		c.attempt.readEffect(ctx, c.item.Case)
		c.event = judge.StoredEvent{Written: written, Before: c.attempt.Observed}
	}
	return copies
}

func (c *storedCopy) isLost(ctx context.Context) bool {
	c.attempt.readEffect(ctx, c.item.Case)
	c.event.After = c.attempt.Observed
	return judge.ChangeIn(c.item, c.event) != nil
}
