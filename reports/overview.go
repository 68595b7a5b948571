package reports

import (
	"cmp"
	"slices"
	"time"
)

// Overview shows the faults of a timeline and their consequences. Times are seconds from its start.
type Overview struct {
	// Summary is one short sentence.
	Summary string `json:"summary"`
	// Start is the time of day from which the seconds count. Older reports lack it.
	Start   time.Time `json:"start,omitzero"`
	Seconds float64   `json:"seconds"`
	// Planned is true if the faults are the steps of an upgrade.
	Planned bool `json:"planned,omitempty"`
	// Violation is when the first check failed. It is absent if none has.
	Violation float64 `json:"violation,omitempty"`
	Faults    []Span  `json:"faults,omitempty"`
	// Lanes are the nodes and the clients.
	Lanes  []Lane   `json:"lanes,omitempty"`
	Tables []Table  `json:"tables,omitempty"`
	Notes  []string `json:"notes,omitempty"`
}

// Lane has the periods in which something was wrong at a node or client.
type Lane struct {
	Name  string `json:"name"`
	Spans []Span `json:"spans,omitempty"`
}

// Span is a period.
type Span struct {
	From     float64  `json:"from"`
	To       float64  `json:"to"`
	Severity Severity `json:"severity"`
	Text     string   `json:"text"`
}

// Table is a table for people.
type Table struct {
	Title   string     `json:"title"`
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
}

// Severity is what a span means.
type Severity string

const (
	SpanFault       Severity = "fault"
	SpanUnavailable Severity = "unavailable"
	SpanOutdated    Severity = "outdated"
	SpanWrong       Severity = "wrong"
	SpanViolation   Severity = "violation"
)

// legendEntry explains a severity.
type legendEntry struct {
	Severity Severity
	Meaning  string
	sign     byte
}

// severities returns the legend, in the order in which spans are drawn over each other.
func severities() []legendEntry {
	return []legendEntry{
		{SpanFault, "fault", '='}, {SpanOutdated, "outdated", '~'}, {SpanUnavailable, "requests fail", '-'},
		{SpanWrong, "missing or wrong", 'o'}, {SpanViolation, "for too long", 'X'},
	}
}

// legend explains the severities in the words for this overview.
func (o *Overview) legend() []legendEntry {
	entries := severities()
	if o.Planned {
		entries[SpanFault.rank()].Meaning = "planned step"
	}
	return entries
}

// clock returns the time of day in UTC for a second of the timeline, or "" if that is not known.
func (o *Overview) clock(t float64) string {
	if o.Start.IsZero() {
		return ""
	}
	return o.Start.Add(time.Duration(t * float64(time.Second))).UTC().Format(time.TimeOnly)
}

func (s Severity) rank() int {
	return max(0, slices.IndexFunc(severities(), func(e legendEntry) bool { return e.Severity == s }))
}

// period is the part of a timeline that a picture shows.
type period struct{ from, to float64 }

func (o *Overview) whole() period { return period{0, max(o.Seconds, 1)} }

// centre returns the minutes around the first violation, or the whole timeline if that is hardly longer.
func (o *Overview) centre() period {
	const length = 120
	if o.Violation == 0 || o.Seconds < 1.25*length {
		return o.whole()
	}
	from := min(max(o.Violation-length/2, 0), o.Seconds-length)
	return period{from, from + length}
}

// share returns the position of a time, from 0 to 1.
func (p period) share(t float64) float64 { return min(max((t-p.from)/(p.to-p.from), 0), 1) }

// visible returns the spans in the period, the most severe last.
func (p period) visible(spans []Span) []Span {
	spans = slices.DeleteFunc(slices.Clone(spans), func(s Span) bool { return s.To < p.from || p.to < s.From })
	slices.SortStableFunc(spans, func(a, b Span) int { return cmp.Compare(a.Severity.rank(), b.Severity.rank()) })
	return spans
}

// ticks returns round times in the period.
func (p period) ticks() (times []float64) {
	for t, step := 0.0, tickStep(p.to-p.from); t <= p.to; t += step {
		if t >= p.from {
			times = append(times, t)
		}
	}
	return times
}

// lanes returns a lane for the faults, and those in which something has happened.
func (o *Overview) lanes() []Lane {
	faults := Lane{Name: "faults", Spans: o.Faults}
	if o.Planned {
		faults.Name = "planned steps"
	}

	all := append([]Lane{faults}, o.Lanes...)
	return slices.DeleteFunc(all, func(l Lane) bool { return len(l.Spans) == 0 })
}
