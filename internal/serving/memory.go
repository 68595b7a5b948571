package serving

import (
	"os"
	"runtime"
	"runtime/debug"
)

// By default, Go collects garbage when the heap has doubled: all the time on a server with little data, and too late on one with
// much. With these values, the heap grows by 40 % and about 38 MiB between two collections.
const (
	growthPercent = 40
	// ballastBytes count as data in that calculation. They are never written, so they take no memory.
	ballastBytes = 96 << 20
)

// tuneCollector sets when garbage is collected, unless the user has, until restore is called.
func tuneCollector() (restore func()) {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return func() {}
	}
	ballast := make([]byte, ballastBytes)
	before := debug.SetGCPercent(growthPercent)
	return func() {
		debug.SetGCPercent(before)
		runtime.KeepAlive(ballast)
	}
}
