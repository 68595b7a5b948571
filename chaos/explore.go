package chaos

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ExplorePeriod is a period of reads that is enough for the invariants with time limits.
const ExplorePeriod = 3 * time.Second

// Exploration is a search for a sequence of faults that violates an invariant.
type Exploration struct {
	// Seeds is the number of random scenarios, from that of FirstSeed on. Parallel of them run at the same time.
	Seeds, Parallel int
	FirstSeed       uint64
	// Generate returns the scenario of a seed, and Run runs a scenario.
	Generate func(seed uint64) scenario.Scenario
	Run      func(scenario.Scenario) (*reports.Run, error)
	// Tried is called with the result of each seed, one call at a time.
	Tried func(scenario.Scenario, *reports.Run)
}

// Counterexample is the shortest scenario that was found to fail, with its result.
type Counterexample struct {
	Scenario scenario.Scenario
	Run      *reports.Run
}

// Explore tries the seeds until one fails, and shrinks its scenario. It returns nil if none fails before ctx ends.
func (e Exploration) Explore(ctx context.Context) (found *Counterexample, err error) {
	var next atomic.Int64
	var mu sync.Mutex
	var workers sync.WaitGroup
	searching, stop := context.WithCancel(ctx)
	defer stop()
	for range e.Parallel {
		workers.Go(func() {
			for n := next.Add(1); n <= int64(e.Seeds) && searching.Err() == nil; n = next.Add(1) {
				s := e.Generate(e.FirstSeed + uint64(n-1))
				run, problem := e.Run(s)
				mu.Lock()
				if problem != nil {
					err = problem
					stop()
				} else if e.Tried(s, run); len(violated(run)) > 0 && found == nil {
					found = &Counterexample{s, run}
					stop()
				}
				mu.Unlock()
			}
		})
	}
	workers.Wait()
	if found == nil {
		return nil, err
	}
	return e.shrink(ctx, *found), nil
}

// shrink keeps only scenarios that violate the same invariant.
func (e Exploration) shrink(ctx context.Context, c Counterexample) *Counterexample {
	requirement := violated(c.Run)[0]
	c.Scenario = scenario.Shrink(c.Scenario, func(smaller scenario.Scenario) bool {
		if ctx.Err() != nil {
			return false
		}
		run, err := e.Run(smaller)
		if err != nil || !slices.Contains(violated(run), requirement) {
			return false
		}
		c.Run = run
		return true
	})
	return &c
}

// violated returns the requirements that failed unexpectedly.
func violated(run *reports.Run) (requirements []string) {
	for _, c := range run.Checks {
		if c.Verdict == reports.Fail && c.Expectation.Status == reports.Unexpected {
			requirements = append(requirements, c.Requirement)
		}
	}
	return requirements
}
