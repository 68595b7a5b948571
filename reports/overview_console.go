package reports

import (
	"bytes"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func (c *console) overviews() {
	for _, t := range c.run.Timelines {
		if t.Overview != nil {
			c.overview(t)
		}
	}
}

func (c *console) overview(t TimelineResult) {
	c.wrapped(fmt.Sprintf("Time line of %s: %s %s", t.Area, t.About, t.Overview.Summary), 0)
	if t.Overview.Planned {
		c.wrapped(testClientsNote, 0)
	}
	c.lanes(t.Overview)
	for _, table := range t.Overview.Tables {
		c.table(table)
	}
	for _, note := range t.Overview.Notes {
		c.wrapped(note, 0)
	}
	if len(t.Overview.Notes) > 0 {
		c.line("")
	}
}

// lanes draws the lanes that have something to show.
func (c *console) lanes(o *Overview) {
	const label, columns = 30, 80
	p := o.centre()
	column := func(t float64) int { return min(int(columns*p.share(t)), columns-1) }
	row := func(name, text string) {
		c.line("  %-*s %s", label, plaintext.Cut(name, label), strings.TrimRight(text, " "))
	}
	for _, l := range o.lanes() {
		signs := bytes.Repeat([]byte{'.'}, columns)
		spans := p.visible(l.Spans)
		for _, s := range spans {
			for i := column(s.From); i <= column(s.To); i++ {
				signs[i] = severities()[s.Severity.rank()].sign
			}
		}
		if len(spans) > 0 {
			row(l.Name, string(signs))
		}
	}
	if o.Violation > 0 {
		row("first violation", strings.Repeat(" ", column(o.Violation))+"^")
	}
	var axis, clock, legend string
	for _, t := range p.ticks() {
		axis = fmt.Sprintf("%-*s|%g", column(t), axis, t)

		hasRoom := clock == "" || len(clock) < column(t)
		if hasRoom && column(t)+len(time.TimeOnly) < columns {
			clock = fmt.Sprintf("%-*s|%s", column(t), clock, o.clock(t))
		}
	}
	for _, e := range o.legend() {
		legend += fmt.Sprintf("%c %s   ", e.sign, e.Meaning)
	}
	row("seconds", axis)
	if !o.Start.IsZero() {
		row("time in UTC", clock)
	}
	row("", legend)
	c.line("")
}

func (c *console) table(t Table) {
	if len(t.Rows) == 0 {
		return
	}
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, row := range append([][]string{t.Columns}, t.Rows...) {
		cells := make([]string, len(row))
		for at, cell := range row {
			cells[at] = plaintext.Line(cell)
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	_ = w.Flush() // it writes to memory
	c.section(t.Title+":", strings.Split(strings.Trim(text.String(), "\n"), "\n"))
}
