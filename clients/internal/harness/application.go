package harness

import (
	"net"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// This file has what a scenario needs whose client is an application of the user, and not an adapter.

// Cluster starts servers that share their data. They never connect to persistent instances, which can be real ones.
func (e *Env) Cluster(size int, options ...refserver.Option) (*refserver.Cluster, error) {
	own := append(e.network(), refserver.WithDialer(noHealthCheck))
	if !e.InMemory && hasLoopbackAddresses() {
		own = append(own, refserver.WithHostPerNode())
	}
	cluster, err := refserver.NewCluster(size, append(own, options...)...)
	if err != nil {
		return nil, err
	}
	e.Defer(func() { cluster.Close() })
	return cluster, cluster.Start(e.ctx)
}

// hasLoopbackAddresses reports whether this machine has more than 127.0.0.1, which macOS does not by default.
func hasLoopbackAddresses() bool {
	listener, err := net.Listen("tcp", "127.0.0.2:0")
	if err != nil {
		return false
	}
	listener.Close()
	return true
}

// Network returns the network of the servers, nil if they have sockets.
func (e *Env) Network() *memnet.Network { return e.adapterEnv.Network }

// Defer calls a function after the observation has ended, however it ends. The last one is called first.
func (e *Env) Defer(f func()) { e.closers = append(e.closers, f) }

// Note makes a mark at any time of the past. Unlike Mark, it does not end the set-up, and any goroutine may call it.
func (e *Env) Note(at time.Duration, name, value string) {
	e.update(func(t *trace.Trace) {
		t.Marks = append(t.Marks, &trace.Mark{Entry: trace.Entry{At: at}, Name: name, Value: value})
	})
}

// Redact changes each event of the servers before the trace is written to the log.
func (e *Env) Redact(change func(*trace.Event)) {
	e.Defer(func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		for _, event := range e.trace.Wire {
			change(event)
		}
	})
}
