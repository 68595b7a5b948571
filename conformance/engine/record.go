package engine

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// run is a session that has started.
type run[E any] struct {
	Session[E]
	start time.Time
	stop  context.CancelCauseFunc

	// loadAllowed is closed when the first target has recorded its shared and quiet scenarios.
	loadAllowed  chan struct{}
	allowingLoad sync.Once

	// choosing is held while a target chooses the scenarios to repeat. It guards the fields of this block.
	choosing       sync.Mutex
	repeated       []Scenario[E]
	repeatedAtOnce int
	// decoded is shared by the evaluation that chooses scenarios to repeat and the final one. Decoding takes most of their time.
	decoded decodeCache

	observing sync.Mutex // separate from mu, so that a slow terminal does not delay the recording

	mu      sync.Mutex
	log     reports.Log
	sinkErr error
	stalls  []stall
	delayed map[string]bool // by scenario; see Recorder.Delayed
	states  map[string]scenarioState
	// crashes stay empty without Session.RestartAfterCrash. crashLimits say why scenarios got no recording after them.
	crashes     []*targetLost
	crashLimits []string
}

// write adds a record to the log in memory and to the sink. The first error of the sink ends the run.
func (r *run[E]) write(record reports.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.log.Append(record)
	if r.Sink == nil || r.sinkErr != nil {
		return
	}
	if err := r.Sink.Write(record); err != nil {
		r.sinkErr = err
		r.stop(err)
	}
}

// reserve is how long before the end of their phase delayed scenarios are planned to end, because responses may be slow.
const reserve = 10 * time.Second

// meanPause returns the pause before the next start. Hundreds of scenarios at once would overload many servers, so the waiting
// ones start as evenly as they can without making the phase longer.
func meanPause[E any](waiting []Scenario[E], left time.Duration) time.Duration {
	mean := 160 * time.Millisecond
	for i, t := range waiting {
		mean = min(mean, (left-t.Duration)/time.Duration(i+1))
	}
	return max(mean, 2*time.Millisecond)
}

// runPhase starts the scenarios in order, no more than maxLive at once, and returns when all have ended.
func (r serverRun[E]) runPhase(ctx context.Context, phase []Scenario[E], maxLive int) {
	random := rand.New(rand.NewPCG(r.Plan.options.Seed, 0))
	slots := make(chan struct{}, maxLive)
	var running sync.WaitGroup
	defer running.Wait()
	begun := time.Now()
	for i, t := range phase {
		mean := meanPause(phase[i:], phase[0].Duration-reserve-time.Since(begun))
		if ctx.Err() != nil || i > 0 && !pause(ctx, mean*3/4+time.Duration(random.Int64N(int64(mean/2)))) {
			return
		}
		select {
		case slots <- struct{}{}:
		case <-ctx.Done():
			return
		}
		running.Go(func() {
			defer func() { <-slots }()
			if t.delay > 0 {
				pause(ctx, t.delay)
			}
			r.runScenario(ctx, t)
		})
	}
}

// runScenario records one scenario and writes how it ended.
func (r serverRun[E]) runScenario(ctx context.Context, t Scenario[E]) {
	end := reports.TimelineEnd{Timeline: t.ID, Started: time.Since(r.start)}
	r.noteState(t.ID, func(s *scenarioState) { s.started = end.Started })
	r.observe(func(o Observer) { o.TimelineStarted(t.ID, t.Duration) })
	end.Outcome, end.Code, end.Reason = outcome(ctx, r.recordScenario(ctx, t))
	end.Ended = time.Since(r.start)
	if end.Outcome == reports.OutcomeRecorded {
		end.Missing = missing(r.env, r.Plan.featuresOfChecks(firstRecording(t.ID)))
	}
	r.write(end)

	r.mu.Lock()
	r.work.unconfirmed = append(r.work.unconfirmed, end)
	r.mu.Unlock()

	r.noteState(t.ID, func(s *scenarioState) { s.ended, s.hasEnded = end.Ended, true })
	r.observe(func(o Observer) { o.TimelineEnded(end) })
}

func (r *run[E]) observe(notify func(Observer)) {
	if r.Observer == nil {
		return
	}
	r.observing.Lock()
	defer r.observing.Unlock()
	notify(r.Observer)
}

// hangs is the reason code of a scenario that has not ended within its timeout.
const hangs = "hangs"

// timeout returns how long a scenario may take before it counts as hanging. Those that may restart the target have more time,
// because some servers need minutes to start.
func timeout(class Class, planned time.Duration) time.Duration {
	if class.ChangesWholeTarget() {
		return 2*planned + 5*time.Minute
	}
	return 2*planned + time.Minute
}

// recordScenario runs a scenario on its target. A panic is returned as an error.
func (r serverRun[E]) recordScenario(ctx context.Context, t Scenario[E]) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = &untestableError{reports.OutcomeBroken, "panic", panicked(p)}
		}
	}()
	if features := missing(r.env, t.Features); len(features) > 0 {
		return &untestableError{features[0].Outcome, features[0].Code, errors.New(features[0].Reason)}
	}
	env, release, err := r.env.Lease(ctx, firstRecording(t.ID), t.Class)
	if err != nil {
		return fmt.Errorf("no target for scenario %s: %w", t.ID, err)
	}
	if release != nil {
		defer release()
	}
	limit := timeout(t.Class, t.Duration) + t.Waiting
	ctx, cancel := context.WithTimeoutCause(ctx, limit, &untestableError{reports.OutcomeBroken, hangs,
		fmt.Errorf("planned to last %s, it had not ended after %s", reports.Duration(t.Duration), reports.Duration(limit))})
	defer cancel()
	rec := NewRecorder(t.ID, r.start, func(e reports.Event) { r.write(e) })
	rec.countCase = func() { r.noteState(t.ID, func(s *scenarioState) { s.sentCases++ }) }
	rec.expectCases = func(count int) { r.noteState(t.ID, func(s *scenarioState) { s.addedCases += count }) }
	err = t.Run(ctx, env, rec)
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	err = errors.Join(err, rec.close())
	if rec.delayed {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.delayed[t.ID] = true
	}
	return err
}

// outcome returns the outcome of a scenario that returned err. Errors do not count after the end of the run, except panics.
func outcome(ctx context.Context, err error) (o reports.Outcome, code, reason string) {
	var known *untestableError
	isKnown := errors.As(err, &known)
	switch {
	case ctx.Err() != nil && !(isKnown && known.code == "panic"):
		return reports.OutcomeStopped, "", ""
	case err == nil:
		return reports.OutcomeRecorded, "", ""
	case isKnown:
		return known.outcome, known.code, err.Error()
	}
	return reports.OutcomeBroken, "story", err.Error()
}

// pause waits for d. It returns false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
