package leak

import (
	"context"
	"fmt"
	"math"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// changesInRound give the stalled clients about 20 MB of pushes.
const changesInRound = 8

// testStall compares the memory while clients do not read their pushes. A server frees that memory when they disconnect, so the other
// rounds cannot see it.
func (s *Search) testStall(ctx context.Context, clients [2]*traffic.Client) {
	var stalls [2]*traffic.Stall
	errs := onBoth(func(side int) (err error) {
		stalls[side], err = clients[side].Stall(ctx, traffic.StalledClients)
		return err
	})
	defer stalls[oldSide].Close(ctx)
	defer stalls[newSide].Close(ctx)

	s.pushToStalled(ctx, errs, func(changes int) failures {
		return onBoth(func(side int) error { return stalls[side].Push(ctx, changes) })
	})
}

// pushToStalled gets the failures of the subscriptions. A server that has accepted them must go on pushing to the client that reads.
func (s *Search) pushToStalled(ctx context.Context, errs failures, push func(changes int) failures) {
	const changesToFillWindows = 4
	at := trial
	if errs.first() == nil {
		at = afterTrial
		errs = push(changesToFillWindows)
	}
	if errs.first() == nil {
		errs = s.judgeStall(ctx, push)
	}

	const subject = "clients that stop reading"
	if s.isNewFailure(errs, at) {
		s.doubt(fmt.Errorf("%s: %w", subject, errs[newSide]))
	} else if err := errs.first(); err != nil {
		s.note(notCompared(subject, err.Error()))
	}
}

// judgeStall has the same three rounds as the search with items. It returns the failures of push.
func (s *Search) judgeStall(ctx context.Context, push func(changes int) failures) failures {
	var before, last growth
	var err error
	last.to, err = s.read(ctx)
	suspects := filter(last.figures(), figure.isMemory)

	for _, factor := range []int{1, 1, lastRoundFactor} {
		if err != nil || len(suspects) == 0 {
			break
		}
		if errs := push(factor * changesInRound); errs.first() != nil {
			return errs
		}

		before = last
		last.from = before.to
		last.to, err = s.read(ctx)
		suspects = filter(suspects, last.exceeds)
	}
	if err != nil {
		s.doubt(err)
		return failures{}
	}

	const pushes = lastRoundFactor * changesInRound * traffic.StalledClients
	for _, f := range s.judgeLastRound(before, last, suspects) {
		s.outcome.Found = append(s.outcome.Found, compare.Leak{
			What: string(f), Item: "push to a client that does not read",
			Old: math.Round(max(0, last.of(oldSide, f)) / pushes), New: last.of(newSide, f) / pushes,
		})
	}
	return failures{}
}
