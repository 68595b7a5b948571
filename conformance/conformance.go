// Package conformance tests whether a server behaves like Nacos. Run runs the scenarios of all suites against the server
// and evaluates the checks for each requirement of the catalogue.
//
// servers.go assigns further servers to scenarios in the same way on every machine, so that a baseline can move between machines.
//
// # A run with a baseline
//
// Rules that guess what is noise fit only one server, so the old build is the control. The main run only finds suspects:
//
//  1. Masks remove what differs in each run, and the answer is compared with the old answer (baseline.File.Changes).
//  2. A case that differs is sent again to the same server, unless many routes share its change (judge.DecideCompared). What any
//     attempt has shown becomes a difference in the event log.
//  3. Each check gets its own verdict, from its requirement or the recordings of Nacos. Differences play no part in that verdict.
//  4. decision.Assemble applies known failures, the failures of the baseline, cleared suspects and accepted differences. It groups the
//     remaining findings into entries.
//  5. The first server gets the failed scenarios again, and missing answers are fetched (confirm.go).
//  6. A sample of each entry runs on fresh servers of both builds (suspect.List.Next and decision.Decide).
//  7. What only a fresh server has cleared runs again after the same earlier requests (suspect.List.NextReplay).
//  8. Errors under load, and lost ways, become further differences (baseline.File.NewErrors and lostWays).
//
// Steps 5 to 8 add their counts to the event log, but not their requests, and repeat step 4 after each round. Their runs are too narrow
// to find out what many routes share, so both builds get that knowledge from the main run. A run that has lost its server skips them:
// RunControl then finds out whether the old build crashes too.
package conformance

import (
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/auth"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/cluster"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/compat"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/config"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/connection"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/details"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/discovery"
	errorsuite "github.com/nacos-tck/nacos-tck/conformance/internal/suites/errors"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/exclusivity"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/health"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/heartbeat"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/lifecycle"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/lock"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/metadata"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/namespace"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/operator"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/ops"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/protection"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/push"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/redo"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/selection"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/service"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// Suite is a suite whose scenarios run against a Nacos server.
type Suite = engine.Suite[*fixtures.Target]

// Suites returns all suites, with the rules for a release line or a release. It fails if that is unknown, or if the suites and the
// catalogue do not have the same checks.
func Suites(line string) ([]Suite, error) {
	if _, err := release.Select(line); err != nil {
		return nil, err
	}
	if suites, known := withRules.Load(line); known {
		return clone(suites.([]Suite)), nil
	}
	areas, err := requirements.Load()
	if err != nil {
		return nil, err
	}
	suites := clone(withoutRules())
	if err := addRules(suites, areas, line); err != nil {
		return nil, err
	}
	withRules.Store(line, suites)
	return clone(suites), nil
}

// withRules has the suites by line or release, for programs that test many servers.
var withRules sync.Map

// clone returns suites whose checks the caller may change.
func clone(suites []Suite) []Suite {
	suites = slices.Clone(suites)
	for i := range suites {
		suites[i].Checks = slices.Clone(suites[i].Checks)
	}
	return suites
}

// withoutRules returns the suites as they are for all lines. It makes them once, because that rehearses all scenarios.
var withoutRules = sync.OnceValue(func() []Suite {
	suites := []Suite{
		lifecycle.Suite(), heartbeat.Suite(), discovery.Suite(), protection.Suite(), metadata.Suite(),
		selection.Suite(),
		service.Suite(),
		connection.Suite(),
		redo.Suite(),
		operator.Suite(),
		errorsuite.Suite(),
		health.Suite(),
		exclusivity.Suite(),
		push.Suite(),
		compat.Suite(),
		details.Suite(),
		cluster.Suite(),
		config.Suite(), namespace.Suite(), auth.Suite(), ops.Suite(), lock.Suite(),
	}
	groupByArea(suites)
	labelChecksWithoutMutant(suites)
	return suites
})

// groupByArea moves checks to the suite of their requirement. They can read scenarios of other suites.
func groupByArea(suites []Suite) {
	origins := slices.Clone(suites)
	for i := range suites {
		prefix := checkid.Prefix(suites[i].Area)
		suites[i].Checks = make([]engine.Check, 0, len(origins[i].Checks))
		for _, origin := range origins {
			for j := range origin.Checks {
				if strings.HasPrefix(origin.Checks[j].ID, prefix) {
					suites[i].Checks = append(suites[i].Checks, origin.Checks[j])
				}
			}
		}
	}
}

// LabelNoMutant is the label of checks that no mutant makes fail.
const LabelNoMutant = "unproven"

func labelChecksWithoutMutant(suites []Suite) {
	killed := map[string]bool{}
	for _, mutant := range mutants.All() {
		for _, check := range mutant.Kills {
			killed[check] = true
		}
	}
	for _, suite := range suites {
		for i := range suite.Checks {
			if check := &suite.Checks[i]; !killed[check.ID] {
				check.Labels = append(check.Labels, LabelNoMutant)
			}
		}
	}
}
