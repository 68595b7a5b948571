package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Session is the configuration of a run.
type Session[E any] struct {
	Plan        *Plan[E]
	Environment Environment[E]
	// Header opens the log; Run fills in the schema, the selection and the seed.
	Header reports.Header
	// Expectations list the known failures.
	Expectations []reports.Expectation
	// Sink keeps the log as it grows; nil keeps it in memory only.
	Sink Sink
	// Observer follows the run; it may be nil.
	Observer Observer
	// CleanUp is called after the last scenario, and returns what is left on the target. Both may be nil.
	CleanUp func() *reports.Cleanup
	// Doubt is called after that, and returns why the failures of this run prove nothing, or "". It may be nil.
	Doubt func() string
	// CompareErrors gets the log with its results, and returns reports.End.Errors. It may be nil.
	CompareErrors func(*reports.Log) *reports.BaselineComparison
	// Confirm gets the log after that. It may repeat checks, and adds what it finds to the end of the log. It may be nil.
	Confirm func(*reports.Log)
	// Remedy may be nil.
	Remedy *Remedy
	// RestartAfterCrash starts the first target again, and returns when it is ready for scenarios. The run then goes on after a crash
	// of any target, and records the spoiled scenarios again. If it is nil, a crash ends the run.
	RestartAfterCrash func(context.Context) error
}

// Sink keeps the records of a run. An error ends the run.
type Sink interface{ Write(reports.Record) error }

// Observer follows a run. Its methods are called one at a time and must return at once.
type Observer interface {
	RunStarted(plan reports.Plan)
	TimelineStarted(id string, lasts time.Duration)
	TimelineEnded(end reports.TimelineEnd)
	RunEnded()
}

// Run records the scenarios of the plan, evaluates its checks and returns the complete log, when all scenarios have ended. If
// ctx ends or a target stops responding, checks without a complete recording are not-run. An error comes from the sink.
func Run[E any](ctx context.Context, s Session[E]) (*reports.Log, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	r := &run[E]{
		Session: s, start: time.Now(), stop: stop, decoded: decodeCache{}, delayed: map[string]bool{},
		states: map[string]scenarioState{}, loadAllowed: make(chan struct{}),
	}
	r.open()
	r.observe(func(o Observer) { o.RunStarted(r.log.Plan) })
	r.record(ctx)
	r.observe(Observer.RunEnded)
	if s.CleanUp != nil {
		r.log.End = &reports.End{Cleanup: s.CleanUp()}
	}
	if r.Doubt != nil {
		r.log.End = cmp.Or(r.log.End, &reports.End{})
		r.log.End.Doubt = r.Doubt()
	}
	r.evaluate(ctx)
	if r.sinkErr != nil {
		return nil, fmt.Errorf("the run ended because its log could not be kept: %w", r.sinkErr)
	}
	return &r.log, nil
}

// open writes the records that precede the recording.
func (r *run[E]) open() {
	h := r.Header
	h.Schema = reports.LogSchema
	h.Selection = r.Plan.options.Selection()
	h.Seed = r.Plan.options.Seed
	r.write(h)
	for _, e := range r.Expectations {
		r.write(e)
	}
	r.write(r.Plan.Record())
}

// record runs the scenarios, and monitors the target and the lateness of this process.
func (r *run[E]) record(ctx context.Context) {
	recording, done := context.WithCancel(ctx)
	defer done()
	var monitors sync.WaitGroup
	monitors.Go(func() { r.watchTime(recording) })
	monitors.Go(func() { r.reportProgress(recording) })

	r.recordOnAllServers(ctx)
	if len(r.repeated) > 0 {
		r.write(repetitionNote(r.repeated, r.repeatedAtOnce, r.Plan.options))
	}

	done()
	monitors.Wait()

	switch cause := context.Cause(ctx); {
	case len(r.crashes) > 0:
		r.writeCrashes(cause)
	case cause != nil:
		r.write(r.stopRecord(cause))
	}
}

func (r *run[E]) stopRecord(cause error) reports.Stop {
	at := time.Since(r.start)
	if lost, ok := errors.AsType[*targetLost](cause); ok {
		return reports.Stop{Cause: reports.CauseTargetLost, At: at, LastAlive: lost.trusted, Reason: lost.Error()}
	}
	return reports.Stop{Cause: reports.CauseInterrupted, At: at, LastAlive: at,
		Reason: fmt.Sprintf("the run was interrupted after %s", reports.Duration(at))}
}

func (r *run[E]) evaluationOf(log *reports.Log) *evaluation {
	b := newEvaluation(log, r.Plan.options.LatenessPolicy)
	b.read = r.decoded
	return b
}

// evaluate writes the results.
func (r *run[E]) evaluate(ctx context.Context) {
	for _, result := range r.evaluationOf(&r.log).results(r.Plan.Checks()) {
		r.write(result)
	}
	for _, canary := range Canaries(r.Plan.options.LatenessPolicy) {
		r.write(canary)
	}
	if r.CompareErrors != nil {
		r.log.End = cmp.Or(r.log.End, &reports.End{})
		r.log.End.Errors = r.CompareErrors(&r.log)
	}
	if r.Confirm != nil && r.log.Stop == nil {
		r.confirm(ctx)
	}
	r.write(decision.Complete(&r.log, time.Since(r.start)))
}

func (r *run[E]) confirm(ctx context.Context) {
	r.log.End = cmp.Or(r.log.End, &reports.End{})
	r.Confirm(&r.log)

	if cause := context.Cause(ctx); cause != nil {
		r.write(r.stopRecord(cause))
	}
}
