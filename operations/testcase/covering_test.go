package testcase

import (
	"math/rand/v2"
	"testing"
)

func TestEveryTwoValuesMeet(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		sizes := make([]int, 2+random.IntN(8))
		for i := range sizes {
			sizes[i] = 2 + random.IntN(6)
		}

		met := map[pair]bool{}
		rows := coveringArray(sizes)
		for _, row := range rows {
			for first := range row {
				for second := first + 1; second < len(row); second++ {
					met[pair{{first, row[first]}, {second, row[second]}}] = true
				}
			}
		}

		pairs, largest := 0, 0
		for first := range sizes {
			for second := first + 1; second < len(sizes); second++ {
				pairs += sizes[first] * sizes[second]
				largest = max(largest, sizes[first]*sizes[second])
			}
		}

		if len(met) != pairs || len(rows) > 3*largest {
			t.Fatalf("sizes %v: expected %d pairs in at most %d rows, found %d in %d", sizes, pairs, 3*largest, len(met), len(rows))
		}
	}
}
