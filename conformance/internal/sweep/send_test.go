package sweep

import (
	"context"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
)

// delayedConn sends a request after the time that a function returns for its text.
type delayedConn struct {
	net.Conn
	delay func(request string) time.Duration
}

func (c delayedConn) Write(request []byte) (int, error) {
	time.Sleep(c.delay(string(request)))
	return c.Conn.Write(request)
}

func TestALateReadCountsOnlyIfOthersAreQuick(t *testing.T) {
	for name, test := range map[string]struct {
		search, others time.Duration
		isSlow         bool
	}{
		"only this read is late":      {search: 8 * time.Second},
		"all reads are late":          {search: 8 * time.Second, others: 2 * time.Second, isSlow: true},
		"the server may have stalled": {search: 3500 * time.Millisecond, isSlow: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			delay := func(request string) time.Duration {
				if strings.Contains(request, "searchDetail") {
					return test.search
				}
				return test.others
			}

			target := protected.Start(t, "2.5")
			dial := target.Dial
			target.Dial = func(ctx context.Context, address string) (net.Conn, error) {
				conn, err := dial(ctx, address)
				return delayedConn{conn, delay}, err
			}

			r := fullSweep("2.5").newRun(target)
			defer r.CloseClients()
			a := r.NewAttempt(send.BriefWaits)
			a.Send(t.Context(), r.Line.Steps["search-contents"], nil)
			time.Sleep(test.others) // a control read may still be under way

			if (a.Discarded != send.Usable) != test.isSlow {
				t.Errorf("%s: expected a slow server: %t, found %t", name, test.isSlow, a.Discarded != send.Usable)
			}
		})
	}
}

func TestReadsGetANewStateAfterTheServerHasClosedItsIdleConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := protected.Start(t, "2.5")
		dial := target.Dial
		target.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := dial(ctx, address)
			if err == nil && address == target.GRPC {
				closing := time.AfterFunc(20*time.Second, func() { conn.Close() })
				t.Cleanup(func() { closing.Stop() })
			}
			return conn, err
		}

		s := fullSweep("2.5")
		s.intercept = func(next send.Transport) send.Transport {
			return func(r operations.Request) send.Response {
				if !r.Route.IsWrite() {
					time.Sleep(2 * time.Second)
				}
				return next(r)
			}
		}

		repeated := 0
		for c, a := range observe(t, s, target, s.casesOf("config.sweep.get-client-copies.v1"), send.BriefWaits) {
			if a.Discarded != send.Usable {
				repeated++
			} else if a.Differs(c) {
				t.Errorf("%s: expected the recorded answer, found %+v", c.ID(), a.Observed.Answer)
			}
		}
		if repeated == 0 {
			t.Error("expected reads during which the connection was closed")
		}
	})
}
