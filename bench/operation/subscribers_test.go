package operation

import (
	"context"
	"testing"
)

// TestLostPush: neither a repeated push nor an old one makes up for a lost one.
func TestLostPush(t *testing.T) {
	s := subscribers{subjects: map[string]*subject{}}
	s.add("x", 3)
	ended, end := context.WithCancel(t.Context())
	end()
	err := s.deliver(ended, "x", func(change int64) error {
		s.told("x", 0, change)
		s.told("x", 0, change)
		s.told("x", 1, change-1)
		return nil
	})
	if err == nil || err.Error() != "2 subscribers were not told of a change in time" {
		t.Errorf("expected two lost pushes, found %v", err)
	}
}
