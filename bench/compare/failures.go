package compare

import (
	"math"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// failureFactor is by how much the percentage of bad events must change. Such events come in bursts, so a smaller change means
// little, even where a test for independent events finds it significant.
const failureFactor = 2

// compareFailures is the rule for percentages of bad events. It returns no figure if neither server had such an event.
func (t trial) compareFailures(d definition) (f Figure, known bool) {
	before := d.sumEvents(t.before)
	after := d.sumEvents(t.after)
	if before.Due() == 0 && d.oneEventCounts {
		// The old result is of a release that did not look for these events. Assume that there were none.
		before.OK = after.Due()
	}
	if before.Failed+after.Failed == 0 || before.Due() == 0 || after.Due() == 0 {
		return Figure{}, false
	}
	oldEvents := proportionOf(before)
	newEvents := proportionOf(after)
	f = figureWithoutInterval(oldEvents.percent(), newEvents.percent())
	p := pValueOfProportions(oldEvents, newEvents)

	eventsAreNew := before.Failed == 0
	failsAudit := d.failsAudit != nil && d.failsAudit(after)
	changedEnough := max(f.Old, f.New) > failureFactor*min(f.Old, f.New)
	switch {
	case eventsAreNew && failsAudit:
		// The new test fails even without a baseline, so no statistics are needed.
		f.P = 0
	case changedEnough:
		f.P = t.corrected(p)
	}
	if outcome := f.Outcome(t.minChange); outcome != Same {
		f.Verdict = outcome
		return f, true
	}

	// Rare events can never rule a small regression out, so the figure stays unresolved.
	probablyGrown := f.Change() > t.maxRegression && p < oneSidedLevel
	f.probablyWorse = probablyGrown || (d.oneEventCounts && eventsAreNew)
	f.detectionLimit = upperBoundPercent(newEvents)
	return f, true
}

// sumEvents counts the bad events of one server as failed, and the other occasions as OK.
func (d definition) sumEvents(runs []*result.Run) result.Counts {
	var sum result.Counts
	for _, run := range runs {
		bad, total := d.countEvents(run)
		sum.Add(result.Counts{OK: total - bad, Failed: bad})
	}
	return sum
}

func proportionOf(counts result.Counts) proportion {
	return proportion{events: float64(counts.Failed), total: float64(counts.Due())}
}

// upperBoundPercent returns a percentage just above the 95 % confidence interval of a Poisson count.
func upperBoundPercent(p proportion) float64 {
	const boundWithoutEvents = 4 // the interval for a count of 0 ends at 3.7
	standardDeviation := math.Sqrt(p.events)
	bound := proportion{events: p.events + 2*standardDeviation + boundWithoutEvents, total: p.total}
	return min(100, bound.percent())
}
