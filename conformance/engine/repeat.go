package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// secondRecording ends the id of a scenario that is recorded once more.
const secondRecording = "#2"

// thirdRecording ends the id of a scenario whose second recording was spoiled while further targets used the machine.
const thirdRecording = "#3"

// secondRecordingDelay separates two recordings that run side by side, so that one stall does not meet the same step of both.
const secondRecordingDelay = 15 * time.Second

// repetitionTime is how long the second recordings may take together. If they would take longer alone, some run side by side.
const repetitionTime = 2 * time.Minute

// stall is a period in which the target or this process was slow.
type stall struct{ from, to, worst time.Duration }

func (r *run[E]) noteStall(s stall) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stalls = append(r.stalls, s)
}

// logSoFar returns a copy that further events do not change.
func (r *run[E]) logSoFar() reports.Log {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.log
}

// repeat records the scenarios once more whose results prove nothing. The checks with such results then read the new recording.
func (r serverRun[E]) repeat(ctx context.Context) {
	shared, alone, lanes := r.planRepetition(ctx)
	r.runPhase(ctx, shared, lanes)
	r.runPhase(ctx, alone, 1)
}

// repeatAfterLoad waits for the end of the further targets, and records the scenarios a third time that still prove nothing. If all
// second recordings waited for that end, every run would be longer. With Session.Confirm they do wait.
func (r serverRun[E]) repeatAfterLoad(ctx context.Context) {
	if r.furtherEnded == nil || r.Confirm != nil || r.Plan.options.Budget > 0 {
		return
	}

	scenarios := r.spoiledTwice()
	if len(scenarios) == 0 {
		return
	}

	await(ctx, r.furtherEnded)
	for _, phase := range phasesOfTarget(scenarios, r.Plan.options) {
		r.runPhase(ctx, phase, r.Plan.options.maxLive())
	}
}

// spoiledTwice returns the scenarios with the ids of their third recordings.
func (r serverRun[E]) spoiledTwice() (scenarios []Scenario[E]) {
	r.choosing.Lock()
	defer r.choosing.Unlock()

	log := r.logSoFar()
	b := r.evaluationOf(&log)
	hasStalled := func(id string) bool { return b.stalled(id, stallsOfTool(&log)) }

	spoiled := map[string]bool{}
	for _, planned := range r.Plan.Checks() {
		c := b.afterCrashes(planned)
		repeated, recorded := again(c, &log, secondRecording)
		if !recorded {
			continue
		}

		result := b.evaluateLast(planned)
		failed := mayBeRepeated(result) && !isExpected(log.Expectations, c, result)
		if result.Verdict == reports.Inconclusive || (failed && slices.ContainsFunc(repeated.Scenarios, hasStalled)) {
			for _, id := range c.Scenarios {
				spoiled[id] = true
			}
		}
	}

	for _, t := range r.foreground() {
		if spoiled[t.ID] && !t.Class.ChangesWholeTarget() {
			t.ID += thirdRecording
			scenarios = append(scenarios, t)
		}
	}
	return slices.DeleteFunc(scenarios, r.hasStarted)
}

// foreground returns the scenarios of the target, except those that recordInBackground records twice anyway.
func (r serverRun[E]) foreground() []Scenario[E] {
	isWaiting := func(t Scenario[E]) bool { return stageOf(t, r.Plan.options) == waitingStage }
	return slices.DeleteFunc(slices.Concat(r.work.phases...), isWaiting)
}

// planRepetition returns the second recordings, and how many of the shared ones run at once.
func (r serverRun[E]) planRepetition(ctx context.Context) (shared, alone []Scenario[E], lanes int) {
	r.choosing.Lock()
	defer r.choosing.Unlock()

	shared, alone = r.scenariosToRepeat()

	lanes = 1
	for lanes < len(shared) && phaseLength(shared, lanes) > max(repetitionTime, shared[0].Duration) {
		lanes++
	}
	needed := phaseLength(shared, lanes) + phaseLength(alone, 1)
	if budget := r.Plan.options.Budget; needed == 0 || ctx.Err() != nil || budget > 0 && time.Since(r.start)+needed > budget {
		return nil, nil, 0
	}

	r.repeated = slices.Concat(r.repeated, shared, alone)
	r.repeatedAtOnce = max(r.repeatedAtOnce, lanes)
	return shared, alone, lanes
}

// scenariosToRepeat returns them with the ids of their second recordings, the longest first.
func (r serverRun[E]) scenariosToRepeat() (shared, alone []Scenario[E]) {
	scenarios := r.foreground()
	if !slices.ContainsFunc(scenarios, func(t Scenario[E]) bool { return t.Repeatable }) {
		return nil, nil
	}
	doubtful := r.doubtfulScenarios()
	for _, t := range scenarios {
		if !t.Repeatable || !doubtful[t.ID] {
			continue
		}
		t.ID += secondRecording
		switch {
		case r.hasStarted(t): // before a crash
		case t.Class == Shared:
			shared = append(shared, t)
		default:
			alone = append(alone, t)
		}
	}
	return shared, alone
}

// doubtfulScenarios returns those of inconclusive checks, and of checks that failed unexpectedly while something was slow or
// may have disturbed them.
func (r serverRun[E]) doubtfulScenarios() map[string]bool {
	r.mu.Lock()
	log := r.log
	stalls := slices.Clone(r.stalls)
	delayed := maps.Clone(r.delayed)
	r.mu.Unlock()
	stalls = append(stalls, stallsOfTool(&log)...)
	disturbed := map[string]bool{}
	repeatable := map[string]bool{}
	for _, t := range r.foreground() {
		repeatable[t.ID] = t.Repeatable
		if r.Plan.options.disturbanceOf(t.Writes) != "" {
			disturbed[t.ID] = true
		}
	}
	wasSteady := len(stalls) == 0 && len(delayed) == 0 && !hasSlowAnswer(log.Events, r.Plan.options.bound())
	if log.Header.Target.Doubt != "" || wasSteady && len(disturbed) == 0 {
		return nil
	}
	b := r.evaluationOf(&log)
	doubtful := map[string]bool{}
	for _, planned := range r.Plan.Checks() {
		c := b.afterCrashes(planned)
		if !slices.ContainsFunc(c.Scenarios, func(id string) bool { return repeatable[id] }) {
			continue
		}

		result := b.evaluate(c)
		failed := (result.Verdict == reports.Fail || result.Verdict == reports.Untestable) && !isExpected(log.Expectations, c, result)
		hasOtherCause := func(id string) bool { return disturbed[id] || delayed[id] || b.stalled(id, stalls) }
		// A scenario with faults can be inconclusive on a fast machine too, and would be so again.
		isInconclusive := result.Verdict == reports.Inconclusive
		isExplained := slices.ContainsFunc(c.Scenarios, hasOtherCause)
		if (isInconclusive && !c.WithFaults) || ((isInconclusive || failed) && isExplained) {
			for _, id := range c.Scenarios {
				doubtful[id] = true
			}
		}
	}
	return doubtful
}

// stallsOfTool returns the periods in which this process ran late.
func stallsOfTool(log *reports.Log) (all []stall) {
	for _, late := range log.Lateness {
		all = append(all, stall{from: late.From, to: late.To, worst: late.Worst})
	}
	return all
}

// disturbanceOf returns the cause in Options.Disturbed for one of the writes, "" if there is none.
func (o Options) disturbanceOf(writes []string) string {
	for _, write := range writes {
		if cause := o.Disturbed[write]; cause != "" {
			return cause
		}
	}
	return ""
}

func hasSlowAnswer(events []reports.Event, limit time.Duration) bool {
	return slices.ContainsFunc(events, func(e reports.Event) bool { return e.Received-e.Sent > limit })
}

func isExpected(expectations []reports.Expectation, c Check, result reports.Result) bool {
	results := []reports.CheckResult{{ID: c.ID, Verdict: result.Verdict, Code: result.Code, Deviation: result.Deviation, Symptoms: result.Observed()}}
	decision.Apply(expectations, results)
	return results[0].Expectation.Status == reports.Expected
}

// stalled reports whether something was so slow during a scenario that any failure can be the effect. A server that is short of CPU
// time does its background work much later than it answers: Nacos 2.2.3 answered a heartbeat in 0.3 s, and applied it 4 s later.
func (b *evaluation) stalled(scenario string, stalls []stall) bool {
	limit := b.trust.bound()
	end := b.ends[scenario]
	return hasSlowAnswer(b.events[scenario], limit) || slices.ContainsFunc(stalls, func(s stall) bool {
		return s.worst > limit && s.from <= end.Ended && s.to >= end.Started
	})
}

func repetitionNote[E any](scenarios []Scenario[E], lanes int, o Options) reports.Statement {
	count := fmt.Sprintf("%d scenarios were", len(scenarios))
	how := "alone"
	if len(scenarios) == 1 {
		count = "1 scenario was"
	}
	if lanes > 1 {
		how = fmt.Sprintf("%d at a time", lanes)
	}
	note := reports.Statement{Topic: reports.TopicRecordedAgain, Kind: reports.StatementNote}
	why := "the server or the test machine was too slow at first"
	var writes []string
	for _, t := range scenarios {
		note.Details = append(note.Details, firstRecording(t.ID))
		writes = append(writes, t.Writes...)
	}
	if cause := o.disturbanceOf(writes); cause != "" {
		why += ", or because " + cause
	}
	note.Text = fmt.Sprintf("%s recorded once more, %s, because %s.", count, how, why)
	return note
}

// ScenarioOf returns the id of the scenario of a timeline, which can be a second recording.
func ScenarioOf(timeline string) string { return firstRecording(timeline) }

func firstRecording(id string) string {
	scenario, _, _ := strings.Cut(id, "#")
	return scenario
}

// again returns the check as it reads the second or third recordings of its scenarios, false if one of them is not complete.
func again(c Check, log *reports.Log, recording string) (_ Check, recorded bool) {
	var ids []string
	for _, id := range c.Scenarios {
		id += recording
		if !slices.ContainsFunc(log.Ends, func(e reports.TimelineEnd) bool { return e.Timeline == id && e.Outcome != reports.OutcomeStopped }) {
			return c, false
		}
		ids = append(ids, id)
	}
	c.Scenarios = ids
	return c, len(ids) > 0
}

// mayBeRepeated reports whether a further recording can replace a result.
func mayBeRepeated(result reports.Result) bool {
	return slices.Contains([]reports.Verdict{reports.Fail, reports.Untestable, reports.Inconclusive}, result.Verdict)
}

// evaluateLast is evaluate on the last recording, unless the check has passed on an earlier one.
func (b *evaluation) evaluateLast(c Check) reports.Result {
	c = b.afterCrashes(c)
	first := b.evaluate(c)

	result := first
	for _, recording := range []string{secondRecording, thirdRecording} {
		if !mayBeRepeated(result) && !c.ReadsLastRecording {
			break
		}

		repeated, recorded := again(c, b.log, recording)
		if !recorded || b.isSecondNeedless(c, first) {
			break
		}
		result = b.evaluateRepeated(repeated, first)
	}
	return result
}

// evaluateRepeated evaluates a check that again has returned.
func (b *evaluation) evaluateRepeated(repeated Check, first reports.Result) reports.Result {
	second := b.evaluate(repeated)
	// A slow recording without the prerequisite is inconclusive, but has ended in the same way.
	endsDiffer := slices.ContainsFunc(repeated.Scenarios, func(id string) bool { return b.ends[id].Reason != b.ends[repeatedRecording(id)].Reason })
	hadPrerequisite := first.Verdict != reports.Untestable && (first.Code != second.Code || endsDiffer)
	switch {
	case second.Verdict == reports.Untestable && hadPrerequisite:
		return inconclusive(second, "the first recording, which was too slow, had this prerequisite")
	case second.Verdict == reports.Fail && b.trust.timed(second.Code) && b.unsteady(repeated) && b.passesLater(repeated):
		return inconclusive(second, "the server or the test machine was still busy during the second recording")
	}
	return second
}

// isSecondNeedless reports whether a second recording ran beside the first as a precaution, and nothing puts the first result in doubt.
func (b *evaluation) isSecondNeedless(c Check, first reports.Result) bool {
	isNeeded := func(id string) bool {
		ranAfterwards := b.ends[id+secondRecording].Started >= b.ends[id].Ended
		return ranAfterwards || b.log.Header.Target.InCluster || b.stalled(id, stallsOfTool(b.log))
	}
	return first.Verdict != reports.Inconclusive && !slices.ContainsFunc(c.Scenarios, isNeeded)
}

const (
	// jitter is how much later than usual answers and timers come at most on machines with CPU time to spare.
	jitter = 75 * time.Millisecond
	// backgroundDelay is how late the background work of a server can be whose answers are only unsteady.
	backgroundDelay = 3 * time.Second
)

// unsteady reports whether an answer of the scenarios took much longer than the fastest, or this process ran late. A slow network
// delays all answers alike.
func (b *evaluation) unsteady(c Check) bool {
	var times []time.Duration
	for _, id := range c.Scenarios {
		for _, e := range b.events[id] {
			if e.Kind == reports.KindSample || e.Kind == reports.KindRequest && !b.isAlwaysSlow(e) {
				times = append(times, e.Received-e.Sent)
			}
		}
	}
	return b.worstLateness(c).Worst > jitter || len(times) > 0 && slices.Max(times) > 3*slices.Min(times)+jitter
}

// isAlwaysSlow reports whether a slow request of a second recording took as long in the first. Then the server waits on purpose.
func (b *evaluation) isAlwaysSlow(request reports.Event) bool {
	took := request.Received - request.Sent
	return took > 2*jitter && slices.ContainsFunc(b.events[repeatedRecording(request.Timeline)], func(e reports.Event) bool {
		return e.Name == request.Name && (e.Received-e.Sent-took).Abs() < jitter
	})
}

// passesLater reports whether the check passes when its limits are wider by backgroundDelay.
func (b *evaluation) passesLater(c Check) bool {
	h := b.history(c)
	h.tolerance = backgroundDelay
	return decide(c, h).Verdict == reports.Pass
}
