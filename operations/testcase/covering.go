package testcase

import "slices"

// choice is a value of a factor, both by their indexes.
type choice struct{ factor, value int }

// pair has two choices. The first has the smaller factor.
type pair [2]choice

func pairOf(a, b choice) pair {
	if a.factor > b.factor {
		return pair{b, a}
	}
	return pair{a, b}
}

// coveringArray returns rows with a value for each factor, in which every two values of different factors meet at least once. The same
// sizes always give the same rows, because the ids of cases follow from them.
func coveringArray(sizes []int) (rows [][]int) {
	var all []pair
	for first := range sizes {
		for second := first + 1; second < len(sizes); second++ {
			for i := range sizes[first] * sizes[second] {
				all = append(all, pair{{first, i / sizes[second]}, {second, i % sizes[second]}})
			}
		}
	}

	covered := map[pair]bool{}
	for _, p := range all {
		if !covered[p] {
			rows = append(rows, rowWith(p, sizes, covered))
		}
	}
	return rows
}

// rowWith returns a row with a pair. Each other factor gets the value that covers the most new pairs.
func rowWith(first pair, sizes []int, covered map[pair]bool) []int {
	chosen := []choice{first[0], first[1]}
	covered[first] = true

	for factor, size := range sizes {
		if factor == first[0].factor || factor == first[1].factor {
			continue
		}

		gains := make([]int, size)
		for value := range size {
			for _, other := range chosen {
				if !covered[pairOf(choice{factor, value}, other)] {
					gains[value]++
				}
			}
		}

		best := choice{factor, slices.Index(gains, slices.Max(gains))}
		for _, other := range chosen {
			covered[pairOf(best, other)] = true
		}
		chosen = append(chosen, best)
	}

	row := make([]int, len(sizes))
	for _, c := range chosen {
		row[c.factor] = c.value
	}
	return row
}

// singlePairs returns a row for every two values of two factors, in which all other factors have their first value. It leaves out the
// pairs with a first value.
func singlePairs(sizes []int) (rows [][]int) {
	type choice struct{ factor, value int }

	var choices []choice
	for factor, size := range sizes {
		for value := 1; value < size; value++ {
			choices = append(choices, choice{factor, value})
		}
	}

	for i, first := range choices {
		for _, second := range choices[i+1:] {
			if first.factor == second.factor {
				continue
			}

			row := make([]int, len(sizes))
			row[first.factor] = first.value
			row[second.factor] = second.value
			rows = append(rows, row)
		}
	}
	return rows
}
