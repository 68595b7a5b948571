package load

import (
	"syscall"
	"time"
)

// shortest limits how often an idle generator wakes up.
const shortest = 250 * time.Microsecond

// SleepExactly is time.Sleep for short times in real time. That of Go is up to a millisecond too long, which is more than many
// servers need for an answer.
func SleepExactly(d time.Duration) {
	t := syscall.NsecToTimespec(int64(max(d, shortest)))
	_ = syscall.Nanosleep(&t, nil) // a signal may end it early; callers look at the time again
}
