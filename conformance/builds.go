package conformance

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Build starts a new server of one build, or connects to the running server that has this build. Run closes the source.
type Build func(ctx context.Context) (fixtures.Source, error)

// withRetries is for a build that has started before. Some servers fail a start by chance: r-nacos 0.8.5 does so about once in ten.
func (start Build) withRetries(ctx context.Context) (source fixtures.Source, err error) {
	const attempts = 3
	deadline := time.Now().Add(2 * time.Minute) // a start that hangs has had its time

	for range attempts {
		source, err = start(ctx)
		if err == nil || ctx.Err() != nil || time.Now().After(deadline) {
			break
		}
	}
	return source, err
}

// side repeats checks on the old build or on the new build. It keeps its server until a scenario has changed the whole server.
type side struct {
	name string
	// options are the options of the main run. Its source is used again if start is nil.
	options Options
	start   Build
	// testedAs has the release that all servers of the side are tested as.
	testedAs fixtures.Target

	source fixtures.Source
	// err ends all further repetitions.
	err error
	// cleanup has all that the runs so far have left on a server that outlasts them.
	cleanup *reports.Cleanup
}

// newOldSide needs options with Base and Baseline.
func newOldSide(o Options) *side {
	testedAs := fixtures.Target{Line: o.Baseline.file.Line, Release: o.Baseline.file.Target.Release}
	return &side{name: "the old build", options: o, start: o.Base, testedAs: testedAs}
}

// repetition is a complete run of some checks. The zero value stands for a run that could not be made.
type repetition struct {
	log *reports.Log
	// results has the results of each recording.
	results [][]reports.Result
	// isDisposable is false for a running server, which gets fewer cases.
	isDisposable bool
}

func (s *side) open(ctx context.Context) {
	if s.source != nil || s.err != nil {
		return
	}
	if s.start == nil {
		s.source = s.options.Source
		return
	}

	source, err := s.start.withRetries(ctx)
	if err != nil {
		s.fail(err)
		return
	}

	s.source = source
	for _, node := range append([]*fixtures.Target{source.Target()}, source.Target().Nodes...) {
		node.Line = s.testedAs.Line
		node.Release = s.testedAs.Release
	}
}

func (s *side) close() {
	if s.source != nil && s.start != nil {
		s.fail(s.source.Close())
	}
	s.source = nil
}

// fail keeps the first error.
func (s *side) fail(err error) {
	if err != nil && s.err == nil {
		s.err = fmt.Errorf("%s: %w", s.name, err)
	}
}

// run records a round, and stops a server that the next round cannot use. keep gets the answers, and may be nil.
func (s *side) run(ctx context.Context, round suspect.Round, keep *Baseline) repetition {
	r := s.record(ctx, round, keep)

	changesServer := func(t reports.PlannedTimeline) bool { return engine.Class(t.Class).ChangesWholeTarget() }
	if r.isDisposable && (s.options.OneBuildAtATime || slices.ContainsFunc(r.log.Plan.Timelines, changesServer)) {
		s.close()
	}
	return r
}

// record is run, but keeps the server.
func (s *side) record(ctx context.Context, round suspect.Round, keep *Baseline) repetition {
	s.open(ctx)
	if s.err != nil {
		return repetition{}
	}

	o := s.optionsOfRun(keep)
	o.Budget = 0
	o.round = &round
	o.Select = slices.Sorted(maps.Keys(round.Cases))
	if !round.IsReplay {
		o.Copies = engine.Copies{Parallel: round.Times, Sequential: round.SequentialTimes}
	}

	log, plan, err := runPlan(ctx, o)
	if err != nil {
		s.fail(err)
		return repetition{}
	}

	s.noteCleanup(log.End.Cleanup)
	if log.Stop != nil {
		s.fail(errors.New(log.Stop.Reason))
		return repetition{}
	}

	return repetition{log: log, results: plan.ResultsOfCopies(log), isDisposable: s.source.IsDisposable()}
}

// optionsOfRun returns the options of the main run for the open server of the side.
func (s *side) optionsOfRun(keep *Baseline) Options {
	o := s.options
	o.Waits = o.Waits || o.isGate() // the main run has had the checks that wait, even if a repetition keeps no answers
	o.Source = s.source
	o.Keep = keep
	o.Sink = nil
	o.Observer = nil
	o.Header.Target.Doubt = s.source.Target().Doubt()
	return o
}

// noteCleanup keeps the report of the last run, because the journal of a server adds up what its runs have left.
func (s *side) noteCleanup(last *reports.Cleanup) {
	if last != nil && s.cleanup != nil {
		last.Damage = slices.Concat(s.cleanup.Damage, last.Damage)
	}
	if last != nil {
		s.cleanup = last
	}
}

// onBoth makes a repetition on both builds, side by side if they allow that. The old side may be nil.
func onBoth(ctx context.Context, newSide, oldSide *side, repeat func(*side) repetition) (onNew, onOld repetition) {
	runNew := func() { onNew = repeat(newSide) }
	runOld := func() { onOld = repeat(oldSide) }

	switch {
	case oldSide == nil:
		runNew()
	case newSide.options.OneBuildAtATime:
		runNew()
		runOld()
	default:
		together(func() { newSide.open(ctx) }, func() { oldSide.open(ctx) }) // no scenario begins during a start
		together(runNew, runOld)
	}
	return onNew, onOld
}

func together(first, second func()) {
	var running sync.WaitGroup
	running.Go(first)
	second()
	running.Wait()
}
