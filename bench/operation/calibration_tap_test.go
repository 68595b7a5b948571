//go:build !race

package operation

import (
	"context"
	"maps"
	"net"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// counts has what servers see during a phase, by name.
type counts map[string]float64

// tap counts the traffic of applications on its way to the servers, in the same way for Java and for a fleet.
type tap struct {
	mu     sync.Mutex
	counts counts
	began  time.Time
	open   map[*tappedConn]time.Time // since when each connection counts
}

func newTap() *tap {
	return &tap{counts: counts{}, began: time.Now(), open: map[*tappedConn]time.Time{}}
}

func (t *tap) add(name string, number float64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.counts[name] += number
}

// take ends a phase, and returns its counts.
func (t *tap) take() counts {
	t.mu.Lock()
	defer t.mu.Unlock()

	now := time.Now()
	for c, since := range t.open {
		t.counts[c.protocol+" connections held"] += now.Sub(since).Seconds()
		t.open[c] = now
	}

	taken := maps.Clone(t.counts)
	for name := range taken {
		if strings.HasSuffix(name, " held") { // the mean over the phase
			taken[name] /= now.Sub(t.began).Seconds()
		}
	}

	clear(t.counts)
	t.began = now
	return taken
}

// dialer counts the connections of a dialer for one node.
func (t *tap) dialer(dial wire.Dialer, grpcAddress string) wire.Dialer {
	return func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}

		c := &tappedConn{Conn: conn, tap: t, protocol: "HTTP"}
		if address == grpcAddress {
			c.protocol = "gRPC"
		}

		t.mu.Lock()
		defer t.mu.Unlock()
		t.open[c] = time.Now()
		return c, nil
	}
}

type tappedConn struct {
	net.Conn
	tap      *tap
	protocol string
}

var (
	requestLine = regexp.MustCompile(`^([A-Z]+) /nacos(/[a-z0-9/]+)`)
	// payloadType matches the third field of the metadata of a payload, which gRPC does not compress.
	payloadType = regexp.MustCompile(`(?s)\x1a.([A-Z][A-Za-z]+Request)`)
)

func (c *tappedConn) Write(data []byte) (int, error) {
	c.tap.add(c.protocol+" bytes to the servers", float64(len(data)))
	c.countPayloads(data)

	switch line := requestLine.FindSubmatch(data); {
	case line == nil:
	case strings.HasSuffix(string(line[2]), "/login"): // it has several routes
		c.tap.add("logins", 1)
	default:
		c.tap.add(string(line[1])+" "+string(line[2]), 1)
	}
	return c.Conn.Write(data)
}

func (c *tappedConn) Read(data []byte) (int, error) {
	length, err := c.Conn.Read(data)
	c.tap.add(c.protocol+" bytes from the servers", float64(length))
	c.countPayloads(data[:length])
	return length, err
}

func (c *tappedConn) countPayloads(data []byte) {
	if c.protocol != "gRPC" {
		return
	}
	for _, match := range payloadType.FindAllSubmatch(data, -1) {
		c.tap.add(string(match[1]), 1)
	}
}

func (c *tappedConn) Close() error {
	t := c.tap
	t.mu.Lock()
	defer t.mu.Unlock()

	if since, isOpen := t.open[c]; isOpen {
		t.counts[c.protocol+" connections held"] += time.Since(since).Seconds()
		delete(t.open, c)
	}
	return c.Conn.Close()
}
