package replay

import (
	"context"
	"sync"
)

// Result is the result of running a scenario.
type Result struct {
	Scenario  *Scenario
	Recording *Recording
	// Err is why the scenario could not be run.
	Err error
}

// RunAll runs scenarios on one server, at most atOnce at a time, and then those that need the server for themselves.
func RunAll(ctx context.Context, target *Target, scenarios []*Scenario, version string, atOnce int) []Result {
	results := make([]Result, len(scenarios))
	run := func(i int) {
		recording, err := Run(ctx, target, scenarios[i], version)
		results[i] = Result{scenarios[i], recording, err}
	}
	free := make(chan struct{}, atOnce)
	var running sync.WaitGroup
	for i, s := range scenarios {
		if s.Exclusive {
			continue
		}
		free <- struct{}{}
		running.Go(func() {
			run(i)
			<-free
		})
	}
	running.Wait()
	for i, s := range scenarios {
		if s.Exclusive {
			run(i)
		}
	}
	return results
}
