package meter

import (
	"time"

	"golang.org/x/sys/unix"
)

// exactTime returns the CPU time of a process, or 0. The ticks of /proc are too coarse for tests shorter than several seconds.
func exactTime(id int) time.Duration {
	const scheduled = 2
	clock := ^int32(id)<<3 | scheduled // as clock_getcpuclockid(3) computes it
	var t unix.Timespec
	if unix.ClockGettime(clock, &t) != nil {
		return 0
	}
	return time.Duration(t.Nano())
}
