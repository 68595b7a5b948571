package client

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestConnectionIDsContainTheClient(t *testing.T) {
	for id, want := range map[string]string{
		"1795256940642_127.0.0.1_60996":       "127.0.0.1",
		"1795256940642_0:0:0:0:0:0:0:1_60996": "::1",
		"1_127.0.0.1:40792":                   "127.0.0.1", // r-nacos
		"1_[::ffff:10.0.0.1]:40792":           "10.0.0.1",
		"":                                    "", "1795256940642": "", "a_b_c": "",
	} {
		ip, found := clientIn(id)
		if found != (want != "") || found && ip.String() != want {
			t.Errorf("%q: expected the address %q, found %v", id, want, ip)
		}
	}
}

// TestScenariosWithoutDatagramsAreUntestable subscribes at a server that sends no datagrams.
func TestScenariosWithoutDatagramsAreUntestable(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	target := fixtures.Target{HTTP: server.Listener.Addr().String()}
	tunnel := target
	tunnel.Dial = wire.TCP
	for want, target := range map[string]fixtures.Target{"no datagram has reached 127.0.0.1": target, "carries only TCP": tunnel} {
		rec := engine.NewRecorder("t", time.Now(), func(reports.Event) {})
		err := Run(t.Context(), &target, rec, api.V1, func(s *Session) {
			s.Receive("a").Subscribe("subscribe", api.Service{Name: "orders"})
		})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("expected an error with %q, found %v", want, err)
		}
	}
}
