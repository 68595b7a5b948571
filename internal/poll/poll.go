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
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return false
		}
	}
	return true
}
