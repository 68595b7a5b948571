package send

import (
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// raceChances is how many attempts one repetition of a race can have.
const raceChances = 5

// attemptUntilDifferent is attemptOnce, but gives a race several chances to differ. It records one attempt.
func (a *Attempt) attemptUntilDifferent(ctx context.Context, c *testcase.Case, record func(*testcase.Case, *Attempt)) {
	isRace := c.Class == testcase.Racing && c.InOrder == nil
	if !isRace || (a.pace != LongWaits && !a.run.triesRivalFirst(c)) {
		a.attemptOnce(ctx, c, record)
		return
	}

	attempts := a.attemptRace(ctx, c)
	if ctx.Err() != nil {
		return
	}

	at := slices.IndexFunc(attempts, func(own *Attempt) bool { return own.Differs(c) })
	record(c, attempts[max(at, 0)])
}

// triesRivalFirst reports whether a race also counts in the order that it has only now and then.
func (r *Run) triesRivalFirst(c *testcase.Case) bool { return r.TriesBothOrders && c.Delay == 0 }

// attemptRace returns the attempts that count for a race. A repetition also sends the two requests one after the other, in both
// orders, to learn which effects need no race on this server. The result is of no use after ctx has ended.
func (a *Attempt) attemptRace(ctx context.Context, c *testcase.Case) []*Attempt {
	request := testcase.Step{Route: c.Route, With: c.ForRequestAndReads}
	rivalFirst := inOrder(c, c.Rival, request)
	if a.pace != LongWaits {
		return a.attemptEach(ctx, c, rivalFirst)
	}

	first := a.attemptEach(ctx, c, rivalFirst, inOrder(c, request, c.Rival))
	if ctx.Err() != nil {
		return nil
	}

	ordered := first[1:]
	attempts := []*Attempt{first[0]}
	noteOrders(attempts, ordered)

	if a.run.triesRivalFirst(c) {
		attempts = append(attempts, ordered[0])
	}
	if slices.ContainsFunc(attempts, func(own *Attempt) bool { return own.Differs(c) }) {
		return attempts
	}

	attempts = a.attemptEach(ctx, slices.Repeat([]*testcase.Case{c}, raceChances-1)...)
	noteOrders(attempts, ordered)
	return attempts
}

func inOrder(c *testcase.Case, steps ...testcase.Step) *testcase.Case {
	ordered := *c
	ordered.InOrder = steps
	return &ordered
}

// noteOrders marks the races that have had the effect of one of the ordered attempts.
func noteOrders(races, ordered []*Attempt) {
	for _, race := range races {
		race.Observed.IsAsInOrder = slices.ContainsFunc(ordered, func(other *Attempt) bool {
			return slices.EqualFunc(other.Observed.Reads, race.Observed.Reads, view.Answer.ShowsSameData)
		})
	}
}

// attemptEach returns an attempt for each case, or nil if ctx has ended. Each attempt waits for seconds, and its whole round waits
// for the last attempt, so they run side by side. A server that outlasts the run keeps its limit of cases under way: there an attempt
// needs a free place, or else takes the place of its race.
func (a *Attempt) attemptEach(ctx context.Context, cases ...*testcase.Case) []*Attempt {
	attempts := make([]*Attempt, len(cases))

	var running sync.WaitGroup
	for i, c := range cases {
		attempt := func() { a.attemptOnce(ctx, c, func(_ *testcase.Case, own *Attempt) { attempts[i] = own }) }
		if a.run.Deployment.IsStarted {
			running.Go(attempt)
			continue
		}

		select {
		case a.run.places <- struct{}{}:
			running.Go(func() {
				defer func() { <-a.run.places }()
				attempt()
			})
		default:
			attempt()
		}
	}
	running.Wait()

	if ctx.Err() != nil {
		return nil
	}
	return attempts
}
