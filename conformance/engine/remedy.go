package engine

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Remedy lets the environment find a way around a cause of failures that only the first recordings have shown. The scenarios that the
// cause has spoilt are then recorded again.
type Remedy struct {
	// Scenario reports the causes, and is recorded again too. Its check needs ReadsLastRecording. A run without this scenario gets no
	// remedy, because nothing would fail for the cause.
	Scenario string
	// IsSymptom reports whether an event can show such a cause. Only the checks of scenarios with such an event are evaluated.
	IsSymptom func(reports.Event) bool
	// Find returns the scenarios to record again, and a sentence that says why. The sentence is empty if it has found no cause.
	Find func(context.Context, []Setback) (scenarios []string, note string)
}

// Setback is a check that has not passed on the first recording of a scenario.
type Setback struct {
	Scenario string
	// Deviation may be nil.
	Deviation *reports.Deviation
	// Symptoms are the events of the scenario that Remedy.IsSymptom has chosen.
	Symptoms []reports.Event
}

// remedy records the scenarios again that Session.Remedy has found a way for.
func (r serverRun[E]) remedy(ctx context.Context) {
	if r.Remedy == nil || r.Plan.options.Budget > 0 {
		return
	}

	var seconds []Scenario[E]
	for _, t := range r.foreground() {
		t.ID += secondRecording
		if t.Repeatable && !t.Class.ChangesWholeTarget() && !r.hasStarted(t) {
			seconds = append(seconds, t)
		}
	}

	isReport := func(t Scenario[E]) bool { return t.ID == r.Remedy.Scenario+secondRecording }
	if !slices.ContainsFunc(seconds, isReport) {
		return
	}

	spoilt, note := r.Remedy.Find(ctx, r.setbacks(seconds))
	if note == "" {
		return
	}
	r.write(reports.Statement{Topic: reports.TopicWays, Kind: reports.StatementNote, Text: note, Details: spoilt})

	seconds = lists.Filter(seconds, func(t Scenario[E]) bool { return isReport(t) || slices.Contains(spoilt, firstRecording(t.ID)) })
	for _, phase := range phasesOfTarget(seconds, r.Plan.options) {
		r.runPhase(ctx, phase, r.Plan.options.maxLive())
	}
}

// setbacks evaluates the first recordings of the scenarios.
func (r serverRun[E]) setbacks(scenarios []Scenario[E]) (all []Setback) {
	r.choosing.Lock()
	defer r.choosing.Unlock()

	log := r.logSoFar()
	b := r.evaluationOf(&log)
	b.checks = r.Plan.Checks() // a diagnosis needs them to tell which errors a scenario provokes

	symptoms := map[string][]reports.Event{}
	for _, t := range scenarios {
		id := firstRecording(t.ID)
		symptoms[id] = lists.Filter(b.events[id], r.Remedy.IsSymptom)
	}

	for _, c := range b.checks {
		for _, id := range c.Scenarios {
			if len(symptoms[id]) == 0 {
				continue
			}

			if result := b.evaluate(c); mayBeRepeated(result) {
				all = append(all, Setback{Scenario: id, Deviation: result.Deviation, Symptoms: symptoms[id]})
			}
		}
	}
	return all
}
