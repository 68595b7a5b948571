package libraries

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

func TestRanges(t *testing.T) {
	for _, c := range []struct{ ranges, inside, outside string }{
		{"1.2..1.3.0", "1.2.0 1.2.10 1.3.0 1.3.0.1", "1 1.1.4 1.3.1 latest"},
		{"..2.2.0", "0.2.1-RC1 1.4.8 2.2.0", "1 2 2.2.1 2.10.0"},
		{"2025.1..", "2025.1.0.0 2026.0.0", "2025.0.0.0 2.2.10"},
		{"1", "1 1.4.8", "2 2.0.0 0.9.0"},
		{EarlyAlibaba, "0.9.0.RELEASE 2.0.0.RELEASE 2.1.0", "1.5.1 2.0.1 2.1.1 2.2.0 2021.1"},
	} {
		for version := range strings.FieldsSeq(c.inside) {
			if !IsAmong(version, c.ranges) {
				t.Errorf("expected %s in %s", version, c.ranges)
			}
		}
		for _, version := range append(strings.Fields(c.outside), "") {
			if IsAmong(version, c.ranges) {
				t.Errorf("expected %q outside of %s", version, c.ranges)
			}
		}
	}
}

func TestRowsAreComplete(t *testing.T) {
	const version = `\d+(\.\d+)*`
	validRange := regexp.MustCompile(`^(` + version + `)?(\.\.)?(` + version + `)?$`)

	for _, d := range table {
		if slices.Contains([]string{string(d.Library), d.Versions, string(d.When), d.Evidence, d.Next}, "") {
			t.Errorf("expected a library, versions, a situation, evidence and advice, found %+v", d)
		}
		for text := range strings.FieldsSeq(d.Versions) {
			if !validRange.MatchString(text) {
				t.Errorf("expected a range such as 1.2..1.3.0, found %q", text)
			}
		}
	}
}

const pageHead = `# Defects of libraries that doctor knows

Generated from doctor/internal/libraries by "make generate". [doctor](../doctor.md) names a defect only in its situation.
A range includes both ends, and 1.2 stands for all versions that begin with 1.2.

| library | versions | situation | effect | what to do | source |
|---|---|---|---|---|---|
`

func TestPageIsGenerated(t *testing.T) {
	inGeneral := strings.NewReplacer(" {version}", "", "in {value}", "in its group", "{value}", "the address")

	page := pageHead
	for _, d := range table {
		versions := strings.ReplaceAll(d.Versions, " ", ", ")
		row := []string{string(d.Library), versions, string(d.When), cmp.Or(d.Title, d.Evidence), d.Next, d.Source}
		page += "| " + inGeneral.Replace(strings.Join(row, " | ")) + " |\n"
	}

	golden.Check(t, "../../../docs/reference/library-defects.md", []byte(page))
}
