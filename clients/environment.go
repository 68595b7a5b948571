package clients

import (
	"context"
	"os"
	"runtime"
	"sync"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// environment gives scenarios their adapter.
type environment struct {
	lease harness.Lease
	// starting has a token for each scenario whose adapter is starting. Many JVMs that start at once make all others late.
	starting chan struct{}
}

// newEnvironment starts the adapter once, to learn its capabilities.
func newEnvironment(ctx context.Context, o Options) *environment {
	e := &environment{lease: harness.Lease{Start: o.Adapter, InMemory: o.InMemory}, starting: make(chan struct{}, runtime.GOMAXPROCS(0))}
	e.lease.Hello, e.lease.Broken = greet(ctx, o.Adapter)
	return e
}

func greet(ctx context.Context, start Adapter) (adapter.Hello, error) {
	home, err := os.MkdirTemp("", "nacos-tck-client-")
	if err != nil {
		return adapter.Hello{}, err
	}
	defer os.RemoveAll(home)
	port, err := process.FreePorts()
	if err != nil {
		return adapter.Hello{}, err
	}
	conn, err := adapter.Open(ctx, start, adapter.Environment{Home: home, Port: port}, nil)
	if err != nil {
		return adapter.Hello{}, err
	}
	defer conn.Close()
	_, err = conn.Ping(ctx, harness.PingTime)
	return conn.Hello, err
}

func (e *environment) Lease(ctx context.Context, _ string, _ engine.Class) (harness.Lease, func(), error) {
	select {
	case e.starting <- struct{}{}:
	case <-ctx.Done():
		return harness.Lease{}, nil, ctx.Err()
	}
	lease := e.lease
	lease.Started = sync.OnceFunc(func() { <-e.starting })
	return lease, lease.Started, nil
}

func (e *environment) Feature(name string) engine.Support {
	if e.lease.Broken != nil || e.lease.Hello.Has(adapter.Capability(name)) {
		return engine.Answered
	}
	return engine.DeclaredUnsupported
}

func (*environment) FeatureAnswer(string) string { return "" }
func (*environment) CanStartNew() bool           { return true }
func (*environment) IsDisposable() bool          { return true }

// Alive never fails: each scenario has its own adapter, so the end of one does not end the run.
func (*environment) Alive(context.Context) error { return nil }
