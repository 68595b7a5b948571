package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/url"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Load counts the connections to a target.
type Load struct {
	mu         sync.Mutex
	open, most int
}

// MeasureLoad counts the connections that are opened to the target from now on.
func MeasureLoad(t *fixtures.Target) *Load {
	t.UseSystemNetwork()
	l, dial := &Load{}, t.Dial
	t.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}
		l.add(1)
		return &countedConn{Conn: conn, closed: sync.OnceFunc(func() { l.add(-1) })}, nil
	}
	return l
}

func (l *Load) add(n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open += n
	l.most = max(l.most, l.open)
}

// countedConn calls closed when it is closed.
type countedConn struct {
	net.Conn
	closed func()
}

func (c *countedConn) Close() error {
	c.closed()
	return c.Conn.Close()
}

// NetConn returns the socket, as that of tls.Conn does. Locating the server needs it.
func (c *countedConn) NetConn() net.Conn { return c.Conn }

// Peak describes the highest load during a run with this log.
func (l *Load) Peak(log *reports.Log) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return fmt.Sprintf("%d connections and %d requests/s", l.most, mostRequests(log))
}

// mostRequests returns the highest number of requests to one server in one second. Some scenarios get separate servers.
func mostRequests(log *reports.Log) int {
	type slot struct {
		server string
		second time.Duration
	}
	most := 0
	counts := map[slot]int{}
	servers := serversOf(log)
	for _, e := range log.Events {
		if requests := requestsIn(e); requests > 0 {
			at := slot{server: servers[e.Timeline], second: e.Sent.Truncate(time.Second)}
			counts[at] += requests
			most = max(most, counts[at])
		}
	}
	return most
}

// requestsIn returns the number of requests that an event stands for.
func requestsIn(e reports.Event) int {
	if e.Kind == reports.KindRequest || e.Kind == reports.KindSample {
		return 1
	}
	return sweep.RequestsIn(e)
}

// serversOf returns the hosts of the scenarios that did not use the shared server, which is the one with the most scenarios. The host
// is that of the first HTTP request, so a scenario with only gRPC counts for the shared server.
func serversOf(log *reports.Log) map[string]string {
	servers := map[string]string{}
	scenarios := map[string]int{}
	shared := ""
	for _, e := range log.Events {
		var request struct{ URL string }
		if servers[e.Timeline] != "" || json.Unmarshal(e.Data, &request) != nil {
			continue
		}
		if u, err := url.Parse(request.URL); err == nil && u.Host != "" {
			servers[e.Timeline] = u.Host
			if scenarios[u.Host]++; scenarios[u.Host] > scenarios[shared] {
				shared = u.Host
			}
		}
	}
	maps.DeleteFunc(servers, func(_, host string) bool { return host == shared })
	return servers
}
