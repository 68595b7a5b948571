package clients

import (
	"context"
	"os"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/reports"
)

// environment gives scenarios their adapter.
type environment struct {
	lease harness.Lease
	// starting has a token for each scenario whose adapter is starting. Many JVMs that start at once make all others late.
	starting chan struct{}
	// startTime is how long the first start of the adapter has taken.
	startTime time.Duration
}

// newEnvironment starts the adapter once, to learn its capabilities.
func newEnvironment(ctx context.Context, o Options) *environment {
	e := &environment{lease: harness.Lease{Start: o.Adapter, InMemory: o.InMemory}, starting: make(chan struct{}, runtime.GOMAXPROCS(0))}
	e.lease.Hello, e.lease.Broken = e.greet(ctx, o.Adapter)
	return e
}

func (e *environment) greet(ctx context.Context, start Adapter) (adapter.Hello, error) {
	home, err := os.MkdirTemp("", "nacos-tck-client-")
	if err != nil {
		return adapter.Hello{}, err
	}
	defer os.RemoveAll(home)
	port, err := process.FreePorts()
	if err != nil {
		return adapter.Hello{}, err
	}
	begin := time.Now()
	conn, err := adapter.Open(ctx, start, adapter.Environment{Home: home, Port: port}, nil)
	if err != nil {
		return adapter.Hello{}, err
	}
	defer conn.Close()
	e.startTime = time.Since(begin)

	_, err = conn.Ping(ctx, harness.PingTime)
	return conn.Hello, err
}

// probe learns which operations the library has. If the first calls of one kind of client fail, and the plan can do without that
// kind, the run goes on with the other one.
func (e *environment) probe(ctx context.Context, plan reports.Plan) suite.Probe {
	if e.lease.Broken != nil {
		return suite.Probe{Problem: e.lease.Broken.Error()}
	}

	probe, err := suite.RunProbe(ctx, e.lease, e.startTime)
	e.lease.Broken = err
	e.lease.Lacks = probe.Library.Lacks

	hasBothKinds := e.lease.Has(adapter.Naming) && e.lease.Has(adapter.Config)
	needsKind := func(c reports.PlannedCheck) bool {
		return c.NotRun == "" && slices.Contains(c.Labels, suite.Label(probe.Kind))
	}
	if probe.Problem == "" || !hasBothKinds || slices.ContainsFunc(plan.Checks, needsKind) {
		return probe
	}

	e.lease.Lacks = append(e.lease.Lacks, probe.Kind)
	return e.probe(ctx, plan)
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
	if e.lease.Broken != nil || e.lease.Has(adapter.Capability(name)) {
		return engine.Answered
	}
	return engine.DeclaredUnsupported
}

func (*environment) FeatureAnswer(string) string { return "" }
func (*environment) CanStartNew() bool           { return true }
func (*environment) IsDisposable() bool          { return true }

// Alive never fails: each scenario has its own adapter, so the end of one does not end the run.
func (*environment) Alive(context.Context) error { return nil }
