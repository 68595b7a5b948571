package operation

import (
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/plan"
)

// awaitAnswers sends the request for each service to each node until its answer is right: servers change lists some time after a write.
func (s *Session) awaitAnswers(ctx context.Context, o Operation, err error) error {
	for node := 0; node < len(s.nodes) && err == nil; node++ {
		limit := time.Now().Add(s.timeout)
		err = s.each(ctx, s.population.Services, func(worker, number int) error {
			return retry(ctx, limit, func() error {
				// The worker selects the node over HTTP, and the upper half of the random number over gRPC.
				_, err := o.Send(ctx, (worker+node)%len(s.http), plan.Arrival{Random: uint64(node)<<32 | uint64(number)})
				return err
			})
		})
	}
	return err
}

// retry calls try until it succeeds, and returns its last error after the limit.
func retry(ctx context.Context, limit time.Time, try func() error) error {
	const pause = 20 * time.Millisecond
	for {
		if err := try(); err == nil || time.Now().After(limit) {
			return err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
