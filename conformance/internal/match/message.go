package match

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// MessageMatcher matches a history in which a message or another event arrived in its window.
type MessageMatcher struct {
	matcherBase
	name, since string
	window      engine.Window
	test        func(Answer) bool
	text        string
	measured    string // see Reporting
}

var _ types.GomegaMatcher = (*MessageMatcher)(nil)

// ReceiveMessage matches if an event of the name was received: "a.push", "a.detection", "a.stream-end".
func ReceiveMessage(name string) *MessageMatcher {
	a := &MessageMatcher{name: name, test: func(Answer) bool { return true }}
	a.matcherBase = matcherBase{what: fmt.Sprintf("%q arrives", name), decide: a.decide}
	return a
}

// Since sets the step from which time is measured: the last one with the name.
func (a *MessageMatcher) Since(step string) *MessageMatcher { a.since = step; return a }

// Within sets the window. The default is that of the requirement.
func (a *MessageMatcher) Within(w engine.Window) *MessageMatcher { a.window = w; return a }

// Where ignores messages that fail the test. The text describes the expected ones.
func (a *MessageMatcher) Where(text string, test func(Answer) bool) *MessageMatcher {
	a.text = " " + text
	a.test = test
	return a
}

// Reporting makes reports show the time of the message. The text says what has happened.
func (a *MessageMatcher) Reporting(text string) *MessageMatcher { a.measured = text; return a }

func (a *MessageMatcher) decide(h engine.History) verdict {
	from, v := stimulus(h, a.since)
	if v.code != "" {
		return v
	}
	window := cmp.Or(a.window, h.Window())
	h.Allow(from, window)
	for _, e := range h.Named(a.name).Events() {
		if e.Received < from.Sent || !a.test(read(h, e)) {
			continue
		}
		h.AddEvidence(e)
		latest := e.Received - from.Sent
		earliest := e.Received - from.Received
		switch {
		case tooEarly(h, latest, window):
			return wrong(TooEarly, "%q%s came %s after %q, expected after %s at the earliest",
				a.name, a.text, seconds(latest), a.since, seconds(window.After)).expecting(a.text)
		case tooLate(h, earliest, window):
			return wrong(TooLate, "%q%s came %s after %q, expected within %s",
				a.name, a.text, seconds(earliest), a.since, seconds(window.Until+Grace))
		}
		if a.measured != "" {
			h.ReportMeasured(fmt.Sprintf("%s after %s", a.measured, seconds(latest)))
		}
		return ok()
	}
	if events := h.Events(); !tooLate(h, events[len(events)-1].Received-from.Sent, window) && h.Tolerance() > 0 {
		return ok() // the message may come after the end of the recording
	}
	h.AddEvidence(a.cameInstead(h, from)...)
	return wrong(Never, "%q%s did not come after %q, expected within %s", a.name, a.text, a.since, seconds(window.Until+Grace)).
		expecting(a.text).awaiting(a.name)
}

// mostShown is the number of messages in the evidence for one that did not come.
const mostShown = 4

// cameInstead returns the last messages of the name since the step. If there are none, it returns the other messages that the same
// client has received since, or else the last one of the name before the step.
func (a *MessageMatcher) cameInstead(h engine.History, from reports.Event) []reports.Event {
	client, _, _ := strings.Cut(a.name, ".")
	var named, others, earlier []reports.Event
	for _, e := range h.Events() {
		switch {
		case e.Name == a.name && e.Received < from.Sent:
			earlier = []reports.Event{e}
		case e.Name == a.name:
			named = append(named, e)
		case e.Kind == reports.KindPush && e.Received >= from.Sent && strings.HasPrefix(e.Name, client+"."):
			others = append(others, e)
		}
	}
	for _, came := range [][]reports.Event{named, others, earlier} {
		if len(came) > 0 {
			return came[max(0, len(came)-mostShown):]
		}
	}
	return nil
}

// ReceiveNoMessage matches a history in which no event of the name was received after the step since, or between it and the step
// until. It fails if the recording has no event after since.
func ReceiveNoMessage(name, since string, until ...string) types.GomegaMatcher {
	return &matcherBase{what: fmt.Sprintf("no %q after %q", name, since), decide: func(h engine.History) verdict {
		from, v := stimulus(h, since)
		if v.code != "" {
			return v
		}
		events := h.Events()
		if last := events[len(events)-1]; last.Seq == from.Seq {
			return wrong(Unobserved, "the recording ends with %q", since)
		}
		end := events[len(events)-1].Received
		for _, step := range until {
			e, v := stimulus(h, step)
			if v.code != "" {
				return v
			}
			end = e.Sent
		}
		for _, e := range h.Named(name).Kind(reports.KindPush).Events() {
			if e.Received >= from.Received+h.Tolerance() && e.Received <= end {
				h.AddEvidence(from, e)
				return wrong(Unexpected, "%q came %s after %q, expected none", name, seconds(e.Received-from.Received), since)
			}
		}
		return ok()
	}}
}

// ReceiveMessages matches a history in which this number of events of the name was received between two steps.
func ReceiveMessages(name string, count int, since, until string) types.GomegaMatcher {
	return &matcherBase{what: fmt.Sprintf("%d %q between %q and %q", count, name, since, until), decide: func(h engine.History) verdict {
		from, v := stimulus(h, since)
		if v.code != "" {
			return v
		}
		to, v := stimulus(h, until)
		if v.code != "" {
			return v
		}
		found := 0
		for _, e := range h.Named(name).Kind(reports.KindPush).Events() {
			if e.Received >= from.Sent && e.Received <= to.Sent {
				h.AddEvidence(e)
				found++
			}
		}
		switch {
		case found == count || h.Tolerance() > 0: // slow answers may have separated what causes the messages
			return ok()
		case found < count:
			return wrong(Missing, "%d %q came between %q and %q, expected %d", found, name, since, until, count).awaiting(name)
		}
		return wrong(Unexpected, "%d %q came between %q and %q, expected %d", found, name, since, until, count)
	}}
}

// ReceiveInOrder matches a history in which a value in the events of the name increases, and never decreases. Events without the
// value do not count.
func ReceiveInOrder(name, what string, value func(Answer) (n int, found bool)) types.GomegaMatcher {
	return &matcherBase{what: fmt.Sprintf("the %s of %q increases", what, name), decide: func(h engine.History) verdict {
		var before reports.Event
		var values []int
		for _, e := range h.Named(name).Events() {
			n, found := value(read(h, e))
			if !found {
				continue
			}
			if len(values) > 0 && n < values[len(values)-1] {
				h.AddEvidence(before, e)
				return wrong(Unexpected, "%q came with %s %d after %d", name, what, n, values[len(values)-1])
			}
			before = e
			values = append(values, n)
		}
		if len(values) == 0 || values[0] == values[len(values)-1] {
			came := h.Named(name).Events()
			h.AddEvidence(came[max(0, len(came)-mostShown):]...)
			return wrong(Missing, "%q came %d times with one %s, expected several", name, len(values), what).expecting(what).awaiting(name)
		}
		return ok()
	}}
}
