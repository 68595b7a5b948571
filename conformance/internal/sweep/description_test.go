package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// checksByRoute returns the ids of the checks that send each described route.
func checksByRoute() map[string][]string {
	checks := map[string][]string{}
	for _, r := range slices.Concat(operations.Load().Routes, new(Sweep).unrecordedRoutes()) {
		checks[r.String()] = append(checks[r.String()], "`"+testcase.ExamplesOf(r)[0].Check()+"`")
	}
	return checks
}

func TestEachRouteIsDescribedOrOmitted(t *testing.T) {
	checks := checksByRoute()
	lines, reasons := map[string][]string{}, map[string]string{}
	for _, name := range release.Lines() {
		l := testcase.NewLine(name)
		maps.Copy(reasons, operations.Omissions(l.Served))
		for _, route := range l.Served {
			lines[route] = append(lines[route], name)
		}
	}
	for _, r := range operations.Load().Routes {
		if lines[r.String()] == nil {
			t.Errorf("%s is described, but no line serves it", r)
		}
	}

	page := []byte("# Routes\n\nAll routes of the reference server, and the checks of [the sweep](../testing-a-server.md) that send them. " +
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
	for _, a := range operations.Load().Areas {
		steps := slices.Concat(slices.Concat(slices.Collect(maps.Values(a.States)), slices.Collect(maps.Values(a.Changes)))...)
		situations := slices.Collect(maps.Values(a.Stored))
		for _, race := range a.Races {
			situations = append(situations, operations.Situation{Given: race.Given, Reads: slices.Concat(race.Steps, race.Reads)})
		}
		for _, op := range a.Operations {
			situations = append(situations, operations.Situation{Given: op.Given, Reads: op.Reads}, operations.Situation{Given: op.Needs, Reads: op.Undo})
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
	op := operations.Load().Operations[name]
	if op == nil && name != testcase.Pause && name != testcase.Reload {
		t.Fatalf("%q names no operation", text)
	}

	for key := range testcase.ParseVariables(with) {
		if op.Area.Parameters[key] == nil && key != "connection" && key != "caller" {
			t.Errorf("%q: the area has no parameter %s", text, key)
		}
	}
}

func TestEachCaseHasOneIDAndOneCheck(t *testing.T) {
	for _, line := range release.Lines() {
		s := fullSweep(line)
		s.options.Answers = baseline.New()

		checks := map[string]bool{}
		for _, check := range s.Suite().Checks {
			checks[check.ID] = true
		}

		ids := map[string]bool{}
		for _, byCheck := range []map[string][]*testcase.Case{s.standard.ByCheck, s.standard.Unjudged(), s.unrecorded(), s.inputs(), s.properties()} {
			for check, cases := range byCheck {
				for _, c := range cases {
					if !checks[check] || (ids[c.ID()] && c.Expects != testcase.SameWording) {
						t.Fatalf("line %s: expected %q once and in a check of the suite, found it in %s", line, c.ID(), check)
					}
					ids[c.ID()] = ids[c.ID()] || c.Expects != testcase.SameWording
				}
			}
		}
	}
}
