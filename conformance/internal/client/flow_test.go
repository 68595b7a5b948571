package client

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestWatchSkipsReadsThatAreLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Session{state: &state{ctx: t.Context()}}
		start := time.Now()
		var reads []time.Duration
		s.WatchEvery(time.Second, 7*time.Second, func() bool {
			reads = append(reads, time.Since(start).Truncate(time.Millisecond))
			if len(reads) == 2 {
				time.Sleep(3500 * time.Millisecond)
			}
			return false
		})
		want := []time.Duration{0, 1 * time.Second, 4500 * time.Millisecond, 5 * time.Second, 6 * time.Second, 7 * time.Second}
		if !slices.Equal(reads, want) {
			t.Errorf("expected reads at %v, found %v", want, reads)
		}
	})
}
