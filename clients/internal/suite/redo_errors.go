package suite

import (
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// isForData tells the requests of a redo from those that keep a connection.
func isForData(r refserver.Request) bool {
	return r.Operation != "ServerCheckRequest" && r.Operation != "HealthCheckRequest"
}

// rejections returns the requests for an item that got an injected error.
func rejections(t *trace.Trace, item trace.Item) []*trace.Event {
	return trace.Filter(t.Wire, func(e *trace.Event) bool { return e.Injected && e.IsAbout(item) })
}

// isRegistration also matches heartbeats, with which a client over HTTP can register.
func isRegistration(r refserver.Request) bool {
	endsWith := func(suffix string) bool { return strings.HasSuffix(r.Operation, suffix) }
	return endsWith("InstanceRequest") || endsWith("/instance") || endsWith("/beat")
}

// rejectRedo restarts the server, and answers some requests with errors. That ends some time after the first error for an instance or,
// in a library without registrations, for a subscription or a listener.
func (w *workload) rejectRedo(match func(refserver.Request) bool, failure refserver.Failure, length time.Duration) {
	server := w.servers[0]
	awaited := trace.Listener
	switch {
	case w.Has(adapter.CanRegister):
		awaited = trace.Instance
	case w.Has(adapter.CanSubscribe):
		awaited = trace.Subscription
	}
	isRejected := func(e *trace.Event) bool {
		return e.Injected && len(e.Actions) > 0 && e.Actions[0].Item.Kind == awaited
	}
	w.Fault(trace.Fault{Kind: trace.Refusal}, func() {
		server.FailNext(refserver.Always, match, failure)
		w.restart()
		if w.Await(45*time.Second, func(t *trace.Trace) bool { return trace.First(t.Wire, isRejected) != nil }) {
			w.Sleep(length)
		}
		server.ClearFaults()
	})
}

func rejectFirstRedo(failure refserver.Failure) func(*harness.Env) {
	return func(e *harness.Env) {
		startWorkload(e).rejectRedo(isForData, failure, 2*time.Second)
		awaitVerdict(e, recoveryTime, afterEach(trace.Refusal, repeatsRejected))
	}
}

// repeatsRejected looks only at items whose redo has met an error.
func repeatsRejected(t *trace.Trace, f *trace.Fault) []trace.Result {
	rejected := trace.Filter(t.Lost(f), func(h *trace.Holding) bool { return len(rejections(t, h.Item)) > 0 })
	if len(rejected) == 0 {
		return []trace.Result{trace.NotApplicable("the client has not tried to restore anything")}
	}
	return restoration(t, f, rejected)
}

const rejectionTime = 15 * time.Second

// rejectForGood has a single instance, because a loop over several would make fewer requests for each.
func rejectForGood(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	register := registration(ownService, 1)
	w.create(adapter.Naming).Must(register)
	w.require(w.itemOf(register))
	e.Sleep(settlingTime)
	w.rejectRedo(isRegistration, refserver.Failure{}, rejectionTime)
}

func pausesBetweenRejections(t *trace.Trace) trace.Result {
	const most = 35
	return afterEach(trace.Refusal, func(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
		for _, h := range t.Lost(f, trace.Instance) {
			all := rejections(t, h.Item)
			if len(all) == 0 {
				results = append(results, trace.NotApplicable("the client has not tried to restore its instances"))
				continue
			}
			counted := trace.Filter(all, func(e *trace.Event) bool { return e.At < all[0].At+rejectionTime })
			found := fmt.Sprintf("%d requests for %s in %s", len(counted), h.Item, reports.Duration(rejectionTime))
			if len(counted) > most {
				results = append(results, trace.Fail(trace.TooOften, "at least %s", found).With(f, counted[0], counted[1], trace.Last(counted)))
			} else {
				results = append(results, trace.Pass("%s", found))
			}
		}
		return results
	})(t)
}
