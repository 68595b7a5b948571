package suite

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func heartbeatScenarios() []Scenario {
	beats := needs{adapter.HTTP, adapter.CanRegister}
	return []Scenario{
		{
			ID: "heartbeat.idle", Description: "A client with ephemeral, persistent and deregistered instances is left alone.",
			Duration: 28 * time.Second, Needs: beats, Run: beatUndisturbed,
			Checks: []Check{
				{ID: "heartbeat.interval.http", Verify: beatsRegularly},
				{ID: "heartbeat.only-registered.persistent", Needs: needs{adapter.Persistent}, Verify: sendsNoBeats(storedInstance)},
				{ID: "heartbeat.only-registered.deregistered", Needs: needs{adapter.CanDeregister}, Verify: sendsNoBeats(string(adapter.OpDeregister))},
			},
		},
		{
			ID: "heartbeat.other-interval", Description: "A server asks for a heartbeat every 2 s.",
			Duration: 28 * time.Second, Needs: beats,
			Run: func(e *harness.Env) {
				startNaming(e).servers[0].SetBeatInterval(2 * time.Second)
				e.Mark("the server asks for 2 s")
				e.Sleep(25 * time.Second)
			},
			Checks: []Check{{ID: "heartbeat.follows-server.http", Verify: followsBeatInterval}},
		},
		{
			ID: "heartbeat.eviction", Description: "A server removes the instances of a client.", Duration: 15 * time.Second, Needs: beats,
			Run: func(e *harness.Env) {
				w := newWorkload(e, ownNamespace, e.Server()).start(adapter.Naming)
				// The first heartbeat is a full one, which would restore the instance in any client.
				e.Await(15*time.Second, func(t *trace.Trace) bool {
					return trace.First(beating(t), func(h *trace.Holding) bool { return h.Last == h.First }) == nil
				})
				e.Evict(w.servers...)
				awaitRecovery(e, beatRecoveryTime, restores(trace.Eviction, trace.Instance))
			},
			Checks: []Check{{ID: "heartbeat.registers-again.http", Verify: restores(trace.Eviction, trace.Instance)}},
		},
		{
			ID: "heartbeat.errors", Description: "A server answers heartbeats with errors for 12 s.",
			Duration: 20 * time.Second, Needs: beats,
			Run:    rejectBeats,
			Checks: []Check{{ID: "heartbeat.survives-errors.http", Verify: restores(trace.Refusal, trace.Instance)}},
		},
		{
			ID: "heartbeat.udp", Description: "A server pushes a short and a long list over UDP.", Duration: 6 * time.Second,
			Needs: needs{adapter.HTTP, adapter.CanSubscribe, adapter.UDP}, Run: pushDatagrams,
			Checks: []Check{
				{ID: "heartbeat.udp-acknowledged.plain", Verify: acknowledgesDatagram(false)},
				{ID: "heartbeat.udp-acknowledged.gzip", Verify: acknowledgesDatagram(true)},
			},
		},
		{
			ID: "heartbeat.lost-push", Description: "A service changes, and all pushes are lost.",
			Duration: 15 * time.Second, Needs: needs{adapter.HTTP, adapter.CanSubscribe},
			Run: func(e *harness.Env) {
				w := startNaming(e)
				w.servers[0].DropPushes(refserver.Always, nil)
				w.change(firstChange)
				e.AwaitPass(35*time.Second, hears(firstChange, serviceListener))
			},
			Checks: []Check{{ID: "heartbeat.polls.http", Verify: hears(firstChange, serviceListener)}},
		},
		{
			ID: "heartbeat.long-poll", Description: "A server holds a long poll to its end.", Duration: 32 * time.Second,
			Needs: needs{adapter.HTTP, adapter.CanListen, adapter.Notifications}, Run: holdLongPoll,
			Checks: []Check{{ID: "heartbeat.long-poll.http", Verify: waitsForLongPoll}},
		},
	}
}

const beatRecoveryTime = 20 * time.Second

func startNaming(e *harness.Env) *workload {
	return newWorkload(e, "", e.Server()).start(adapter.Naming)
}

func beatUndisturbed(e *harness.Env) {
	w := startNaming(e)
	if e.Has(adapter.Persistent) {
		w.naming.Call(storedInstance, adapter.Command{Op: adapter.OpRegister, Service: "database", Instance: persistent(3)})
	}
	// Each registration of the same instance can start another timer, and one of another port can replace the timer.
	otherPort := ephemeral(4)
	otherPort.Port++
	for _, instance := range []*adapter.Instance{otherPort, otherPort, otherPort, ephemeral(4)} {
		w.naming.Must(adapter.Command{Op: adapter.OpRegister, Service: "billing", Instance: instance})
	}
	w.naming.Must(adapter.Command{Op: adapter.OpDeregister, Service: "billing", Instance: ephemeral(4)})
	e.Mark(idle)
	e.Sleep(25 * time.Second)
}

// beating returns the ephemeral instances that the client has registered over HTTP and not deregistered, before any fault.
func beating(t *trace.Trace) []*trace.Holding {
	return trace.Filter(t.Gained(0, calm(t)), func(h *trace.Holding) bool {
		isWithdrawn := len(t.Requests(0, trace.Withdraw, h.Item)) > 0
		return h.Item.Kind == trace.Instance && h.First.Protocol == refserver.HTTP && h.First.Does(trace.Add, h.Item) && !isWithdrawn
	})
}

func beatsOf(t *trace.Trace, item trace.Item, from time.Duration) []*trace.Event {
	return trace.Filter(t.Requests(from, trace.Beat, item), func(e *trace.Event) bool { return e.At <= calm(t) })
}

func beatsRegularly(t *trace.Trace) trace.Result {
	var results []trace.Result
	for _, h := range beating(t) {
		results = append(results, beatsFor(t, h))
	}
	return worst(results...)
}

func beatsFor(t *trace.Trace, h *trace.Holding) trace.Result {
	const (
		shortestMean = 3 * time.Second
		// firstLimit is longer, because a client learns the interval from the first answer. Servers wait for 15 s.
		firstLimit = 13 * time.Second
	)
	sent := beatsOf(t, h.Item, h.First.At)
	beats := withoutOtherClusters(t, h.Item, sent)
	if len(beats) == 0 && len(sent) > 0 {
		const format = "the heartbeats for %s name the cluster %q in place of %q, so this release line does not renew the instance"
		return trace.Fail(trace.Wrong, format, h.Item, sent[0].Actions[0].Cluster, h.Instance.Cluster).With(h.First, sent[0])
	}

	deadline := trace.Deadline{From: h.First.At, Since: "its registration", Observed: calm(t), Limit: firstLimit}
	if len(beats) == 0 {
		return deadline.Missed(fmt.Sprintf("%s had no heartbeat", h.Item)).With(h.First)
	}
	first := beats[0]
	if result := deadline.Met(first.At, fmt.Sprintf("%s had its first heartbeat", h.Item)); result.Failed() {
		return result.With(h.First, first)
	}
	isRejected := func(e *trace.Event) bool { return e.Answered && !e.IsServed() }
	if rejected := trace.First(beats, isRejected); rejected != nil {
		return trace.Fail(trace.Wrong, "the server did not accept a heartbeat for %s", h.Item).With(h.First, rejected)
	}
	if observed := calm(t) - first.At; len(beats) > int(observed/shortestMean)+3 {
		return trace.Fail(trace.TooOften, "%d heartbeats for %s in %s", len(beats), h.Item, reports.Duration(observed)).
			With(first, beats[1])
	}
	return regular(t, beats, first.At, calm(t), fmt.Sprintf("heartbeats for %s", h.Item))
}

// withoutOtherClusters removes the heartbeats that the servers apply to another instance, because no registration has their cluster.
func withoutOtherClusters(t *trace.Trace, item trace.Item, beats []*trace.Event) []*trace.Event {
	if t.Mark(trace.ComparesClusters) == nil {
		return beats
	}

	isRegistered := map[string]bool{}
	for _, e := range t.Requests(0, trace.Add, item) {
		isRegistered[e.Actions[0].Cluster] = true
	}
	return trace.Filter(beats, func(e *trace.Event) bool { return isRegistered[e.Actions[0].Cluster] })
}

// sendsNoBeats returns a check that the instance of a call gets no heartbeats after it.
func sendsNoBeats(name string) Verify {
	return func(t *trace.Trace) trace.Result {
		const underWay = 2 * time.Second
		call := t.Call(name)
		if call == nil || !call.Succeeded() {
			return worst()
		}
		item := itemOfCommand(call.Command, "")
		if beats := beatsOf(t, item, call.At+call.Took+underWay); len(beats) > 0 {
			return trace.Fail(trace.Unexpected, "%d heartbeats for %s", len(beats), item).With(call, beats[0])
		}
		if trace.First(beating(t), func(h *trace.Holding) bool { return len(beatsOf(t, h.Item, call.At)) > 0 }) == nil {
			return trace.NotApplicable("the client sends no heartbeats at all")
		}
		return trace.Pass("no heartbeat in %s", reports.Duration(calm(t)-call.At))
	}
}

func followsBeatInterval(t *trace.Trace) trace.Result {
	var results []trace.Result
	for _, h := range beating(t) {
		told := trace.Filter(beatsOf(t, h.Item, 0), func(e *trace.Event) bool { return e.Injected })
		if len(told) < 2 {
			results = append(results, trace.NotApplicable("the client does not keep sending heartbeats"))
			continue
		}
		// A client may have planned its next heartbeat before it reads the answer.
		results = append(results, regular(t, told[2:], told[1].At, calm(t), fmt.Sprintf("heartbeats for %s", h.Item)))
	}
	return worst(results...)
}

func rejectBeats(e *harness.Env) {
	server := startNaming(e).servers[0]
	e.Fault(trace.Fault{Kind: trace.Refusal}, func() {
		server.FailNext(refserver.Always, isRegistration, refserver.Failure{})
		e.Sleep(12 * time.Second)
		server.ClearFaults()
	})
	e.AwaitPass(beatRecoveryTime, restores(trace.Refusal, trace.Instance))
}

func pushDatagrams(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	subscribe := adapter.Command{Op: adapter.OpSubscribe, Service: "prices", Listener: "prices"}
	w.create(adapter.Naming).Must(subscribe)
	w.require(w.itemOf(subscribe))
	e.Sleep(settlingTime)

	// Servers compress a list that is longer than 1 KiB.
	for _, length := range []int{1, 6} {
		e.Mark(firstChange)
		for i := range length {
			e.Check(w.servers[0].Register(subscribe.Service, ephemeral(100+i).IP, 8080))
		}
		e.AwaitPass(2*answerTime, acknowledgesDatagram(length > 1))
	}
}

func acknowledgesDatagram(isCompressed bool) Verify {
	return func(t *trace.Trace) trace.Result {
		pushes := trace.Filter(t.Between(0, calm(t)), func(e *trace.Event) bool {
			return e.IsPush() && e.Protocol == refserver.UDP && e.Compressed == isCompressed
		})
		if len(pushes) == 0 {
			return trace.NotExercised("the server has sent no such push")
		}
		// A datagram can be lost, so one acknowledgement is enough.
		if answered := trace.First(pushes, func(e *trace.Event) bool { return e.Answered }); answered != nil {
			return acknowledged(t, answered, calm(t))
		}
		return acknowledged(t, pushes[0], calm(t))
	}
}

func holdLongPoll(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	listen := adapter.Command{Op: adapter.OpListen, DataID: watchedConfig, Listener: configListener}
	w.create(adapter.Config).Must(listen)
	w.require(w.itemOf(listen))
	e.Mark(idle)
	awaitVerdict(e, 65*time.Second, waitsForLongPoll)
}

func waitsForLongPoll(t *trace.Trace) trace.Result {
	// A poll that ends sooner had a change to report, or was replaced by one for more configurations.
	const heldAtLeast = 2 * time.Second
	millisOf := func(e *trace.Event) int {
		asked, _ := strconv.Atoi(e.Header("Long-Pulling-Timeout")) // the server rejects what is no number
		return asked
	}

	polls := trace.Filter(t.Wire, func(e *trace.Event) bool { return millisOf(e) > 0 })
	for _, poll := range polls {
		asked := millisOf(poll)
		switch {
		case poll.Took < heldAtLeast || poll.At+poll.Took >= calm(t):
		case poll.Abandoned && poll.Took < time.Duration(asked)*time.Millisecond-time.Second/2:
			return trace.Fail(trace.Unexpected, "the client asked for %d ms, and gave up after %s", asked, reports.Duration(poll.Took)).
				With(poll)
		case poll.Answered && strings.TrimSpace(poll.Body) == "":
			return trace.Pass("the client waited for %s", reports.Duration(poll.Took))
		}
	}
	if len(polls) == 0 && t.Mark(idle) != nil {
		return trace.NotApplicable("the client does not ask the server to hold its polls")
	}
	return trace.NotExercised("no long poll has reached its end")
}
