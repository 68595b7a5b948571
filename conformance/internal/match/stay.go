package match

import (
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// StateMatcher matches a history in which all samples of a period show the expected state.
type StateMatcher struct {
	matcherBase
	fact, since, series string
	from, until         time.Duration
	bounded             bool // the period is set, not that of the requirement
	whole               bool // the period ends with the recording
	is                  func(api.State) bool
	name                string
}

var _ types.GomegaMatcher = (*StateMatcher)(nil)

// StayListed matches if the instance or service stays listed, healthy or not.
func StayListed(fact ...string) *StateMatcher { return lasting(fact, "listed", api.State.IsPresent) }

// StayHealthy matches if the instance stays healthy.
func StayHealthy(fact ...string) *StateMatcher {
	return lasting(fact, "healthy", func(s api.State) bool { return s == api.Healthy || s == api.Listed })
}

// StayUnhealthy matches if the instance stays unhealthy.
func StayUnhealthy(fact ...string) *StateMatcher {
	return lasting(fact, "unhealthy", func(s api.State) bool { return s == api.Unhealthy })
}

// NotTurnUnhealthy matches if the instance is never listed as unhealthy.
func NotTurnUnhealthy(fact ...string) *StateMatcher {
	return lasting(fact, "not unhealthy", func(s api.State) bool { return s != api.Unhealthy })
}

// StayAbsent matches if the instance or service stays unlisted.
func StayAbsent(fact ...string) *StateMatcher {
	return lasting(fact, "absent", func(s api.State) bool { return s == api.Absent })
}

func lasting(fact []string, name string, is func(api.State) bool) *StateMatcher {
	l := &StateMatcher{fact: "instance", name: name, is: is, whole: true}
	if len(fact) > 0 {
		l.fact = fact[0]
	}
	l.matcherBase = matcherBase{what: fmt.Sprintf("%s is %s", l.fact, name), decide: l.decide}
	return l
}

// Since sets the step from which time is measured: the last one with the name.
func (l *StateMatcher) Since(step string) *StateMatcher { l.since = step; return l }

// In sets the series of samples. The default is all samples.
func (l *StateMatcher) In(series string) *StateMatcher { l.series = series; return l }

// From starts the period d after the step, so that delayed reads do not count.
func (l *StateMatcher) From(d time.Duration) *StateMatcher {
	l.from = d
	l.bounded = true
	return l
}

// Until ends the period d after the step.
func (l *StateMatcher) Until(d time.Duration) *StateMatcher {
	l.until = d
	l.whole = false
	l.bounded = true
	return l
}

// Throughout sets the period to the whole recording. By default, the period is the window of the requirement, if it has one.
func (l *StateMatcher) Throughout() *StateMatcher { l.bounded = true; return l }

func (l *StateMatcher) decide(h engine.History) verdict {
	who, found := recordedText(h, l.fact)
	if !found {
		return wrong(Missing, "the scenario names no %q", l.fact).lacking(l.fact)
	}
	if w := h.Window(); !l.bounded && w != (engine.Window{}) {
		l = new(*l).From(w.After).Until(w.Until)
	}
	from, v := stimulus(h, l.since)
	if v.code != "" {
		return v
	}
	samples := known(h, l.series, who, from)
	h.Allow(from, l.period(samples, from))
	checked := 0
	for i, s := range samples {
		earliest := s.event.Sent - from.Received
		latest := s.event.Received - from.Sent
		if earliest < l.from || !l.whole && latest > l.until {
			continue
		}
		checked++
		if !l.is(s.state) && !l.passing(h, samples[i:]) {
			h.AddEvidence(s.event)
			failure := wrong(Gone, "%s was %s after %q, expected %s %s", who, observed(samples[:i+1], from), l.since, l.name, l.interval()).
				expecting(l.name).showing(s.state)
			failure.beginsLate = l.beginsLate(samples, i, from)
			return failure
		}
	}
	if checked == 0 && h.Tolerance() <= Grace && !l.uncertain(samples, from) {
		citeLastRead(h, l.series)
		return wrong(NoAnswer, "no read %s shows %s", l.interval(), who)
	}
	if last := samples[len(samples)-1].event.Received - from.Sent; !l.whole && last < l.until-pollTolerance {
		return unobserved(h, "the recording ends %s after %q, expected reads until %s", seconds(last), l.since, seconds(l.until))
	}
	return ok()
}

// beginsLate reports whether a state that waits for a timer has begun only after a wrong sample, and has then lasted. An instance
// that is missing in between is lost, and not late.
func (l *StateMatcher) beginsLate(samples []sample, wrongAt int, from reports.Event) bool {
	first := slices.IndexFunc(samples, func(s sample) bool { return l.is(s.state) })
	if l.from == 0 || first < wrongAt {
		return false
	}

	isMissing := func(s sample) bool { return s.state == api.Absent }
	hasEnded := func(s sample) bool { return !l.is(s.state) && (l.whole || s.event.Received-from.Sent <= l.until) }
	return !slices.ContainsFunc(samples[wrongAt:first], isMissing) && !slices.ContainsFunc(samples[first:], hasEnded)
}

// period is the time in which the state must last.
func (l *StateMatcher) period(samples []sample, from reports.Event) engine.Window {
	if l.whole && len(samples) > 0 {
		return engine.Window{After: l.from, Until: samples[len(samples)-1].event.Received - from.Received}
	}
	return engine.Window{After: l.from, Until: l.until}
}

// passing reports whether the wrong state with which the samples begin lasts so short that slow answers can be its cause.
func (l *StateMatcher) passing(h engine.History, samples []sample) bool {
	last := slices.IndexFunc(samples, func(s sample) bool { return l.is(s.state) }) - 1
	if last < 0 {
		last = len(samples) - 1
	}
	return h.Tolerance() > 0 && samples[last].event.Sent-samples[0].event.Received <= h.Tolerance()
}

// uncertain is for steps that took so long that no read is certainly within the period. It reports whether all reads that may be
// within it show the expected state.
func (l *StateMatcher) uncertain(samples []sample, from reports.Event) bool {
	checked := 0
	for _, s := range samples {
		earliest := s.event.Sent - from.Received
		latest := s.event.Received - from.Sent
		if latest < l.from || !l.whole && earliest > l.until {
			continue
		}
		if !l.is(s.state) {
			return false
		}
		checked++
	}
	return checked > 0
}

// pollTolerance is how long before the end of a period its last read may be.
const pollTolerance = time.Second

func (l *StateMatcher) interval() string {
	if l.whole {
		return fmt.Sprintf("from %s after %q on", seconds(l.from), l.since)
	}
	return fmt.Sprintf("from %s to %s after %q", seconds(l.from), seconds(l.until), l.since)
}
