package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

const (
	// screenLines leaves two lines of a terminal to the command.
	screenLines = 22
	// lineLength is the room for an item on one line.
	lineLength = 130
)

func countLines(text string) int { return strings.Count(text, "\n") }

func rendered(label string, items ...string) string {
	var b strings.Builder
	writeItems(&b, label, items...)
	return b.String()
}

// firstScreen has the verdict, a line for each cause, and what to do next.
func (p *Plan) firstScreen(room int) string { return p.overview(room-countLines(p.next())) + p.next() }

// overview has the verdict, and a line for each cause. Problems are never left out, and the notes share the room.
func (p *Plan) overview(room int) string {
	screen := p.heading()
	causes := p.distinctCauses()
	room -= countLines(screen)

	// A note that can stop the server may be counted here, because the verdict has its name.
	for i, f := range causes {
		line := rendered(f.label(), f.line())
		if needed := countLines(line) + min(1, len(causes)-1-i); !f.isProven && needed > room {
			screen += rendered(string(finding.Note), fmt.Sprintf("Further notes: %d.", len(causes)-i))
			break
		}

		screen += line
		room -= countLines(line)
	}
	return screen
}

func (p *Plan) heading() string {
	text := fmt.Sprintf("Upgrade from Nacos %s", p.Steps[0].From)
	for _, s := range p.Steps[1:] {
		text += fmt.Sprintf(" through %s", s.From)
	}
	text += fmt.Sprintf(" to %s\n", p.Steps[len(p.Steps)-1].To) + rendered("verdict", p.verdict()+" "+p.counts())

	if len(p.Unread) > 0 {
		text += rendered("not read", some(p.Unread, "; "))
	}
	if facts := p.Steps[0].Old; facts != nil {
		text += rendered("now", describeFacts(*facts))
	}
	return text
}

// counts counts the causes, as the screen lists them.
func (p *Plan) counts() string {
	counts := map[finding.Level]int{}
	for _, f := range p.distinctCauses() {
		counts[f.Level]++
	}

	text := fmt.Sprintf("Problems: %d. Notes: %d.", counts[finding.Problem], counts[finding.Note])
	if counts[InRunbook] > 0 {
		text += fmt.Sprintf(" Steps of the runbook: %d.", counts[InRunbook])
	}
	return text
}

// distinctCauses returns the findings, worst first. It leaves out a finding whose names a worse finding already has, because one edit
// ends both findings.
func (p *Plan) distinctCauses() (causes []Finding) {
	sorted := slices.Clone(p.Findings)
	if p.MustMove() { // the other notes are about the way that the plan advises against
		sorted = slices.DeleteFunc(sorted, func(f Finding) bool { return f.Level != finding.Problem && !f.ConcernsMove() })
	}
	slices.SortStableFunc(sorted, func(a, b Finding) int { return slices.Compare(a.rank(), b.rank()) })

	isShown := map[string]bool{}
	for _, f := range sorted {
		keys := f.names()
		if len(keys) == 0 {
			keys = []string{f.line()}
		}

		if slices.ContainsFunc(keys, func(key string) bool { return !isShown[key] }) {
			causes = append(causes, f)
		}
		for _, key := range keys {
			isShown[key] = true
		}
	}
	return causes
}

// rank puts the problems first. Last come the notes that the runbook takes care of, and the notes that guess at settings without any file.
func (f Finding) rank() []int {
	group := 2
	switch {
	case f.Level == finding.Problem:
		group = 0
	case f.isProven:
		group = 1
	case f.Level == InRunbook || f.lacksHome:
		group = 3
	}
	return []int{group, slices.Index(consequences, f.Consequence), int(truthOf(f.IsUncertain)), -len(f.names())}
}

func (f Finding) label() string {
	if f.Level == finding.Problem {
		return "to solve"
	}
	return string(f.Level)
}

var possibly = map[Consequence]string{DoesNotStart: "may not start", LosesData: "may lose data", BreaksClients: "may break clients"}

// line has the consequence, the names and the summary. A note has only the names that fit on one line.
func (f Finding) line() string {
	consequence := string(f.Consequence)
	if !f.isProven {
		consequence = cmp.Or(possibly[f.Consequence], consequence)
	}

	template := cmp.Or(f.summary, strings.TrimSuffix(f.Title, "."))
	line, continues := strings.CutSuffix(consequence+": "+template, "{names}")
	if !continues && f.Names != nil {
		line += ": "
	}

	names := ""
	for count := range min(len(f.names()), 8) {
		more := plaintext.List(f.names(), ", ", count+1)
		if count == 0 || f.isProven || len(line+more) <= lineLength {
			names = more
		}
	}
	return line + names
}

// Text returns a plan of NewPlan for a terminal: the verdict, the findings, what was not examined, and what to do next.
// A plan without problems has one screen, and a second screen explains the worst problems.
func (p *Plan) Text() string {
	const roomBesideProblems = 14

	end := p.shortEnding()
	if !p.HasProblems() {
		return p.overview(screenLines-countLines(end)) + end
	}

	text := p.overview(roomBesideProblems)
	if p.MustMove() {
		end = rendered("advice", p.Move) + end
	} else if p.Move != "" {
		end = rendered("instead", p.Move) + end
	}
	end = "\n" + end

	for i, f := range lists.Filter(p.distinctCauses(), func(f Finding) bool { return f.Level == finding.Problem }) {
		explained := "\n" + rendered(string(f.Level), f.Title) + rendered("  found", plaintext.Cut(f.Evidence, 3*lineLength)) + rendered("  next", f.Next)
		if i > 0 && countLines(text+explained+end) > 2*screenLines {
			break
		}
		text += explained
	}
	return text + end
}

func (p *Plan) shortEnding() string {
	var subjects []string
	for _, item := range p.NotExamined {
		subject, _, _ := strings.Cut(item, ":")
		subjects = append(subjects, subject)
	}
	if slices.ContainsFunc(p.Steps, func(s Step) bool { return !s.Rehearsed }) {
		subjects = slices.Insert(subjects, 0, "this path and setup on real servers")
	}

	return rendered("Not examined:", plaintext.Cut(strings.Join(subjects, "; "), 2*lineLength-40)) +
		fmt.Sprintf("Changes for clients: %d. New known defects: %d. --verbose has them, with all findings and steps.\n", len(p.Changes), len(p.Defects)) +
		p.next()
}
