package web

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func TestPagesOfV3(t *testing.T) {
	all := []int{1, 2, 3, 4}
	for _, c := range []struct {
		no, size  int
		items     []int
		available int
		fails     bool
	}{
		{1, 3, []int{1, 2, 3}, 2, false},
		{2, 3, []int{4}, 2, false},
		{2, 2, []int{3, 4}, 3, false}, // one page more than there is
		{3, 2, nil, 3, false},
		{0, 2, []int{1, 2}, 3, false},
		{1, 0, nil, 0, true},
		{1, -1, nil, -3, true},
	} {
		page, err := PageOf(behaviour.V3{}, all, c.no, c.size)
		if (err != nil) != c.fails || err == nil && (len(page.Items) != len(c.items) || page.Available != c.available || page.Total != 4 || page.Number != c.no) {
			t.Errorf("page %d of %d: expected %v of %d pages (fails: %t), found %+v, %v", c.no, c.size, c.items, c.available, c.fails, page, err)
		}
	}
}

func TestPagesCountedExactly(t *testing.T) {
	for size, expected := range map[int]int{2: 2, 3: 2, 4: 1, 5: 1} {
		page, err := PageOf(behaviour.V3{CountsPagesExactly: true}, []int{1, 2, 3, 4}, 1, size)
		if err != nil || page.Available != expected {
			t.Errorf("4 items in pages of %d: expected %d pages, found %d, %v", size, expected, page.Available, err)
		}
	}
}
