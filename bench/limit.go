package bench

import (
	"cmp"
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// stepLength is how long each rate is tried.
const stepLength = 5 * time.Second

// findLimit sets the rate of the scenario to the highest one that the server keeps up with, and returns the rates that it tried. It
// begins with the rate of the scenario, and ends early when the load generator is the limit.
func findLimit(ctx context.Context, o *Options, operations []operation.Operation) ([]result.Step, error) {
	s := *o.Scenario
	s.Length = stepLength
	s.RampTo = 0
	s.Workers = 0
	tried := *o
	tried.Scenario = &s
	var steps []result.Step
	search := limitSearch{next: s.Rate}
	for !search.ended() && ctx.Err() == nil {
		s.Rate = search.next
		run, err := newTest(tried, operations).run(ctx)
		if err != nil {
			return nil, err
		}
		steps = append(steps, result.Step{
			Rate: run.Load.Rate, Achieved: run.Total.Rate, Verdict: run.Verdict.Value, Response: run.Total.Response,
		})
		search.add(run.Verdict.Value == result.Valid)
		if run.Verdict.Value == result.GeneratorLimit || run.Stop != nil {
			break
		}
	}
	best := *o.Scenario
	best.Rate = cmp.Or(search.good, s.Rate)
	best.RampTo = 0
	best.Workers = 0
	o.Scenario = &best
	return steps, nil
}

// limitSearch finds the highest good rate: it grows by half until a rate is bad, then halves the distance.
type limitSearch struct{ next, good, bad int }

func (s *limitSearch) add(isGood bool) {
	if isGood {
		s.good = s.next
	} else {
		s.bad = s.next
	}
	s.choose()
}

// choose sets the value to try next.
func (s *limitSearch) choose() {
	switch {
	case s.bad == 0:
		s.next = s.good + max(s.good/2, 1)
	case s.good == 0:
		s.next = s.bad / 2
	default:
		s.next = (s.good + s.bad) / 2
	}
}

// ended reports whether the limit is known to a tenth, or no rate is good.
func (s *limitSearch) ended() bool {
	return s.next == 0 || s.bad > 0 && s.good > 0 && s.bad-s.good <= max(s.good/10, 1)
}
