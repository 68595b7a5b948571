package judge

import (
	"regexp"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// TestRecordingsHaveOnlyCases notices a case that has lost its recording because it has got another name.
func TestRecordingsHaveOnlyCases(t *testing.T) {
	for _, r := range RecordedReleases() {
		recorded := ReadRecording(r.Version)
		for _, c := range testcase.NewLine(r.Line).AllCases() {
			delete(recorded, c.ID())
		}

		for id := range recorded {
			t.Errorf("Nacos %s: the recording has %q, which is no case", r.Version, id)
		}
	}
}

func TestEachExemptionIsUsed(t *testing.T) {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}

	unused := slices.Clone(exemptions())
	for _, r := range RecordedReleases() {
		recorded := readAnswers(r)
		cases := slices.DeleteFunc(testcase.NewLine(r.Line).AllCases(), func(c *testcase.Case) bool { return len(recorded[c.ID()]) == 0 })

		var extra []*testcase.Case
		for _, c := range cases {
			if c.Name == testcase.Ordinary {
				extra = append(extra, testcase.BadInputs(c)...)
			}
		}

		isDefectOfLine := map[string]bool{}
		for _, d := range requirements.Defects(areas) {
			isDefectOfLine[d.ID] = slices.ContainsFunc(release.All(), func(other release.Release) bool {
				return other.Line == r.Line && d.Affects(other.Version)
			})
		}

		unused = slices.DeleteFunc(unused, func(e exemption) bool {
			if e.rule.Unsent && e.defect == "" && e.holdsFor(r.Version) && slices.ContainsFunc(extra, e.covers) {
				return true
			}

			isOfRelease := e.holdsFor(r.Version) || isDefectOfLine[e.defect]
			return isOfRelease && slices.ContainsFunc(cases, func(c *testcase.Case) bool {
				return e.covers(c) && e.hasPropertyIn(recorded[c.ID()])
			})
		})
	}

	for _, e := range unused {
		t.Errorf("the exemption %q has no recorded case with its properties", e.rule.Cases)
	}
}

// hasPropertyIn is true for an exemption without properties.
func (e exemption) hasPropertyIn(recorded []view.Observation) bool {
	for _, o := range recorded {
		for _, v := range append([]view.Answer{o.Answer}, o.Reads...) {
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
	for _, r := range RecordedReleases() {
		s, recorded := standardOf(r.Line), readAnswers(r)
		for _, route := range operations.Load().Routes {
			ordinary := recorded[route.ID()+" "+testcase.Ordinary]
			if len(ordinary) == 0 || ordinary[0].Answer.Outcome == compare.Accepted {
				continue
			}

			hasReason := false
			for reason, pattern := range brokenRoutes {
				if regexp.MustCompile(pattern).MatchString(r.Line + " " + route.ID()) {
					hasReason = true
					isUsed[reason] = true
				}
			}

			callers := s.ByCheck[(&testcase.Case{Route: route, Class: testcase.ByCaller}).Check()]
			if !hasReason || (route.Access != testcase.Anybody && len(callers) == 0) {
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
