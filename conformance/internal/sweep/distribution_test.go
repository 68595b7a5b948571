//go:build realservers

package sweep

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/distribution"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

var distFlag = flag.String("dist", "", "the folder or archive of a distribution")

const onlyOnePerLine = "The sweep keeps one recording for each line. The run of the checks shows where %s differs from it.\n"

// TestRecordDistribution is TestRecord for a server that it starts. It records the cases that the line before has a recording of,
// which are known to be harmless, and the cases of new routes.
func TestRecordDistribution(t *testing.T) {
	r := distribution.Release(t, *distFlag)
	at := slices.Index(release.Simulated(), r)
	if at < 0 {
		fmt.Printf(onlyOnePerLine, r.Version)
		return
	}

	before := release.Simulated()[max(at-1, 0)]
	known, lineBefore := judge.ReadRecording(before.Version), testcase.NewLine(before.Line)
	chosen := regexp.MustCompile(*casesFlag)
	isChosen := func(c *testcase.Case) bool {
		_, isKnown := known[c.ID()]
		return chosen.MatchString(c.ID()) && (isKnown || !lineBefore.Serves(c.Route))
	}

	spec := target.Spec{Dist: *distFlag}
	spec.User = "nacos"
	spec.Password = "nacos"
	if *mysqlFlag {
		spec.MySQL = target.StartMySQL
	}

	server := distribution.Start(t, spec)
	server.Undo = nil
	record(t, server, isChosen)
}

// TestDifferencesOfDistribution prints the routes on which the recording of a release differs from the recording before it.
func TestDifferencesOfDistribution(t *testing.T) {
	r := distribution.Release(t, *distFlag)
	at := slices.Index(judge.RecordedReleases(), r)
	if at < 1 {
		fmt.Printf(onlyOnePerLine, r.Version)
		return
	}

	before := judge.RecordedReleases()[at-1]
	changes := changesByRoute(standardOf(before.Version), standardOf(r.Version))
	fmt.Printf("\n## The sweep from %s to %s\n\n%d routes differ.\n\n", before.Version, r.Version, len(changes))
	for _, route := range slices.Sorted(maps.Keys(changes)) {
		fmt.Printf("- %s (%d in all)\n", slices.Min(changes[route]), len(changes[route]))
	}
}

// changesByRoute has a sentence for each case of the older standard that the newer one answers in another way, or not at all.
func changesByRoute(older, newer *judge.Standard) map[string][]string {
	changes := map[string][]string{}
	for _, cases := range older.ByCheck {
		for _, c := range cases {
			change := "has no recorded answer"
			if answers := newer.Recorded[c.ID()]; len(answers) > 0 {
				d := judge.Compare(c, answers[0], older.Recorded[c.ID()])
				if d == nil {
					continue
				}
				change = d.Claim + ": " + d.Proof
			}
			changes[c.Route.ID()] = append(changes[c.Route.ID()], c.ID()+" "+change)
		}
	}
	return changes
}
