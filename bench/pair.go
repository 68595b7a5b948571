package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// LongestPair is the default limit for a comparison that ends when its result is clear.
const LongestPair = 5 * time.Minute

// Pair compares two servers. They get the same requests, so close in time that changes of the machine affect both: at a rate,
// their requests alternate. Workers would take all processors, so they load one server after the other. Each turn gives one pair
// of results; the length of the scenario is that of all turns together. Source, Meter and Out of the options are not used.
//
// With 0 turns, the test ends as soon as the result is clear, which takes longer on a noisy machine.
func Pair(ctx context.Context, o Options, a, b fixtures.Source, turns int) (compare.Pairs, error) {
	o.Timeout = cmp.Or(o.Timeout, o.Scenario.RequestTimeout, DefaultTimeout)
	for _, o.Source = range []fixtures.Source{a, b} {
		o.leaveOut()
	}
	s := *o.Scenario
	untilClear := turns == 0
	if untilClear {
		turns = max(1, int(s.Length/turnLength(s.Rate)))
	}
	runTurn := interleaved
	if s.Length /= time.Duration(turns); s.Workers > 0 {
		runTurn, s.Length = oneAfterTheOther, s.Length/2
	}
	var sides [2]side
	for i, source := range []fixtures.Source{a, b} {
		sides[i].Options = o
		sides[i].Source, sides[i].Out, sides[i].Scenario, sides[i].Meter = source, "", &s, meterOf(source)
		session, operations, err := open(ctx, &sides[i].Options, o.Scenario.Length)
		if session != nil {
			defer session.Close()
		}
		if err != nil {
			return compare.Pairs{}, fmt.Errorf("%s: %w", source.Target().Name, err)
		}
		sides[i].operations = operations
	}
	for turn := range turns {
		first := turn % 2 // each server equally often
		if err := runTurn(ctx, &sides[first], &sides[1-first]); err != nil {
			return compare.Pairs{}, err
		}
		if untilClear && compare.EnoughWithin(sides[0].runs, sides[1].runs, o.Max) {
			break
		}
	}
	return compare.InTurnsWithin(sides[0].runs, sides[1].runs, o.Max), nil
}

// turnLength returns the time for 500 requests, within limits.
func turnLength(rate int) time.Duration {
	return min(max(500*time.Second/time.Duration(max(rate, 1)), 500*time.Millisecond), 3*time.Second)
}

type side struct {
	Options
	operations []operation.Operation
	runs       []*result.Run
}

func oneAfterTheOther(ctx context.Context, first, second *side) error {
	if err := first.runTurn(ctx, newTest(first.Options, first.operations)); err != nil {
		return err
	}
	return second.runTurn(ctx, newTest(second.Options, second.operations))
}

// interleaved sends each request to the second server halfway between two requests to the first one.
func interleaved(ctx context.Context, first, second *side) error {
	sides := [2]*side{first, second}
	tests := [2]*test{newTest(first.Options, first.operations), newTest(second.Options, second.operations)}
	tests[0].start = time.Now().Add(20 * time.Millisecond) // when both are ready
	tests[1].start = tests[0].start.Add(time.Second / time.Duration(2*first.Scenario.Rate))
	var errs [2]error
	var both sync.WaitGroup
	for i, s := range sides {
		both.Go(func() {
			if errs[i] = s.runTurn(ctx, tests[i]); errs[i] == nil {
				s.runs[len(s.runs)-1].Generator.CPU = 0 // it is that for both servers
			}
		})
	}
	both.Wait()
	return errors.Join(errs[:]...)
}

func (s *side) runTurn(ctx context.Context, t *test) error {
	run, err := t.run(ctx)
	switch {
	case err != nil:
		return err
	case run.Stop != nil:
		return fmt.Errorf("%s: %s", run.Target.Name, run.Stop.Message)
	case run.Total.OK == 0 && run.Total.Failed > 0: // turns are too short to notice a silent server
		return fmt.Errorf("%s: all requests of a turn failed: %s", run.Target.Name, slices.Min(slices.Collect(maps.Keys(run.Total.Errors))))
	}
	s.runs = append(s.runs, run)
	s.Seed++ // other requests in the next turn
	return nil
}
