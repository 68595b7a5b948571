package replay

import (
	"errors"
	"flag"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Flags choose what is replayed: "make golden" passes them.
var (
	lines = flag.String("lines", "", "replay these `lines` of Nacos, such as 2.0,2.5 (default all)")
	areas = flag.String("areas", "", "replay the scenarios of these `areas`, such as naming,config (default all)")
	only  = flag.String("only", "", "replay scenarios whose names match this `pattern`")
)

// followed returns the recorded versions that the reference server behaves like: one for each minor version. The others are compared
// with their neighbours (releases_test.go).
func (l *Library) followed() (all []string) {
	for _, r := range release.Simulated() {
		all = append(all, r.Version)
	}

	for _, version := range l.Versions() {
		hasMinorVersion := slices.ContainsFunc(all, func(other string) bool { return lineOf(other) == lineOf(version) })
		if !hasMinorVersion {
			all = append(all, version)
		}
	}
	slices.SortFunc(all, release.Compare)
	return all
}

// atOnce is how many scenarios run at a time on one server.
const atOnce = 24

// TestRecordings replays what real servers were recorded to do against the reference server, in virtual time. It fails on
// every difference that divergences.yaml does not declare, and on declarations that nothing needs. With -server it
// replays against that server instead, or records it.
func TestRecordings(t *testing.T) {
	testenv.Long(t)
	library, selection := open(t)
	if *address != "" {
		useRunningServer(t, library, selection)
		return
	}
	declared := readDeclared(t)
	sample := someLines(t, library)
	var summary summary
	t.Run("replay", func(t *testing.T) {
		for _, version := range library.followed() {
			b, err := behaviour.ForRelease(version)
			if err != nil {
				t.Fatal(err)
			}
			if slices.Contains(sample, lineOf(version)) {
				replay(t, &summary, library, declared, version, b, library.Recorded(version, selection))
			}
		}
	})
	for _, text := range declared.Stale(summary.has, func(line, scenario string) bool {
		return slices.ContainsFunc(library.followed(), func(version string) bool {
			return covers([]string{line}, version) && library.Recording(version, scenario) != nil
		})
	}) {
		t.Errorf("divergences.yaml: %s: remove it", text)
	}
	summary.print(t)
}

// someLines returns a sample of the selected lines. It takes whole lines, because a declaration can hold for any version of one.
func someLines(t *testing.T, library *Library) []string {
	var all []string
	for _, version := range library.followed() {
		if selected(*lines, lineOf(version)) && slices.Contains(library.Versions(), version) {
			all = append(all, lineOf(version))
		}
	}
	return testenv.Some(t, slices.Compact(all), 3)
}

// replay compares the reference server with the recordings of a version.
func replay(t *testing.T, all *summary, library *Library, declared *Declared, version string, b behaviour.Behaviour, scenarios []*Scenario) {
	for _, group := range Groups(version, scenarios) {
		t.Run(group.String(), func(t *testing.T) {
			t.Parallel()
			all.compare(t, library, declared, version, replayEmbedded(t, b, group))
		})
	}
}

// replayEmbedded runs the scenarios of a group on a reference server of their own, in virtual time.
func replayEmbedded(t *testing.T, b behaviour.Behaviour, group Group) (results []Result) {
	synctest.Test(t, func(t *testing.T) {
		target, server := embedded(t, b, group.Profile)
		defer server.Close()
		results = RunAll(t.Context(), target, group.Scenarios, group.Version, atOnce)
	})
	return results
}

// lineOf is the line of a version: 2.5 for 2.5.1.
func lineOf(version string) string { return version[:strings.LastIndexByte(version, '.')] }

var openOnce = sync.OnceValues(func() (*Library, error) { return Open("testdata") })

// open reads testdata and the flags.
func open(t *testing.T) (*Library, Selection) {
	t.Helper()
	library, err := openOnce()
	if err != nil {
		t.Fatal(err)
	}
	selection := Selection{Areas: names(*areas), Only: *only}
	if err := library.Check(selection); err != nil {
		t.Fatal(err)
	}
	var recorded []string
	for _, version := range library.followed() {
		recorded = append(recorded, lineOf(version))
	}
	for _, line := range names(*lines) {
		if !slices.Contains(recorded, line) {
			t.Fatalf("line %q: expected one of %s", line, strings.Join(recorded, ", "))
		}
	}
	return library, selection
}

func readDeclared(t *testing.T) *Declared {
	t.Helper()
	const file = "../../../conformance/requirements/divergences.yaml"
	content, err := os.ReadFile(file)
	declared, problems := ParseDeclared(content)
	if err := errors.Join(err, problems); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return declared
}

func names(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
}

func selected(list, name string) bool { return list == "" || slices.Contains(names(list), name) }
