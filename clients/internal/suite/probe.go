package suite

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Probe is what the first calls show about a library before a run.
type Probe struct {
	Library adapter.Library
	// Problem says why the first calls do not work, "" if they do. Kind is the kind of client whose call has failed.
	Problem string
	Kind    adapter.Capability

	trace *trace.Trace
	call  *trace.Call
}

// RunProbe makes the first calls. If they work, it tries each other operation, to learn which ones the library lacks.
// The time that the adapter has needed to start shows how slow the machine is.
func RunProbe(ctx context.Context, lease harness.Lease, startTime time.Duration) (Probe, error) {
	const slowStart = time.Second
	limit := min(max(promptTime, 8*startTime), arrivalTime)

	p, err := probeOnce(ctx, lease, limit)
	if p.Problem != "" && startTime > slowStart && harness.MayHaveBeenSlow(p.trace) {
		return probeOnce(ctx, lease, arrivalTime)
	}
	return p, err
}

func probeOnce(ctx context.Context, lease harness.Lease, limit time.Duration) (p Probe, err error) {
	lease.IsProbing = true
	lease.Started = func() {}
	var works bool
	p.trace, err = harness.Observe(ctx, lease, func(e *harness.Env) {
		defer func() { p.Library = e.Library }()
		w := firstCalls(e, limit)
		works = e.Holds(func(t *trace.Trace) bool { return basicCallsArrive(t).Passed() })
		if works {
			w.tryOperations(limit / 2)
		}
	})
	if err != nil || works || ctx.Err() != nil {
		return p, err
	}

	p.trace.Limit = arrivalTime
	result := judge(p.trace, basicCallsArrive)
	if result.Verdict == reports.Inconclusive || len(result.Calls()) == 0 { // the scenarios will show more
		return p, nil
	}

	p.Problem = result.Reason
	p.call = result.Calls()[0]
	p.Kind = trace.First(p.trace.Calls, func(c *trace.Call) bool { return c.Command.Client == p.call.Command.Client }).Command.Kind
	return p, nil
}

// UsesNewerAPI reports whether the library has asked for data over the HTTP API v2 or v3.
func (p Probe) UsesNewerAPI() bool {
	return p.trace != nil && slices.ContainsFunc(requestsForData(p.trace), func(e *trace.Event) bool {
		return e.Protocol == refserver.HTTP && !strings.Contains(e.Operation, "/v1/")
	})
}

// tryOperations calls each operation that has not been called yet. Only the answer "unsupported" matters, which the harness notes.
func (w *workload) tryOperations(limit time.Duration) {
	kinds := kindsFor(w.Env)
	if len(kinds) == 0 {
		return
	}

	for _, o := range adapter.Operations {
		isTried := w.Holds(func(t *trace.Trace) bool { return t.Call(string(o.Op)) != nil })
		if isTried || !w.Has(o.Capability) {
			continue
		}
		if o.Capability == toUnlisten[o.Kind] && !w.Has(toListen[o.Kind]) {
			w.Lack(o.Capability)
			continue
		}

		kind := cmp.Or(o.Kind, kinds[0])
		client := w.client(kind)
		if o.Op == adapter.OpCreate {
			client = w.Process().NewClient(kind)
		}
		client.CallWithin(limit, "probe", w.example(kind, o.Op))
	}
}

// example returns a valid command of an operation, for a client that has made the first calls.
func (w *workload) example(kind adapter.Capability, op adapter.Op) adapter.Command {
	switch op {
	case adapter.OpCreate:
		return adapter.Command{Op: op, Kind: kind, Servers: harness.Addresses(w.servers[0], w.servers[0])}
	case adapter.OpSelect, adapter.OpPick, adapter.OpNamingFailover:
		return adapter.Command{Op: op, Service: readService, Count: 1}
	case adapter.OpDeregister:
		return adapter.Command{Op: op, Service: ownService, Group: otherGroup, Instance: ephemeral(2)}
	case adapter.OpBatchRegister:
		return adapter.Command{Op: op, Service: shrinkingBatch, Instances: batchOfThree()}
	case adapter.OpUnsubscribe:
		return adapter.Command{Op: op, Service: watchedService, Listener: serviceListener}
	case adapter.OpUnlisten:
		return adapter.Command{Op: op, DataID: watchedConfig, Listener: configListener}
	case adapter.OpPublish, adapter.OpRemove, adapter.OpConfigFailover:
		return adapter.Command{Op: op, DataID: "own.yaml", Content: "a: 1"}
	case adapter.OpFuzzyWatch:
		return adapter.Command{Op: op, Pattern: "own*", Listener: "pattern"}
	default:
		return adapter.Command{Op: op}
	}
}

// runStopped marks a trace in a run that a probe has stopped.
const runStopped = "run stopped"

// Stop changes the scenarios so that they record the failure of the probe at once, in place of meeting it again.
func (p Probe) Stop(suites []Suite) {
	for _, s := range suites {
		for i := range s.Scenarios {
			scenario := &s.Scenarios[i]
			scenario.Duration = time.Millisecond
			scenario.Repeatable = false
			if p.call == nil { // the adapter does not start, which each scenario reports by itself
				continue
			}

			recorded := p.traceFor(scenario.ID)
			scenario.Run = func(_ context.Context, _ harness.Lease, rec *engine.Recorder) error {
				recorded.Record(rec, time.Now())
				return nil
			}
		}
	}
}

// traceFor returns the whole trace for the scenario of the first calls, and the failed call for any other scenario.
func (p Probe) traceFor(scenario string) *trace.Trace {
	t := *p.trace
	end := trace.Entry{At: t.End}
	t.Marks = append(slices.Clip(t.Marks), &trace.Mark{Entry: end, Name: runStopped, Value: p.Problem})
	if scenario == firstCallsID {
		return &t
	}

	t.Calls = []*trace.Call{p.call}
	t.Wire = p.trace.Caused(p.call)
	t.Callbacks = nil
	t.Marks = append(t.Marks, &trace.Mark{Entry: end, Name: harness.SetUpFailed, Value: p.Problem})
	return &t
}

// unlessStopped gives one reason to all checks that a stopped run has left undecided, so that they are one finding.
func unlessStopped(t *trace.Trace, result trace.Result) trace.Result {
	stopped := t.Mark(runStopped)
	if stopped == nil || result.Verdict != reports.Inconclusive {
		return result
	}

	result.Code = "set-up"
	result.Reason = "not tested, because the first calls do not work: " + stopped.Value
	return result
}
