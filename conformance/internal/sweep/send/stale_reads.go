package send

import (
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	// triesForBaseline can show that a read is seldom stale.
	triesForBaseline = 12
	// firstTries are enough if the baseline has the case, and no read is newly stale. Otherwise furtherTries give its rate.
	firstTries, furtherTries = 4, 20
)

// try is one write with the reads right after it. It has its own names.
type try struct {
	*Attempt
	// isStale has an entry for each read.
	isStale []bool
}

// countStaleReads makes the tries at a case of the form NextRead. The answer of each read is the share of the tries in which it was stale.
func (a *Attempt) countStaleReads(ctx context.Context, c *testcase.Case) {
	old, isCompared := a.run.Oracle.InBaseline(c)
	if !isCompared {
		a.sumUp(c, a.makeTries(ctx, c, triesForBaseline))
		return
	}

	tries := a.makeTries(ctx, c, firstTries)
	isNewlyStale := func(t try) bool {
		for i, read := range old.Attempts[0].Reads {
			if read.ShowsWritesAtOnce() && i < len(t.isStale) && t.isStale[i] {
				return true
			}
		}
		return false
	}

	if slices.ContainsFunc(tries, isNewlyStale) {
		tries = append(tries, a.makeTries(ctx, c, furtherTries)...)
	}
	a.sumUp(c, tries)
}

func (a *Attempt) makeTries(ctx context.Context, c *testcase.Case, count int) []try {
	tries := make([]try, count)

	var running sync.WaitGroup
	for i := range tries {
		t := &tries[i]
		t.Attempt = a.run.NewAttempt(a.pace)
		t.Variables["space"] = a.Variables["space"]
		t.errorsOf = c
		t.place = a.place
		t.origin = a.origin
		t.visibility = a.visibility
		t.sent = slices.Clone(a.sent)

		a.run.turnsFor(ctx, c.Route).AwaitRoom()
		running.Go(func() {
			defer t.close(ctx)
			t.send(ctx, c)
		})
	}
	running.Wait()
	return tries
}

// send compares the reads right after the write with the same reads after a pause. If the case deletes an item and creates it again,
// the reads after the pause must show what they have shown before the deletion.
func (t *try) send(ctx context.Context, c *testcase.Case) {
	isCreated := t.beginSequence(ctx, c)
	if !isCreated {
		return
	}

	var early []baseline.Answer
	if c.ReadsFirst {
		early = t.readAll(ctx, c)
	}

	t.request = len(t.sent)
	if c.Rival.Route != nil {
		t.Whole.Answer = t.sendWithoutPause(ctx, c, c.Step(), c.Rival)[0]
	} else {
		answers := t.sendWithoutPause(ctx, c, slices.Concat([]testcase.Step{c.Step()}, c.Reads)...)
		t.Whole.Answer = answers[0]
		early = answers[1:]
	}

	t.catchUp(ctx, client.VisibleWithin()) // an earlier read could be as stale as the first
	sent := len(t.sent)
	for i, late := range t.readAll(ctx, c) {
		t.isStale = append(t.isStale, !t.run.Answers.Agree(baseline.Attempt{Answer: early[i]}, baseline.Attempt{Answer: late}))
	}
	if c.Rival.Route == nil { // the commands that repeat the case need no late reads
		t.sent = t.sent[:sent]
	}
	t.discardIfExpired(c)
}

func (t *try) readAll(ctx context.Context, c *testcase.Case) (all []baseline.Answer) {
	for _, s := range c.Reads {
		all = append(all, t.answerTo(ctx, c, s))
	}
	return all
}

// sendWithoutPause prepares all requests first, and keeps its turn, so that nothing else comes between them.
func (t *try) sendWithoutPause(ctx context.Context, c *testcase.Case, steps ...testcase.Step) (all []baseline.Answer) {
	var requests []func() Response
	for _, s := range steps {
		requests = append(requests, t.Prepare(ctx, s.Route, s.With, nil))
	}

	var responses []Response
	endTurn := t.run.turnsFor(ctx, c.Route).Take()
	for _, send := range requests {
		responses = append(responses, send())
	}
	endTurn()

	for i, s := range steps {
		all = append(all, t.wholeAnswer(c, s, responses[i]))
		if responses[i].hasFullQueue {
			t.discard(fullQueue)
		}
	}
	return all
}

// sumUp gives the attempt the rates of the tries, and the requests and the answer of one of them. That is a try with a stale read, if any.
func (a *Attempt) sumUp(c *testcase.Case, tries []try) {
	usable := slices.DeleteFunc(slices.Clone(tries), func(t try) bool { return t.Discarded != Usable || t.Whole.IsBlocked })
	if 2*len(usable) < len(tries) {
		unusable := tries[slices.IndexFunc(tries, func(t try) bool { return t.Discarded != Usable || t.Whole.IsBlocked })]
		a.adopt(unusable.Attempt)
		return
	}

	example := slices.IndexFunc(usable, func(t try) bool { return slices.Contains(t.isStale, true) })
	a.adopt(usable[max(example, 0)].Attempt)

	for i, read := range c.Reads {
		stale := reports.Frequency{Of: len(usable)}
		for _, t := range usable {
			if t.isStale[i] {
				stale.Shown++
			}
		}
		a.Whole.Reads = append(a.Whole.Reads, baseline.StaleRead(read.Route.ID(), stale))
	}
}

// adopt takes over what another attempt has sent and seen.
func (a *Attempt) adopt(other *Attempt) {
	a.Variables = other.Variables
	a.Observed = other.Observed
	a.Whole = other.Whole
	a.Discarded = other.Discarded
	a.exchanges = other.exchanges
	a.sent = other.sent
	a.request = other.request
}
