package engine

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	tick         = 50 * time.Millisecond // how often lateness is measured
	lateTick     = 20 * time.Millisecond // how late a tick must be to be recorded
	probeEvery   = time.Second           // how often the target is probed
	probeWithin  = 2 * time.Second       // how long a probe may take
	probeMisses  = 3                     // how many failed probes in a row end the run
	longestPause = time.Minute           // how long probes may time out instead: a busy server answers late, one that has ended refuses at once
)

// watchTime records when this process ran late.
func (r *run[E]) watchTime(recording context.Context) {
	var late latePeriod
	for running := true; running; {
		due := time.Since(r.start) + tick
		running = pause(recording, tick)
		if ended := late.tick(due, time.Since(r.start)); ended != nil {
			r.write(*ended)
		}
	}
	if late.open != nil {
		r.write(*late.open)
	}
}

// latePeriod combines consecutive late ticks into one record.
type latePeriod struct{ open *reports.Lateness }

// tick adds a tick. If it is on time and ends a late period, tick returns that period.
func (s *latePeriod) tick(due, now time.Duration) (ended *reports.Lateness) {
	late := now - due
	switch {
	case late <= lateTick:
		ended = s.open
		s.open = nil
	case s.open == nil:
		s.open = &reports.Lateness{From: due, To: now, Worst: late}
	default:
		s.open.To = now
		s.open.Worst = max(s.open.Worst, late)
	}
	return ended
}

// watchTarget returns when several probes of the target fail in a row, and with nil after the recording. It also probes then, so that
// the last scenarios are not evaluated if the target has stopped.
func (r serverRun[E]) watchTarget(ctx, recording context.Context, began time.Duration) *targetLost {
	misses := 0
	refusals := 0
	trusted := began
	var noticed time.Duration
	for {
		over := !pause(recording, probeEvery)
		if over && misses > 0 {
			pause(ctx, probeEvery)
		}
		sent := time.Since(r.start)
		err := r.probe(ctx)
		answered := time.Since(r.start)
		if answered-sent > r.Plan.options.bound() {
			r.noteStall(stall{from: sent, to: answered, worst: answered - sent})
		}
		switch {
		case ctx.Err() != nil || err == nil && over:
			return nil
		case err == nil, answered-sent >= probeWithin && r.hasAnswerSince(sent): // the target is only busy
			misses = 0
			refusals = 0
			trusted = sent
			continue
		}
		misses++
		if misses == 1 {
			noticed = answered
		}
		if answered-sent < probeWithin {
			refusals++
		}
		if refusals == probeMisses || misses >= probeMisses && answered-trusted > longestPause {
			return &targetLost{server: r.name, trusted: trusted, noticed: noticed, probes: misses, err: err}
		}
	}
}

// hasAnswerSince reports whether a request of a scenario was answered after a moment.
func (r *run[E]) hasAnswerSince(moment time.Duration) bool {
	r.mu.Lock()
	events := r.log.Events
	r.mu.Unlock()
	for _, e := range slices.Backward(events) {
		if e.Received < moment {
			break
		}
		if (e.Kind == reports.KindRequest || e.Kind == reports.KindSample) && !isLost(e) {
			return true
		}
	}
	return false
}

func (r serverRun[E]) probe(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, probeWithin)
	defer cancel()
	return r.env.Alive(ctx)
}
