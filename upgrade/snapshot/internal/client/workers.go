package client

import (
	"context"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// InParallel calls work for each index below count, until one call fails or ctx ends. The workers live for all calls, because a new
// goroutine would have to grow its stack for each request.
func InParallel(ctx context.Context, count int, work func(index int) error) error {
	const workers = 8
	var taken atomic.Int64
	group, working := errgroup.WithContext(ctx)
	for range min(workers, count) {
		group.Go(func() error {
			for working.Err() == nil {
				index := int(taken.Add(1)) - 1
				if index >= count {
					return nil
				}
				if err := work(index); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return group.Wait()
}
