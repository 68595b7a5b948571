// Package bench measures how fast a server is, and whether the figures can be trusted.
package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/internal/work"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Options describe a load test.
type Options struct {
	Scenario *scenario.Scenario
	Source   fixtures.Source
	Tool     reports.Tool
	// Command is the command that repeats the test.
	Command string
	Seed    uint64
	// Part is the part of the requests to send, all of them by default.
	Part plan.Part
	// Start is when the first request is due, so that all parts begin together. By default that is right after the preparation.
	Start time.Time
	// AwaitStart, if not nil, is called after the preparation and returns Start.
	AwaitStart func(context.Context) time.Time
	// Meter measures the server. By default, only the processes of a server that the source started are measured.
	Meter *meter.Meter
	// PairMeters are Meter for the two servers of Pair.
	PairMeters [2]*meter.Meter
	// Timeout is how long a request may take, by default that of the scenario or DefaultTimeout.
	Timeout time.Duration
	// FindLimit first finds the highest rate that the server keeps up with, and tests with that.
	FindLimit bool
	// Max is the regression that Pair allows, see compare.InTurnsWithin.
	Max float64
	// Accepted are the intended regressions of Pair.
	Accepted []decision.Regression
	// PairOut is a directory in which Pair keeps histograms of classes and the lists of the search for leaks. It may be empty.
	PairOut string
	// PairLatencies is called after each measurement of Pair and PairSet. A scenario can be measured twice. It may be nil.
	PairLatencies func(Latencies)
	// Unsupported are the features and parts that the servers of Pair are known to lack; see fixtures.Parts.
	Unsupported []string
	// Out is the directory for the files, empty for none.
	Out string
	// Progress is called with the result of each interval, see result.Second. It may be nil.
	Progress func(result.Second)
}

// DefaultTimeout is longer than the pauses of a server for garbage collection.
const DefaultTimeout = 10 * time.Second

// spareTime is enough for the preparation, and to find the highest rate.
const spareTime = 3 * time.Minute

// maxWaiting is the largest number of requests that wait for an answer, unless the scenario has another one.
const maxWaiting = 64

// Files in the directory of a result.
const (
	ResultFile     = "result.json"  // the result, in the shape of result.Run
	HistogramsFile = "latency.hlog" // histograms of each operation and interval, for tools of HdrHistogram
	RequestsFile   = "requests.csv" // every request, for vegeta report and vegeta plot
)

// Run runs a load test. A server that fails or is too slow makes no error: the result says so.
func Run(ctx context.Context, o Options) (*result.Run, error) {
	cleaner := fixtures.NewCleaner(ctx, 0, o.Source.Target().All()...)
	findWays(ctx, httpLoadOf(o.Scenario), o.Source)
	run, err := measure(ctx, o)
	if err != nil {
		return nil, err
	}
	run.Cleanup = cleaner.Finish()
	if o.Out != "" {
		err = atomicfile.Write(filepath.Join(o.Out, ResultFile), 0o644, run.Write)
	}
	return run, err
}

func measure(ctx context.Context, o Options) (*result.Run, error) {
	o.Timeout = cmp.Or(o.Timeout, o.Scenario.RequestTimeout, DefaultTimeout)
	omissions := o.leaveOut(o.Source)
	o.Meter = cmp.Or(o.Meter, meterOf(o.Source))
	idle := usageNow(ctx, o.Meter, o.Timeout)
	othersBefore := 0.0
	if o.Scenario.Workers > 0 && o.Meter == nil && o.Source.Target().Dial == nil && sharesMachine(o.Source, nil) {
		othersBefore = shareOfIdleMachine(ctx)
	}

	session, operations, err := open(ctx, &o, max(0, time.Until(o.Start))+o.Scenario.Length)
	if session != nil {
		defer session.Close()
	}
	if err != nil {
		return nil, err
	}
	var steps []result.Step
	if o.FindLimit {
		if steps, err = findLimit(ctx, &o, operations); err != nil {
			return nil, err
		}
	}
	t := newTest(o, operations)
	t.othersBefore = othersBefore
	if err := t.tryNullTarget(ctx); err != nil {
		return nil, err
	}
	if err := t.createFiles(); err != nil {
		return nil, err
	}
	if o.AwaitStart != nil {
		o.Start = o.AwaitStart(ctx)
	}
	for time.Now().Before(o.Start) && ctx.Err() == nil { // again if the clock was corrected meanwhile
		select {
		case <-time.After(time.Until(o.Start)):
		case <-ctx.Done():
		}
	}
	counter := work.Start(ctx, o.Source, o.Meter, session)
	reopened := session.Reopened()
	pushes := session.Pushes()
	unanswered := session.Unanswered()
	readBack := session.StartReadBack(ctx)
	run, err := t.run(ctx)
	if err != nil {
		return nil, err
	}
	run.Steps = steps
	run.Reconnections = session.Reopened() - reopened
	run.Pushes = session.Pushes() - pushes
	run.Unanswered = session.Unanswered() - unanswered
	counter.Take(ctx, run)
	counter.Finish(ctx, run)
	if run.Stop == nil {
		run.ReadBack = readBack.Finish()
	} else {
		run.ReadBack = readBack.Take()
	}
	if reasons := audit.WrongAnswers(run); len(reasons) > 0 {
		run.Verdict = result.Verdict{Value: result.NotExercised, Reasons: append(reasons, run.Verdict.Reasons...)}
	}
	run.Thresholds = threshold.Judge(o.Scenario.Thresholds, run, t.recorder)
	addMemoryPerConnection(run.Server, idle, session.Clients())
	for _, omitted := range omissions {
		run.Problems = append(run.Problems, omitted.noteOfRun())
	}
	run.Problems = append(run.Problems, o.Source.Target().Assumptions...)
	return run, nil
}

// meterOf returns the meter for a server that the source started, nil if there is none.
func meterOf(source fixtures.Source) *meter.Meter {
	if p, started := source.(interface{ PID() int }); started && runtime.GOOS == "linux" {
		return meter.ProcessGroup(p.PID())
	}
	if p, started := source.(interface{ Supervisors() []int }); started && len(p.Supervisors()) > 0 && runtime.GOOS == "linux" {
		return meter.Below(p.Supervisors()...)
	}
	return nil
}

// PreparationError means that a server did not accept what the load test needs there.
type PreparationError struct{ error }

func (e *PreparationError) Unwrap() error { return e.error }

// open prepares the server for a load that takes some time. The caller must close the session unless it is nil.
func open(ctx context.Context, o *Options, length time.Duration) (*operation.Session, []operation.Operation, error) {
	names := []string{}
	for _, op := range o.Scenario.Operations {
		names = append(names, op.Name())
	}
	session, operations, err := operation.Open(ctx, o.Source, names, o.population(length), max(o.workers(), maxWaiting), o.Timeout)
	if err != nil {
		err = &PreparationError{err}
	}
	return session, operations, err
}

func (o *Options) population(length time.Duration) operation.Population {
	return operation.Population{
		Services: max(1, o.Part.Share(o.Scenario.Services)), Instances: o.Scenario.Instances, Connections: o.Scenario.Connections,
		MetadataLength: o.Scenario.MetadataLength, ConfigLength: cmp.Or(o.Scenario.ConfigLength, scenario.DefaultConfigLength),
		Subscriptions: o.Scenario.Subscriptions, API: o.Scenario.API, OneNode: o.Scenario.OneNode, Lifetime: 2*length + spareTime,
		Rate: o.Scenario.Rate,
	}
}

func (o *Options) workers() int { return cmp.Or(o.Scenario.Workers, o.Scenario.InFlight, maxWaiting) }

func (t *test) createFiles() error {
	if t.Out == "" {
		return nil
	}
	err := errors.Join(
		os.MkdirAll(t.Out, 0o755),
		t.recorder.WriteHistograms(filepath.Join(t.Out, HistogramsFile)),
		t.recorder.WriteRequests(filepath.Join(t.Out, RequestsFile)),
	)
	if err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	return nil
}
