package plan

import (
	"fmt"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

func TestRecommendedPathsHaveSurvivedRestarts(t *testing.T) {
	for _, p := range triedPaths() {
		transition{}.meets(p.Setup) // panics for an unknown condition
		if p.Result == "" || p.Advice == "" || (p.Recommended && !p.Restarts) {
			t.Errorf("expected a result, advice, and restarts if the path is recommended; found %+v", p)
		}
	}
}

func TestAPlanStopsOnlyAtPathsThatWereTried(t *testing.T) {
	from, _ := ParseRelease("1.4.8")
	to, _ := ParseRelease("3.0.3")
	for _, step := range NewPlan(Deployment{}, from, to).Steps {
		isThisStep := func(p triedPath) bool { return p.From == step.From && p.To == step.To }
		if !slices.ContainsFunc(triedPaths(), isThisStep) {
			t.Errorf("expected a path from %s to %s in paths.yaml, found none", step.From, step.To)
		}
	}
}

const pathsIntroduction = `# Upgrade paths

<!-- Generated from upgrade/plan/paths.yaml by "make generate". -->

These upgrades ran on real servers with little data, and the clusters had three nodes. The servers were built from the official tags,
except for 3.1.0 and 3.2.2, which were [a community build and a build from a public fork](../results/README.md).

*Restarts* shows whether the new nodes were then restarted one by one and all together, and the data was compared again. No path is
recommended without that. [Rehearse](../upgrade.md#rehearsing) your own path too.
`

func TestThePageOfPathsIsCurrent(t *testing.T) {
	page := pathsIntroduction
	for _, section := range []struct {
		title         string
		isRecommended bool
	}{{"Recommended", true}, {"Other paths", false}} {
		page += "\n## " + section.title + "\n\n| from → to | setup | restarts | result | advice |\n|---|---|---|---|---|\n"
		for _, p := range triedPaths() {
			if p.Recommended == section.isRecommended {
				page += pathRow(p)
			}
		}
	}
	golden.Check(t, "../../docs/reference/upgrade-paths.md", []byte(page))
}

func pathRow(p triedPath) string {
	restarts := "no"
	if p.Restarts {
		restarts = "yes"
	}
	return fmt.Sprintf("| %s → %s | %s | %s | %s | %s |\n", p.From, p.To, p.describeSetup(), restarts, p.Result, p.Advice)
}
