package engine

import (
	"context"
	"maps"
	"slices"
	"time"
)

// ProgressObserver is an Observer that gets the number of sent cases and the estimated rest of the run, once a second.
type ProgressObserver interface {
	Advanced(sent, total int, left time.Duration)
}

// scenarioState says how far a scenario is that has started. Its times count from the start of the run.
type scenarioState struct {
	started, ended time.Duration
	hasEnded       bool
	sentCases      int
	// addedCases are the cases of Recorder.ExpectCases.
	addedCases int
}

// estimator calculates the rest of a run from its plan and the measured pace.
type estimator[E any] struct {
	*Plan[E]
	// cases has the results of Scenario.Cases, and states the scenarios that have started.
	cases  map[string]int
	states map[string]scenarioState
	now    time.Duration
	// samples has the progress of each second since the first case.
	samples []progressSample
}

type progressSample struct {
	at   time.Duration
	sent int
}

// estimator returns the estimator of a run that has not begun.
func (p *Plan[E]) estimator() estimator[E] {
	e := estimator[E]{Plan: p, cases: map[string]int{}}
	for _, t := range slices.Concat(p.phases...) {
		if t.Cases != nil {
			e.cases[t.ID] = t.Cases()
		}
	}
	return e
}

// countCases returns how many cases were sent, and how many are still to come.
func (e estimator[E]) countCases() (sent, unsent int) {
	for id := range e.cases {
		sent += e.states[id].sentCases
		unsent += e.unsentCases(id)
	}
	return sent, unsent
}

func (e estimator[E]) unsentCases(scenario string) int {
	if e.states[scenario].hasEnded {
		return 0
	}
	return max(0, e.cases[scenario]+e.states[scenario].addedCases-e.states[scenario].sentCases)
}

// timePerCase returns the pace for the rest. It follows the last quarter of the run, because repetitions and cases that run alone come
// last, and are far slower. The mean pace counts like a tenth of the rest, so that a short stall does not multiply the estimate.
func (e estimator[E]) timePerCase() time.Duration {
	mean := e.meanTimePerCase()
	if len(e.samples) == 0 {
		return mean
	}

	since := e.samples[len(e.samples)*3/4]
	sent, unsent := e.countCases()
	assumed := 1 + unsent/10
	return (e.now - since.at + time.Duration(assumed)*mean) / time.Duration(sent-since.sent+assumed)
}

// meanTimePerCase returns the pace of all targets together. The planned pace counts like a quarter of all cases, because the first cases
// are slow: they wait for their data, on a cold server.
func (e estimator[E]) meanTimePerCase() time.Duration {
	first, last := e.now, time.Duration(0)
	for id := range e.cases {
		state, hasStarted := e.states[id]
		if !hasStarted {
			continue
		}

		first = min(first, state.started)
		last = max(last, state.ended)
		if !state.hasEnded {
			last = e.now
		}
	}

	sent, unsent := e.countCases()
	assumed := 1 + (sent+unsent)/4
	return (max(0, last-first) + time.Duration(assumed)*e.options.TimePerCase) / time.Duration(sent+assumed)
}

// left returns the time until the last target has finished, or until all cases are sent if that is later.
func (e estimator[E]) left() time.Duration {
	all := byServer(e.phases)
	isAfterQuiet := func(phase []Scenario[E]) bool {
		stage := stageOf(phase[0], e.options)
		return stage == waitingStage || stage > quietStage
	}
	untilLoad := e.leftOn(slices.DeleteFunc(slices.Clone(all[0]), isAfterQuiet), 0)

	var left time.Duration
	for _, phases := range all {
		left = max(left, e.leftOn(phases, untilLoad))
	}
	if _, unsent := e.countCases(); len(all) > 1 {
		left = max(left, untilLoad+time.Duration(unsent)*e.timePerCase())
	}
	return left
}

// leftOn returns the rest of the phases of one target, in the order of recordPhases.
func (e estimator[E]) leftOn(phases [][]Scenario[E], untilLoad time.Duration) time.Duration {
	var foreground, background time.Duration
	for _, phase := range phases {
		stage := stageOf(phase[0], e.options)
		if stage >= exclusiveStage {
			foreground = max(foreground, background)
		}
		if phase[0].Server != nil && (e.options.Waits || needsCPU(phase)) {
			foreground = max(foreground, untilLoad)
		}

		if stage == waitingStage {
			background = e.leftOf(phase)
		} else {
			foreground += e.leftOf(phase)
		}
	}
	return max(foreground, background)
}

// overrun returns by which factor the scenarios take longer than planned, at least 1. A plan has the times of a correct server, and a
// scenario waits longer for each effect that does not come. Scenarios with cases have a pace of their own.
func (e estimator[E]) overrun() float64 {
	var planned, taken time.Duration
	for _, t := range slices.Concat(e.phases...) {
		state, hasStarted := e.states[t.ID]
		switch {
		case !hasStarted || t.Cases != nil:
		case state.hasEnded:
			planned += t.Duration
			taken += state.ended - state.started
		case e.now-state.started > t.Duration:
			planned += t.Duration
			taken += e.now - state.started
		}
	}

	if planned == 0 || taken <= planned {
		return 1
	}
	return float64(taken) / float64(planned)
}

// leftOf returns the rest of one phase.
func (e estimator[E]) leftOf(phase []Scenario[E]) time.Duration {
	var rest []Scenario[E]
	unsent := 0
	overrun := e.overrun()

	for _, t := range phase {
		state, hasStarted := e.states[t.ID]
		planned := t.Duration
		t.Duration = time.Duration(float64(planned) * overrun)
		if hasStarted {
			t.Duration -= e.now - state.started
		}

		// A scenario that is overdue does not end at once. The longer it is overdue, the longer its rest is likely to be.
		if hasStarted && t.Cases == nil {
			t.Duration = max(t.Duration, (e.now-state.started-planned)/2)
		}
		if !state.hasEnded && t.Duration > 0 {
			rest = append(rest, t)
		}
		unsent += e.unsentCases(t.ID)
	}
	return max(phaseLength(rest, e.options.maxLive()), time.Duration(unsent)*e.timePerCase())
}

// noteState changes the state of a scenario.
func (r *run[E]) noteState(scenario string, change func(*scenarioState)) {
	r.mu.Lock()
	defer r.mu.Unlock()

	state := r.states[scenario]
	change(&state)
	r.states[scenario] = state
}

// reportProgress informs a ProgressObserver until the recording ends.
func (r *run[E]) reportProgress(recording context.Context) {
	observer, isInterested := r.Observer.(ProgressObserver)
	if !isInterested {
		return
	}

	e := r.Plan.estimator()
	for pause(recording, time.Second) {
		r.mu.Lock()
		e.states = maps.Clone(r.states)
		r.mu.Unlock()

		e.now = time.Since(r.start)
		sent, unsent := e.countCases()
		if sent > 0 {
			e.samples = append(e.samples, progressSample{e.now, sent})
		}

		r.observe(func(Observer) { observer.Advanced(sent, sent+unsent, e.left()) })
	}
}
