package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// isShort reports whether the run gets one screen: the verdict, what was not tested, and where the rest is.
func (c *console) isShort(problems []Problem) bool {
	hasPassed := c.run.Exit == ExitExpected && c.run.Summary.Ran() > 0 && len(problems) == 0
	return hasPassed && !c.Verbose && c.run.Kind.info().isShortIfPassed
}

// passed prints that screen. It keeps all warnings, and all that the run has left on the server.
func (c *console) passed() {
	c.verdict()
	c.clients()
	c.statements(c.run.statements(StatementSummary))
	c.counts()
	for _, s := range c.run.statements(StatementWarning) {
		c.shortWarning(s)
	}
	c.line("")
	c.changes()

	for _, text := range c.run.shortNotes() {
		c.wrapped(text, 0)
	}
	c.line("Areas, reasons and counts: --verbose, or %s in the directory of --out", HTMLFile)
}

func (c *console) shortWarning(s Statement) {
	const most = 2
	c.wrapped(s.Text, 0)

	details := s.attached()
	if more := len(details) - most; more > 1 {
		details = append(details[:most:most], fmt.Sprintf("and %d more", more))
	}
	c.bullets(details)
}

// shortNotes returns paragraphs about what was not tested, how the server was tested, and what stays on it.
func (r *Run) shortNotes() (paragraphs []string) {
	add := func(sentences ...string) {
		if text := strings.TrimSpace(strings.Join(sentences, " ")); text != "" {
			paragraphs = append(paragraphs, text)
		}
	}

	add(r.leftOut())
	for _, s := range r.statements(StatementNote) {
		add(s.shortNote())
	}
	paragraphs = slices.Concat(paragraphs, r.notesOfTimelines(), r.Target.notes())
	add(r.Cleanup.shortNotes()...)
	return paragraphs
}

// notesOfTimelines returns each note of the scenarios once. They say which clients and data a scenario has lacked.
func (r *Run) notesOfTimelines() (notes []string) {
	for _, t := range r.Timelines {
		if t.Overview != nil {
			notes = append(notes, t.Overview.Notes...)
		}
	}

	slices.Sort(notes)
	return slices.Compact(notes)
}

// shortNote returns a note without its list. Repetitions do not limit what a passed run has shown, so their notes are empty.
func (s Statement) shortNote() string {
	switch {
	case s.Topic == TopicRecordedAgain:
		return ""
	case s.ShortText != "":
		return s.ShortText
	case !strings.HasSuffix(s.Text, ":") || len(s.Details) == 0:
		return s.Text
	case len(s.Details) == 1:
		return s.Text + " " + s.Details[0]
	}
	return fmt.Sprintf("%s %s, and %d more", s.Text, s.Details[0], len(s.Details)-1)
}

// shortNotes is Notes with one sentence for all data, and without the reasons why it stays.
func (c *Cleanup) shortNotes() []string {
	if c == nil || len(c.Expiring) == 0 {
		return c.Notes()
	}

	var kinds []string
	for _, l := range c.Expiring {
		what := cmp.Or(l.ShortDescription, l.Description)
		kinds = append(kinds, fmt.Sprintf("%d %s", l.Count, what))
	}
	return []string{"Left on the server: up to " + strings.Join(kinds, "; ") + ".", c.RaftSnapshot}
}
