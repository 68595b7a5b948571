package replay

import (
	"slices"
	"testing"
)

const declaredText = `
divergences:
  - scenario: s
    lines: ["2.0", "2.5"]
    differs: {"3": ['.status: 200 ≠ *']}
    why: for the test
`

func TestDeclared(t *testing.T) {
	declared, err := ParseDeclared([]byte(declaredText))
	if err != nil {
		t.Fatal(err)
	}
	here := Difference{Scenario: "s", Step: "3", What: ".status: 200 ≠ 404"}
	others := []Difference{{Scenario: "other", Step: "3", What: here.What}, {Scenario: "s", Step: "4", What: here.What}, {Scenario: "s", Step: "3", What: ".status: 201 ≠ 404"}}
	if found := declared.Undeclared("2.5.1", append(slices.Clone(others), here)); !slices.Equal(found, others) {
		t.Errorf("expected %v, found %v", others, found)
	}
	if found := declared.Undeclared("3.0.3", []Difference{here}); len(found) != 1 {
		t.Error("expected a difference that is declared for other lines only")
	}
	all := func(string, string) bool { return true }
	if stale := declared.Stale(all, all); !slices.Equal(stale, []string{`s, step 3, line 2.0: there is no difference ".status: 200 ≠ *"`}) {
		t.Errorf("expected the declaration for line 2.0, found %q", stale)
	}
	if stale := declared.Stale(all, func(line, _ string) bool { return line != "2.5" }); len(stale) != 2 {
		t.Errorf("expected a declaration without a recording and one without a difference, found %q", stale)
	}
}

func TestDeclaredNeedsAReason(t *testing.T) {
	for text, expected := range map[string]string{
		`divergences: [{scenario: s, lines: ["2.0"], differs: {"3": [x]}}]`:        "entry 1 (s): expected a reason under why",
		`divergences: [{scenario: s, lines: ["2.0"], differs: {"3": []}, why: w}]`: "entry 1 (s): step 3: expected what differs",
		`divergences: [{scenario: s, differs: {"3": [x]}, why: w}]`:                "entry 1 (s): expected lines",
		`divergences: [{lines: ["2.0"], differs: {"3": [x]}, why: w}]`:             "entry 1 (): expected the name of a scenario",
		`divergences: [{scenario: s, lines: ["2.0"], why: w}]`:                     "entry 1 (s): expected steps under differs",
	} {
		if _, err := ParseDeclared([]byte(text)); err == nil || err.Error() != expected {
			t.Errorf("%s: expected %q, found %v", text, expected, err)
		}
	}
}
