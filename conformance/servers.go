package conformance

import (
	"context"
	"errors"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// assignServers gives each scenario its server, and excludes the checks whose settings the source cannot provide. The result does not
// depend on the machine, so that a baseline of another machine has the same answers.
func assignServers(all []Suite, o Options) {
	// A source that starts a server for each scenario needs no groups, and neither a budget nor a repetition has time for starts.
	formsGroups := !o.Source.CanStartNew() && o.Budget == 0 && o.round == nil && checkFurther(o.Source, engine.Server{}) == nil

	obstacles := map[string]error{} // by scenario
	for i := range all {
		all[i].Scenarios = slices.Clone(all[i].Scenarios) // other runs share them
		for j := range all[i].Scenarios {
			t := &all[i].Scenarios[j]
			switch {
			case t.Server.HasSettings():
				obstacles[t.ID] = checkFurther(o.Source, *t.Server)
			case t.Server != nil && checkFurther(o.Source, *t.Server) != nil:
				t.Server = nil
			case t.Server == nil && formsGroups:
				t.Server = serverFor(*t, o.Source.Target().Version)
			}
		}
	}

	reasons := map[string]exclusion{} // by check
	for _, suite := range all {
		for _, c := range suite.Checks {
			for _, scenario := range c.Scenarios {
				if err := obstacles[scenario]; err != nil {
					reasons[c.ID] = exclusion{reports.ObstacleSetting, "the check starts a server with other settings: " + err.Error()}
				}
			}
		}
	}
	exclude(all, reasons)
}

// switchesServer is the further server whose scenarios measure times, so that it needs a whole warm-up.
const switchesServer = "switches"

// serverFor returns the further server of a scenario that names none. The first server keeps the scenarios that measure time or wait.
func serverFor(t engine.Scenario[*fixtures.Target], version string) *engine.Server {
	// The fast start has another class loader, which hides some faults. The sweep reaches the most code, so it gets the usual loader.
	ofSweep := &engine.Server{Name: "sweep", OrdinaryStart: true}

	switch {
	case t.RestartsAfter > 0 && release.WithDefect("slow-start-hides-data").Contain(version):
		return ofSweep // so the restarts come after the load
	case t.RestartsAfter > 0:
		return &engine.Server{Name: "restarts"}
	case t.Last:
		return &engine.Server{Name: "harmful"}
	case t.Need == engine.NeedsCPU || sweep.ReadsLog(t.ID):
		return ofSweep
	case t.Class.ChangesWholeTarget():
		return &engine.Server{Name: switchesServer}
	}
	return nil
}

// checkFurther returns what the user must change so that a source can start a server, or nil.
func checkFurther(source fixtures.Source, s engine.Server) error {
	further, starts := source.(fixtures.FurtherSource)
	if !starts {
		return errors.New("use --dist")
	}
	return further.CheckFurther(fixtures.ServerSettings(s))
}

// WithServer implements engine.ServerStarter.
func (e environment) WithServer(ctx context.Context, s engine.Server, use func(context.Context, engine.Environment[*fixtures.Target])) error {
	start := Build(func(ctx context.Context) (fixtures.Source, error) {
		return e.Source.(fixtures.FurtherSource).StartFurther(ctx, fixtures.ServerSettings(s))
	})
	if err := checkFurther(e.Source, s); err != nil {
		return engine.Untestable("a further server (%s) is needed: %w", s.Name, err)
	}

	source, err := start.withRetries(ctx)
	if err != nil {
		return engine.Untestable("a further server (%s) is needed: %w", s.Name, err)
	}
	defer source.Close() // the first source reports an error when it is closed

	target := source.Target()
	target.Line = e.Target().Line // a baseline may have chosen them
	target.Release = e.Target().Release
	target.UseSystemNetwork()

	further := e
	further.Source = furtherSource{Source: source, first: e}
	switch {
	case s.HasSettings(): // a warm-up would count against the limits among the settings
	case s.Name == switchesServer || s.ReplacesCrashed():
		further.warmUp(ctx, further.withAPI(target))
	default:
		further.loadClasses(ctx)
	}

	ctx, stopWatching := watchVisibility(ctx, further)
	defer stopWatching()

	use(client.WithQueues(ctx), further)
	return nil
}

// furtherSource is a further server with the features of the first one.
type furtherSource struct {
	fixtures.Source
	first environment
}

func (s furtherSource) Feature(name string) fixtures.Support { return s.first.Source.Feature(name) }
func (s furtherSource) FeatureAnswer(name string) string     { return s.first.FeatureAnswer(name) }

// probeFeatures asks the first server about all features if further or restarted servers will need the answers. It may be restarting
// by then, or have crashed.
func (e environment) probeFeatures(o Options) {
	hasFurther := !e.CanStartNew() && checkFurther(e.Source, engine.Server{}) == nil
	if !hasFurther && !o.restartsAfterCrash() {
		return
	}
	for _, name := range fixtures.Features() {
		e.Source.Feature(name)
	}
}
