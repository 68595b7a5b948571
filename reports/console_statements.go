package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// coverageTopics are the topics of the summaries and notes that say what a run has not covered. The console joins them in one paragraph.
var coverageTopics = []string{
	TopicNotCovered, TopicSweep, topicNotCompared, "areas-not-tested", "not-tested", "not-compared", "not-sent", "not-repeated", "harm",
	"raft-snapshots-not-seen", "faults-not-exercised", "upgrade-read-only",
}

func (s Statement) isAboutCoverage() bool {
	return s.Kind != StatementWarning && slices.Contains(coverageTopics, s.Topic)
}

// statements prints each statement with as many details as the layout allows.
func (c *console) statements(all []Statement) {
	for _, s := range all {
		details := s.attached()
		most := c.layout.details
		if s.Kind == StatementWarning { // its first detail often has the cause or the remedy
			most = max(most, 1)
		}

		switch {
		case c.Verbose:
			c.wrapped(s.Text, 0)
			c.bullets(details)
		case most == 0 || len(details) == 0:
			c.wrapped(s.shortNote(), 0)
		case s.Topic == TopicKnownFailuresMet && s.ShortText != "" && len(details) > most+1: // all ids say more than the first effects
			c.wrapped(s.ShortText, 0)
		case len(details) > most+1:
			c.wrapped(s.Text, 0)
			c.bullets(append(details[:most:most], fmt.Sprintf("and %d more", len(details)-most)))
		default:
			c.wrapped(s.Text, 0)
			c.bullets(details)
		}
	}
}

// warnings leaves out what the short form has in another place, and the defects of the versions that an upgrade has left behind.
func (c *console) warnings() (shown []Statement) {
	all := c.run.statements(StatementWarning)
	if c.Verbose {
		return all
	}

	isAboutDefects := func(s Statement) bool { return s.Topic == TopicKnownDefects }
	for i, s := range all {
		isOutdated := isAboutDefects(s) && slices.ContainsFunc(all[i+1:], isAboutDefects)
		if !isOutdated && s.Topic != TopicReproductions {
			shown = append(shown, s)
		}
	}
	return shown
}

func (c *console) coverage() {
	gaps := lists.Filter(c.run.statements(StatementSummary, StatementNote), Statement.isAboutCoverage)
	if c.Verbose {
		c.statements(gaps)
		c.paragraphs(c.run.leftOut())
		return
	}

	var sentences []string
	for _, s := range gaps {
		sentences = append(sentences, s.shortNote())
	}
	c.joined(append(sentences, c.run.leftOut()))
}

// shortNotes prints how the server was tested, which files the run has written, and what stays on the server.
func (c *console) shortNotes() {
	r := c.run
	if r.Upgrade != nil { // these notes name the APIs that have closed, and what the run has not tried
		for _, t := range r.Timelines {
			if t.Overview != nil {
				c.joined(t.Overview.Notes)
			}
		}
	}
	c.joined(r.Target.notes())

	for _, s := range r.statements(StatementNote) {
		if s.Topic == TopicRunbook || s.Topic == topicRestart {
			c.wrapped(s.Text, 0)
		}
	}
	c.joined(r.Cleanup.shortNotes())
}

// joined prints some sentences as one paragraph.
func (c *console) joined(sentences []string) {
	if text := strings.TrimSpace(strings.Join(sentences, " ")); text != "" {
		c.wrappedUpTo(mostLinesOfItem, text, 0)
	}
}

// shortNote returns a statement without its list. A text that leads into the list gets the first item.
// Repetitions do not limit what a run has shown, so their notes are empty.
func (s Statement) shortNote() string {
	details := s.attached()
	switch {
	case s.Topic == TopicRecordedAgain:
		return ""
	case s.ShortText != "" && s.Topic != topicRestart: // that short text needs the heading which the page gives it
		return s.ShortText
	case !strings.HasSuffix(s.Text, ":") || len(details) == 0:
		return s.Text
	}

	text := s.Text + " " + strings.TrimSuffix(plaintext.Line(details[0]), ".")
	if len(details) > 1 {
		text += fmt.Sprintf(", and %d more", len(details)-1)
	}
	return text + "."
}
