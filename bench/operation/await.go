package operation

import (
	"context"
	"errors"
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

// insist sends a request of the preparation, and repeats it for some seconds after a failure. A healthy server refuses some of many
// concurrent writes: Derby gets no lock, and a cold node gets no connection to the node that is responsible.
func (s *Session) insist(ctx context.Context, send func() error) error {
	if err := send(); err == nil || errors.Is(err, errForbidden) {
		return err
	}
	return retry(ctx, time.Now().Add(min(s.timeout, 5*time.Second)), send)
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
