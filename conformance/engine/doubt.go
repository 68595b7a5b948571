package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// doubt makes a failure inconclusive if it can have another cause than a wrong server: several servers behind one address, settings
// that the server hides, a slow test machine or slow answers.
func (b *evaluation) doubt(c Check, failed reports.Result) reports.Result {
	if doubt := b.doubtOfTarget(); doubt != "" {
		failed.Obstacle = reports.ObstacleDoubtfulTarget
		return inconclusive(failed, "%s", doubt)
	}
	if doubt := cmp.Or(c.Rule.Doubt, b.recordedDoubt(c)); doubt != "" {
		return inconclusive(failed, "%s", doubt)
	}
	if b.trust.timed(failed.Code) {
		if late := b.worstLateness(c); late.Worst > b.trust.bound() {
			return inconclusive(failed, "nacos-tck itself ran %s late at %s", reports.Duration(late.Worst), reports.Duration(late.From))
		}
	}
	for _, id := range c.Scenarios {
		if overrun := b.overrun(id); overrun > trustedOverrun && b.overloaded(c, id) {
			failed.Obstacle = reports.ObstacleOverload
			return inconclusive(failed, "the test machine was overloaded, and %s took %s longer than planned", id, reports.Duration(overrun))
		}
	}
	if slow, isTimeout := b.timedOutOnSlowServer(c); isTimeout {
		return slowServer(failed, slow)
	}
	return b.checkSlowness(c, failed)
}

const (
	// trustedOverrun is how much longer than planned a scenario may take on an overloaded machine. After that, what it has set up
	// may have expired, so that checks fail which measure no time.
	trustedOverrun = 5 * time.Second
	// overloadedShare is the part of a scenario in which this process runs late on an overloaded machine. A busy one causes only
	// single delays.
	overloadedShare = 0.1
)

// overrun returns how much longer than planned the scenario took, 0 if it was not planned.
func (b *evaluation) overrun(scenario string) time.Duration {
	for _, planned := range b.log.Plan.Timelines {
		if planned.ID == firstRecording(scenario) {
			end := b.ends[scenario]
			return end.Ended - end.Started - planned.Lasts
		}
	}
	return 0
}

// overloaded reports whether this process ran late for much of a scenario of the check, at least once by more than is trusted.
// That puts no check with faults in doubt, because its scenarios allow for delays.
func (b *evaluation) overloaded(c Check, scenario string) bool {
	end := b.ends[scenario]
	var total, worst time.Duration
	for _, late := range b.log.Lateness {
		if overlap := min(late.To, end.Ended) - max(late.From, end.Started); overlap > 0 {
			total += overlap
			worst = max(worst, late.Worst)
		}
	}
	return !c.WithFaults && worst > b.trust.bound() && total.Seconds() >= overloadedShare*(end.Ended-end.Started).Seconds()
}

func inconclusive(failed reports.Result, doubt string, args ...any) reports.Result {
	failed.Verdict = reports.Inconclusive
	failed.Reason += "; this proves nothing, because " + fmt.Sprintf(doubt, args...)
	return failed
}

// worstLateness returns the period in which this process ran latest while the scenarios of the check were recorded.
func (b *evaluation) worstLateness(c Check) (worst reports.Lateness) {
	for _, id := range c.Scenarios {
		end := b.ends[id]
		for _, late := range b.log.Lateness {
			if late.From <= end.Ended && late.To >= end.Started && late.Worst > worst.Worst {
				worst = late
			}
		}
	}
	return worst
}

// checkSlowness makes a failure inconclusive if the server answered a request of the scenarios slowly, and the check passes when
// its limits are wider by that time.
func (b *evaluation) checkSlowness(c Check, failed reports.Result) reports.Result {
	slow := b.slowest(c.Scenarios)
	took := waited(slow)
	if c.WithFaults || took <= b.trust.bound() {
		return failed
	}
	h := b.history(c)
	h.tolerance = took
	if again := decide(c, h); again.Verdict != reports.Pass {
		return failed
	}
	return slowServer(failed, slow)
}

// isDueToSlowness reports whether a slow machine would make the check inconclusive if only the assertion with an index had failed.
func (b *evaluation) isDueToSlowness(c Check, assertion int, code string) bool {
	isTimed := b.trust.timed(code)
	if isTimed && b.worstLateness(c).Worst > b.trust.bound() {
		return true
	}

	h := b.history(c)
	if took := waited(b.slowest(c.Scenarios)); took > b.trust.bound() && !c.WithFaults {
		h.tolerance = took
	}
	isRepeated := slices.ContainsFunc(c.Scenarios, func(id string) bool { return id != repeatedRecording(id) })
	if isTimed && isRepeated && b.unsteady(c) {
		h.tolerance = max(h.tolerance, backgroundDelay)
	}
	if h.tolerance == 0 {
		return false
	}

	again := assertionsOf(c, h)
	return assertion >= len(again) || again[assertion].code == ""
}

// timedOutOnSlowServer reports whether one request of the scenarios timed out and another was answered only after seconds. The missing
// answer may then be late too. It also returns the slow exchange. It is false for a server whose other answers are quick or missing.
func (b *evaluation) timedOutOnSlowServer(c Check) (answered reports.Event, isTimeout bool) {
	const slowAnswer = 2 * time.Second
	for e := range b.exchanges(c.Scenarios) {
		switch {
		case waited(e) < slowAnswer:
		case isLost(e):
			isTimeout = true
		case waited(e) > waited(answered):
			answered = e
		}
	}
	return answered, isTimeout && waited(answered) > 0 && !c.WithFaults
}

func slowServer(failed reports.Result, slow reports.Event) reports.Result {
	if !slices.Contains(failed.Evidence, slow.Ref()) {
		failed.Evidence = append([]reports.EventRef{slow.Ref()}, failed.Evidence...)
	}
	return inconclusive(failed, "the server took %s to answer %q", reports.Duration(waited(slow)), slow.Name)
}

// slowest returns the exchange of the scenarios that waited longest for its answer.
func (b *evaluation) slowest(scenarios []string) (slowest reports.Event) {
	for e := range b.exchanges(scenarios) {
		if waited(e) > waited(slowest) {
			slowest = e
		}
	}
	return slowest
}

// exchanges yields the requests and reads of the scenarios.
func (b *evaluation) exchanges(scenarios []string) iter.Seq[reports.Event] {
	return func(yield func(reports.Event) bool) {
		for _, id := range scenarios {
			for _, e := range b.events[id] {
				isExchange := e.Kind == reports.KindRequest || e.Kind == reports.KindSample
				if isExchange && !yield(e) {
					return
				}
			}
		}
	}
}

func waited(e reports.Event) time.Duration { return e.Received - e.Sent }

// doubtOfTarget returns why no failure of the run proves anything, or "".
func (b *evaluation) doubtOfTarget() string {
	if b.log.End == nil {
		return b.log.Header.Target.Doubt
	}
	return cmp.Or(b.log.Header.Target.Doubt, b.log.End.Doubt)
}

// doubtEvent is the name of the events of Recorder.Doubt.
const doubtEvent = "doubt"

type scenarioDoubt struct {
	Checks string `json:"checks"`
	Reason string `json:"reason"`
}

// Doubt makes the failures of the scenario inconclusive, for the checks whose ids have a prefix. Checks that pass still count.
// The reason is a clause; if it is empty, nothing is recorded.
func (r *Recorder) Doubt(prefix, reason string) {
	if reason != "" {
		r.Fact(doubtEvent, scenarioDoubt{Checks: prefix, Reason: reason})
	}
}

// recordedDoubt returns the first reason that the scenarios of a check have given to Recorder.Doubt, or "".
func (b *evaluation) recordedDoubt(c Check) string {
	for _, e := range b.history(c).Named(doubtEvent).Events() {
		var doubt scenarioDoubt
		err := json.Unmarshal(e.Data, &doubt)
		if err == nil && strings.HasPrefix(c.ID, doubt.Checks) {
			return doubt.Reason
		}
	}
	return ""
}

// answersTooSlowly is how long an answer may take before a missing prerequisite can be the effect of a slow server.
const answersTooSlowly = time.Second

// doubtUntestable makes the result of an untestable scenario inconclusive if the target is doubtful or answered slowly, or if the
// test machine was overloaded.
func (b *evaluation) doubtUntestable(c Check, timeline string, untestable reports.Result) reports.Result {
	if doubt := b.doubtOfTarget(); doubt != "" {
		untestable.Obstacle = reports.ObstacleDoubtfulTarget
		return inconclusive(untestable, "%s", doubt)
	}
	if doubt := b.recordedDoubt(c); doubt != "" {
		return inconclusive(untestable, "%s", doubt)
	}
	slow := b.slowest([]string{timeline})
	if waited(slow) > answersTooSlowly {
		return slowServer(untestable, slow)
	}
	if b.overloaded(c, timeline) {
		untestable.Obstacle = reports.ObstacleOverload
		return inconclusive(untestable, "the test machine was overloaded")
	}
	return untestable
}

// mentionLostRequest adds the first request of the scenarios that the server did not answer to the reason of a failure, because
// the failure may only be its consequence.
func (b *evaluation) mentionLostRequest(c Check, failed reports.Result) reports.Result {
	for _, id := range c.Scenarios {
		for _, e := range b.events[id] {
			if e.Kind != reports.KindRequest || !isLost(e) {
				continue
			}
			if !slices.Contains(failed.Evidence, e.Ref()) {
				failed.Reason += fmt.Sprintf("; this may be because the server did not answer %q", e.Name)
				failed.Evidence = append(failed.Evidence, e.Ref())
			}
			return failed
		}
	}
	return failed
}

// isLost reports whether an exchange has ended with an error in place of an answer.
func isLost(e reports.Event) bool {
	var exchange struct{ Err string }
	return json.Unmarshal(e.Data, &exchange) == nil && exchange.Err != ""
}
