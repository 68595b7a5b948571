package selftest

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// kindsOfTargets give a correct server the abilities that each kind of target has for a run.
var kindsOfTargets = map[string]func(*testing.T, *embedded.Source) fixtures.Source{
	"the reference server": func(_ *testing.T, s *embedded.Source) fixtures.Source { return s },
	"a running server":     func(_ *testing.T, s *embedded.Source) fixtures.Source { return running(s.Target()) },
	"a running cluster": func(t *testing.T, s *embedded.Source) fixtures.Source {
		target, release, err := s.LeaseCluster(t.Context())
		NewWithT(t).Expect(err).To(Succeed())
		t.Cleanup(release)
		return running(target)
	},
	"a process without data": func(_ *testing.T, s *embedded.Source) fixtures.Source { return oneServer{s, s.Target()} },
	"a distribution, an image or a process with data": func(t *testing.T, s *embedded.Source) fixtures.Source {
		target, stop, err := s.StartWithStorage(t.Context())
		NewWithT(t).Expect(err).To(Succeed())
		t.Cleanup(stop)
		target.StoresData = true
		return oneServer{s, target}
	},
}

func running(started *fixtures.Target) fixtures.Source {
	target := *started
	target.Restart = nil
	return fixtures.NewRemote(&target)
}

// combinationsOfFlags begins with the largest selection. It lacks --defects, which is meant to fail an official release.
func combinationsOfFlags() (combinations []engine.Options) {
	for _, all := range []bool{true, false} {
		for _, destructive := range []bool{true, false} {
			for _, tiers := range [][]string{{"core", "complete", "strict"}, {"core", "complete"}} {
				combinations = append(combinations, engine.Options{All: all, Destructive: destructive, Tiers: tiers})
			}
		}
	}
	return combinations
}

// checksThatDependOnTheTarget returns the checks that change the whole server, and a few that each run has.
func checksThatDependOnTheTarget(t *testing.T) []string {
	suites, err := conformance.Suites(line)
	NewWithT(t).Expect(err).To(Succeed())

	changesTarget := map[string]bool{}
	for _, suite := range suites {
		for _, s := range suite.Scenarios {
			changesTarget[s.ID] = s.Class.ChangesWholeTarget()
		}
	}

	ids := []string{"cluster", "namespace.sweep", "naming.sweep.stored", "naming.sweep.delete-service", "auth.sweep.callers.publish-v2"}
	for id, c := range checksByLine()[line] {
		if slices.ContainsFunc(c.Scenarios, func(scenario string) bool { return changesTarget[scenario] }) {
			ids = append(ids, id)
		}
	}
	return ids
}

func TestCorrectServerPassesAsEachKindOfTargetWithAnyFlags(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	selected := checksThatDependOnTheTarget(t)
	combinations := combinationsOfFlags()
	if testing.Short() {
		combinations = combinations[:1]
	}

	for kind, open := range testenv.SomeNamed(t, kindsOfTargets, 1) {
		for _, flags := range combinations {
			flags.Select = selected
			t.Run(fmt.Sprintf("%s, all=%t, destructive=%t, %v", kind, flags.All, flags.Destructive, flags.Tiers), func(t *testing.T) {
				withServer(t, nil, func(t *testing.T, source *embedded.Source) {
					run := decision.Assemble(record(t, conformance.Options{Source: open(t, source), Sweep: true, Options: flags}))
					NewWithT(t).Expect(run.Exit).To(BeZero(), "%q", titlesOf(run))
				})
			})
		}
	}
}

func TestDroppedConnectionIsNoAcceptedRequest(t *testing.T) {
	withServer(t, nil, func(t *testing.T, source *embedded.Source) {
		target := behindFilter(t, *source.Target(), func(_ http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path == "/nacos/v1/ns/instance" && r.Method != http.MethodDelete && !r.URL.Query().Has("ip") {
				panic(http.ErrAbortHandler)
			}
			return false
		})

		chosen := engine.Options{Select: []string{"naming.errors.missing-parameter.v1", "naming.errors.ports.v1"}}
		run := decision.Assemble(record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: chosen}))
		NewWithT(t).Expect(titlesOf(run)).To(ConsistOf(HavePrefix("Invalid requests get no answer")))
	})
}
