package operation

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// TestLostPush: neither a repeated push nor an old one makes up for a lost one.
func TestLostPush(t *testing.T) {
	s := subscribers{subjects: map[string]*subject{}}
	s.add("x", 3)
	ctx, end := context.WithCancel(t.Context())
	defer end()
	err := s.deliver(ctx, "x", func(change int64) error {
		end()
		s.told("x", 0, change)
		s.told("x", 0, change)
		s.told("x", 1, change-1)
		return nil
	})
	if err == nil || err.Error() != "2 subscribers were not told of a change in time" {
		t.Errorf("expected two lost pushes, found %v", err)
	}
}

// TestChangesKeepTheirOrder: a slow request is not overtaken by the next change of the same instance.
func TestChangesKeepTheirOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := subscribers{subjects: map[string]*subject{}}
		s.add("x", 1)
		stored := make(chan int64, 2)
		var both sync.WaitGroup
		for range 2 {
			both.Go(func() {
				s.deliver(t.Context(), "x", func(change int64) error {
					time.Sleep(time.Second / time.Duration(change))
					stored <- change
					s.told("x", 0, change)
					return nil
				})
			})
		}
		both.Wait()
		if first := <-stored; first != 1 {
			t.Errorf("expected change 1 first, found %d", first)
		}
	})
}
