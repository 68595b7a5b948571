package leak

import (
	"maps"
	"math"
	"slices"
)

// readings are of the old and the new server, at the same moment.
type readings [2]reading

// growth is the change between two moments.
type growth struct{ from, to readings }

func (g growth) of(side int, f figure) float64 { return g.to[side][f] - g.from[side][f] }

// excess returns by how much the new server has grown more. An old server that shrinks does not make the new server worse.
func (g growth) excess(f figure) float64 { return g.of(newSide, f) - max(0, g.of(oldSide, f)) }

// noise says by how much the growth of equal servers differs in a round. It is the sum of a fixed amount, a share of what the old server
// holds, and a share of its growth.
type noise struct{ fixed, ofAmount, ofGrowth float64 }

var (
	noiseOfClass   = noise{fixed: 150, ofAmount: 0.005, ofGrowth: 0.1}
	noiseOfFigures = map[figure]noise{
		threads:       {fixed: 50, ofGrowth: 0.25},
		sockets:       {fixed: 50, ofGrowth: 0.25},
		files:         {fixed: 50, ofGrowth: 0.25},
		resident:      {fixed: 6000, ofAmount: 0.02, ofGrowth: 0.25},
		residentOfJVM: {fixed: 100_000, ofAmount: 0.1, ofGrowth: 0.5},
		direct:        {fixed: 6000, ofGrowth: 0.5},
		liveHeap:      {fixed: 6000, ofGrowth: 0.5},
	}
)

func (f figure) isClass() bool {
	_, isListed := noiseOfFigures[f]
	return !isListed
}

func (f figure) isMemory() bool { return f.isResident() || f == direct || f == liveHeap }

func (f figure) isResource() bool { return f == threads || f == sockets || f == files }

func (f figure) isResident() bool { return f == resident || f == residentOfJVM }

// limit returns the largest excess that counts as noise.
func (g growth) limit(f figure) float64 {
	n := noiseOfFigures[f]
	if f.isClass() {
		n = noiseOfClass
	}
	return n.fixed + n.ofAmount*g.from[oldSide][f] + n.ofGrowth*max(0, g.of(oldSide, f))
}

func (g growth) exceeds(f figure) bool { return g.excess(f) > g.limit(f) && !g.isRenamed(f) }

// isExcusedAsRenamed reports whether a class would exceed its limit, if no class of the old server grew alike.
func (g growth) isExcusedAsRenamed(f figure) bool { return g.excess(f) > g.limit(f) && g.isRenamed(f) }

// mayBeHidden reports whether the old server has shrunk, and the figure would exceed its limit if the new server had freed as much.
// The shrinking matters if the excess is below the limit, or if much of the excess is hidden:
// the next round would then seem to grow faster.
func (g growth) mayBeHidden(f figure) bool {
	matters := g.excess(f) <= g.limit(f) || -g.of(oldSide, f) > g.limit(f)
	return matters && g.of(newSide, f)-g.of(oldSide, f) > g.limit(f)
}

// mayExceedLater reports whether the figure would exceed its limit if only the old server cleaned up. A clean-up rarely lowers
// resident memory: a healthy server uses that memory again in the next round.
func (g growth) mayExceedLater(f figure) bool {
	if f.isResident() {
		return g.exceeds(f)
	}
	return g.newServerGrows(f)
}

// differs reports whether the new server has kept something, and the old server has kept clearly less or clearly more.
func (g growth) differs(f figure) bool {
	difference := math.Abs(g.of(newSide, f) - g.of(oldSide, f))
	return g.mayExceedLater(f) && difference > g.limit(f) && !g.isRenamed(f)
}

func (g growth) newServerGrows(f figure) bool {
	g.to[oldSide] = g.from[oldSide]
	return g.excess(f) > g.limit(f)
}

// isRenamed reports whether only the new server has a class, and a class that only the old server has grows alike.
func (g growth) isRenamed(f figure) bool {
	if !f.isClass() || g.to[oldSide][f] > 0 {
		return false
	}

	for other := range g.to[oldSide] {
		if other.isClass() && g.to[newSide][other] == 0 && math.Abs(g.of(oldSide, other)-g.of(newSide, f)) < g.of(newSide, f)/10 {
			return true
		}
	}
	return false
}

// lastRoundFactor is the size of the last round, as a multiple of the other rounds.
const lastRoundFactor = 2

// confirms reports whether the excess of the last round has grown with the number of items. A pool or a cache that fills has less
// excess than in the round before, and growth by time has the same.
func (g growth) confirms(before growth, f figure) bool {
	const leastFactor = 0.7 * lastRoundFactor
	return g.exceeds(f) && g.excess(f) >= leastFactor*before.excess(f)
}

func (g growth) figures() []figure { return slices.Sorted(maps.Keys(g.to[newSide])) }

func filter(figures []figure, keep func(figure) bool) []figure {
	return slices.DeleteFunc(slices.Clone(figures), func(f figure) bool { return !keep(f) })
}
