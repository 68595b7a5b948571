package selftest

import (
	"context"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
)

// latency returns how long a byte that is sent now takes to arrive.
type latency func(now time.Time) time.Duration

// slowSource provides servers behind a slow network.
type slowSource struct {
	*embedded.Source
	latency latency
}

// startSlow starts a server whose network has the latency in each direction.
func startSlow(o embedded.Options, delay latency) (slowSource, error) {
	source, err := embedded.StartInMemory(o)
	if err != nil {
		return slowSource{}, err
	}
	slowDown(source.Target(), delay)
	for _, feature := range fixtures.Features() {
		source.Feature(feature)
	}
	return slowSource{source, delay}, nil
}

func (s slowSource) StartNew(ctx context.Context) (*fixtures.Target, func(), error) {
	target, stop, err := s.Source.StartNew(ctx)
	if err == nil {
		slowDown(target, s.latency)
	}
	return target, stop, err
}

// slowDown delays what is sent to and from the target.
func slowDown(t *fixtures.Target, delay latency) {
	dial := t.Dial
	t.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		near, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}
		client, inner := net.Pipe()
		go carry(near, inner, delay)
		go carry(inner, near, delay)
		return &slowConn{Conn: client, near: near}, nil
	}
}

// slowConn has the addresses of the connection that it delays.
type slowConn struct {
	net.Conn
	near net.Conn
}

func (c *slowConn) LocalAddr() net.Addr  { return c.near.LocalAddr() }
func (c *slowConn) RemoteAddr() net.Addr { return c.near.RemoteAddr() }

// carry copies one direction of a connection. Data arrives late but in order, and its sender does not wait for it.
func carry(to io.WriteCloser, from io.Reader, delay latency) {
	type parcel struct {
		data []byte
		due  time.Time
	}
	var (
		mu      sync.Mutex
		parcels []parcel
		arrived = make(chan struct{}, 1)
	)
	go func() {
		defer to.Close()
		for {
			mu.Lock()
			if len(parcels) == 0 {
				mu.Unlock()
				<-arrived
				continue
			}
			next := parcels[0]
			parcels = parcels[1:]
			mu.Unlock()
			time.Sleep(time.Until(next.due))
			if next.data == nil {
				return
			}
			if _, err := to.Write(next.data); err != nil {
				return
			}
		}
	}()
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		now := time.Now()
		mu.Lock()
		if n > 0 {
			parcels = append(parcels, parcel{slices.Clone(buffer[:n]), now.Add(delay(now))})
		}
		if err != nil {
			parcels = append(parcels, parcel{nil, now.Add(delay(now))})
		}
		mu.Unlock()
		select {
		case arrived <- struct{}{}:
		default:
		}
		if err != nil {
			return
		}
	}
}
