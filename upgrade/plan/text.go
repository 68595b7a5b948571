package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

func describeFacts(facts deployment.Facts) string {
	var parts []string
	for _, f := range facts.All() {
		if f.Value == "" {
			f.Value = "unknown"
		} else if f.DependsOn != "" {
			f.Value = "probably " + f.Value
		}
		parts = append(parts, f.Name+": "+plaintext.Cut(f.Value, 45))
	}
	return strings.Join(parts, "; ")
}

func (p *Plan) explainCatalogue(b *strings.Builder) {
	for _, e := range p.Changes {
		writeItems(b, "change", e.ID+": "+e.Text)
	}
	for _, e := range p.Defects {
		writeItems(b, "defect", e.ID+": "+e.Text)
	}
}

// VerboseText explains each finding, step, changed requirement and defect of a plan of NewPlan.
func (p *Plan) VerboseText() string {
	var b strings.Builder
	b.WriteString(p.firstScreen(screenLines))
	if p.MustMove() {
		b.WriteString("\n")
		writeItems(&b, "advice", p.Move)
	}
	p.writeFindings(&b, 0)
	for i, s := range p.Steps {
		fmt.Fprintf(&b, "\nStep %d of %d: %s to %s\n", i+1, len(p.Steps), s.From, s.To)
		if !s.Rehearsed {
			b.WriteString("  This step was not rehearsed on real servers with these versions and this setup.\n")
		}
		writeItems(&b, "  tried", s.Rehearsals...)
		p.writeFindings(&b, i+1)
		writeSettings(&b, s.Settings)
		if p.MustMove() {
			continue
		}

		b.WriteString("\n")
		writeItems(&b, "before", s.Before...)
		writeItems(&b, "during", s.During...)
		writeItems(&b, "after", s.After...)
	}
	if p.Move != "" && !p.MustMove() {
		b.WriteString("\n")
		writeItems(&b, "instead", p.Move)
	}
	b.WriteString("\n")
	p.explainCatalogue(&b)
	fmt.Fprintf(&b, "What changes for clients: nacos-tck list changes %s %s\n", p.Steps[0].From, p.Steps[len(p.Steps)-1].To)
	b.WriteString("To measure it between two servers: nacos-tck conformance explore --dist NEW.zip --against OLD.zip\n")
	return b.String() + p.ending()
}

// ending has what was not examined, and again what to do next, because a terminal shows the end.
func (p *Plan) ending() string {
	var b strings.Builder
	b.WriteString("\nNot examined\n")
	for _, source := range p.Unresolved {
		writeItems(&b, "       -", "Not resolved: "+source)
	}
	writeItems(&b, "       -", p.NotExamined...)

	return b.String() + "\n" + p.next()
}

func (p *Plan) writeFindings(b *strings.Builder, step int) {
	writeFindings(b, lists.Filter(p.Findings, func(f Finding) bool { return f.Step == step }))
}

func writeFindings(b *strings.Builder, findings []Finding) {
	for _, level := range []finding.Level{finding.Problem, InRunbook, finding.Note} {
		for _, f := range findings {
			if f.Level == level {
				b.WriteString("\n")
				writeItems(b, string(level), f.Title)
				writeEvidence(b, f)
				writeItems(b, "  next", f.Next)
				writeItems(b, "  source", f.Source)
			}
		}
	}
}

// verdicts are in the order in which a plan lists them.
var verdicts = []Verdict{Refused, ReadDifferently, Renamed, NoLongerRead, DefaultChanges, NotKnown, Unchanged}

// writeSettings gives each setting a line. The unchanged settings about which there is no more to say share an item.
func writeSettings(b *strings.Builder, settings []Setting) {
	if len(settings) > 0 {
		b.WriteString("\n")
	}

	var unchanged []string
	for _, v := range verdicts {
		for _, s := range settings {
			switch {
			case s.Verdict != v:
			case v == Unchanged && s.Detail == "":
				unchanged = append(unchanged, s.Name)
			default:
				writeItems(b, "setting", fmt.Sprintf("%s: %s", v, s))
			}
		}
	}

	if len(unchanged) > 0 {
		slices.Sort(unchanged)
		writeItems(b, "setting", fmt.Sprintf("%s: %s", Unchanged, strings.Join(slices.Compact(unchanged), ", ")))
	}
}

// writeEvidence gives each item a line of its own.
func writeEvidence(b *strings.Builder, f Finding) {
	const most = 100
	if f.Items == nil {
		writeItems(b, "  found", f.Evidence)
		return
	}
	items := *f.Items
	writeItems(b, "  found", items[:min(len(items), most)]...)
	if len(items) > most {
		writeItems(b, "  found", fmt.Sprintf("and %d more, which --json lists", len(items)-most))
	}
}

func writeItems(b *strings.Builder, label string, items ...string) {
	const indent, width = 8, 140
	for _, item := range items {
		line := fmt.Sprintf("%-*s", indent, label)
		for word := range strings.FieldsSeq(plaintext.Line(item)) {
			if len(line) > indent && len(line)+len(word) >= width {
				fmt.Fprintln(b, line)
				line = strings.Repeat(" ", indent)
			}
			line += " " + word
		}
		fmt.Fprintln(b, line)
	}
}
