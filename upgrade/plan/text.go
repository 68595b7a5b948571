package plan

import (
	"fmt"
	"slices"
	"strings"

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

// Text returns a plan of NewPlan for a terminal.
func (p *Plan) Text() string { return p.text(false) }

// VerboseText is Text that explains each changed requirement and each defect.
func (p *Plan) VerboseText() string { return p.text(true) }

func (p *Plan) text(isVerbose bool) string {
	var b strings.Builder
	b.WriteString(p.firstScreen(screenLines))
	if p.mustMove() {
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
		b.WriteString("\n")
		writeItems(&b, "before", s.Before...)
		writeItems(&b, "during", s.During...)
		writeItems(&b, "after", s.After...)
	}
	if p.Move != "" && !p.mustMove() {
		b.WriteString("\n")
		writeItems(&b, "instead", p.Move)
	}
	b.WriteString("\n")
	if isVerbose {
		p.explainCatalogue(&b)
	}
	fmt.Fprintf(&b, "What changes for clients: nacos-tck list changes %s %s\n", p.Steps[0].From, p.Steps[len(p.Steps)-1].To)
	b.WriteString("To measure it between two servers: nacos-tck conformance explore --dist NEW.zip --against OLD.zip\n")
	b.WriteString("\nNot examined\n")
	for _, source := range p.Unresolved {
		writeItems(&b, "       -", "Not resolved: "+source)
	}
	writeItems(&b, "       -", p.NotExamined...)

	return b.String() + "\n" + p.conclusion() + "\n"
}

func (p *Plan) conclusion() string {
	problems := p.Problems()
	solvable := 0
	for _, f := range problems {
		if f.IsSolvedByRunbook && !p.IsDowngrade() {
			solvable++
		}
	}

	switch {
	case len(problems) == 0 && len(p.Unread) > 0:
		return "The plan is incomplete: what was not read can hide problems. Remove the cause, and check again."
	case len(problems) == 0 && p.Starts() == startsNo:
		return "Follow the runbook, and make by hand the changes that it lists for your files. The new version does not start otherwise."
	case len(problems) == 0 && len(p.Unresolved) > 0:
		return "The plan is incomplete: what was not resolved can hide problems. Add it to --home; --target shows the mode and the storage."
	case len(problems) == 0 && !p.IsDecided():
		return "The plan is incomplete: add what the verdict names, or add --runbook DIR, whose steps try the start before they stop a node."
	case len(problems) == 0 && p.Starts() == startsUnknown:
		return "The plan is incomplete: check what the verdict names, and the notes. Then rehearse the upgrade."
	case len(problems) == 0:
		return "No problem was found in what was examined. Check the notes and the rest by hand, and rehearse the upgrade."
	case p.mustMove():
		return "With embedded storage, move to a new cluster. No runbook makes these steps safe."
	case solvable == 0 && slices.ContainsFunc(problems, func(f Finding) bool { return f.hasEdits }):
		return "Solve the problems before the upgrade. The runbook (--runbook DIR) lists the lines to change."
	case solvable == 0:
		return "Solve the problems before the upgrade."
	case solvable == len(problems):
		return "The steps of a runbook solve these problems. Add --runbook DIR to write it; they then no longer cause exit code 1."
	}

	return "The steps of a runbook solve some of these problems; add --runbook DIR to write it. Solve the others first."
}

func (p *Plan) writeFindings(b *strings.Builder, step int) {
	for _, level := range []finding.Level{finding.Problem, InRunbook, finding.Note} {
		for _, f := range p.Findings {
			if f.Step == step && f.Level == level {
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

// summarizeSettings returns one item for all steps, or no item. A setting counts for its most serious verdict.
func (p *Plan) summarizeSettings() []string {
	var all []Setting
	for _, s := range p.Steps {
		all = append(all, s.Settings...)
	}
	if len(all) == 0 {
		return nil
	}

	// The few names that fit should be the names that the notes are about.
	slices.SortStableFunc(all, func(a, b Setting) int { return int(b.matters - a.matters) })

	var parts []string
	isCounted := map[string]bool{}
	for _, v := range verdicts {
		var names []string
		for _, s := range all {
			if s.Verdict == v && !isCounted[s.Name] {
				isCounted[s.Name] = true
				names = append(names, s.Name)
			}
		}

		if v == Unchanged {
			parts = append(parts, fmt.Sprintf("%s: %d", v, len(names)))
		} else if len(names) > 0 {
			parts = append(parts, fmt.Sprintf("%s: %s", v, plaintext.List(names, ", ", 1)))
		}
	}

	return []string{strings.Join(parts, "; ")}
}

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
