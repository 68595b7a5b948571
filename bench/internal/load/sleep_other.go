//go:build !linux

package load

import "time"

// SleepExactly is time.Sleep. Linux has a more exact one.
func SleepExactly(d time.Duration) { time.Sleep(d) }
