// Package poll waits for conditions.
package poll

import (
	"context"
	"time"
)

// Until calls done until it returns true, at least once, with a pause between the calls. It returns false if the limit or ctx ends first.
func Until(ctx context.Context, limit, pause time.Duration, done func() bool) bool {
	for deadline := time.Now().Add(limit); !done(); {
		if !time.Now().Before(deadline) {
			return false
		}

		goesOn := Sleep(ctx, pause)
		if !goesOn {
			return false
		}
	}
	return true
}

// Sleep waits for d, or until ctx ends. It returns false if ctx has ended.
func Sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}
