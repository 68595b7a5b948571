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

// constantRefusals is the number of refusals in a row that show that a server will not get over them.
const constantRefusals = 4

// UnlessRefused is Until for a condition that asks a server. It also ends once the server has refused the request several times in a row.
func UnlessRefused(ctx context.Context, limit, pause time.Duration, ask func() (isDone, isRefused bool)) (isDone, isRefused bool) {
	inARow := 0
	Until(ctx, limit, pause, func() bool {
		isDone, isRefused = ask()

		inARow++
		if !isRefused {
			inARow = 0
		}
		return isDone || inARow >= constantRefusals
	})
	return isDone, !isDone && inARow >= constantRefusals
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
