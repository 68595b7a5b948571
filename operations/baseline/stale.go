package baseline

import (
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// StaleRead returns the answer that stands for many tries of a read just after a write.
func StaleRead(route string, stale reports.Frequency) Answer {
	return Answer{Route: route, Outcome: compare.Accepted, Stale: &stale}
}

// ShowsWritesAtOnce reports whether such a read was seldom stale. A busy machine can delay a server that waits a fixed time for its
// cache, so a few stale reads are allowed.
func (a Answer) ShowsWritesAtOnce() bool { return a.Stale != nil && a.Stale.Share() <= 1.0/6 }

// staleReads returns a change if the old build has shown a write at once, and the new build clearly less often.
//
// Many reads of Nacos come from a cache that follows a little later. How often they are stale depends on the load, so no other
// difference of the rates is a change.
func staleReads(old, now Answer) []Change {
	if !old.ShowsWritesAtOnce() || !decision.IsClearlyMoreOften(*now.Stale, *old.Stale) {
		return nil
	}
	return []Change{{Kind: OfDelay, Path: "the very next read", Old: "current", New: "stale", Cause: "The very next request no longer sees a write"}}
}
