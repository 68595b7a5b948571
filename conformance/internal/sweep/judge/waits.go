package judge

import (
	"sync"

	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// waits finds out, while the run is under way, whether waiting brings the effect of a write.
//
// An attempt whose effect differs reads again for seconds, because the write may only be late. Most attempts wait side by side. But the
// writes of a setting run alone, so their waits add up: one ignored setting has dozens of attempts, and an ignored operation has
// hundreds. A server that applies such writes late shows that in its first waits. If those have all been in vain, the later attempts
// do without. The repetition of suspects is a run of its own, and so waits again before it confirms a change.
type waits struct {
	mu sync.Mutex
	// inVain counts the waits that have mended nothing, by operation and by the name of the case. The routes of an operation share it.
	inVain map[string]map[string]int
	// isLate has the operations for which a wait has brought the expected effect.
	isLate map[string]bool
}

// NoteWait must get the result of each wait for a late effect.
func (o *Oracle) NoteWait(c *testcase.Case, hasHelped bool) {
	if !runsAlone(c) {
		return
	}

	w := &o.waits
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.inVain == nil {
		w.inVain = map[string]map[string]int{}
		w.isLate = map[string]bool{}
	}
	if w.inVain[c.Route.Name] == nil {
		w.inVain[c.Route.Name] = map[string]int{}
	}

	if hasHelped {
		w.isLate[c.Route.Name] = true
	} else {
		w.inVain[c.Route.Name][c.Name]++
	}
}

// IsWorthWaiting reports whether an attempt should wait for a late effect. It is true for a case that the baseline lacks, because no
// repetition of suspects may follow.
func (o *Oracle) IsWorthWaiting(c *testcase.Case) bool {
	const mostOfOneCase, mostCases = 2, 3
	if !runsAlone(c) || !o.IsCompared(c) {
		return true
	}

	w := &o.waits
	w.mu.Lock()
	defer w.mu.Unlock()

	inVain := w.inVain[c.Route.Name]
	return w.isLate[c.Route.Name] || (inVain[c.Name] < mostOfOneCase && len(inVain) < mostCases)
}

func runsAlone(c *testcase.Case) bool { return c.Schedule == testcase.Alone || c.SpoilsOwnReads() }
