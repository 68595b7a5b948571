package harness

import (
	"sync"
	"sync/atomic"
)

// Together runs steps of the scenario concurrently, and returns when all have ended. A step may make calls, sleep and end the scenario.
// It must not start an adapter, name a client or Await.
func (e *Env) Together(steps ...func()) {
	var running sync.WaitGroup
	var hasEnded atomic.Bool
	var crash atomic.Pointer[any]

	for _, step := range steps {
		running.Go(func() {
			defer func() {
				switch value := recover(); value {
				case nil:
				case ended{}:
					hasEnded.Store(true)
				default:
					crash.Store(&value)
				}
			}()
			step()
		})
	}
	running.Wait()

	// Only the goroutine of the scenario has the engine around it, which reports a panic.
	if value := crash.Load(); value != nil {
		panic(*value)
	}
	if hasEnded.Load() {
		panic(ended{})
	}
}
