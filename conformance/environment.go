package conformance

import (
	"context"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/auth"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/cluster"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// environment provides the servers of a source to scenarios.
type environment struct {
	fixtures.Source
	sdk  fixtures.SDK
	api  func() *api.Version
	ways api.Ways
	// unproven are the routes whose parameters stay in their place, whatever ways says; see ways.UnprovenMoves.
	unproven []string
	// waysOfScenario replaces ways in Lease. It may be nil.
	waysOfScenario func(ctx context.Context, scenario string) (api.Ways, error)
	// forbidsInstances leaves out the warm-up and the marker, which register instances outside the scenarios.
	forbidsInstances bool
	// leasing is full while a cluster may be starting or closing. Waiting for a mutex would stop virtual time, which both need.
	leasing chan struct{}
}

func newEnvironment(source fixtures.Source, sdk fixtures.SDK) environment {
	return environment{
		Source: source, sdk: sdk, leasing: make(chan struct{}, 1),
		api: sync.OnceValue(func() *api.Version { return fixtures.HTTPAPI(source) }),
	}
}

func (e environment) Lease(ctx context.Context, scenario string, class engine.Class) (*fixtures.Target, func(), error) {
	if e.waysOfScenario != nil {
		own, err := e.waysOfScenario(ctx, scenario)
		if err != nil {
			return nil, nil, err
		}
		e.ways = own
	}

	if cluster.HasScenario(scenario) {
		return e.leaseCluster(ctx)
	}
	needsLogin := auth.HasScenario(scenario) || sweep.NeedsLogin(scenario)
	if source, starts := e.Source.(fixtures.AuthenticationSource); starts && needsLogin {
		return e.leaseWithAuthentication(ctx, source, scenario)
	}
	if !class.ChangesWholeTarget() || !e.CanStartNew() {
		return e.withAPI(e.Target()), func() {}, nil
	}
	target, stop, err := e.startFor(ctx, scenario)
	if err != nil {
		return nil, nil, engine.Untestable("a separate server is needed: %w", err)
	}
	target = e.withAPI(target)
	e.warmUp(ctx, target)
	return target, stop, nil
}

// withAPI returns the target with the version of the API, the ways and the client library that the run uses.
func (e environment) withAPI(target *fixtures.Target) *fixtures.Target {
	with := *target
	with.API = e.api()
	with.SDK = e.sdk
	with.Ways = e.safe(e.ways)
	return &with
}

// safe returns the ways without the moves that this server must not get.
func (e environment) safe(wanted api.Ways) api.Ways {
	wanted.Form = wanted.Form.WithoutMoves(e.unproven)
	return wanted
}

// setUpSupport is that of HTTP, unless the run has found another way.
func (e environment) setUpSupport() engine.Support {
	if e.ways.Choose(api.Register, e.api().Name) != e.api().Name {
		return engine.Answered
	}
	return e.Feature(fixtures.HTTP)
}

func (e environment) FeatureAnswer(name string) string {
	if name == client.FeatureSetUp {
		name = fixtures.HTTP
	}
	if s, ok := e.Source.(interface{ FeatureAnswer(string) string }); ok {
		return s.FeatureAnswer(name)
	}
	return ""
}

func (e environment) Feature(name string) engine.Support {
	if name == client.FeatureSetUp {
		return e.setUpSupport()
	}
	return engine.Support(e.Source.Feature(name))
}
