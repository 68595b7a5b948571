package session

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

func TestAwaitModulesWaitsOnlyWithoutAnAcknowledgement(t *testing.T) {
	for message, want := range map[string]time.Duration{"SetupAckRequest": 0, "ConnectResetRequest": 0, "ClientDetectionRequest": modulesTime} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			c := &Conn{acknowledged: make(chan struct{}), lost: make(chan struct{}), registered: start}
			c.notice(wire.StreamMessage{Type: message})
			c.AwaitModules(t.Context())
			c.AwaitModules(t.Context()) // the time counts from the set-up
			if waited := time.Since(start); waited != want {
				t.Errorf("after %s: expected to wait for %v, found %v", message, want, waited)
			}
		})
	}
}
