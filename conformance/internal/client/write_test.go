package client

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestInterruptionWaitsOnlyForBegunWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, interrupt := context.WithCancel(t.Context())
		s := &Session{state: &state{ctx: ctx}}
		begun, cancelBegun := s.writeContext()
		defer cancelBegun()
		interrupt()
		later, cancelLater := s.writeContext()
		defer cancelLater()
		if later.Err() == nil {
			t.Error("expected no write after the interruption")
		}
		start := time.Now()
		<-begun.Done()
		if waited := time.Since(start); waited != writeGrace {
			t.Errorf("expected %s for the write that has begun, found %s", writeGrace, waited)
		}
	})
}
