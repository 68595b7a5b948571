package leak

import (
	"cmp"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/heap"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// part is the growth while the items of one kind came and went.
type part struct {
	kind   traffic.Kind
	items  int
	growth growth
}

// leastExplained is the share of an excess that its causes must show at once. Expiring items add their share later.
const leastExplained = 0.3

// causesOf returns the parts of a round that explain the excess of a figure.
func causesOf(f figure, round growth, parts []part) []part {
	// If the old server forgets an item at once, the excess shows at once. Otherwise all parts in which the figure grew are possible causes.
	measures := []func(growth) float64{
		func(g growth) float64 { return g.excess(f) },
		func(g growth) float64 { return g.of(newSide, f) },
	}

	for _, measure := range measures {
		leastPerItem := 0.5
		if f.isMemory() {
			leastPerItem = round.excess(f) / float64(countItems(parts))
		}

		var causes []part
		explained := 0.0
		for _, p := range parts {
			if amount := measure(p.growth); amount >= leastPerItem*float64(p.items) && amount >= round.excess(f)/float64(len(parts)+1) {
				causes = append(causes, p)
				explained += amount
			}
		}
		if explained >= leastExplained*round.excess(f) {
			return causes
		}
	}
	return parts
}

func countItems(parts []part) (items int) {
	for _, p := range parts {
		items += p.items
	}
	return items
}

func growthOfNew(f figure, parts []part) (sum float64) {
	for _, p := range parts {
		sum += p.growth.of(newSide, f)
	}
	return sum
}

// describe returns the leaks of the confirmed figures. Classes with a common cause are one leak, which has the name of the class
// that has grown by the largest factor: strings and arrays are part of every leak.
func describe(confirmed []figure, round growth, parts []part) (leaks []compare.Leak) {
	factor := func(f figure) float64 { return round.excess(f) / (1 + round.to[oldSide][f]) }
	slices.SortStableFunc(confirmed, func(a, b figure) int { return cmp.Compare(factor(b), factor(a)) })

	classes := filter(confirmed, figure.isClass)
	var causesOfLeaks [][]part
	for _, f := range classes {
		causes := causesOf(f, round, parts)
		if !slices.ContainsFunc(causesOfLeaks, func(known []part) bool { return overlap(f, causes, known) }) {
			causesOfLeaks = append(causesOfLeaks, causes)
		}
	}

	for i, causes := range causesOfLeaks {
		members := filter(classes, func(f figure) bool { return mainLeakOf(f, causesOf(f, round, parts), causesOfLeaks) == i })
		if len(members) == 0 {
			continue
		}

		// The causes can be those of a later class, and explain little of the class that names the leak.
		name := members[0]
		if growthOfNew(name, causes) < leastExplained*round.excess(name) {
			causes = causesOf(name, round, parts)
		}

		leak := newLeak(name, round, causes, parts)
		for _, f := range members[1:] {
			leak.Others = append(leak.Others, string(f))
		}
		leaks = append(leaks, leak)
	}

	for _, f := range slices.DeleteFunc(confirmed, figure.isClass) {
		leaks = append(leaks, newLeak(f, round, causesOf(f, round, parts), parts))
	}
	return leaks
}

// describeWithoutCause returns one leak for classes whose cause was not measured. Its amounts are for the items of all kinds.
func describeWithoutCause(classes []figure, round growth, kinds []traffic.Kind) compare.Leak {
	factor := func(f figure) float64 { return round.excess(f) / (1 + round.to[oldSide][f]) }
	name := slices.MaxFunc(classes, func(a, b figure) int { return cmp.Compare(factor(a), factor(b)) })

	items := 0.0
	for _, k := range kinds {
		items += float64(lastRoundFactor * k.Count)
	}

	leak := compare.Leak{What: string(name), Item: "item of any kind", Old: max(0, round.of(oldSide, name)) / items, New: round.of(newSide, name) / items}
	for _, f := range classes {
		if f != name {
			leak.Others = append(leak.Others, string(f))
		}
	}
	return leak
}

// mainLeakOf returns the index of the leak that has most objects of a class. Two leaks can both keep sets, for example.
func mainLeakOf(f figure, causes []part, causesOfLeaks [][]part) (index int) {
	most := math.Inf(-1)
	for i, known := range causesOfLeaks {
		objects := 0.0
		for _, p := range known {
			objects += p.growth.excess(f)
		}

		if overlap(f, causes, known) && objects > most {
			index = i
			most = objects
		}
	}
	return index
}

// overlap reports whether the causes of a class belong to a known leak. One common kind is enough for a class of the JDK, because
// the clean-up of other items blurs its readings.
func overlap(f figure, causes, known []part) bool {
	common := 0
	for _, cause := range causes {
		if slices.ContainsFunc(known, func(p part) bool { return p.kind == cause.kind }) {
			common++
		}
	}
	return 2*common > max(len(causes), len(known)) || (common > 0 && heap.IsOfJDK(string(f)))
}

func newLeak(f figure, round growth, causes, all []part) compare.Leak {
	kinds := kindsOf(causes)

	var grownOld float64
	for _, p := range causes {
		grownOld += p.growth.of(oldSide, f)
	}
	grownNew := growthOfNew(f, causes)

	// A server keeps no more than has come with the causes, and no more than was left after its clean-up.
	excess := round.excess(f)
	if grownNew >= leastExplained*excess {
		excess = min(excess, grownNew)
	}
	old := max(0, min(grownOld, grownNew-excess, round.of(oldSide, f)))
	items := float64(countItems(causes))

	leak := compare.Leak{What: string(f), Item: "item", Old: math.Round(10*old/items) / 10, Where: nameKinds(kinds, kindsOf(all))}
	leak.New = leak.Old + excess/items
	if !slices.ContainsFunc(kinds, func(k traffic.Kind) bool { return k.Item != kinds[0].Item }) {
		leak.Item = kinds[0].Item
	}
	return leak
}

func kindsOf(parts []part) (kinds []traffic.Kind) {
	for _, p := range parts {
		kinds = append(kinds, p.kind)
	}
	return kinds
}
