package requirements

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

func TestCatalogueIsValidAndItsPagesAreCurrent(t *testing.T) {
	areas, err := Load()
	if err != nil {
		t.Fatal(err)
	}
	if len(areas) == 0 {
		t.Fatal("the catalogue is empty")
	}
	clientAreas, err := LoadForClients()
	if err != nil {
		t.Fatal(err)
	}
	for _, area := range slices.Concat(areas, clientAreas) {
		golden.Check(t, filepath.Join("..", "..", "docs", "reference", "requirements", area.page()), []byte(area.Markdown()))
	}
	pages, err := LoadSpecification()
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, filepath.Join("..", "..", "docs", "reference", "requirements", "specification.md"), []byte(SpecificationMarkdown(pages)))
}

func TestReleasesOfDefectsAreCurrent(t *testing.T) {
	areas, err := Load()
	if err != nil {
		t.Fatal(err)
	}

	lines := []string{"# Generated from conformance/requirements by make generate. Do not edit.\n"}
	for _, d := range Defects(areas) {
		lines = append(lines, d.ID+" "+strings.Join(d.Versions, " ")+"\n")
	}
	slices.Sort(lines)

	golden.Check(t, filepath.Join("..", "..", "internal", "release", "defects.txt"), []byte(strings.Join(lines, "")))
}

// TestReleasedIDsStay compares the catalogue with the ids of the first release. Programs and files of users name them.
func TestReleasedIDsStay(t *testing.T) {
	areas, err := Load()
	if err != nil {
		t.Fatal(err)
	}
	checks := map[string][]string{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			checks[r.ID] = append([]string{}, r.Checks...)
		}
	}
	released, err := os.ReadFile("testdata/released-ids.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		fields := strings.Fields(line)
		id := fields[0]
		if checks[id] == nil {
			t.Errorf("requirement %s was released and is missing", id)
			continue
		}
		for _, variant := range fields[1:] {
			if check := id + "." + variant; !slices.Contains(checks[id], check) {
				t.Errorf("check %s was released and is missing", check)
			}
		}
	}
}

// file returns the file of an area x with one requirement, of which only the given part varies.
func file(requirement string) string {
	return `area: x
about: An area.
variants: [legacy]
windows:
  soon: {"1.4": "(0s, 0.2s]", "2.5": "(0s, 0.6s]"}
requirements:
  - id: x.one
    description: It must do so.
    sources: [nacos 2.5.1 naming/misc/SwitchDomain.java:47, measured]
` + requirement
}

// loadFile loads a catalogue with the area x alone.
func loadFile(text string) (catalogue, error) {
	return load(fstest.MapFS{"x.yaml": {Data: []byte(text)}, specificationFile: {Data: []byte("[]")}})
}

func TestValuesOfLines(t *testing.T) {
	lacks := func(api string) Value { return Value{NotApplicable: api + " is not served by default", LacksAPI: true} }
	noV1, noV2, noV3 := lacks("http.v1"), lacks("http.v2"), lacks("http.v3")
	soon, sooner := Window{Until: 600 * time.Millisecond}, Window{Until: 200 * time.Millisecond}
	for _, test := range []struct {
		name, requirement string
		want              map[string]Value
	}{
		{"one value for all lines", "    expected: a", map[string]Value{
			"1.4": {Expected: "a"}, "2.0": {Expected: "a"}, "2.5": {Expected: "a"}, "3.0": {Expected: "a"},
		}},
		{"a change holds for later lines too", `    lines: {"1.4": {expected: a, values: {status: "500"}}, "2.5": {expected: b}}`, map[string]Value{
			"1.4": {Expected: "a", Values: map[string]string{"status": "500"}}, "2.0": {Expected: "a", Values: map[string]string{"status": "500"}},
			"2.5": {Expected: "b"}, "3.0": {Expected: "b"},
		}},
		{"a later start and an end", `    lines: {"1.4": {notApplicable: c}, "2.0": {expected: a}, "3.0": {notTested: d}}`, map[string]Value{
			"1.4": {NotApplicable: "c"}, "2.0": {Expected: "a"}, "2.5": {Expected: "a"}, "3.0": {NotTested: "d"},
		}},
		{"starts with the first API of its variants", "    expected: a\n    variants: [v3, grpc]", map[string]Value{
			"1.4": noV3, "2.0": {Expected: "a"}, "2.5": {Expected: "a"}, "3.0": {Expected: "a"},
		}},
		{"one API that came late", "    expected: a\n    variants: [light-v3]", map[string]Value{
			"1.4": noV3, "2.0": noV3, "2.5": noV3, "3.0": {Expected: "a"},
		}},
		{"one API that was removed", "    expected: a\n    variants: [v2]", map[string]Value{
			"1.4": noV2, "2.0": noV2, "2.2": {Expected: "a"},
			"2.5": {Expected: "a"}, "3.0": noV2,
		}},
		{"one API that the last line removed", "    expected: a\n    variants: [v1]", map[string]Value{
			"1.4": {Expected: "a"}, "2.0": {Expected: "a"}, "2.5": {Expected: "a"}, "3.0": {Expected: "a"}, "3.2": noV1,
		}},
		{"a named window follows the line", "    expected: a {window} later\n    window: soon", map[string]Value{
			"1.4": {Expected: "a at most 0.2 s later", Window: sooner}, "2.0": {Expected: "a at most 0.2 s later", Window: sooner},
			"2.5": {Expected: "a at most 0.6 s later", Window: soon}, "3.0": {Expected: "a at most 0.6 s later", Window: soon},
		}},
		{"an interval", "    expected: a {window} later\n    window: (15s, 20.6s]\n    variants: [v3]", map[string]Value{
			"1.4": noV3, "2.0": noV3, "2.5": noV3,
			"3.0": {Expected: "a 15 to 20.6 s later", Window: Window{15 * time.Second, 20600 * time.Millisecond}},
		}},
		{"excepted checks", `    lines: {"1.4": {expected: a}, "3.0": {expected: b, exceptChecks: [legacy]}}`, map[string]Value{
			"1.4": {Expected: "a"}, "2.0": {Expected: "a"}, "2.5": {Expected: "a"},
			"3.0": {Expected: "b", ExceptChecks: []string{"x.one.v1", "x.one.v2"}},
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			text := strings.Replace(file(test.requirement), "variants: [legacy]", "variants: [http]", 1)
			c, err := loadFile(text)
			if err != nil {
				t.Fatal(err)
			}
			if _, differs := test.want["3.2"]; !differs {
				test.want["3.2"] = test.want["3.0"]
			}
			if _, differs := test.want["2.2"]; !differs {
				test.want["2.2"] = test.want["2.0"]
			}
			test.want["3.3"] = test.want["3.2"]
			if diff := cmp.Diff(test.want, c.areas[0].Requirements[0].Lines); diff != "" {
				t.Errorf("- expected, + found:\n%s", diff)
			}
		})
	}
}

func TestShortNames(t *testing.T) {
	for _, test := range []struct {
		variants string
		checks   []string
	}{
		{"", []string{"v1", "v2"}},
		{"variants: [grpc]", []string{"grpc"}},
		{"variants: [http]", []string{"v1", "v2", "v3"}},
		{"variants: [light-legacy, http-list, grpc-query]", []string{"light-v1", "light-v2", "v1-list", "v2-list", "v3-list", "grpc-query"}},
		{"notTested: it cannot be seen", nil},
	} {
		c, err := loadFile(file("    expected: a\n    " + test.variants))
		if err != nil {
			t.Fatal(err)
		}
		r := c.areas[0].Requirements[0]
		var want []string
		for _, variant := range test.checks {
			want = append(want, "x.one."+variant)
		}
		if !slices.Equal(r.Checks, want) {
			t.Errorf("%q: expected the checks %q, found %q", test.variants, want, r.Checks)
		}
		if want := []string{"nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/misc/SwitchDomain.java:47", "measured"}; !slices.Equal(r.Sources, want) {
			t.Errorf("expected the sources %q, found %q", want, r.Sources)
		}
	}
}

func TestTierAndDefects(t *testing.T) {
	c, err := loadFile(file(`    expected: a
    tier: core
    defects:
      - {id: lost, versions: ["2.5", 3.0.3], effect: It is lost., checks: [legacy]}
      - {id: late, versions: [2.0.4], effect: It is late., sources: ["nacos 2.0.4 core/A.java:1"]}
  - {id: x.two, description: It may, sources: [s], expected: e}
`))
	if err != nil {
		t.Fatal(err)
	}
	one, two := c.areas[0].Requirements[0], c.areas[0].Requirements[1]
	if one.Tier != Core || two.Tier != Complete {
		t.Errorf("expected the tiers core and complete, found %q and %q", one.Tier, two.Tier)
	}
	want := []Defect{
		{ID: "lost", SimulatedIn: []string{"2.5"}, Versions: []string{"2.5", "3.0.3"}, Effect: "It is lost.", Sources: one.Sources, Checks: []string{"x.one.v1", "x.one.v2"}},
		{ID: "late", SimulatedIn: []string{}, Versions: []string{"2.0.4"}, Effect: "It is late.", Sources: []string{"nacos 2.0.4 core/src/main/java/com/alibaba/nacos/core/A.java:1"}},
	}
	if diff := cmp.Diff(want, one.Defects); diff != "" {
		t.Errorf("- expected, + found:\n%s", diff)
	}
}

func TestLoadReportsMistakes(t *testing.T) {
	valid := file("    expected: a {window}\n    window: soon\n")
	for _, test := range []struct{ name, from, to, want string }{
		{"unknown key", "sources:", "colour: red\n    sources:", "x.yaml: yaml: construct errors: line 9: field colour not found"},
		{"area", "area: x", "area: y", `x.yaml: area: expected "x", the name of the file, found "y"`},
		{"id", "x.one", "y.one", `x.yaml: y.one: id: expected one that starts with "x.", found "y.one"`},
		{"id twice", "requirements:", "requirements:\n  - {id: x.one, description: It may, sources: [s], expected: e}", "x.yaml: x.one: id: expected a new one, found it twice"},
		{"no description", "It must do so.", `""`, `description: expected a sentence with either must, should or may, found ""`},
		{"no level", "must do", "does", `description: expected a sentence with either must, should or may, found "It does so."`},
		{"two levels", "must do", "must and should do", `found "It must and should do so."`},
		{"no source", "[nacos 2.5.1 naming/misc/SwitchDomain.java:47, measured]", "[]", "sources: expected at least one, found none"},
		{"source in an unknown package", "naming/misc", "istio/misc", "sources: expected a path in one of api, client, common, core, naming"},
		{"source with its whole path", "naming/misc", "naming/src/main", "sources: expected a path in one of api, client, common, core, naming"},
		{"no variants", "variants: [legacy]", "variants: []", "expected variants, or in notTested the reason for having no checks, found neither"},
		{"variants and notTested", "expected: a {window}", "expected: a {window}\n    variants: [v1]\n    notTested: b", "expected variants or notTested, found both"},
		{"variant twice", "variants: [legacy]", "variants: [legacy, v1]", "variants: expected each once, found v1 twice"},
		{"no value", "expected: a {window}\n    window: soon", "", "expected either one value for all lines (expected) or values by line (lines)"},
		{"a value and values by line", "expected: a {window}", "expected: a {window}\n    lines: {\"1.4\": {expected: b}}", "expected either one value for all lines (expected) or values by line (lines)"},
		{"a window alone", "expected: a {window}\n", "\n", "line 1.4: expected one of expected, notApplicable and notTested, found 0"},
		{"window that the value does not mention", "a {window}", "a", `line 1.4: expected {window} in the expected value exactly where there is a window, found "a"`},
		{"value that mentions no window", "    window: soon\n", "", `exactly where there is a window, found "a {window}"`},
		{"unknown window", "window: soon", "window: later", `line 1.4: window: expected an interval such as "(15s, 20.6s]" or the name of a window, found "later"`},
		{"window that ends before it begins", "window: soon", `window: "(20s, 15s]"`, `found "(20s, 15s]"`},
		{"window that starts later", `{"1.4": "(0s, 0.2s]", "2.5"`, `{"2.5"`, `line 1.4: expected a window that starts at this line or before, found "soon"`},
		{"tier", "sources:", "tier: important\n    sources:", `tier: expected core, strict or none, which means complete, found "important"`},
		{"defect without effect", "sources:", "defects: [{id: a, versions: [2.5.1]}]\n    sources:", "defects: expected id, versions and effect, found"},
		{"defect of another server", "sources:", "defects: [{id: a, versions: [new], effect: b}]\n    sources:", `defect a: versions: expected a line (1.4, 2.0, 2.2, 2.5, 3.0, 3.2, 3.3), a known release such as 2.5.1, or a range such as 2.2.0..2.3.2, found "new"`},
		{"fix without a source", "sources:", "defects: [{id: a, versions: [3.2.2], effect: b}]\n    sources:", "defect a: expected fixSource or fixUnknown"},
		{"source of a confirmed fix", "sources:", "defects: [{id: a, versions: [3.2.1], fixSource: c, effect: b}]\n    sources:", "defect a: expected fixSource only"},
		{"defect with an unknown check", "sources:", "defects: [{id: a, versions: [2.5.1], effect: b, checks: [grpc]}]\n    sources:", `defect a: checks: expected some of v1, v2, found "grpc"`},
		{"defect twice", "sources:", "defects: [{id: a, versions: [2.5.1], effect: b}, {id: a, versions: [2.5.1], effect: b}]\n    sources:", "defect a: id: expected a new one, found it twice"},
		{"named window", "(0s, 0.2s]", "0.2s", `window soon: line 1.4: expected an interval such as "(15s, 20.6s]", found "0.2s"`},
		{"line of a window", `{"1.4": "(0s`, `{"1.3": "(0s`, `window soon: expected lines out of 1.4, 2.0, 2.2, 2.5, 3.0, 3.2, 3.3, or known releases, found "1.3"`},
	} {
		t.Run(test.name, func(t *testing.T) { expectMistake(t, strings.Replace(valid, test.from, test.to, 1), valid, test.want) })
	}
	for _, test := range []struct{ name, lines, want string }{
		{"unknown line", `"1.4": {expected: a}, "2.1": {expected: b}`, `lines: expected lines out of 1.4, 2.0, 2.2, 2.5, 3.0, 3.2, 3.3, or known releases, found "2.1"`},
		{"missing start", `"2.0": {expected: a}`, "line 1.4: expected a value or the reason for having none (notApplicable, notTested), found nothing"},
		{"repeated value", `"1.4": {expected: a}, "2.5": {expected: a}`, "line 2.5: expected a value only where it differs from the line before, found the same"},
		{"value and reason", `"1.4": {expected: a, notApplicable: b}`, "line 1.4: expected one of expected, notApplicable and notTested, found 2"},
		{"window without value", `"1.4": {notApplicable: b, window: soon}`, "line 1.4: expected window, values and exceptChecks only beside expected, found them without"},
		{"excepted check of another requirement", `"1.4": {expected: a, exceptChecks: [grpc]}`, `line 1.4: exceptChecks: expected some of v1, v2, found "grpc"`},
	} {
		t.Run(test.name, func(t *testing.T) {
			expectMistake(t, file(fmt.Sprintf("    lines: {%s}\n", test.lines)), valid, "x.yaml: x.one: "+test.want)
		})
	}
	t.Run("value before the API", func(t *testing.T) {
		expectMistake(t, file("    variants: [v3]\n    lines: {\"2.5\": {expected: a}, \"3.0\": {expected: b}}\n"), valid,
			"line 2.5: expected no value, because http.v3 is not served by default, found one")
	})
}

func expectMistake(t *testing.T, text, valid, want string) {
	t.Helper()
	if text == valid {
		t.Fatal("the test changes nothing")
	}
	if _, err := loadFile(text); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("expected an error with %q, found: %v", want, err)
	}
}
