package clients

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Base is the old build of a library.
type Base struct {
	Adapter Adapter
	// Name tells the build from the new build in reports, because both mostly have the same version. It may be empty.
	Name string
	// Observer shows the progress of the run on the old build. It may be nil.
	Observer engine.Observer
	// Finished gets the log of that run. It may be nil.
	Finished func(*reports.Log)
	// ExpectationsFile is the file that reports name for accepting a change. It may be empty.
	ExpectationsFile string
}

// BaseError says that the old build cannot serve as a control.
type BaseError struct{ error }

// onBase returns the options for a run of the same checks on the old build.
func (o Options) onBase() Options {
	return Options{Options: o.Options, Adapter: o.Base.Adapter, Line: o.Line, Header: o.Header, InMemory: o.InMemory}
}

// addBase tests the old build, and makes its results the baseline of a session.
func addBase(ctx context.Context, session *engine.Session[harness.Lease], o Options) error {
	began := time.Now()
	old, err := testBase(ctx, o)
	if ctx.Err() != nil { // the session reports the interruption
		return nil
	}
	if err != nil {
		return BaseError{err}
	}

	if o.Base.Finished != nil {
		o.Base.Finished(old)
	}

	target := old.Header.Target
	if o.Base.Name != "" {
		target = reports.Target{Name: fmt.Sprintf("%s (%s %s)", o.Base.Name, target.Name, target.Version)}
	}

	baseline := baselineOf(old)
	baseline.Run = reports.BaselineRun{
		Target: target, Start: old.Header.Start, ToolVersion: old.Header.Tool.Version,
		Expectations: o.Base.ExpectationsFile, WritesExpectations: o.WritesExpectations,
	}

	session.Header.Baseline = baseline
	session.Header.Preparation += time.Since(began)
	session.Expectations = slices.Concat(expectedPasses(old.FinalResults()), session.Expectations)
	return nil
}

// testBase fails if the old build has tested nothing, because no result of the new build could then be worse.
func testBase(ctx context.Context, o Options) (*reports.Log, error) {
	base := o.onBase()
	base.Observer = o.Base.Observer

	session, probe, err := prepare(ctx, base)
	if err != nil {
		return nil, err
	}
	if probe.Problem != "" {
		return nil, errors.New("its first calls do not work: " + probe.Problem)
	}

	session.Confirm = func(log *reports.Log) { confirmBase(ctx, base, log) }
	return engine.Run(ctx, session)
}

// confirmBase records each check twice more that the old build has not passed. One failure by chance must not excuse a new build that
// always fails, so a pass replaces the first result.
func confirmBase(ctx context.Context, o Options, log *reports.Log) {
	c := newConfirmation(o, log)
	isOpen := func(r reports.Result) bool {
		return r.Verdict.IsFailure() || r.Verdict == reports.Inconclusive || r.Verdict == reports.Inapplicable
	}

	var ids []string
	for _, r := range lists.Filter(log.Results, isOpen) {
		ids = append(ids, r.Check)
	}
	again := c.recordTwice(ctx, ids, "to see whether the old build can pass them")

	for _, first := range lists.Filter(log.Results, isOpen) {
		candidates := lists.Filter(again[first.Check], func(r reports.Result) bool { return r.Verdict == reports.Pass })
		if first.Verdict == reports.Inconclusive {
			candidates = append(candidates, again[first.Check]...)
		}
		c.replaceByFirst(candidates)
	}
}

// baselineOf keeps what the old build can excuse: its failures, and the checks that its library leaves undecided.
func baselineOf(log *reports.Log) *reports.Baseline {
	b := &reports.Baseline{Verdicts: map[string]reports.Verdict{}, Symptoms: map[string][]reports.Symptom{}}

	// A failure that a repetition has replaced excuses nothing by itself. But it shows that the old build can lose that data too.
	for _, r := range slices.Concat(log.Results, log.FinalResults()) {
		if r.Verdict.IsFailure() {
			b.Symptoms[r.Check] = r.Observed()
		}
	}

	for _, r := range log.FinalResults() {
		// A machine that is too slow for both builds must not make a run pass.
		wasTooSlow := r.Verdict == reports.Inconclusive && slices.Contains(trace.TimedCodes, r.Code)

		switch {
		case r.Verdict == reports.NotRun:
		case r.Verdict == reports.Pass, r.Verdict.IsFailure(), r.Verdict == reports.Inconclusive && !wasTooSlow:
			b.Verdicts[r.Check] = r.Verdict
		default: // with this verdict, each failure of the new build is new
			b.Verdicts[r.Check] = reports.Inapplicable
		}
	}
	return b
}

// expectedPasses makes a check fail that no longer applies. An inconclusive check may have passed, which its repetitions will show.
func expectedPasses(results []reports.Result) (all []reports.Expectation) {
	reasons := map[reports.Verdict]string{
		reports.Pass:         "the old build has passed the check",
		reports.Inconclusive: "the check has applied to the old build",
	}

	for _, r := range results {
		if reason, mustApply := reasons[r.Verdict]; mustApply {
			all = append(all, reports.Expectation{Check: r.Check, Verdict: reports.Pass, Reason: reason})
		}
	}
	return all
}
