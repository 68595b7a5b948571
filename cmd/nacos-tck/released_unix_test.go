//go:build unix

package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/archive"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// released is a commit whose binary has printed and written what is in its folder of testdata; see the README there.
type released struct {
	commit string
	// catalogue is the version of the catalogue that its expectations files stand for.
	catalogue int
	// items names what it has besides its ids. A release lacks most items that it writes as the release before it does.
	items []string
}

const chaosJournal = "chaos-journal.ndjson"

var releases = []released{
	{commit: "360dfed", catalogue: checkid.Unversioned, items: []string{"bench", "chaos", chaosJournal, "cluster", "conformance", "history"}},
	{
		commit: "658cf973", catalogue: 1693,
		items: []string{"bench", "chaos", chaosJournal, "cluster", "conformance", "data", "history", "known.yaml", "snapshots", "undo", "upgrade"},
	},
	{commit: "0a2cd529", catalogue: 1761, items: []string{"sequences", "snapshots", "upgrade"}},
	{commit: "4b909c20", catalogue: 2636, items: []string{"capacity", "conformance"}},
	{
		commit: "372bf5b1", catalogue: 2908,
		items: []string{"baseline", "chaos", "chaos-failed", "copy", "known.yaml", "snapshots", "upgrade"},
	},
	{
		commit: "f7fec1f0", catalogue: 2973,
		items: []string{"baseline", "chaos", "chaos-failed", "copy", "known.yaml", "old-data", "snapshots", "upgrade"},
	},
	{commit: "21eaa82d", catalogue: 3157, items: []string{"backup", "deficient", "known.yaml", "operations", "routes"}},
	{commit: "6ca53ebb", catalogue: 3410, items: []string{"known.yaml", "settings", "ways"}},
}

// eachRelease runs a subtest for each release.
func eachRelease(t *testing.T, test func(t *testing.T, r released)) {
	for _, r := range releases {
		t.Run(r.commit, func(t *testing.T) { test(t, r) })
	}
}

// eachReleaseWith runs a subtest for each release that has an item.
func eachReleaseWith(t *testing.T, name string, test func(t *testing.T, r released)) {
	for _, r := range releases {
		if slices.Contains(r.items, name) {
			t.Run(r.commit+"/"+name, func(t *testing.T) { test(t, r) })
		}
	}
}

// eachReleased runs a subtest with a copy of a file or directory of each release that has it.
func eachReleased(t *testing.T, name string, test func(t *testing.T, path string)) {
	eachReleaseWith(t, name, func(t *testing.T, r released) { test(t, r.file(t, name)) })
}

// someReleased is eachReleased for a sample of the releases.
func someReleased(t *testing.T, name string, size int, test func(t *testing.T, path string)) {
	withItem := slices.DeleteFunc(slices.Clone(releases), func(r released) bool { return !slices.Contains(r.items, name) })
	for _, r := range testenv.Some(t, withItem, size) {
		t.Run(r.commit+"/"+name, func(t *testing.T) { test(t, r.file(t, name)) })
	}
}

// file returns a copy of a file or directory that the release wrote.
func (r released) file(t *testing.T, name string) string {
	dir := t.TempDir()
	NewWithT(t).Expect(archive.Extract(t.Context(), filepath.Join("testdata", r.commit, "files.tar.gz"), dir)).To(Succeed())
	return filepath.Join(dir, name)
}

func (r released) lines(t *testing.T, name string) []string {
	text, err := os.ReadFile(filepath.Join("testdata", r.commit, name))
	NewWithT(t).Expect(err).To(Succeed())
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// ids returns the ids of its requirements and checks.
func (r released) ids(t *testing.T) (ids []string) {
	for _, line := range r.lines(t, "ids.txt") {
		requirement, variants, _ := strings.Cut(line, " ")
		ids = append(ids, requirement)
		for variant := range strings.FieldsSeq(variants) {
			ids = append(ids, requirement+"."+variant)
		}
	}
	return ids
}

func TestReleasedIDsStay(t *testing.T) {
	exists := currentIDs(NewWithT(t))
	eachRelease(t, func(t *testing.T, r released) {
		for _, id := range r.ids(t) {
			if !exists[id] {
				t.Errorf("%s was released and is missing", id)
			}
		}
	})
}

// currentIDs returns the requirements and checks of conformance, client, chaos and upgrade.
func currentIDs(g *WithT) map[string]bool {
	exists := map[string]bool{}
	areas, err := requirements.Load()
	g.Expect(err).To(Succeed())
	for _, area := range areas {
		for _, r := range area.Requirements {
			exists[r.ID] = true
			for _, check := range r.Checks {
				exists[check] = true
			}
		}
	}
	withSweep, err := conformance.Plan(conformance.Options{Source: fixtures.NewRemote(&fixtures.Target{Line: fixtures.DefaultLine}), Sweep: true})
	g.Expect(err).To(Succeed())
	plan, err := chaos.Plan(chaos.Options{Watcher: watch.Watcher{}, Scenarios: append(scenario.Shipped(), chaos.Rehearsal(1))})
	g.Expect(err).To(Succeed())
	ofClients, err := clients.Checks()
	g.Expect(err).To(Succeed())
	ofApplications, err := clients.WatchChecks()
	g.Expect(err).To(Succeed())
	for _, check := range slices.Concat(plan.Checks(), withSweep.Checks(), ofClients, ofApplications) {
		exists[check.Requirement] = true
		exists[check.ID] = true
	}
	return exists
}

// A check that counts as newer than an expectations file cannot fail the run.
func TestReleasedChecksAreNotNewerThanTheirCatalogue(t *testing.T) {
	eachRelease(t, func(t *testing.T, r released) {
		ids := r.ids(t)
		for _, id := range checkid.Since(r.catalogue) {
			if slices.Contains(ids, id) {
				t.Errorf("%s was released with catalogue %d, and now counts as newer", id, r.catalogue)
			}
		}
	})
}
