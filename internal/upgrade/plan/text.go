package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

func (p *Plan) heading() string {
	text := fmt.Sprintf("Upgrade from Nacos %s", p.Steps[0].From)
	for _, s := range p.Steps[1:] {
		text += fmt.Sprintf(" through %s", s.From)
	}

	var b strings.Builder
	fmt.Fprintf(&b, "%s to %s\n%s\n", text, p.Steps[len(p.Steps)-1].To, p.verdict())

	if facts := p.Steps[0].Old; facts != nil {
		writeItems(&b, "now", describeFacts(*facts))
	}
	if len(p.Unresolved) > 0 {
		writeItems(&b, "unknown", "Not resolved: "+plaintext.List(p.Unresolved, "; ", p.unresolvedInHeading())+".")
	}
	return b.String()
}

// unresolvedInHeading returns how many sources fit four lines.
func (p *Plan) unresolvedInHeading() int {
	count := len(p.Unresolved)
	for count > 1 && len(strings.Join(p.Unresolved[:count], "; ")) > 3*lineLength {
		count--
	}
	return count
}

// firstScreen has the heading, a list of the problems, and the lines of the catalogue.
func (p *Plan) firstScreen() string {
	var catalogue strings.Builder
	p.writeCatalogue(&catalogue)

	heading := p.heading()
	room := screenLines - strings.Count(heading+catalogue.String(), "\n")
	return heading + p.listProblems(room) + catalogue.String()
}

// listProblems cuts the titles if they need more than some lines. If that is not enough, the last problems get only their ids.
func (p *Plan) listProblems(lines int) string {
	render := func(items []string) string {
		var b strings.Builder
		writeItems(&b, "to solve", items...)
		return b.String()
	}

	var titles, cutTitles, ids []string
	for _, f := range p.Problems() {
		titles = append(titles, f.Title)
		cutTitles = append(cutTitles, plaintext.Cut(f.Title, lineLength))
		ids = append(ids, f.ID)
	}

	text := render(titles)
	for shown := len(ids); shown >= 0 && strings.Count(text, "\n") > lines; shown-- {
		text = render(cutTitles[:shown])
		if shown < len(ids) {
			text += render([]string{"Also: " + strings.Join(ids[shown:], ", ")})
		}
	}
	return text
}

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

// ShortText returns one screen for a plan without problems: the notes, and what was not examined.
func (p *Plan) ShortText() (text string) {
	for form := withList; form <= withoutNotes; form++ {
		text = p.shortText(form)
		if strings.Count(text, "\n") <= screenLines {
			break
		}
	}
	return text
}

// brevity says how much a short plan leaves to --verbose. Each form is shorter than the form before it.
type brevity int

const (
	withList      brevity = iota
	withParagraph         // for what was not examined
	withCutItems          // one line for each note, and no advice on what was not examined
	withFewNotes          // each further form has one note less
	withoutNotes  = withFewNotes + 6
)

// lineLength is the room for an item on one line.
const lineLength = 126

func (p *Plan) shortNotes(form brevity) []string {
	few := int(withoutNotes - form)

	var notes []string
	uncertain := 0
	for _, f := range p.Findings {
		switch {
		case f.Level != finding.Note || slices.Contains(notes, f.Title):
		case f.IsUncertain:
			uncertain++
		default:
			notes = append(notes, f.Title)
		}
	}
	for i, note := range notes {
		if form >= withCutItems {
			notes[i] = plaintext.Cut(note, lineLength)
		}
	}
	if form >= withFewNotes && len(notes) > few {
		notes = append(notes[:few], fmt.Sprintf("Further notes: %d.", len(notes)-few))
	}

	if uncertain > 0 {
		notes = append(notes, fmt.Sprintf("Further notes depend on what was not examined, and can be problems for you: %d.", uncertain))
	}

	return notes
}

// summarize returns one item with the first ids, or no item.
func summarize(what string, entries []Entry, most int) []string {
	if len(entries) == 0 {
		return nil
	}

	var ids []string
	for _, e := range entries {
		ids = append(ids, e.ID)
	}
	return []string{what + ": " + plaintext.List(ids, ", ", most)}
}

func (p *Plan) writeCatalogue(b *strings.Builder) {
	writeItems(b, "changes", summarize("Core requirements", p.Changes, 2)...)
	writeItems(b, "defects", summarize("New to you", p.Defects, 3)...)
}

func (p *Plan) explainCatalogue(b *strings.Builder) {
	for _, e := range p.Changes {
		writeItems(b, "change", e.ID+": "+e.Text)
	}
	for _, e := range p.Defects {
		writeItems(b, "defect", e.ID+": "+e.Text)
	}
}

func (p *Plan) shortText(form brevity) string {
	var b strings.Builder
	b.WriteString(p.heading() + "\n")

	writeItems(&b, string(finding.Note), p.shortNotes(form)...)
	p.writeCatalogue(&b)
	for _, summary := range p.summarizeSettings() {
		if form > withFewNotes {
			summary = plaintext.Cut(summary, lineLength)
		}
		writeItems(&b, "settings", summary)
	}
	if p.Move != "" {
		writeItems(&b, "instead", shortMoveAdvice)
	}

	if slices.ContainsFunc(p.Steps, func(s Step) bool { return !s.Rehearsed }) {
		b.WriteString("Not every step was rehearsed on real servers with these versions and this setup.\n")
	}

	p.writeNotExamined(&b, form)
	return b.String() + p.conclusion() + "\nAll notes with what to do, and the steps: --verbose\n"
}

func (p *Plan) writeNotExamined(b *strings.Builder, form brevity) {
	if form == withList {
		b.WriteString("\nNot examined\n")
		writeItems(b, "       -", p.NotExamined...)
		b.WriteString("\n")
		return
	}

	var items []string
	for _, item := range p.NotExamined {
		if form >= withCutItems {
			item, _, _ = strings.Cut(item, ":")
		}
		items = append(items, plaintext.Cut(item, 200))
	}

	text := strings.Join(items, " | ")
	if form >= withFewNotes {
		text = plaintext.Cut(text, lineLength-10)
	}
	writeItems(b, "Not examined:", text)
}

// screenLines leaves two lines of a terminal to the command.
const screenLines = 22

// Text returns a plan of NewPlan for a terminal.
func (p *Plan) Text() string { return p.text(false) }

// VerboseText is Text that explains each changed requirement and each defect.
func (p *Plan) VerboseText() string { return p.text(true) }

func (p *Plan) text(isVerbose bool) string {
	var b strings.Builder
	b.WriteString(p.firstScreen())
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
	writeItems(&b, "       -", slices.Concat(p.Unresolved[p.unresolvedInHeading():], p.NotExamined)...)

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
	case len(problems) == 0 && len(p.Unresolved) > 0:
		return "The plan is incomplete: what was not resolved can hide problems. Add it to --home; --target shows the mode and the storage."
	case len(problems) == 0:
		return "No problem was found in what was examined. Check the notes and the rest by hand, and rehearse the upgrade."
	case p.mustMove():
		return "With embedded storage, move to a new cluster. No runbook makes these steps safe."
	case solvable == 0:
		return "Solve the problems before the upgrade."
	case solvable == len(problems):
		return "The steps of a runbook solve these problems. Add --runbook DIR to write it; the exit code is then 0."
	}

	return fmt.Sprintf("The steps of a runbook solve %d of these problems; add --runbook DIR to write it. Solve the others first.", solvable)
}

// verdict counts the findings, for the reader of the first screen.
func (p *Plan) verdict() string {
	counts := map[finding.Level]int{}
	for _, f := range p.Findings {
		counts[f.Level]++
	}

	verdict := fmt.Sprintf("Problems: %d. Notes: %d.", counts[finding.Problem], counts[finding.Note])
	if counts[InRunbook] > 0 {
		verdict += fmt.Sprintf(" Solved by the steps of the runbook: %d.", counts[InRunbook])
	}

	return verdict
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
