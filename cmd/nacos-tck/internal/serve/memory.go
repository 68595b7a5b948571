package serve

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// By default, Go collects garbage when the heap has doubled: all the time on a server with little data, and too late on one with
// much. Here the heap grows by leastPercent between two collections, but by at least leastBytes.
const (
	leastPercent = 30
	leastBytes   = 32 << 20
	// smallestHeap is what the runtime takes for the size of smaller heaps.
	smallestHeap = 4 << 20
)

// growthPercent returns the value of GOGC for a heap.
func growthPercent(liveBytes uint64) int {
	return max(leastPercent, int(100*leastBytes/max(liveBytes, smallestHeap)))
}

// collectorTuner sets GOGC again after each collection.
type collectorTuner struct {
	mu      sync.Mutex
	stopped bool
}

// tuneCollector sets when garbage is collected, unless the user has, until restore is called.
func tuneCollector() (restore func()) {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return func() {}
	}
	t := &collectorTuner{}
	before := debug.SetGCPercent(leastPercent)
	t.adjust()
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.stopped = true
		debug.SetGCPercent(before)
	}
}

func (t *collectorTuner) adjust() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stopped {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(growthPercent(live[0].Value.Uint64()))
	// The next collection frees this object. It has a pointer, so that it gets an allocation of its own.
	runtime.AddCleanup(new(*byte), (*collectorTuner).adjust, t)
}
