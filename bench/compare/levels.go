package compare

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
)

// level is the kind of the figure of a Level.
const level kind = "level"

// Level is a figure of which each server of a pair has one value. It is worse above its limit, and otherwise only shown.
type Level struct {
	Name     string
	Old, New float64
	// Limit is the highest value of New that passes, or 0 if all values do.
	Limit float64
	// Holder has most of the difference. It may be empty.
	Holder string

	accepted        *decision.Regression
	needsAcceptance bool
}

// Exceeds reports whether the new server is above the limit.
func (l Level) Exceeds() bool { return l.Limit > 0 && l.New > l.Limit }

// StartsToConfirm is the number of starts of each server that must all show a slower start.
const StartsToConfirm = 3

// Start compares the times until the servers were ready. The fastest start of the new server must clearly exceed the slowest start of
// the old server. Neither list may be empty.
//
// The old server starts first, so its first start may have filled caches for both servers. Once the old server has started again,
// that first start no longer counts for the limit.
func (r Rules) Start(before, after []time.Duration) Level {
	const (
		leastShare    = 0.5
		marginSeconds = 5
	)

	slowest := before[0]
	if len(before) > 1 {
		slowest = slices.Max(before[1:])
	}

	l := Level{Name: "Time until the server is ready in s", Old: slices.Min(before).Seconds(), New: slices.Min(after).Seconds()}
	return r.withLimit(l, leastShare, func(share float64) float64 { return (1+share)*slowest.Seconds() + marginSeconds })
}

// LiveHeap compares what two JVMs keep outside their pools, in MiB.
func (r Rules) LiveHeap(before, after float64) Level {
	const (
		leastShare     = 0.25
		leastGrowthMiB = 16
	)
	l := Level{Name: "Live heap without pooled buffers in MiB", Old: before, New: after}
	return r.withLimit(l, leastShare, func(share float64) float64 { return before + max(share*before, leastGrowthMiB) })
}

func (r Rules) withLimit(l Level, leastShare float64, limitOf func(share float64) float64) Level {
	share := max(leastShare, r.Max)
	l.Limit = limitOf(share)

	l.accepted = decision.Tolerating(l.Name, r.Accepted, share)
	if l.accepted != nil {
		l.needsAcceptance = l.Exceeds()
		l.Limit = limitOf(l.accepted.Limit)
	}
	return l
}

// WithLevel returns the comparison with one more figure. A comparison without figures stays as it is, unless the level is worse.
func (c Comparison) WithLevel(l Level) Comparison {
	if len(c.Figures) == 0 && !l.Exceeds() {
		return c
	}

	f := figureWithoutInterval(l.Old, l.New)
	f.Name = l.Name
	f.Verdict = ""
	f.kind = level
	f.position = len(c.Figures)
	f.file = l.Holder
	f.accepted = l.accepted
	f.needsAcceptance = l.needsAcceptance
	if l.Exceeds() {
		f.markWorse()
		c = c.withDoubtsAsNotes()
	}

	c.Figures = append(slices.Clone(c.Figures), f)
	sortDecidingFirst(c.Figures)
	return c
}
