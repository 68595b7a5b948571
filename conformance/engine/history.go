package engine

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// History is a view of the events of the scenarios that a check reads, in the order in which they were recorded.
type History struct {
	events []reports.Event
	window Window
	values map[string]string
	// requirement is the id of the requirement of the check.
	requirement string
	cited       *citedEvents
	read        decodeCache
	names       map[string]bool // the names that a check looks for; only set by Reads
	// tolerance is set when a failed check runs again; see Tolerance.
	tolerance time.Duration
	// mayLackSteps is true if the recording can be older than the check; see ReportMissingStep.
	mayLackSteps bool
}

// decodeCache holds decoded events for all checks of one evaluation.
type decodeCache map[reports.EventRef]any

// citedEvents collects the evidence for a verdict. All views of a history share it.
type citedEvents struct {
	refs    []reports.EventRef
	allowed *reports.Allowed
	// measured is what the check has measured; see History.ReportMeasured.
	measured string
	// tolerated is set by History.Tolerate.
	tolerated *reports.Deviation
	// symptoms are set by History.ReportSymptoms.
	symptoms []reports.Symptom
	// comparison is set by History.ReportComparison.
	comparison *reports.BaselineComparison
}

// NewHistory makes a history from recorded, replayed or hand-written events.
func NewHistory(window Window, events ...reports.Event) History {
	return History{events: events, window: window, cited: &citedEvents{}, read: decodeCache{}}
}

// History returns what the check evaluates: the events, with the rule for the tested line.
func (c Check) History(events ...reports.Event) History {
	h := NewHistory(c.Rule.Window, events...)
	h.values = c.Rule.Values
	h.requirement = c.Requirement
	return h
}

// Reads returns the names of the events that the check looks for in a recording. Values of the catalogue are "0".
func (c Check) Reads(h History) []string {
	h.names = map[string]bool{}
	func() {
		defer ignoreVerdict()
		c.Verify(gomega.NewGomega(func(string, ...int) {}), h)
	}()
	return slices.Sorted(maps.Keys(h.names))
}

// ignoreVerdict recovers from History.Decide, but from no other panic.
func ignoreVerdict() {
	value := recover()
	if _, isVerdict := value.(decided); value != nil && !isVerdict {
		panic(value)
	}
}

// Once returns the result of read for the event, and calls read only once for all checks of the same log. The result must not
// be changed, and an event must always be read by the same function.
func (h History) Once(e reports.Event, read func(reports.Event) any) any {
	reading, done := h.read[e.Ref()]
	if !done {
		reading = read(e)
		if h.read != nil {
			h.read[e.Ref()] = reading
		}
	}
	return reading
}

// Events returns the events in order. The slice must not be changed.
func (h History) Events() []reports.Event { return h.events }

// Window is the interval that the requirement gives for the line under test.
func (h History) Window() Window { return h.window }

// Requirement is the id of the requirement that is being checked, empty for a history that no check has made.
func (h History) Requirement() string { return h.requirement }

// Tolerance is how much earlier or later than allowed a change may come, because the server answered slowly. It is 0 at first.
// If a check fails and answers were slow, it runs again with the time of the slowest answer.
func (h History) Tolerance() time.Duration { return h.tolerance }

// Value is a named value of the requirement for the line under test. It panics if the catalogue does not have the value.
func (h History) Value(name string) string {
	value, known := h.values[name]
	if h.names != nil {
		return "0"
	}
	if !known {
		panic(fmt.Sprintf("the catalogue has no value %q for this requirement and line", name))
	}
	return value
}

// HasValue reports whether the requirement has a value of the name for the line.
func (h History) HasValue(name string) bool {
	_, known := h.values[name]
	return known
}

// AddEvidence adds events to the evidence for the next failure, which reports show.
func (h History) AddEvidence(events ...reports.Event) {
	if h.cited == nil {
		return
	}
	for _, e := range events {
		if !slices.Contains(h.cited.refs, e.Ref()) {
			h.cited.refs = append(h.cited.refs, e.Ref())
		}
	}
}

// Allow adds the event from which time counts to the evidence for the next failure, with the time of the requirement.
func (h History) Allow(since reports.Event, w Window) {
	h.AddEvidence(since)
	if h.cited != nil {
		h.cited.allowed = &reports.Allowed{Since: since.Ref(), Window: w}
	}
}

// ReportMeasured sets a sentence about a measured value, which reports show if the check passes.
func (h History) ReportMeasured(sentence string) {
	if h.cited != nil {
		h.cited.measured = sentence
	}
}

// ReportComparison sets what the cases of the check answer differently than a baseline. It belongs to the result with any verdict.
func (h History) ReportComparison(c reports.BaselineComparison) {
	if h.cited != nil {
		h.cited.comparison = &c
	}
}

// ReportSymptoms sets all the ways in which the check has not passed. An excuse must cover each of them.
func (h History) ReportSymptoms(symptoms []reports.Symptom) {
	if h.cited != nil {
		h.cited.symptoms = symptoms
	}
}

// Tolerate notes a step that differs from Nacos without harm to this check, because another check is about the difference.
func (h History) Tolerate(d reports.Deviation) {
	if h.cited != nil {
		h.cited.tolerated = &d
	}
}

// Evidence returns the evidence so far, in the order in which it was added.
func (h History) Evidence() []reports.EventRef {
	if h.cited == nil {
		return nil
	}
	return slices.Clone(h.cited.refs)
}

// Of narrows the history to one scenario.
func (h History) Of(timeline string) History {
	return h.where(func(e reports.Event) bool { return e.Timeline == timeline })
}

// Named narrows the history to events with one of the names.
func (h History) Named(names ...string) History {
	for _, name := range names {
		if h.names != nil {
			h.names[name] = true
		}
	}
	return h.where(func(e reports.Event) bool { return slices.Contains(names, e.Name) })
}

// Kind narrows the history to events of one kind.
func (h History) Kind(kind reports.Kind) History {
	return h.where(func(e reports.Event) bool { return e.Kind == kind })
}

// After narrows the history to events that were sent at t or later.
func (h History) After(t time.Duration) History {
	return h.where(func(e reports.Event) bool { return e.Sent >= t })
}

// First returns the first event, false if the history is empty.
func (h History) First() (reports.Event, bool) {
	if len(h.events) == 0 {
		return reports.Event{}, false
	}
	return h.events[0], true
}

// where copies no events if the kept events follow each other, as they mostly do.
func (h History) where(keep func(reports.Event) bool) History {
	first := slices.IndexFunc(h.events, keep)
	if first < 0 {
		h.events = nil
		return h
	}

	end := first + 1
	for end < len(h.events) && keep(h.events[end]) {
		end++
	}

	kept := slices.Clip(h.events[first:end])
	for _, e := range h.events[end:] {
		if keep(e) {
			kept = append(kept, e)
		}
	}
	h.events = kept
	return h
}
