package workload

import (
	"testing"
	"time"
)

func TestALongRunKeepsAddingFewerItems(t *testing.T) {
	s := &set{every: 1}
	itemsBetween := func(from, to time.Duration) (count int) {
		for at := from; at < to; at += time.Duration(s.periodsBetweenItems(at)) * writePeriod {
			count++
		}
		return count
	}

	first, later := itemsBetween(0, 5*time.Minute), itemsBetween(5*time.Minute, 30*time.Minute)
	if later > first {
		t.Errorf("expected no more items in 25 minutes than the %d of the first five, found %d", first, later)
	}
	if count := itemsBetween(time.Hour, time.Hour+30*time.Second); count < 2 {
		t.Errorf("expected several items during a late restart of 30 s, found %d", count)
	}
}
