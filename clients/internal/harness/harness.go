// Package harness gives a scenario of clients its servers, adapters and folder, and records what they do.
package harness

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Lease is what a scenario gets from its run.
type Lease struct {
	Start adapter.Starter
	adapter.Library
	// IsProbing lets a scenario go on after the answer "unsupported", and adds the capability to Lacks.
	IsProbing bool
	// Broken says why the adapter cannot be used at all, nil if it can.
	Broken error
	// Line is the release line of the servers.
	Line string
	// InMemory puts the servers on a network in memory, which only an adapter in this process can reach.
	InMemory bool
	// Started lets the next scenario start its adapter. It can be called several times.
	Started func()
}

// Marks with which the harness tells checks that a trace is not what its scenario has planned. Their values say why.
const (
	// SetUpFailed says that the scenario did not get to the situation that it is about.
	SetUpFailed = "set-up failed"
	// AdapterFailed says that an adapter has crashed, hung or broken the protocol.
	AdapterFailed = "adapter failed"
	// DataRace and RaceStacks come with AdapterFailed if the race detector of Go has ended the adapter.
	DataRace   = "data race"
	RaceStacks = "stacks of the data race"
	// AdapterLate says that an adapter was short of processor time.
	AdapterLate = "adapter late"
	// Unsupported says that the adapter lacks something that the scenario needs, which its first calls had not shown.
	Unsupported = "unsupported"
	// Flooded says that the observation has ended early, because the client was in a busy loop.
	Flooded = "too many events"
	// Exited is the moment at which an adapter has ended by itself with the exit code 0, after Process.Exit.
	Exited = "process ended"
	// SetUpDone is the moment of the first fault or mark.
	SetUpDone = "set-up done"
	// Disturbed has a fault that begins before the set-up ends, and that no event shows.
	Disturbed = "disturbed"
	// slowSetUp says that an adapter was short of processor time or memory during the set-up.
	slowSetUp = "slow set-up"
)

// maxEvents ends the observation of a client in a busy loop, whose trace would otherwise fill the memory.
const maxEvents = 20000

// Env is the environment of one scenario. A method that cannot go on ends the scenario, as FailNow ends a test, so only the goroutine
// of the scenario may call them.
type Env struct {
	Lease
	ctx    context.Context
	cancel context.CancelFunc
	start  time.Time
	record *refserver.Record

	adapterEnv adapter.Environment
	process    *Process
	hosts      int
	clients    int
	closers    []func()
	workers    sync.WaitGroup
	// optional names the feature that Try is trying, if any.
	optional atomic.Pointer[string]

	mu      sync.Mutex
	trace   trace.Trace
	builder trace.Builder
	// read is the number of events of the record that the builder has.
	read int
	// lasting is the fault that is being injected, if any.
	lasting *trace.Fault
	isOver  bool
	changed chan struct{}
}

// ended is the panic value that ends a scenario.
type ended struct{}

// Run runs a scenario, records its trace, and removes all that it has started.
func Run(ctx context.Context, lease Lease, rec *engine.Recorder, scenario func(*Env)) error {
	if lease.Broken != nil {
		return engine.Untestable("%w", lease.Broken)
	}

	start := time.Now()
	t, err := Observe(ctx, lease, scenario)
	if err != nil {
		return err
	}

	if MayHaveBeenSlow(t) {
		rec.Delayed()
	}
	t.Record(rec, start)
	return nil
}

// Observe is Run outside of a run: it returns the trace.
func Observe(ctx context.Context, lease Lease, scenario func(*Env)) (*trace.Trace, error) {
	home, err := os.MkdirTemp("", "nacos-tck-client-")
	if err != nil {
		return nil, fmt.Errorf("make a folder for the client: %w", err)
	}
	defer os.RemoveAll(home)

	e := &Env{Lease: lease, start: time.Now(), record: new(refserver.Record), changed: make(chan struct{}, 1)}
	e.ctx, e.cancel = context.WithCancel(ctx)
	e.builder.Start = e.start
	e.adapterEnv.Home = home
	if lease.InMemory {
		e.adapterEnv.Network = new(memnet.Network)
		e.adapterEnv.Network.AddHost("localhost", netip.MustParseAddr("127.0.0.1"))
	}
	if line, err := behaviour.ForLine(behaviour.Line(lease.Line)); err == nil && line.Heartbeat.ComparesCluster {
		e.mark(trace.ComparesClusters, "")
	}
	if !lease.Has(adapter.Notifications) {
		e.mark(trace.PollsConfigurations, "")
	}

	e.run(scenario)
	return &e.trace, nil
}

func (e *Env) run(scenario func(*Env)) {
	e.workers.Go(e.follow)
	defer func() {
		e.finish()
		if value := recover(); value != nil && value != (ended{}) {
			panic(value)
		}
	}()
	scenario(e)
}

// MayHaveBeenSlow reports whether a busy machine can explain a failure, so that a second recording is worth its time. If calls are slow
// before any fault, and one fails although no server has refused it, it has probably met a timeout of the library.
func MayHaveBeenSlow(t *trace.Trace) bool {
	var wasSlow bool
	for _, c := range t.Calls {
		if len(t.Faults) > 0 && c.At >= t.Faults[0].At {
			break
		}

		wasSlow = wasSlow || (c.Returned() && c.Took > latePing)
		if wasSlow && c.Answer.Error != "" && !slices.ContainsFunc(t.Caused(c), (*trace.Event).IsRejected) {
			return true
		}
	}
	return t.Mark(AdapterLate) != nil || (t.Mark(SetUpFailed) != nil && t.Mark(slowSetUp) != nil)
}

// finish ends the observation, and then the adapters and servers.
func (e *Env) finish() {
	e.update(func(*trace.Trace) { e.isOver = true })
	e.cancel()
	for _, closer := range slices.Backward(e.closers) {
		closer()
	}
	e.workers.Wait()
}

// follow wakes Await when the servers have seen something.
func (e *Env) follow() {
	for seen := 0; e.ctx.Err() == nil; {
		_, _ = e.record.Wait(e.ctx, seen, anyEvent) // the loop ends with the context
		seen = e.record.Len()
		e.update(func(*trace.Trace) {})
	}
}

func anyEvent(refserver.Event) bool { return true }

// update brings the trace up to the present and lets a function change it, unless the observation is over.
func (e *Env) update(change func(*trace.Trace)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.isOver {
		return
	}
	e.catchUp()
	change(&e.trace)
	if e.record.Lost() > 0 || len(e.trace.Wire) > maxEvents || len(e.trace.Callbacks) > maxEvents {
		e.trace.Marks = append(e.trace.Marks, &trace.Mark{Entry: trace.Entry{At: e.trace.End}, Name: Flooded})
		e.isOver = true
		e.cancel()
	}
	select {
	case e.changed <- struct{}{}:
	default:
	}
}

func (e *Env) catchUp() {
	for count := e.record.Len(); e.read < count; e.read++ {
		event, _ := e.record.Wait(context.Background(), e.read, anyEvent) // it is there already
		e.builder.Add(event)
	}
	e.trace.Wire = e.builder.Wire
	e.trace.End = time.Since(e.start)
	if e.lasting != nil {
		e.lasting.Lasts = e.trace.End - e.lasting.At
	}
}

// Context ends with the scenario.
func (e *Env) Context() context.Context { return e.ctx }

// Lack notes that the library lacks a capability.
func (e *Env) Lack(c adapter.Capability) { e.Lacks = append(slices.Clip(e.Lacks), c) }

// Now returns the present as a time of the trace.
func (e *Env) Now() time.Duration { return time.Since(e.start) }

// Go runs a function that blocks beside the scenario. It must return when Context ends, and call no method that ends the scenario.
func (e *Env) Go(f func()) { e.workers.Go(f) }

// Mark names the present moment, for checks. Call it before the step that it names. The first mark or fault ends the set-up.
func (e *Env) Mark(name string, value ...string) {
	e.endSetUp()
	e.mark(name, strings.Join(value, " "))
}

// Disturb notes a fault that the clients meet as they are created. It first starts the adapter, whose start the fault cannot affect.
func (e *Env) Disturb(fault string) {
	e.Process()
	e.mark(Disturbed, fault)
}

func (e *Env) mark(name, value string) {
	e.update(func(t *trace.Trace) {
		t.Marks = append(t.Marks, &trace.Mark{Entry: trace.Entry{At: t.End}, Name: name, Value: value})
	})
}

func (e *Env) endSetUp() {
	e.Started()
	if !e.Holds(func(t *trace.Trace) bool { return t.Mark(SetUpDone) != nil }) {
		e.mark(SetUpDone, "")
	}
}

// Fault records a fault, which lasts as long as inject runs.
func (e *Env) Fault(fault trace.Fault, inject func()) {
	e.endSetUp()
	// In virtual time, nothing else would tell the events before the fault from its effects.
	e.Sleep(time.Millisecond)
	e.update(func(t *trace.Trace) {
		fault.At = t.End
		t.Faults = append(t.Faults, &fault)
		e.lasting = &fault
	})
	inject()
	e.update(func(*trace.Trace) { e.lasting = nil })
}

// Abort ends a scenario whose set-up has failed. Its checks are inconclusive.
func (e *Env) Abort(format string, args ...any) {
	e.mark(SetUpFailed, fmt.Sprintf(format, args...))
	panic(ended{})
}

// Check aborts the scenario if a step on a server has failed.
func (e *Env) Check(err error) {
	e.endIfOver()
	if err != nil {
		e.Abort("%v", err)
	}
}

func (e *Env) endIfOver() {
	if e.ctx.Err() != nil {
		panic(ended{})
	}
}

// beginWaiting lets the next scenario start, because an adapter that has made its first calls needs little processor time.
func (e *Env) beginWaiting() {
	if e.process != nil {
		e.Started()
	}
}

// Sleep lets time pass.
func (e *Env) Sleep(d time.Duration) {
	e.beginWaiting()
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-e.ctx.Done():
		panic(ended{})
	}
}

// Holds evaluates a condition on the trace so far. The condition must call no method of Env, and keep nothing that can change.
func (e *Env) Holds(condition func(*trace.Trace) bool) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !e.isOver {
		e.catchUp()
	}
	return condition(&e.trace)
}

// Await waits until a condition Holds, and reports whether it did within the limit.
func (e *Env) Await(limit time.Duration, condition func(*trace.Trace) bool) bool {
	// The pause saves processor time beside a busy client. After the limit, it makes the observation longer than that.
	const pause = 50 * time.Millisecond
	e.beginWaiting()
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	for isLast := false; !e.Holds(condition); e.Sleep(pause) {
		if isLast {
			return false
		}
		select {
		case <-e.changed:
		case <-timeout.C:
			isLast = true
		case <-e.ctx.Done():
		}
	}
	return true
}

// AwaitPass waits until all checks pass on the trace so far. They have no limit then, so they pass once the awaited thing is there.
func (e *Env) AwaitPass(limit time.Duration, checks ...func(*trace.Trace) trace.Result) bool {
	return e.Await(limit, func(t *trace.Trace) bool {
		return !slices.ContainsFunc(checks, func(check func(*trace.Trace) trace.Result) bool { return !check(t).Passed() })
	})
}

// SetUpTime is how long a step of a set-up may take. A new listener can have to wait for the end of a long poll.
const SetUpTime = 40 * time.Second

// Require is Await for a step of the set-up, which aborts the scenario if it does not happen. What is a clause such as "the server had
// no listener".
func (e *Env) Require(what string, condition func(*trace.Trace) bool) {
	if !e.Await(SetUpTime, condition) {
		e.Abort("%s after %v", what, SetUpTime)
	}
}

// Try runs calls with a feature that adapters need not have. If the adapter crashes, the checks of the scenario are unsupported.
func (e *Env) Try(feature string, calls func()) {
	e.Process()

	e.optional.Store(&feature)
	calls()
	e.optional.Store(nil)
}

// fail ends the scenario because of its adapter. Any goroutine may call it.
func (e *Env) fail(err error) {
	feature := e.optional.Load()
	race, isRace := errors.AsType[*adapter.RaceError](err)

	switch {
	case isRace: // also in an optional feature: a race does not show that the library lacks it
		e.mark(DataRace, race.Title())
		e.mark(RaceStacks, race.Stacks())
		e.end(AdapterFailed, err.Error())
	case strings.Contains(err.Error(), "(signal: killed)"), strings.Contains(err.Error(), "(exit status 137)"):
		e.mark(slowSetUp, "") // the system kills processes when it is out of memory
		e.end(SetUpFailed, err.Error())
	case feature != nil && errors.Is(err, adapter.ErrEnded):
		e.end(Unsupported, fmt.Sprintf("the adapter does not support %s: %v", *feature, err))
	case errors.Is(err, adapter.ErrEnded), errors.Is(err, adapter.ErrProtocol), errors.Is(err, adapter.ErrSilent):
		e.end(AdapterFailed, err.Error())
	default:
		e.end(SetUpFailed, err.Error())
	}
}

// end ends the scenario with a mark. Any goroutine may call it.
func (e *Env) end(mark, value string) {
	if e.ctx.Err() == nil {
		e.mark(mark, value)
	}
	e.update(func(*trace.Trace) { e.isOver = true })
	e.cancel()
}
