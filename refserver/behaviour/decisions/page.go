package decisions

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Page renders areas as Markdown.
func Page(areas []Area) string {
	var b strings.Builder
	b.WriteString("# Differences between Nacos release lines\n\n" +
		"Each release line is a value of `behaviour.Behaviour`; no other code of the reference server depends on versions. ≠ marks\n" +
		"decisions in which the lines differ; only mutants change the others. *Proven by* lists the requirements whose checks fail when\n" +
		"a mutant changes the decision; see the [kill matrix](kill-matrix.md). This page is generated: `make generate`.\n")
	for _, area := range areas {
		b.WriteString("\n## " + area.Name + "\n\n" + cell(area.About) + "\n\n| | decision | meaning |")
		for _, line := range behaviour.Lines() {
			b.WriteString(" " + string(line) + " |")
		}
		b.WriteString(" proven by | source |\n|---|---|---|" + strings.Repeat("---|", len(behaviour.Lines())) + "---|---|\n")
		for _, d := range area.Decisions {
			b.WriteString(d.row())
		}
	}
	return b.String()
}

func (d Decision) row() string {
	_, name, _ := strings.Cut(d.ID, ".")
	mark := ""
	if d.Differs(behaviour.Lines()...) {
		mark = "≠"
	}
	cells := []string{mark, "`" + name + "`", d.About}
	for _, line := range behaviour.Lines() {
		cells = append(cells, d.Values[line])
	}
	proof := strings.Join(d.Requirements, ", ")
	if reason := whyUnchecked(d.ID); reason != "" {
		proof = "*no check:* " + reason
	}
	cells = append(cells, proof, d.Source)
	for i := range cells {
		cells[i] = cell(cells[i])
	}
	return "| " + strings.Join(cells, " | ") + " |\n"
}

// cell escapes a text for a table.
func cell(text string) string { return strings.ReplaceAll(text, "|", "\\|") }

// Differs reports whether the decision has several values on these release lines.
func (d Decision) Differs(lines ...behaviour.Line) bool {
	for _, line := range lines {
		if d.Values[line] != d.Values[lines[0]] {
			return true
		}
	}
	return false
}
