package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/internal/work"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// LongestPair is the default limit for a comparison that ends when its result is clear.
const LongestPair = 5 * time.Minute

// Pair compares two servers. They get the same requests, so close in time that changes of the machine affect both: at a rate,
// their requests alternate. Workers would take all processors, so they load one server after the other. Each turn gives one pair
// of results; the length of the scenario is that of all turns together. Source, Meter and Out of the options are not used.
//
// With 0 turns, the test ends as soon as the result is clear, which takes longer on a noisy machine.
//
// The second server is worse if it lacks an API of the first server, unless it reports a later release that has removed that API.
// If a server cannot do an operation, both servers get the other operations, and the comparison names it.
func Pair(ctx context.Context, o Options, a, b fixtures.Source, turns int) (compare.Pairs, error) {
	lost := LostAPIs(a, b)
	findWays(ctx, httpLoadOf(o.Scenario), a, b)

	pairs, err := measureWhatBothCanDo(ctx, o, a, b, turns)
	if err == nil && !o.Scenario.KillsNode() {
		pairs.Comparison = leak.CompareLiveHeaps(ctx, pairs.Comparison, o.rules(), [2]fixtures.Source{a, b}, 0, o.PairOut)
	}
	if len(lost) == 0 || ctx.Err() != nil {
		return pairs, err
	}

	pairs.Comparison = pairs.Comparison.WithLosses(lost...)
	if err != nil {
		pairs.Comparison = pairs.Comparison.WithNotes("not compared: " + firstLine(err))
	}
	return pairs, nil
}

func (o Options) rules() compare.Rules { return compare.Rules{Max: o.Max, Accepted: o.Accepted} }

// measureWhatBothCanDo tries the operations one by one only after a failure, so that healthy servers get nothing but their load.
func measureWhatBothCanDo(ctx context.Context, o Options, a, b fixtures.Source, turns int) (compare.Pairs, error) {
	pairs, err := measurePair(ctx, o, a, b, turns, !o.Scenario.KillsNode())
	if !mayLackOperation(err) || ctx.Err() != nil {
		return pairs, err
	}

	served, _ := servedBy(o.Scenario, a, b)
	missing := findMissingParts(ctx, o, served, [2]fixtures.Source{a, b})
	if len(missing) == 0 && !errors.Is(err, errOperationFails) {
		return pairs, err
	}

	o.Scenario = without(o.Scenario, missing)
	if len(without(served, missing).Operations) == 0 {
		nothing := compare.Comparison{Doubts: []string{"no operation of the scenario runs on both servers"}}
		return compare.Pairs{Comparison: o.withMissingParts(nothing, missing, a)}, nil
	}

	pairs, err = measurePair(ctx, o, a, b, turns, false)
	pairs.Comparison = o.withMissingParts(pairs.Comparison, missing, a)
	if err != nil && pairs.Comparison.Outcome() == compare.Worse { // a lost operation decides without the others
		pairs.Comparison = pairs.Comparison.WithNotes("not compared: " + firstLine(err))
		return pairs, nil
	}
	return pairs, err
}

// measurePair returns errOperationFails only with endsAtFailingOperation.
func measurePair(ctx context.Context, o Options, a, b fixtures.Source, turns int, endsAtFailingOperation bool) (compare.Pairs, error) {
	untilClear := turns == 0
	if untilClear {
		turns = max(1, int(o.Scenario.Length/turnLength(o.Scenario.Rate)))
	}

	turn := o.Scenario.Length / time.Duration(turns)
	if o.Scenario.Workers > 0 {
		turn /= 2
	}

	both, err := openSides(ctx, o, [2]fixtures.Source{a, b}, turn)
	defer both.close()
	if err != nil {
		return compare.Pairs{}, err
	}

	first := both[0]
	second := both[1]
	both.startReadBack(ctx)

	isFailing := func() bool { return endsAtFailingOperation && hasFailingOperation(first.runs) }
	err = both.runTurns(ctx, func(done int) bool {
		return done == turns || isFailing() || (untilClear && o.rules().Enough(first.runs, second.runs))
	})
	if isFailing() {
		return compare.Pairs{}, errOperationFails
	}

	pairs := o.rules().InTurns(first.runs, second.runs)
	if err != nil && !both.onlySecondFailed(ctx, pairs.Comparison) {
		return compare.Pairs{}, err
	}
	pairs.Thresholds = second.thresholds()
	pairs.Comparison = pairs.Comparison.WithNotes(notesOfPair(o.Scenario, a, b)...)
	return pairs, nil
}

// sides are the first and the second server.
type sides [2]*side

// openSides prepares both servers for turns of a length. The caller must close the sides, also after an error.
func openSides(ctx context.Context, o Options, sources [2]fixtures.Source, length time.Duration) (both sides, err error) {
	o.Timeout = cmp.Or(o.Timeout, o.Scenario.RequestTimeout, DefaultTimeout)
	o.leaveOut(sources[:]...)

	turn := *o.Scenario
	turn.Length = length
	for i, source := range sources {
		s := &side{Options: o, isFirst: i == 0, earlier: map[string]int64{}}
		both[i] = s
		s.Source = source
		s.Out = ""
		s.Scenario = &turn
		s.Meter = cmp.Or(o.PairMeters[i], meterOf(source))

		s.session, s.operations, err = open(ctx, &s.Options, o.Scenario.Length)
		if err != nil {
			return both, s.failure(err)
		}
		s.total = record.New(namesOf(s.operations)...)
	}
	return both, nil
}

func (both sides) close() {
	for _, s := range both {
		if s != nil && s.session != nil {
			s.session.Close()
		}
	}
}

func (both sides) startReadBack(ctx context.Context) {
	for _, s := range both {
		s.readBack = s.session.StartReadBack(ctx)
	}
}

// runTurns measures turns until their number is enough. It finishes the read-back, which must have started.
func (both sides) runTurns(ctx context.Context, isEnough func(turns int) bool) error {
	runTurn := interleaved
	if both[0].Scenario.Workers > 0 {
		runTurn = oneAfterTheOther
	}
	for _, s := range both {
		s.isMeasured = true
		s.unanswered = s.session.Unanswered()
		s.total = record.New(namesOf(s.operations)...) // without the requests of a warm-up
	}
	defer both.reportLatencies()

	both.atOnce(func(s *side) { s.counter = work.Start(ctx, s.Source, s.Meter, s.session) })

	for turn := 0; turn == 0 || !isEnough(turn); turn++ {
		first := turn % 2 // each server equally often
		if err := runTurn(ctx, both[first], both[1-first]); err != nil {
			return err
		}
		both.atOnce(func(s *side) { s.counter.Take(ctx, s.lastTurn()) })
	}
	both.atOnce(func(s *side) { s.counter.Finish(ctx, s.lastTurn()) })

	for _, s := range both {
		last := s.lastTurn()
		last.ReadBack = result.AddReadBack(last.ReadBack, s.readBack.Finish()...)
	}
	return nil
}

// Latencies are the times from the send to the response of all successful requests of a scenario, in nanoseconds.
type Latencies struct {
	Scenario      string
	First, Second *hdrhistogram.Histogram
}

func (both sides) reportLatencies() {
	if report := both[0].PairLatencies; report != nil {
		report(Latencies{Scenario: both[0].Scenario.Name, First: both[0].total.ServiceLatencies(), Second: both[1].total.ServiceLatencies()})
	}
}

// atOnce reads both servers at the same time, so that their timers have run equally long.
func (both sides) atOnce(read func(*side)) {
	var reading sync.WaitGroup
	for _, s := range both {
		reading.Go(func() { read(s) })
	}
	reading.Wait()
}

// onlySecondFailed reports whether the second server is worse because it has stopped answering. Nothing else can be said after an early end.
func (both sides) onlySecondFailed(ctx context.Context, c compare.Comparison) bool {
	return ctx.Err() == nil && both[1].silent && !both[0].silent && c.Outcome() == compare.Worse
}

// turnLength returns the time for 500 requests, within limits.
func turnLength(rate int) time.Duration {
	return min(max(500*time.Second/time.Duration(max(rate, 1)), 500*time.Millisecond), 3*time.Second)
}

// side is one of the two servers.
type side struct {
	Options
	isFirst    bool
	session    *operation.Session
	operations []operation.Operation
	readBack   *operation.ReadBack
	counter    *work.Counter
	isMeasured bool             // false during a warm-up
	unanswered int64            // before the current turn
	earlier    map[string]int64 // the number of requests of each operation before the current turn

	runs   []*result.Run    // of each turn
	total  *record.Recorder // the requests of all turns
	silent bool             // whether no request of the last turn succeeded

	// hasFailingOperation is true if all requests of an operation have failed in the turns without a measurement.
	hasFailingOperation bool
}

// failure adds the server to an error.
func (s *side) failure(err error) error {
	err = fmt.Errorf("%s: %w", s.Source.Target().Name, err)
	if s.isFirst {
		return &firstServerError{err}
	}
	return err
}

func (s *side) lastTurn() *result.Run { return s.runs[len(s.runs)-1] }

func (s *side) newTurn() *test {
	operations := slices.Clone(s.operations)
	for i, o := range operations {
		operations[i] = continued(o, s.earlier[o.Name])
	}
	t := newTest(s.Options, operations)
	t.alsoRecord = s.total.Add
	return t
}

// continued returns an operation that goes on after a number of requests. If each turn began with the first instance, the last ones
// would never get a heartbeat, and would expire.
func continued(o operation.Operation, earlier int64) operation.Operation {
	send := o.Send
	o.Send = func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		a.Ordinal += earlier
		return send(ctx, worker, a)
	}
	return o
}

func oneAfterTheOther(ctx context.Context, first, second *side) error {
	return errors.Join(first.runTurn(ctx, first.newTurn()), second.runTurn(ctx, second.newTurn()))
}

// interleaved sends each request to the second server halfway between two requests to the first one.
func interleaved(ctx context.Context, first, second *side) error {
	sides := [2]*side{first, second}
	tests := [2]*test{first.newTurn(), second.newTurn()}
	tests[0].start = time.Now().Add(20 * time.Millisecond) // when both are ready
	tests[1].start = tests[0].start.Add(time.Second / time.Duration(2*first.Scenario.Rate))

	// At a low rate, the last answer comes early. The next turn must wait, and the later work of the servers belongs to this turn.
	for _, t := range tests {
		t.earliestEnd = tests[0].start.Add(first.Scenario.Length)
	}

	var errs [2]error
	var both sync.WaitGroup
	for i, s := range sides {
		both.Go(func() { errs[i] = s.runTurn(ctx, tests[i]) })
	}
	both.Wait()
	return errors.Join(errs[:]...)
}

func (s *side) runTurn(ctx context.Context, t *test) error {
	run, err := t.run(ctx)
	if err != nil {
		return err
	}
	if t.isPlanned() {
		run.Generator.CPU = 0 // it is that for both servers
	}
	if s.isMeasured {
		run.ReadBack = s.readBack.Take()
	}
	run.Unanswered = s.session.Unanswered() - s.unanswered
	s.unanswered += run.Unanswered
	s.runs = append(s.runs, run)
	s.Seed++ // other requests in the next turn
	for _, o := range run.Operations {
		s.earlier[o.Name] += o.Due()
	}

	s.silent = run.Total.OK == 0 && run.Total.Failed > 0 // turns are too short for the test to notice that
	switch {
	case run.Stop != nil:
		return s.failure(errors.New(run.Stop.Message))
	case s.silent:
		return s.failure(fmt.Errorf("all requests of a turn failed: %s", slices.Min(slices.Collect(maps.Keys(run.Total.Errors)))))
	}
	return nil
}

// thresholds checks the thresholds of the scenario for all turns together.
func (s *side) thresholds() []result.Threshold {
	var all result.Run
	var length time.Duration
	disturbed := 0
	for _, r := range s.runs {
		// Each turn waits for its last answer, which a single test does only once.
		sending := r.Seconds[len(r.Seconds)-1].End - r.Total.Service.Max/1000
		length += max(s.Scenario.Length, time.Duration(sending*float64(time.Second)))
		all.Generator.Lateness.Max = max(all.Generator.Lateness.Max, r.Generator.Lateness.Max)
		if r.Verdict.Value == result.GeneratorLimit {
			disturbed++
		}
	}
	if disturbed > len(s.runs)/2 {
		all.Verdict.Value = result.GeneratorLimit
	}
	s.total.EndInterval(length, record.Usage{})
	all.Total, all.Operations = s.total.Totals()
	return threshold.Judge(s.Scenario.Thresholds, &all, s.total)
}
