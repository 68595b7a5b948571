package reports

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// clientTable is Run.Clients as the console, the summary and the page show it.
type clientTable struct {
	// Sentence replaces the table if AllWork, which is about the clients in Rows.
	AllWork  bool
	Sentence string

	Columns []string
	// Rows leaves out the clients of which nothing was tested, and the clients whose transport is missing.
	Rows []clientLine
	// Notes name these clients and the versions that break, and explain the failures that have no finding.
	Notes []string
}

type clientLine struct {
	Name  string
	Cells []clientCell
	// isFromSource is true for a client whose tolerance was not measured.
	isFromSource bool
}

type clientCell struct {
	Text  string
	State TaskState
	// Check and Reason are empty for a task that works.
	Check, Reason string
	// Versions are those that break. The console and the summary have them in the notes.
	Versions string
}

// clientTable returns nil for a run that has tested no client.
func (r *Run) clientTable() *clientTable {
	if !slices.ContainsFunc(r.Clients, ClientResult.isTested) {
		return nil
	}

	t := &clientTable{}
	for _, task := range clientTasks {
		t.Columns = append(t.Columns, task.title)
	}

	var untested, expected, broken []string
	for _, c := range r.Clients {
		if c.MissingTransport != "" {
			continue
		}
		if !c.isTested() {
			untested = append(untested, c.Name)
			continue
		}

		line := clientLine{Name: c.Name, isFromSource: c.ID == clientFromSource}
		for _, task := range clientTasks {
			line.Cells = append(line.Cells, cellOf(c.task(task.id), &expected))
		}
		t.Rows = append(t.Rows, line)
		broken = append(broken, c.notes()...)
	}

	for i, reason := range expected {
		t.Notes = append(t.Notes, fmt.Sprintf("Known %d: %s.", i+1, reason))
	}

	t.Notes = append(t.Notes, broken...)

	lacking := withoutTransport(r.Clients)
	t.Notes = append(t.Notes, lacking...)
	if len(untested) > 0 {
		t.Notes = append(t.Notes, notTested(untested))
	}

	t.summarize(lacking, untested)
	return t
}

// notes says which versions of the client break in which tasks. Tasks with the same versions and the same property share a sentence.
func (c ClientResult) notes() (sentences []string) {
	if c.ID == clientFromSource {
		return []string{"The cells of " + c.Name + " follow from the source of its SDK. What the other clients tolerate was measured."}
	}

	type breakage struct{ versions, cause string }
	var order []breakage
	titles := map[breakage][]string{}

	for _, task := range clientTasks {
		t := c.task(task.id)
		if len(t.Versions) == 0 {
			continue
		}

		b := breakage{versions: strings.Join(t.Versions, ", "), cause: t.cause()}
		if titles[b] == nil {
			order = append(order, b)
		}
		titles[b] = append(titles[b], task.title)
	}

	for _, b := range order {
		sentences = append(sentences, fmt.Sprintf("%s %s cannot %s%s.", c.language(), b.versions, strings.Join(titles[b], ", "), b.cause))
	}
	return sentences
}

func (c ClientResult) language() string {
	for _, row := range clientRows {
		if row.id == c.ID && row.language != "" {
			return row.language
		}
	}
	return c.Name
}

// cause returns the end of a note, or "".
func (t TaskResult) cause() string {
	switch {
	case t.Found != "":
		return ": found `" + t.Found + "`"
	case t.Property != "":
		return ": found no `" + t.Property + "`"
	}
	return ""
}

// withoutTransport returns a sentence for each missing transport.
func withoutTransport(clients []ClientResult) (sentences []string) {
	for _, transport := range []Transport{TransportV1, TransportGRPC} {
		var names []string
		for _, c := range clients {
			if c.MissingTransport == transport {
				names = append(names, c.Name)
			}
		}

		if len(names) > 0 {
			sentences = append(sentences, fmt.Sprintf("Clients that do not work, because %s: %s.", transport.lack(), strings.Join(names, ", ")))
		}
	}
	return sentences
}

// task also works for a report of a release with other tasks.
func (c ClientResult) task(id string) TaskResult {
	at := slices.IndexFunc(c.Tasks, func(t TaskResult) bool { return t.Task == id })
	if at < 0 {
		return TaskResult{Task: id, State: TaskNotTested}
	}
	return c.Tasks[at]
}

// cellOf adds the reason of a failure without a finding to the list.
func cellOf(t TaskResult, expected *[]string) clientCell {
	switch {
	case t.State == TaskWorks:
		return clientCell{Text: "works", State: TaskWorks}
	case t.State != TaskBroken:
		return clientCell{Text: "not tested", State: TaskNotTested, Reason: t.Reason}
	}

	cell := clientCell{Text: fmt.Sprintf("finding %d", t.Finding), State: TaskBroken, Check: t.Check, Reason: t.Reason}
	cell.Versions = strings.Join(t.Versions, ", ")
	if t.Finding == 0 {
		if !slices.Contains(*expected, t.Reason) {
			*expected = append(*expected, t.Reason)
		}
		cell.Text = fmt.Sprintf("known %d", slices.Index(*expected, t.Reason)+1)
	}
	return cell
}

func notTested(names []string) string { return "Not tested: " + strings.Join(names, ", ") + "." }

// summarize sets the sentence if it can say as much as the table: each column works for all rows, or was tested for none.
func (t *clientTable) summarize(lacking, untestedClients []string) {
	if len(t.Rows) == 0 {
		t.AllWork = true
		t.Sentence = strings.Join(t.Notes, " ")
		return
	}

	var names, untestedTasks []string
	for _, row := range t.Rows {
		name := row.Name
		if row.isFromSource {
			name += " (by its source)"
		}
		names = append(names, name)
	}

	for i, title := range t.Columns {
		state := t.Rows[0].Cells[i].State
		differs := func(row clientLine) bool { return row.Cells[i].State != state }
		if state == TaskBroken || slices.ContainsFunc(t.Rows, differs) {
			return
		}
		if state == TaskNotTested {
			untestedTasks = append(untestedTasks, title)
		}
	}

	t.AllWork = true
	working := "Clients that work: " + strings.Join(names, ", ") + "."
	t.Sentence = strings.Join(append([]string{working}, lacking...), " ")
	if untested := slices.Concat(untestedClients, untestedTasks); len(untested) > 0 {
		t.Sentence += " " + notTested(untested)
	}
}

var taskColors = map[TaskState]Verdict{TaskWorks: Pass, TaskBroken: Fail, TaskNotTested: NotRun}

// clients prints the table of clients.
func (c *console) clients() {
	t := c.run.clientTable()
	if t == nil {
		return
	}
	if t.AllWork {
		c.wrapped(t.Sentence, 0)
		return
	}

	header := clientLine{Name: "client"}
	for _, title := range t.Columns {
		header.Cells = append(header.Cells, clientCell{Text: title})
	}

	lines := append([]clientLine{header}, t.Rows...)
	widths := widthsOf(lines)

	c.gap()
	for _, line := range lines {
		c.clientLine(line, widths)
	}
	for _, note := range t.Notes {
		c.wrapped(plaintext.Line(note), 0)
	}
	c.line("")
}

// widthsOf returns the width of the names, and then that of each column.
func widthsOf(lines []clientLine) []int {
	widths := make([]int, 1+len(lines[0].Cells))
	for _, line := range lines {
		widths[0] = max(widths[0], utf8.RuneCountInString(plaintext.Line(line.Name)))
		for i, cell := range line.Cells {
			widths[i+1] = max(widths[i+1], len(cell.Text))
		}
	}
	return widths
}

func (c *console) clientLine(line clientLine, widths []int) {
	const gap = 2
	name := plaintext.Line(line.Name)
	c.out.WriteString(name)

	padding := widths[0] - utf8.RuneCountInString(name)
	for i, cell := range line.Cells {
		c.out.WriteString(strings.Repeat(" ", padding+gap) + c.paint(cell.Text, taskColors[cell.State]))
		padding = widths[i+1] - len(cell.Text)
	}
	c.out.WriteByte('\n')
}

func clientsMarkdown(run *Run) string {
	t := run.clientTable()
	if t == nil {
		return ""
	}
	if t.AllWork {
		return prose(t.Sentence) + "\n\n"
	}

	var b strings.Builder
	fmt.Fprintf(&b, "| client | %s |\n|---|%s\n", strings.Join(t.Columns, " | "), strings.Repeat("---|", len(t.Columns)))
	for _, row := range t.Rows {
		fmt.Fprintf(&b, "| %s |", cell(row.Name))
		for _, c := range row.Cells {
			if c.State == TaskBroken {
				c.Text = "**" + c.Text + "**"
			}
			fmt.Fprintf(&b, " %s |", c.Text)
		}
		b.WriteString("\n")
	}
	return b.String() + "\n" + paragraphs(t.Notes)
}
