package match

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TransitionMatcher matches a history in which the samples show a change within its window.
//
// The change happened between the last sample before it and the first sample after it, and the stimulus between its request and
// the response. The match fails only if no possible time is within the window.
type TransitionMatcher struct {
	matcherBase
	fact, since, series string
	window              engine.Window
	to                  string
	goal                api.State
	is                  func(api.State) bool
	needs               func(api.State) bool // the state before the change, nil for any
	measured            string               // see Reporting
	cause               string               // see Following
	least, most         int
	other               string // see DependingOn
	otherWithin         time.Duration
}

var _ types.GomegaMatcher = (*TransitionMatcher)(nil)

// TurnUnhealthy matches if the instance that the scenario recorded under the name ("instance" by default) turns unhealthy.
func TurnUnhealthy(fact ...string) *TransitionMatcher {
	return transition(fact, "turns unhealthy", api.Unhealthy, func(s api.State) bool { return s == api.Unhealthy }, nil)
}

// TurnHealthy matches if the instance turns healthy.
func TurnHealthy(fact ...string) *TransitionMatcher {
	return transition(fact, "turns healthy", api.Healthy, func(s api.State) bool { return s == api.Healthy }, nil)
}

// Disappear matches if an instance or service was listed, before or after the step, and then is not.
func Disappear(fact ...string) *TransitionMatcher {
	return transition(fact, "disappears", api.Absent, func(s api.State) bool { return s == api.Absent }, api.State.IsPresent)
}

// Appear matches if the instance or service is listed.
func Appear(fact ...string) *TransitionMatcher {
	return transition(fact, "appears", api.Listed, api.State.IsPresent, nil)
}

func transition(fact []string, to string, goal api.State, is, needs func(api.State) bool) *TransitionMatcher {
	t := &TransitionMatcher{fact: "instance", to: to, goal: goal, is: is, needs: needs}
	if len(fact) > 0 {
		t.fact = fact[0]
	}
	t.matcherBase = matcherBase{what: fmt.Sprintf("%s %s", t.fact, to), decide: t.decide}
	return t
}

// Since sets the step from which time is measured: the last one with the name.
func (t *TransitionMatcher) Since(step string) *TransitionMatcher { t.since = step; return t }

// In sets the series of samples. The default is all samples.
func (t *TransitionMatcher) In(series string) *TransitionMatcher { t.series = series; return t }

// Within sets the window. The default is that of the requirement.
func (t *TransitionMatcher) Within(w engine.Window) *TransitionMatcher { t.window = w; return t }

// Reporting makes reports show the time of the change. The text says what has changed.
func (t *TransitionMatcher) Reporting(text string) *TransitionMatcher { t.measured = text; return t }

// Following requires from least to most messages of the name between the step and the change.
func (t *TransitionMatcher) Following(name string, least, most int) *TransitionMatcher {
	t.cause = name
	t.least = least
	t.most = most
	return t
}

// DependingOn names another step that decides the time of the change. The scenario sends it less than d after the step from
// which time is measured. If slow answers delay it further, the recording proves nothing.
func (t *TransitionMatcher) DependingOn(step string, d time.Duration) *TransitionMatcher {
	t.other = step
	t.otherWithin = d
	return t
}

func (t *TransitionMatcher) decide(h engine.History) verdict {
	who, found := recordedText(h, t.fact)
	if !found {
		return wrong(Missing, "the scenario names no %q", t.fact).lacking(t.fact)
	}
	from, v := stimulus(h, t.since)
	if v.code != "" {
		return v
	}
	if h.Tolerance() > 0 && t.other != "" {
		if other, v := stimulus(h, t.other); v.code == "" && other.Received-from.Sent > t.otherWithin {
			return ok()
		}
	}
	h.Allow(from, cmp.Or(t.window, h.Window()))
	samples := known(h, t.series, who, from)
	if len(samples) == 0 {
		citeLastRead(h, t.series)
		return wrong(NoAnswer, "no read after %q shows %s", t.since, who)
	}
	return t.evaluate(h, who, from, samples)
}

// seenBefore reports whether the last read before the stimulus showed the required earlier state.
func (t *TransitionMatcher) seenBefore(h engine.History, who string, from reports.Event) bool {
	seen := false
	for _, s := range samplesOf(h, t.series, who) {
		if s.event.Received <= from.Sent {
			seen = t.needs(s.state)
		}
	}
	return seen
}

// citeLastRead adds the last read of a series to the evidence, for failures in which no read shows a state.
func citeLastRead(h engine.History, series string) {
	if reads := readsOf(h, series); len(reads) > 0 {
		h.AddEvidence(reads[len(reads)-1])
	}
}

func readsOf(h engine.History, series string) []reports.Event {
	h = h.Kind(reports.KindSample)
	if series != "" {
		h = h.Named(series)
	}
	return h.Events()
}

// sample is a read that shows the state of an instance or service.
type sample struct {
	event reports.Event
	state api.State
}

// known returns the samples after the stimulus that show the state of the subject.
func known(h engine.History, series, who string, from reports.Event) []sample {
	return slices.DeleteFunc(samplesOf(h, series, who), func(s sample) bool { return s.event.Sent < from.Received })
}

// samplesOf returns the samples of a series that show the state of the subject.
func samplesOf(h engine.History, series, who string) []sample {
	var all []sample
	for _, e := range readsOf(h, series) {
		if s := read(h, e).State(who); s != api.Unknown {
			all = append(all, sample{e, s})
		}
	}
	return all
}

func (t *TransitionMatcher) evaluate(h engine.History, who string, from reports.Event, samples []sample) verdict {
	// earliest and latest bound the time from the stimulus to the change.
	earliest := time.Duration(0)
	unchanged := from // the last event before the change
	seen := t.needs == nil || t.seenBefore(h, who, from)
	window := cmp.Or(t.window, h.Window())
	until := window.Until + Grace
	for i, s := range samples {
		if !seen || !t.is(s.state) {
			seen = seen || t.needs(s.state)
			earliest = s.event.Sent - from.Received
			unchanged = s.event
			continue
		}
		h.AddEvidence(s.event)
		latest := s.event.Received - from.Sent
		switch {
		case tooEarly(h, latest, window):
			return wrong(TooEarly, "%s was %s after %q, expected that it %s after %s at the earliest",
				who, observed(samples[:i+1], from), t.since, t.to, seconds(window.After)).expecting(t.to)
		case tooLate(h, earliest, window):
			return wrong(TooLate, "%s was %s after %q, expected that it %s within %s",
				who, observed(samples[:i+1], from), t.since, t.to, seconds(until))
		}
		if t.measured != "" {
			h.ReportMeasured(fmt.Sprintf("%s after %s", t.measured, seconds(latest)))
		}
		return t.decideCause(h, who, from, unchanged, s.event)
	}
	last := samples[len(samples)-1]
	if !last.state.IsPresent() { // the last presence is better evidence than the absence
		for _, s := range slices.Backward(samples) {
			if s.state.IsPresent() {
				h.AddEvidence(s.event)
				break
			}
		}
	}
	h.AddEvidence(last.event)
	switch {
	case !seen:
		lost := wrong(Missing, "%s was never seen listed after %q, so it cannot disappear", who, t.since).showing(api.Absent)
		lost.isNeverSeen = true
		return lost
	case tooLate(h, earliest, window):
		return wrong(Never, "%s was %s after %q, expected that it %s within %s",
			who, observed(samples, from), t.since, t.to, seconds(until)).expecting(t.to).missing(t.goal).showing(last.state)
	}
	return unobserved(h, "the recording ends %s after %q, before the end of the window at %s", seconds(earliest), t.since, seconds(until))
}

// decideCause counts the messages before the change, which happened between the reads unchanged and changed.
func (t *TransitionMatcher) decideCause(h engine.History, who string, from, unchanged, changed reports.Event) verdict {
	if t.cause == "" {
		return ok()
	}
	certain, possible := 0, 0
	for _, e := range h.Named(t.cause).Events() {
		if e.Received >= from.Sent && e.Received <= unchanged.Sent {
			certain++
		}
		if e.Received >= from.Sent && e.Received <= changed.Received {
			possible++
		}
	}
	switch {
	case possible < t.least:
		return wrong(TooEarly, "%s %s after %d %q, expected at least %d", who, t.to, possible, t.cause, t.least).expecting(t.to)
	case certain > t.most && h.Tolerance() == 0:
		return wrong(TooLate, "%s %s after %d %q, expected at most %d", who, t.to, certain, t.cause, t.most)
	}
	return ok()
}
