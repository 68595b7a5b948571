package leak

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/heap"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// censuses are of the old and the new server, at the same moment.
type censuses [2]heap.Census

func takeCensuses(ctx context.Context, sources [2]fixtures.Source) (both censuses, err error) {
	errs := onBoth(func(side int) (err error) {
		both[side], err = heap.Take(ctx, sources[side])
		return err
	})
	return both, errs.first()
}

// holdings has the heaps before and after the last round.
type holdings struct{ from, to censuses }

// objectsOf returns the objects of a holder as a round, so that the rules for the classes of a whole server apply.
func (h holdings) objectsOf(holder string) growth {
	read := func(c censuses) readings {
		both := readings{{}, {}}
		for side := range both {
			for class, amount := range c[side][holder] {
				both[side][figure(class)] = float64(amount.Objects)
			}
		}
		return both
	}
	return growth{read(h.from), read(h.to)}
}

func (h holdings) grownBytes(side int, holder string) (bytes float64) {
	for _, amount := range h.to[side][holder] {
		bytes += float64(amount.Bytes)
	}
	for _, amount := range h.from[side][holder] {
		bytes -= float64(amount.Bytes)
	}
	return bytes
}

// isRenamed reports whether only the new server has a holder, and a holder that only the old server has grows alike.
func (h holdings) isRenamed(holder string) bool {
	if h.to[oldSide][holder] != nil {
		return false
	}

	grown := h.grownBytes(newSide, holder)
	for other := range h.to[oldSide] {
		if h.to[newSide][other] == nil && math.Abs(h.grownBytes(oldSide, other)-grown) < grown/10 {
			return true
		}
	}
	return false
}

// leaks returns a leak for each holder of confirmed classes, the largest leak first. It also returns the classes that no holder explains.
func (h holdings) leaks(confirmed []figure, round growth) (leaks []compare.Leak, unexplained []figure) {
	explained := map[figure]float64{}
	for _, holder := range slices.Sorted(maps.Keys(h.to[newSide])) {
		objects := h.objectsOf(holder)

		// A leak has left objects in the earlier rounds too. A pool that has grown only now has nothing to do with it.
		kept := filter(confirmed, func(f figure) bool {
			return objects.excess(f) > objects.limit(f) && objects.from[newSide][f] >= leastExplained*objects.excess(f)
		})
		if len(kept) == 0 || h.isRenamed(holder) {
			continue
		}

		leaks = append(leaks, h.leakOf(holder, objects))
		for _, f := range confirmed {
			explained[f] += objects.excess(f)
		}
	}

	size := func(l compare.Leak) float64 { return (l.New - l.Old) * float64(l.Items) }
	slices.SortStableFunc(leaks, func(a, b compare.Leak) int { return cmp.Compare(size(b), size(a)) })
	return leaks, filter(confirmed, func(f figure) bool { return explained[f] < leastExplained*round.excess(f) })
}

func (h holdings) leakOf(holder string, objects growth) compare.Leak {
	classes := filter(objects.figures(), objects.newServerGrows)
	items := countItemsOf(classes, objects)

	// The classes of the server say more than the strings and nodes that every leak has.
	rank := map[bool]int{false: 0, true: 1}
	slices.SortStableFunc(classes, func(a, b figure) int {
		byOrigin := rank[heap.IsOfJDK(string(a))] - rank[heap.IsOfJDK(string(b))]
		return cmp.Or(byOrigin, cmp.Compare(objects.of(newSide, b), objects.of(newSide, a)))
	})

	leak := compare.Leak{
		What: "bytes in " + holder, Item: "item", Holder: holder, Items: int(items),
		Old: math.Round(max(0, h.grownBytes(oldSide, holder)) / items), New: math.Round(h.grownBytes(newSide, holder) / items),
	}
	for _, f := range classes {
		leak.Objects = append(leak.Objects, compare.Objects{Class: string(f), PerItem: objects.of(newSide, f) / items})
	}
	return leak
}

// countItemsOf returns the growth that most classes of a holder share, because an item has one object of most of its classes.
// Among equally common growths, it returns the smallest.
func countItemsOf(classes []figure, objects growth) (items float64) {
	const tolerance = 0.05

	most := 0
	for _, f := range classes {
		grown := objects.of(newSide, f)
		alike := len(filter(classes, func(other figure) bool { return math.Abs(objects.of(newSide, other)-grown) <= tolerance*grown }))
		if alike > most || (alike == most && grown < items) {
			most = alike
			items = grown
		}
	}
	return items
}
