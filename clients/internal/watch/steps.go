package watch

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// step is one thing that happens to the application.
type step struct {
	name string
	// title says what happens, in words for the owner of the application.
	title string
	// isFault is true if the application has to recover.
	isFault bool
	// hits are the kinds of items that the fault takes, if not all.
	hits []trace.ItemKind
	// takes is the time in which a correct client is through the step. The step does not begin with less time left.
	takes time.Duration
	// obstacle says why the step would not affect the application, "" if it would.
	obstacle func(*run, *trace.Trace) string
	inject   func(*run, *step)
	// checks are the ids of checks of the suite.
	checks []string
	// instanceCheck is the one of them that fails if an instance is not listed as before the fault.
	instanceCheck string
}

const (
	cutTime    = 2 * time.Second
	outageTime = 15 * time.Second
	errorTime  = 2 * time.Second
	// beatErrorTime includes a heartbeat of each instance.
	beatErrorTime = 7 * time.Second
)

const noBeats = "registers no ephemeral instance over HTTP"

// startStep has the start of the application and the quiet time after it.
var startStep = &step{
	name: "start", title: "The application starts and is left alone",
	checks: []string{
		"connection.handshake.grpc", "connection.health-check.grpc", beatIntervalID, "discovery.default-namespace.requests",
		"auth.identity-sent.wire", "auth.password-only-in-login.wire",
	},
}

// laterSteps are in the order of how often operators see them, because an application that does not recover uses up the time.
var laterSteps = []*step{
	{
		name: "long-poll", title: "A server holds a long poll to its end", takes: 20 * time.Second,
		obstacle: withoutHolding("polls no configuration", refserver.HTTP, trace.Listener), inject: holdLongPoll,
		checks: []string{"heartbeat.long-poll.http"},
	},
	{
		name: "changes", title: "A configuration and a service change", takes: 5 * time.Second,
		obstacle: withoutClient, inject: pushChanges,
		checks: []string{
			"connection.detection-answered.grpc", "connection.pushes-acknowledged.naming", "connection.pushes-acknowledged.config",
			"heartbeat.udp-acknowledged.plain", "heartbeat.udp-acknowledged.gzip", "config.reads-after-notification.wire", "config.checksum.wire",
		},
	},
	{
		name: "cut", title: "The network fails for " + reports.Duration(cutTime), isFault: true, takes: 10 * time.Second,
		obstacle: withoutClient, inject: unreachable(trace.Cut, cutTime),
		checks: []string{
			"connection.reconnects.cut", "redo.instances.cut", "redo.prompt.cut", "redo.subscriptions.cut", "redo.listeners.cut",
			"redo.fuzzy-watches.cut",
		},
		instanceCheck: "redo.instances.cut",
	},
	{
		name: "outage", title: "All servers are down for " + reports.Duration(outageTime), isFault: true, takes: 25 * time.Second,
		obstacle: withoutClient, inject: unreachable(trace.Outage, outageTime),
		checks: []string{
			"connection.pauses-between-attempts.outage", "connection.never-gives-up.outage",
			"redo.instances.outage", "redo.subscriptions.outage", "redo.listeners.outage",
		},
		instanceCheck: "redo.instances.outage",
	},
	{
		name: "eviction", title: "The servers lose all instances, as in a restart", isFault: true, takes: 8 * time.Second,
		obstacle: withoutHolding(noBeats, refserver.HTTP, trace.Instance),
		inject:   onAllServers((*harness.Env).Evict),
		hits:     []trace.ItemKind{trace.Instance}, checks: []string{"heartbeat.registers-again.http"},
		instanceCheck: "heartbeat.registers-again.http",
	},
	{
		name: "failover", title: "Its server stops, and the others keep running", isFault: true, takes: 10 * time.Second,
		obstacle: withoutSecondServer, inject: stopItsServers,
		checks: []string{
			"connection.fails-over.naming", "connection.fails-over.config",
			"redo.instances.failover", "redo.subscriptions.failover", "redo.listeners.failover",
		},
		instanceCheck: "redo.instances.failover",
	},
	{
		name: "beat-errors", title: "The servers answer its heartbeats with errors for " + reports.Duration(beatErrorTime), isFault: true,
		takes: 15 * time.Second, obstacle: withoutHolding(noBeats, refserver.HTTP, trace.Instance), inject: rejectBeats,
		hits: []trace.ItemKind{trace.Instance}, checks: []string{"heartbeat.survives-errors.http"},
		instanceCheck: "heartbeat.survives-errors.http",
	},
	{
		name: "stream-end", title: "A proxy or the server ends its streams", isFault: true, takes: 5 * time.Second,
		obstacle: withoutGRPC, inject: onAllServers((*harness.Env).EndStreams),
		checks:        []string{"connection.reconnects.stream-end", "redo.after-any-reconnection.stream-end"},
		instanceCheck: "redo.after-any-reconnection.stream-end",
	},
	{
		name: "silence", title: "A firewall silently drops its connections", isFault: true, takes: 20 * time.Second,
		obstacle: withoutGRPC, inject: onAllServers((*harness.Env).Silence),
		checks:        []string{"connection.leaves-silent.grpc", "redo.after-any-reconnection.silence"},
		instanceCheck: "redo.after-any-reconnection.silence",
	},
	{
		name: "reset", title: "The server asks it to reconnect, to balance the load", isFault: true, takes: 5 * time.Second,
		obstacle: withoutGRPC, inject: onAllServers((*harness.Env).Reset),
		checks:        []string{"connection.reset.without-address", "redo.after-any-reconnection.reset"},
		instanceCheck: "redo.after-any-reconnection.reset",
	},
	{
		name: "forgotten", title: "The server forgets its connections, as after a long pause", isFault: true, takes: 10 * time.Second,
		obstacle: withoutGRPC, inject: onAllServers((*harness.Env).Forget),
		checks:        []string{"connection.leaves-forgotten.grpc", "redo.after-any-reconnection.forgotten"},
		instanceCheck: "redo.after-any-reconnection.forgotten",
	},
	{
		name: "errors", title: "The servers restart, and answer with errors for " + reports.Duration(errorTime), isFault: true,
		takes: 10 * time.Second, obstacle: withoutGRPC, inject: rejectRedo,
		checks:        []string{"redo.repeated.typed-error"},
		instanceCheck: "redo.repeated.typed-error",
	},
}

func allSteps() []*step { return append([]*step{startStep}, laterSteps...) }

func withoutClient(_ *run, t *trace.Trace) string {
	if len(holdings(t)) > 0 {
		return ""
	}
	return "the application keeps nothing on the servers"
}

func withoutGRPC(_ *run, t *trace.Trace) string {
	if slices.ContainsFunc(holdings(t), func(h *trace.Holding) bool { return h.Last.Protocol == refserver.GRPC }) {
		return ""
	}
	return "the application keeps nothing over gRPC"
}

// withoutHolding returns the obstacle of a step that needs an item of one kind and protocol. Lacks follows "the application".
func withoutHolding(lacks, protocol string, kind trace.ItemKind) func(*run, *trace.Trace) string {
	return func(_ *run, t *trace.Trace) string {
		if slices.ContainsFunc(holdings(t, kind), func(h *trace.Holding) bool { return h.Last.Protocol == protocol }) {
			return ""
		}
		return "the application " + lacks
	}
}

const oneServer = "the application seems to know only one server; " + listPlaceholder + " gives it all"

// withoutSecondServer protects an application that has one address, such as that of a load balancer. One with a list has tried
// another server during the outage at the latest.
func withoutSecondServer(r *run, t *trace.Trace) string {
	if obstacle := withoutClient(r, t); obstacle != "" {
		return obstacle
	}
	if r.GetsList || slices.ContainsFunc(t.Wire, func(e *trace.Event) bool { return e.Server != r.servers[0].Addr() }) {
		return ""
	}
	return oneServer
}

func onAllServers(inject func(*harness.Env, ...*refserver.Server)) func(*run, *step) {
	return func(r *run, _ *step) { inject(r.Env, r.servers...) }
}

func holdLongPoll(r *run, _ *step) {
	// SDKs ask for 30 s, and the first poll has begun before this step.
	r.await(r.Now()+30*time.Second, func(t *trace.Trace) bool {
		return slices.ContainsFunc(t.Wire, func(e *trace.Event) bool { return e.Header("Long-Pulling-Timeout") != "" && e.Took > 2*time.Second })
	})
}

// pushChanges returns when the servers have sent all that they owe the application, so that the checks wait for its answers.
func pushChanges(r *run, _ *step) {
	// Nothing tells whether a push over UDP will come. The other pushes and the read do, so only a slow machine uses their time.
	const datagramTime, pushTime = 4 * time.Second, 20 * time.Second

	begin := r.Now()
	var detections int
	harness.EachConnection(r.servers, func(server *refserver.Server, id string) {
		detections++
		r.Go(func() {
			ctx, cancel := context.WithTimeout(r.Context(), pushTime)
			defer cancel()
			detection := refserver.Message{Operation: "ClientDetectionRequest", Body: `{"headers":{},"module":"internal"}`}
			_, _ = server.Push(ctx, id, detection) // the trace has the answer
		})
	})

	changed, change := r.prepareChange()
	change()
	subscription := r.changeService()

	r.await(begin+pushTime, func(t *trace.Trace) bool {
		pushes := func(kinds ...string) int {
			return len(trace.Filter(t.Between(begin, t.End), func(e *trace.Event) bool { return e.IsPush(kinds...) }))
		}

		isRead := len(changed) == 0 || len(t.Requests(begin, trace.Read, changed[0])) > 0
		isPushed := subscription == nil || pushes("NotifySubscriberRequest", "dom") > 0 ||
			(subscription.Last.Protocol == refserver.HTTP && t.End > begin+datagramTime)
		return isRead && isPushed && pushes("ClientDetectionRequest") >= detections
	})
}

// unreachable returns a fault during which a configuration changes.
func unreachable(kind trace.FaultKind, length time.Duration) func(*run, *step) {
	return func(r *run, _ *step) {
		changed, change := r.prepareChange()
		r.Unreachable(trace.Fault{Kind: kind, Changed: changed}, func() {
			change()
			r.Sleep(length)
		}, r.servers...)
	}
}

func rejectBeats(r *run, _ *step) {
	isBeat := func(request refserver.Request) bool {
		return strings.HasSuffix(request.Operation, "/instance/beat") || strings.HasSuffix(request.Operation, "/ns/instance")
	}
	r.Fault(trace.Fault{Kind: trace.Refusal}, func() {
		for _, server := range r.servers {
			server.FailNext(refserver.Always, isBeat, refserver.Failure{})
		}
		r.Sleep(beatErrorTime)
		r.clearFaults()
	})
}

// rejectRedo cuts the connections, and answers with errors until some time after the first attempt to restore an item.
func rejectRedo(r *run, _ *step) {
	isForData := func(request refserver.Request) bool {
		return request.Protocol == refserver.GRPC && request.Operation != "ServerCheckRequest" && request.Operation != "HealthCheckRequest"
	}
	// Listeners come back at once, and instances seconds later. A lost instance does more harm, so the errors wait for one.
	var awaited trace.ItemKind
	r.read(func(t *trace.Trace) {
		if len(holdings(t, trace.Instance)) > 0 {
			awaited = trace.Instance
		}
	})
	isRejected := func(e *trace.Event) bool {
		return e.Injected && len(e.Actions) > 0 && (awaited == "" || e.Actions[0].Item.Kind == awaited)
	}
	begin := r.Now()
	r.Fault(trace.Fault{Kind: trace.Refusal}, func() {
		for _, server := range r.servers {
			server.FailNext(refserver.Always, isForData, refserver.Failure{Typed: true})
		}
		harness.EachConnection(r.servers, func(server *refserver.Server, id string) { server.CloseConnection(id) })
		if r.await(begin+15*time.Second, func(t *trace.Trace) bool { return slices.ContainsFunc(t.Between(begin, t.End), isRejected) }) {
			r.Sleep(errorTime)
		}
		r.clearFaults()
	})
}

// stopItsServers stops the server of the naming client, and then that of the configuration client if it is another one.
func stopItsServers(r *run, s *step) {
	hit := map[trace.ItemKind]bool{}
	for _, kind := range []trace.ItemKind{trace.Instance, trace.Subscription, trace.Listener} {
		var held []*trace.Holding
		r.read(func(t *trace.Trace) { held = holdings(t) })
		chosen := trace.First(held, func(h *trace.Holding) bool { return h.Item.Kind == kind })
		if chosen == nil || hit[kind] {
			continue
		}
		for _, h := range held {
			hit[h.Item.Kind] = hit[h.Item.Kind] || h.Last.Server == chosen.Last.Server
		}
		if !stopServer(r, s, slices.Index(harness.Addresses(r.servers...), chosen.Last.Server)) {
			return
		}
	}
}

// stopServer stops a server until the checks are decided, and reports whether none has failed. Its ports are really closed, because
// the Java client 1.x moves on after a refused connection, but not after a reset one.
func stopServer(r *run, s *step, node int) bool {
	_, publication, canChange := r.changeableConfig()
	r.Fault(trace.Fault{Kind: trace.Stop, Server: r.servers[node].Addr()}, func() { r.Check(r.cluster.Kill(node)) })
	if canChange {
		// A change ends the long polls at the other servers, so that the next poll shows soon where the client is. It can fail while
		// they elect a leader, which only makes the step longer.
		_ = r.servers[(node+1)%clusterSize].PutConfig(publication)
	}
	isWell := r.awaitVerdicts(s)
	if !isWell {
		r.note(overMark, "") // coming back to this server is no failover
		r.Sleep(time.Millisecond)
	}
	r.Check(r.cluster.Start(r.Context(), node))
	r.awaitConvergence()
	return isWell
}
