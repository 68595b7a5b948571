package bench

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// httpLoad says what a load sends over HTTP. A trial makes only the kinds of writes that its load makes anyway.
type httpLoad struct{ exists, hasConfigs bool }

func httpLoadOf(scenarios ...*scenario.Scenario) (load httpLoad) {
	for _, s := range scenarios {
		for _, o := range s.Operations {
			load.exists = load.exists || o.Over == "http"
			load.hasConfigs = load.hasConfigs || (o.Over == "http" && strings.HasSuffix(o.Send, "-config"))
		}
	}
	return load
}

// findWays chooses the form of the HTTP requests for the first server, and gives it to all servers. So a pair gets the same requests,
// and a new build that refuses them is worse.
func findWays(ctx context.Context, load httpLoad, sources ...fixtures.Source) {
	first := *sources[0].Target()
	options := ways.Options{}

	if load.exists {
		first.API = fixtures.HTTPAPI(sources[0])
		options.Has = func(feature string) bool {
			isUsed := feature == first.API.Client || (load.hasConfigs && feature == first.API.Admin)
			return isUsed && sources[0].Feature(feature) == fixtures.Answered
		}
		options.Configs = load.hasConfigs && mayPublish(ctx, &first)
		options.Instances = mayRegister(ctx, &first)

		// All servers get the form, and only the search for leaks administers a server.
		options.IsDisposable = !slices.ContainsFunc(sources, func(s fixtures.Source) bool { return !s.IsDisposable() })
		options.Administration = options.IsDisposable
	}

	found := ways.Find(ctx, &first, options)
	sources[0].Target().Ways = found
	sources[0].Target().Undo.Adjust(found.Form)

	for _, source := range sources[1:] {
		form := found.Form.WithoutMoves(unprovenMoves(ctx, load, source, first.API, found.Form))
		source.Target().Ways = api.Ways{Form: form}
		source.Target().Undo.Adjust(form)
	}

	// If one server needs the default names, both get them.
	for _, needing := range sources {
		for _, source := range sources {
			if t := needing.Target(); t.DefaultNamespace != "" {
				source.Target().DefaultNamespace = t.DefaultNamespace
				source.Target().DefaultGroup = t.DefaultGroup
			}
		}
	}
}

// unprovenMoves is ways.UnprovenMoves for a further server of a pair.
func unprovenMoves(ctx context.Context, load httpLoad, source fixtures.Source, version *api.Version, form api.Form) []string {
	if source.IsDisposable() || len(form.RoutesWithMoves()) == 0 {
		return nil
	}

	target := *source.Target()
	target.API = version

	options := ways.Options{Instances: mayRegister(ctx, &target), Configs: load.hasConfigs && mayPublish(ctx, &target)}
	return ways.UnprovenMoves(ctx, &target, options, form)
}

// mayRegister is false if instances can harm a server that stays. The preparation of the load may then refuse, before any write.
func mayRegister(ctx context.Context, t *fixtures.Target) bool {
	if t.Undo == nil {
		return true
	}
	return harm.Examine(ctx, fixtures.HTTPOptionsOf(t.All())).RiskOf(harm.EphemeralNaming, harm.PersistentNaming, harm.ManyServices) == nil
}

// mayPublish is mayRegister for configurations.
func mayPublish(ctx context.Context, t *fixtures.Target) bool {
	return t.Undo == nil || harm.RiskOfManyConfigs(ctx, fixtures.HTTPOptionsOf(t.All())) == nil
}
