package suite

import (
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Steps of the scenarios in this file.
const (
	closing        = "close"
	clientsClosed  = "clients closed"
	filesBefore    = "snapshots before the close"
	filesAfter     = "snapshots after the close"
	cpuWhileIdle   = "processor time while idle"
	cpuAfterClose  = "processor time after the close"
	closeRepeating = 4
)

const (
	// finishingTime is how long after its close a client may still finish what it has begun.
	finishingTime = 3 * time.Second
	// silenceTime is how long a scenario then watches it. That is longer than the intervals of heartbeats, polls and reconnections.
	silenceTime = 12 * time.Second
	// refreshInterval is the longest pause of the official clients between two reads of an address server.
	refreshInterval = 30 * time.Second
)

func closingScenarios() []Scenario {
	measurable := needs{adapter.ProcessorTime, closesAny}
	return []Scenario{
		{
			ID: "lifecycle.close", Description: "Clients are idle, and are then closed four times.", Duration: 24 * time.Second, Run: closeRepeatedly,
			Checks: slices.Concat(perKind("lifecycle.close-succeeds", closesWithoutError, toClose), []Check{
				{ID: "lifecycle.silent-after-close.connected", Needs: needs{closesAny}, Verify: isSilentAfterClose},
				{ID: "lifecycle.files-kept.snapshot", Needs: needs{adapter.CanCloseConfig, adapter.Snapshot}, Verify: keepsSnapshots},
				{ID: "lifecycle.processor-time.idle", Needs: needs{adapter.ProcessorTime, makesFirstCalls}, Verify: usesLittleProcessorTime(cpuWhileIdle)},
				{ID: "lifecycle.processor-time.closed", Needs: measurable, Verify: usesLittleProcessorTime(cpuAfterClose)},
			}),
		},
		{
			ID: "lifecycle.close-in-outage", Description: "Clients are closed while their server cannot be reached. Then it is back.",
			Duration: 20 * time.Second, Run: closeInOutage,
			Checks: []Check{
				{ID: "lifecycle.silent-after-close.outage", Needs: needs{closesAny}, Verify: isSilentAfterClose},
				{ID: "lifecycle.processor-time.closed-in-outage", Needs: measurable, Verify: usesLittleProcessorTime(cpuAfterClose)},
			},
		},
		{
			ID: "lifecycle.close-with-address-server", Description: "Clients that have their server from an address server are closed.",
			Duration: 2*refreshInterval + 5*time.Second, Needs: needs{adapter.AddressServer}, Run: closeWithAddressServer,
			Checks: []Check{{ID: "lifecycle.silent-after-close.address-server", Needs: needs{closesAny}, Verify: leavesAddressServer}},
		},
	}
}

// closeClients closes each client once more, unless an earlier close of it still hangs.
func (w *workload) closeClients() {
	for i, client := range []*harness.Client{w.naming, w.config} {
		step := ofKind(bothKinds[i], closing)
		hangs := func(t *trace.Trace) bool {
			return slices.ContainsFunc(callsOf(t, step), func(c *trace.Call) bool { return !c.Returned() })
		}
		if client != nil && !w.Holds(hangs) {
			client.Call(step, adapter.Command{Op: adapter.OpClose})
		}
	}
}

// startClosable leaves out a kind of client that cannot be closed, whose traffic would count against the other kind.
func startClosable(e *harness.Env) *workload {
	if !e.Has(closesAny) {
		return startWorkload(e)
	}
	return newWorkload(e, "", e.Server()).start(kindsFor(e, toClose)...)
}

func closeRepeatedly(e *harness.Env) {
	w := startClosable(e)
	measureProcessorTime(e, cpuWhileIdle)
	if !e.Has(closesAny) {
		return
	}

	snapshot := w.content()
	e.Mark(filesBefore, filesWith(e.CacheDir(), snapshot)...)
	w.closeClients()
	e.Mark(clientsClosed)
	e.Sleep(finishingTime)

	end := e.Now() + silenceTime
	w.change(firstChange) // it would wake a listener that is left
	measureProcessorTime(e, cpuAfterClose)
	e.Sleep(end - e.Now())
	for range closeRepeating - 1 {
		w.closeClients()
	}
	// A long poll from before the close can have brought the new content.
	e.Mark(filesAfter, slices.Concat(filesWith(e.CacheDir(), snapshot), filesWith(e.CacheDir(), w.content()))...)
}

func closeInOutage(e *harness.Env) {
	w := startClosable(e)
	e.Unreachable(trace.Fault{Kind: trace.Cut}, func() {
		e.Sleep(2 * time.Second)
		w.closeClients()
		e.Mark(clientsClosed)
		e.Sleep(finishingTime)
	}, w.servers...)

	end := e.Now() + silenceTime
	measureProcessorTime(e, cpuAfterClose)
	e.Sleep(end - e.Now())
}

func closeWithAddressServer(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	w.settings = adapter.Command{AddressServer: e.AddressServer(w.servers...).Addr()}
	for _, kind := range kindsFor(e, toClose) {
		client := w.create(kind)
		if commands := w.commands(kind); len(commands) > 0 {
			client.Must(commands[0]) // some clients read the list only for their first call
		}
	}
	w.closeClients()
	e.Mark(clientsClosed)
	e.Await(2*refreshInterval+finishingTime, func(t *trace.Trace) bool { return leavesAddressServer(t).Failed() })
}

// leavesAddressServer permits one more round of reads, because a task may notice the close only after its pause.
func leavesAddressServer(t *trace.Trace) trace.Result {
	closed := t.Mark(clientsClosed)
	if closed == nil {
		return notReached(clientsClosed)
	}
	reads := trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsRequest() && strings.HasSuffix(e.Operation, "/serverlist") })
	if len(reads) == 0 {
		return trace.NotExercised("the client never read the address server")
	}
	if last := trace.Last(reads); last.At > closed.At+refreshInterval+finishingTime {
		return trace.Fail(trace.Unexpected, "the client still read the address server %s after the close", reports.Duration(last.At-closed.At)).
			With(closed, last)
	}
	return trace.Pass("the client stopped reading the address server")
}

func closesWithoutError(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		calls := callsOf(t, ofKind(kind, closing))
		for i, call := range calls {
			if !call.Succeeded() {
				result := callFailed(call)
				result.Reason = fmt.Sprintf("close %d of %d %s", i+1, closeRepeating, call.Problem())
				return result
			}
		}
		if len(calls) < closeRepeating {
			return notReached(closing)
		}
		return trace.Pass("the client was closed %d times without an error", len(calls))
	}
}

func isSilentAfterClose(t *trace.Trace) trace.Result {
	closed := t.Mark(clientsClosed)
	if closed == nil {
		return notReached(clientsClosed)
	}
	from := closed.At + finishingTime
	since := func(at time.Duration) string { return reports.Duration(at-closed.At) + " after the close" }
	for _, e := range t.Between(from, t.End) {
		switch {
		case finishesLongPoll(t, e, closed.At):
		case e.IsRequest():
			return trace.Fail(trace.Unexpected, "the client sent %s %s", e.Operation, since(e.At)).With(closed, e)
		case e.Kind == refserver.EventRefused, e.IsSetUp():
			return trace.Fail(trace.Unexpected, "the client tried to connect %s", since(e.At)).With(closed, e)
		}
	}
	if callback := trace.First(t.Callbacks, func(c *trace.Callback) bool { return c.At >= from }); callback != nil {
		return trace.Fail(trace.Unexpected, "the client called a listener %s", since(callback.At)).With(closed, callback)
	}
	if open := trace.First(t.Connections(), func(c *trace.Connection) bool { return c.Closed == nil }); open != nil {
		return trace.Fail(trace.Unexpected, "a gRPC connection was still open %s", since(t.End)).With(closed, open.SetUp)
	}
	if len(t.Wire) == 0 {
		return trace.NotApplicable("the client had sent nothing before the close either")
	}
	return trace.Pass("the client was silent and had no gRPC connection until %s", since(t.End))
}

// finishesLongPoll reports whether a request is the read that follows the answer to a long poll from before the close. The Java
// client cannot interrupt that poll.
func finishesLongPoll(t *trace.Trace, read *trace.Event, closed time.Duration) bool {
	if len(read.Actions) == 0 || read.Actions[0].Verb != trace.Read || read.Actions[0].Item.Kind != trace.Listener {
		return false
	}
	return slices.ContainsFunc(t.Wire, func(poll *trace.Event) bool {
		answered := poll.At + poll.Took
		isAnsweredLate := poll.At < closed && poll.Answered && answered > closed
		return poll.Protocol == refserver.HTTP && isAnsweredLate && poll.Does(trace.Add, read.Actions[0].Item) &&
			answered <= read.At && read.At < answered+finishingTime
	})
}

// filesWith returns the files below a folder that contain a text, without logs. Spaces in their names are escaped.
func filesWith(folder, text string) (paths []string) {
	files := os.DirFS(folder)
	_ = fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || strings.Contains(path, ".log") {
			return nil //nolint:nilerr // a file that cannot be read is not kept
		}
		if content, _ := fs.ReadFile(files, path); strings.Contains(string(content), text) {
			paths = append(paths, strings.ReplaceAll(path, " ", "%20"))
		}
		return nil
	})
	return paths
}

func keepsSnapshots(t *trace.Trace) trace.Result {
	before := t.Mark(filesBefore)
	after := t.Mark(filesAfter)
	switch {
	case before == nil || after == nil:
		return notReached(filesAfter)
	case before.Value == "":
		return trace.NotApplicable("the cache folder had no file with the content of a configuration")
	case !isSilentAfterClose(t).Passed():
		return trace.NotApplicable("the client went on after its close, and may have replaced its snapshots")
	}
	for file := range strings.FieldsSeq(before.Value) {
		if !slices.Contains(strings.Fields(after.Value), file) {
			return trace.Fail(trace.Unexpected, "after the close, the snapshot %s was gone", file).With(before, after)
		}
	}
	return trace.Pass("the snapshots were still there after the close")
}

// measureProcessorTime measures up to three intervals. A runtime compiles and collects garbage for a while, so the best one counts.
func measureProcessorTime(e *harness.Env, step string) {
	const intervals, length = 3, 4 * time.Second
	if !e.Has(adapter.ProcessorTime) {
		return
	}
	isLow := func(t *trace.Trace) bool { return usesLittleProcessorTime(step)(t).Passed() }
	e.Started()
	e.Process().Call(step, adapter.Command{Op: adapter.OpCPUTime})
	for i := 0; i < intervals && !e.Holds(isLow); i++ {
		e.Sleep(length)
		e.Process().Call(step, adapter.Command{Op: adapter.OpCPUTime})
	}
}

func usesLittleProcessorTime(step string) Verify {
	const allowed = 0.15 // of one core
	return func(t *trace.Trace) trace.Result {
		calls := callsOf(t, step)
		if t.Mark(harness.Flooded) != nil {
			return busyLoop(t)
		}
		if len(calls) < 2 || slices.ContainsFunc(calls, func(c *trace.Call) bool { return !c.Succeeded() }) {
			return trace.NotExercised("the adapter did not report its processor time")
		}
		var shares []float64
		for i, call := range calls[1:] {
			used := call.Answer.Millis - calls[i].Answer.Millis
			shares = append(shares, used/float64((call.At+call.Took-calls[i].At).Milliseconds()))
		}
		if least := slices.Min(shares); least > allowed {
			return trace.Fail(trace.TooOften, "the process used at least %.0f%% of a core all the time", 100*least).With(calls[0], trace.Last(calls))
		}
		return trace.Pass("the process used %.1f%% of a core", 100*slices.Min(shares))
	}
}
