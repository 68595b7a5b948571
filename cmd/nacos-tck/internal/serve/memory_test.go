package serve

import "testing"

func TestSmallHeapsGrowMoreThanLargeOnes(t *testing.T) {
	for live, want := range map[uint64]int{0: 800, 4 << 20: 800, 32 << 20: 100, 80 << 20: 40, 1 << 40: 30} {
		if got := growthPercent(live); got != want {
			t.Errorf("%d bytes: expected %d %%, found %d %%", live, want, got)
		}
	}
}
