package selftest

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// oneServer is a source as --dist and --process give it: one server with a data directory, and no other.
type oneServer struct {
	fixtures.Source
	target *fixtures.Target
}

func (s oneServer) Target() *fixtures.Target { return s.target }
func (s oneServer) CanStartNew() bool        { return false }

// recordOnOneServer is recordChecks for a source that cannot give scenarios servers of their own.
func recordOnOneServer(t *testing.T, e embedded.Options, chosen engine.Options) (log *reports.Log, restarts int) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(e)
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		target, stop, err := source.StartWithStorage(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer stop()
		restart := target.Restart
		target.StoresData = true
		target.Restart = func(ctx context.Context) error {
			restarts++
			return restart(ctx)
		}
		log = record(t, conformance.Options{Source: oneServer{source, target}, Options: chosen})
	})
	return log, restarts
}

// checksOfRestarts returns the checks that the reference server must pass, and that read a scenario with a restart.
func checksOfRestarts(t *testing.T) (ids []string) {
	suites, err := conformance.Suites(line)
	if err != nil {
		t.Fatal(err)
	}
	restarts := map[string]bool{}
	for _, suite := range suites {
		for _, s := range suite.Scenarios {
			restarts[s.ID] = s.RestartsAfter > 0
		}
	}
	for id, c := range checksByLine()[line] {
		if passesOn(line, id) && slices.ContainsFunc(c.Scenarios, func(scenario string) bool { return restarts[scenario] }) {
			ids = append(ids, id)
		}
	}
	return ids
}

func TestScenariosOnOneServerShareItsRestart(t *testing.T) {
	t.Parallel()
	chosen := everything
	chosen.Select = checksOfRestarts(t)
	log, restarts := recordOnOneServer(t, embedded.Options{Line: line}, chosen)
	if restarts != 1 || len(log.Ends) < 3 {
		t.Errorf("expected one restart for several scenarios, found %d for %d", restarts, len(log.Ends))
	}
	shared := decision.Assemble(log).Checks
	for i, own := range decision.Assemble(recordChecks(t, embedded.Options{Line: line}, chosen)).Checks {
		if !own.Unselected && shared[i].Verdict != own.Verdict {
			t.Errorf("%s: expected %s as on a server of its own, found %s: %s", own.ID, own.Verdict, shared[i].Verdict, shared[i].Reason)
		}
	}
}

func TestMutantsAreKilledInASharedRestart(t *testing.T) {
	chosen := everything
	chosen.Select = checksOfRestarts(t)
	for _, mutant := range mutants.All() {
		kills := slices.DeleteFunc(killsOn(line, mutant), func(check string) bool { return !slices.Contains(chosen.Select, check) })
		if len(kills) == 0 {
			continue
		}
		t.Run(mutant.ID, func(t *testing.T) {
			t.Parallel()
			log, _ := recordOnOneServer(t, embedded.Options{Line: line, Mutant: mutant.ID}, chosen)
			checkKills(t, mutant, kills, log)
		})
	}
}
