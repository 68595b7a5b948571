package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

// checksByRoute returns the ids of the checks that send each described route.
func checksByRoute() map[string][]string {
	checks := map[string][]string{}
	for _, r := range description.Load().Routes {
		checks[r.String()] = append(checks[r.String()], "`"+(&testCase{route: r}).check()+"`")
	}
	return checks
}

func TestEachRouteIsDescribedOrOmitted(t *testing.T) {
	checks := checksByRoute()
	lines, reasons := map[string][]string{}, map[string]string{}
	for _, name := range release.Lines() {
		l := newLine(name)
		maps.Copy(reasons, description.Omissions(l.served))
		for _, route := range l.served {
			lines[route] = append(lines[route], name)
		}
	}
	for route := range checks {
		if lines[route] == nil {
			t.Errorf("%s is described, but no line serves it", route)
		}
	}

	page := []byte("# Routes\n\nAll routes of the reference server, and the checks of [the sweep](sweep.md) that send them. " +
		"`make generate` writes this page.\n\n| route | lines | checks, or why the sweep leaves such routes out |\n|---|---|---|\n")
	for _, route := range slices.Sorted(maps.Keys(lines)) {
		text := cmp.Or(strings.Join(checks[route], ", "), reasons[route])
		if text == "" {
			t.Errorf("%s: expected an operation or a row in omitted.yaml, found neither", route)
		}
		page = fmt.Appendf(page, "| `%s` | %s | %s |\n", route, strings.Join(lines[route], ", "), text)
	}
	golden.Check(t, "../../../docs/reference/routes.md", page)
}

// TestStepsNameWhatExists matters because a line leaves out the steps that it does not know.
func TestStepsNameWhatExists(t *testing.T) {
	for _, a := range description.Load().Areas {
		steps := slices.Concat(slices.Collect(maps.Values(a.States))...)
		situations := slices.Collect(maps.Values(a.Stored))
		for _, race := range a.Races {
			situations = append(situations, description.Situation{Given: race.Given, Reads: slices.Concat(race.Steps, race.Reads)})
		}
		for _, op := range a.Operations {
			situations = append(situations, description.Situation{Given: op.Given, Reads: op.Reads}, description.Situation{Given: op.Needs, Reads: op.Undo})
			for _, s := range op.Cases {
				situations = append(situations, s)
				steps = append(steps, op.Name+" "+s.With)
			}
		}

		for _, s := range situations {
			steps = append(steps, s.Reads...)
			if s.Given != "" && a.States[s.Given] == nil {
				t.Errorf("the area %s has no state %s", a.Name, s.Given)
			}
		}
		for _, text := range steps {
			checkStep(t, text)
		}
	}
}

func checkStep(t *testing.T, text string) {
	name, with, _ := strings.Cut(text, " ")
	name, _, _ = strings.Cut(name, ".")
	op := description.Load().Operations[name]
	if op == nil && name != pause && name != reload {
		t.Fatalf("%q names no operation", text)
	}

	for key := range parseVariables(with) {
		if op.Area.Parameters[key] == nil && key != "connection" {
			t.Errorf("%q: the area has no parameter %s", text, key)
		}
	}
}

func TestRecordingsAndExemptionsFitTheCases(t *testing.T) {
	unused := exemptions()
	for _, line := range recordedLines() {
		l := confirmedOn(line)
		ids := map[string]bool{}
		for _, c := range l.allCases() {
			_, isRecorded := l.recorded[c.id()]
			if ids[c.id()] || !isRecorded {
				t.Fatalf("line %s: expected %q once and with a recording; docs/reference/sweep.md says how to record it", line, c.id())
			}
			ids[c.id()] = true
		}

		unused = slices.DeleteFunc(unused, func(e exemption) bool {
			return cmp.Or(e.Reason, e.Defect) != "" && e.holdsFor(l.Release) && slices.ContainsFunc(slices.Collect(maps.Keys(ids)), e.pattern().MatchString)
		})
	}

	for _, e := range unused {
		t.Errorf("the exemption %q has no case or no reason", e.Cases)
	}
}
