package requirements

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestEveryOfficialRuleHasOneAnswer(t *testing.T) {
	const valid = `
- page: naming
  file: specs/en/naming.md
  commit: 0b883019
  rules: {1a: It must do so., 1b: It may do so., "2": It does so.}
  noSuite: {health: [1b]}
  excluded: {"2": clients cannot see it}
`
	area := strings.Replace(file("    expected: a\n"), "sources: [", "sources: [spec naming §1a, ", 1)
	load := func(area, specification string) (catalogue, error) {
		return load(fstest.MapFS{"x.yaml": {Data: []byte(area)}, specificationFile: {Data: []byte(specification)}})
	}
	c, err := load(area, valid)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := c.areas[0].Requirements[0].Sources[0], "nacos 0b883019 specs/en/naming.md §1a"; got != want {
		t.Errorf("expected the source %q, found %q", want, got)
	}
	if got := c.pages[0].Requirements["1a"]; len(got) != 1 || got[0].ID != "x.one" {
		t.Errorf("expected x.one for §1a, found %v", got)
	}

	for _, test := range []struct{ name, from, to, want string }{
		{"unknown page", "spec naming §", "spec config §", `x.yaml: x.one: sources: expected a rule of specification.yaml, found "spec config §1a"`},
		{"unknown rule", "spec naming §1a", "spec naming §3", `x.yaml: x.one: sources: expected a rule of specification.yaml, found "spec naming §3"`},
		{"no section", "spec naming §1a", "spec naming", `x.yaml: x.one: sources: expected a rule of specification.yaml, found "spec naming"`},
		{"no answer", "spec naming §1a, ", "", "specification.yaml: naming: §1a: expected exactly one of: requirements that cite it, noSuite, excluded; found 0"},
		{"two answers", "[1b]", "[1b, 1a]", "specification.yaml: naming: §1a: expected exactly one of: requirements that cite it, noSuite, excluded; found 2"},
		{"answer without rule", "[1b]", "[1b, 4]", "specification.yaml: naming: expected only sections of its rules, found §4"},
		{"area that has a suite", "health:", "x:", `specification.yaml: naming: noSuite: expected areas that do not exist yet, found "x"`},
		{"unknown key", "noSuite:", "suite:", "field suite not found"},
	} {
		t.Run(test.name, func(t *testing.T) {
			changedArea, changed := strings.Replace(area, test.from, test.to, 1), strings.Replace(valid, test.from, test.to, 1)
			if changedArea == area && changed == valid {
				t.Fatal("the test changes nothing")
			}
			if _, err := load(changedArea, changed); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("expected an error with %q, found: %v", test.want, err)
			}
		})
	}
}
