package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

// checksByRoute returns the ids of the checks that send each described route.
func checksByRoute() map[string][]string {
	checks := map[string][]string{}
	for _, r := range description.Load().Routes {
		checks[r.String()] = append(checks[r.String()], "`"+examplesOf(r)[0].check()+"`")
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
		steps := slices.Concat(slices.Concat(slices.Collect(maps.Values(a.States)), slices.Collect(maps.Values(a.Changes)))...)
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
		if op.Area.Parameters[key] == nil && key != "connection" && key != "caller" {
			t.Errorf("%q: the area has no parameter %s", text, key)
		}
	}
}

func TestEachCaseHasOneIDAndOneCheck(t *testing.T) {
	for _, line := range release.Lines() {
		s := fullSweep(line)
		s.Answers = baseline.New()

		checks := map[string]bool{}
		for _, check := range s.Suite().Checks {
			checks[check.ID] = true
		}

		ids := map[string]bool{}
		for _, byCheck := range []map[string][]*testCase{s.byCheck, s.unjudged()} {
			for check, cases := range byCheck {
				for _, c := range cases {
					if !checks[check] || (ids[c.id()] && !c.isStrict) {
						t.Fatalf("line %s: expected %q once and in a check of the suite, found it in %s", line, c.id(), check)
					}
					ids[c.id()] = ids[c.id()] || !c.isStrict
				}
			}
		}
	}
}

// TestRecordingsHaveOnlyCases notices a case that has lost its recording because it has got another name.
func TestRecordingsHaveOnlyCases(t *testing.T) {
	for _, r := range recordedReleases() {
		recorded := readRecording(r.Version)
		for _, c := range newLine(r.Line).allCases() {
			delete(recorded, c.id())
		}

		for id := range recorded {
			t.Errorf("Nacos %s: the recording has %q, which is no case", r.Version, id)
		}
	}
}

func TestEachExemptionIsUsed(t *testing.T) {
	unused := slices.Clone(exemptions())
	for _, r := range recordedReleases() {
		recorded := readAnswers(r)
		cases := slices.DeleteFunc(newLine(r.Line).allCases(), func(c *testCase) bool { return len(recorded[c.id()]) == 0 })

		var extra []*testCase
		for _, c := range cases {
			if c.name == ordinaryCase {
				extra = append(extra, badInputs(c)...)
			}
		}

		isDefectOfLine := map[string]bool{}
		for _, d := range requirements.Defects(must(requirements.Load())) {
			isDefectOfLine[d.ID] = slices.ContainsFunc(release.All(), func(other release.Release) bool {
				return other.Line == r.Line && d.Affects(other.Version)
			})
		}

		unused = slices.DeleteFunc(unused, func(e exemption) bool {
			if e.rule.Unsent && e.defect == "" && e.holdsFor(r.Version) && slices.ContainsFunc(extra, e.covers) {
				return true
			}

			isOfRelease := e.holdsFor(r.Version) || isDefectOfLine[e.defect]
			return isOfRelease && slices.ContainsFunc(cases, func(c *testCase) bool {
				return e.covers(c) && e.hasPropertyIn(recorded[c.id()])
			})
		})
	}

	for _, e := range unused {
		t.Errorf("the exemption %q has no recorded case with its properties", e.rule.Cases)
	}
}

// hasPropertyIn is true for an exemption without properties.
func (e exemption) hasPropertyIn(recorded []observation) bool {
	for _, o := range recorded {
		for _, v := range append([]view{o.Answer}, o.Reads...) {
			for path := range v.Facts {
				if slices.Contains(e.rule.Properties, compare.PropertyOf(path)) {
					return true
				}
			}
		}
	}
	return len(e.rule.Properties) == 0
}

// brokenRoutes has the routes whose ordinary request a release refuses, by the reason. Only their callers are compared with it.
var brokenRoutes = map[string]string{
	"the defects health-cannot-be-set and health-route-always-forbidden":                               `^(1\.4|2\.\d|3\.0) set-health`,
	"the statements for quotas fail on the embedded database":                                          `^(1\.4|2\.[02]) (set-capacity|[gs]et-group-capacity)`,
	"an administrator cannot set the password of another user":                                         `^(1\.4|2\.0|3\.0) set-password`,
	"only later releases have the route":                                                               `^(1\.4|2\.[02]) has-permission|^2\.2 (get-(liveness|readiness)\.v2|get-history\.v2-detail)`,
	"its statement names a column that does not exist":                                                 `^2\.5 get-history\.v2-detail`,
	"Nacos looks for the gray release of a tag under another name, and fails on the embedded database": `^(2\.5|3\.\d) delete-tagged`,
}

func TestRoutesThatNacosRefusesKeepTheirCallers(t *testing.T) {
	isUsed := map[string]bool{}
	for _, r := range recordedReleases() {
		s, recorded := standardOf(r.Line), readAnswers(r)
		for _, route := range description.Load().Routes {
			ordinary := recorded[route.ID()+" "+ordinaryCase]
			if len(ordinary) == 0 || ordinary[0].Answer.Outcome == accepted {
				continue
			}

			hasReason := false
			for reason, pattern := range brokenRoutes {
				if regexp.MustCompile(pattern).MatchString(r.Line + " " + route.ID()) {
					hasReason = true
					isUsed[reason] = true
				}
			}

			callers := s.byCheck[(&testCase{route: route, class: byCaller}).check()]
			if !hasReason || (route.Access != anybody && len(callers) == 0) {
				t.Errorf("%s %s: expected a reason for %+v and cases of callers, found %d cases", r.Line, route.ID(), ordinary[0].Wording, len(callers))
			}
		}
	}

	for reason := range brokenRoutes {
		if !isUsed[reason] {
			t.Errorf("no route has the reason %q", reason)
		}
	}
}
