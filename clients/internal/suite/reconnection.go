package suite

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func reconnectionScenarios() []Scenario {
	canMove := needs{adapter.GRPC, holdsAny, adapter.SeveralServers}
	return []Scenario{
		{
			ID: "connection.stream-end", Description: "A server ends the streams, and leaves the TCP connections open.",
			Duration: 10 * time.Second, Needs: holdsOverGRPC, Run: disturb((*harness.Env).EndStreams, trace.StreamEnd, recoveryTime),
			Checks: []Check{
				{ID: "connection.reconnects.stream-end", Verify: reconnects(trace.StreamEnd)},
				{ID: "connection.one-replacement.stream-end", Verify: replacesOnce(trace.StreamEnd)},
				{ID: "redo.after-any-reconnection.stream-end", Verify: restoresIfReconnected(trace.StreamEnd)},
			},
		},
		{
			ID: "connection.silence", Description: "All data of the connections is dropped.", Duration: 35 * time.Second, Needs: holdsOverGRPC,
			Run: func(e *harness.Env) {
				e.Silence(startWorkload(e).servers...)
				e.AwaitPass(recoveryTime, reconnects(trace.Silence))
				awaitRedo(e, trace.Silence)
			},
			Checks: []Check{
				{ID: "connection.leaves-silent.grpc", Verify: reconnects(trace.Silence)},
				{ID: "redo.after-any-reconnection.silence", Verify: restoresOnNewConnection(trace.Silence)},
			},
		},
		{
			ID: "connection.forgotten", Description: "A server forgets the connections, and answers their requests with error 301.",
			Duration: 20 * time.Second, Needs: holdsOverGRPC, Run: disturb((*harness.Env).Forget, trace.Forgotten, 45*time.Second),
			Checks: []Check{
				{ID: "connection.leaves-forgotten.grpc", Verify: reconnects(trace.Forgotten)},
				{ID: "redo.after-any-reconnection.forgotten", Verify: restoresIfReconnected(trace.Forgotten)},
			},
		},
		{
			ID: "connection.reset", Description: "A server asks the client to reconnect.", Duration: 10 * time.Second, Needs: holdsOverGRPC,
			Run: disturb((*harness.Env).Reset, trace.Reset, resetTime),
			Checks: []Check{
				{ID: "connection.reset.without-address", Verify: obeysReset(trace.Reset)},
				{ID: "connection.one-replacement.reset", Verify: replacesOnce(trace.Reset)},
				{ID: "redo.after-any-reconnection.reset", Verify: restoresIfReconnected(trace.Reset)},
			},
		},
		{
			ID: "connection.redirect", Description: "A server asks the client to move to another one.", Duration: 5 * time.Second,
			Needs: canMove, Run: redirect,
			Checks: []Check{
				{ID: "connection.reset.with-address", Verify: obeysReset(trace.Redirect)},
				{ID: "connection.follows-redirect.grpc", Verify: afterEach(trace.Redirect, movesToTarget)},
				{ID: "redo.after-any-reconnection.redirect", Verify: restoresOnNewConnection(trace.Redirect)},
			},
		},
		{
			ID: "connection.dead-redirect", Description: "A server asks the client to move to a dead one, and then closes the connection.",
			Duration: 8 * time.Second, Needs: canMove, Run: redirectToDead,
			Checks: []Check{
				{ID: "connection.dead-redirect.grpc", Verify: provided(reconnects(trace.Cut), reconnects(trace.DeadRedirect))},
				{ID: "redo.after-any-reconnection.dead-redirect", Verify: provided(restores(trace.Cut), restoresOnNewConnection(trace.DeadRedirect))},
			},
		},
		{
			ID: "connection.starting", Description: "A server restarts, and answers for 10 s that it is starting.",
			Duration: 20 * time.Second,
			Needs:    holdsOverGRPC, Run: restartSlowly,
			Checks: []Check{
				{ID: "connection.waits-for-start.grpc", Verify: reconnects(trace.Starting)},
				{ID: "redo.after-any-reconnection.starting", Verify: restoresIfReconnected(trace.Starting)},
			},
		},
		{
			ID: "connection.repeated-cuts", Description: "The connections are cut eight times, for 2 to 7 s, while configurations change.",
			Duration: 55 * time.Second, Needs: holdsOverGRPC, Run: cutRepeatedly,
			Checks: []Check{
				{ID: "connection.one-replacement.repeated-cuts", Verify: replacesOnce(trace.Cut)},
				{ID: "redo.listeners.repeated-cuts", Needs: listens, Verify: relistens(trace.Cut)},
			},
		},
	}
}

const (
	resetTime = 30 * time.Second
	// closingTime is the limit for closing a connection that was replaced.
	closingTime = 10 * time.Second
)

// disturb returns a scenario with one fault of the connections, which the client has to notice within the limit.
func disturb(inject func(*harness.Env, ...*refserver.Server), kind trace.FaultKind, limit time.Duration) func(*harness.Env) {
	return func(e *harness.Env) {
		inject(e, startWorkload(e).servers...)
		end := e.Now() + recoveryTime
		if !e.AwaitPass(limit, reconnects(kind)) {
			awaitVerdict(e, closingTime, replacesOnce(kind))
			return
		}
		awaitRecovery(e, end-e.Now(), restores(kind))
		e.AwaitPass(closingTime, replacesOnce(kind))
	}
}

func restoresIfReconnected(kind trace.FaultKind) Verify {
	return provided(reconnects(kind), restores(kind))
}

// restoresOnNewConnection counts the limit from the reconnection, for faults after which that can take most of the limit.
func restoresOnNewConnection(kind trace.FaultKind) Verify {
	return provided(reconnects(kind), afterEach(kind, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		extended := *t
		for _, old := range t.Hit(f) {
			if next := replacement(t, f, old); next != nil && t.Limit > 0 {
				extended.Limit = max(extended.Limit, t.Limit+next.SetUp.At-f.Until())
			}
		}
		return restoration(&extended, f, t.Lost(f))
	}))
}

// awaitRedo waits until a client that has reconnected after a fault has restored what it lost.
func awaitRedo(e *harness.Env, kind trace.FaultKind) {
	if e.Holds(func(t *trace.Trace) bool {
		return reconnects(kind)(t).Passed() && len(t.Lost(trace.Last(t.Faults))) > 0
	}) {
		awaitRecovery(e, recoveryTime, restores(kind))
	}
}

func obeysReset(kind trace.FaultKind) Verify {
	isAnswered := afterEach(kind, func(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
		for _, old := range t.Hit(f) {
			push := trace.First(t.Following(f), func(e *trace.Event) bool { return old.Owns(e) && e.IsPush(connectReset) })
			// A client that closes the connection at once can lose its answer, which does no harm.
			if push != nil && (push.Answered || old.IsOpenAt(push.At+answerTime)) {
				results = append(results, acknowledged(t, push, t.ObservedUntil(f)))
			} else if push != nil {
				results = append(results, trace.Pass("the client closed the connection"))
			}
		}
		return results
	})
	return allOf(isAnswered, reconnects(kind))
}

// chosenFirst orders the two servers of a workload with one connection.
func chosenFirst(w *workload) (chosen, other *refserver.Server) {
	if len(w.servers[0].Connections()) > 0 {
		return w.servers[0], w.servers[1]
	}
	return w.servers[1], w.servers[0]
}

func redirect(e *harness.Env) {
	servers := newWorkload(e, "", e.Server(), e.Server(), e.Server()).start(anyKind(e)).servers
	at := max(0, slices.IndexFunc(servers, func(s *refserver.Server) bool { return len(s.Connections()) > 0 }))
	chosen := servers[at]
	other := servers[(at+2)%len(servers)] // not the next one, to which a client would go anyway
	e.Fault(trace.Fault{Kind: trace.Redirect, Server: chosen.Addr(), Target: other.Addr()}, func() { e.SendResets(other.Addr(), chosen) })
	awaitRecovery(e, resetTime, obeysReset(trace.Redirect))
	awaitRedo(e, trace.Redirect)
}

func movesToTarget(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
	for _, old := range t.Hit(f) {
		if next := replacement(t, f, old); next != nil && next.SetUp.Server == f.Target {
			results = append(results, t.AfterFault(f).Met(next.SetUp.At, "the client moved"))
		} else {
			results = append(results, trace.NotApplicable("the client has not moved to the server that was named"))
		}
	}
	return results
}

func redirectToDead(e *harness.Env) {
	w := newWorkload(e, "", e.Server(), e.Server()).start(anyKind(e))
	// A client that never reconnects fails another check.
	e.Cut(0, w.servers...)
	if !awaitRecovery(e, resetTime, reconnects(trace.Cut)) {
		return
	}
	e.AwaitPass(closingTime, restores(trace.Cut))

	chosen, dead := chosenFirst(w)
	old := chosen.Connections()
	e.Fault(trace.Fault{Kind: trace.DeadRedirect, Server: chosen.Addr(), Target: dead.Addr()}, func() {
		dead.RefuseConnections(true)
		e.SendResets(dead.Addr(), chosen)
		e.Sleep(3 * time.Second)
		for _, c := range old {
			chosen.CloseConnection(c.ID)
		}
	})
	e.AwaitPass(45*time.Second, reconnects(trace.DeadRedirect))
	awaitRedo(e, trace.DeadRedirect)
}

func restartSlowly(e *harness.Env) {
	const startingTime = 10 * time.Second
	server := e.Server(refserver.WithStartupDelay(startingTime))
	server.Advance(startingTime)
	w := newWorkload(e, "", server).start(adapter.Naming, adapter.Config)
	e.Fault(trace.Fault{Kind: trace.Starting}, func() {
		w.restart()
		e.Sleep(startingTime)
	})
	awaitRecovery(e, recoveryTime, reconnects(trace.Starting), restores(trace.Starting))
}

// cutRepeatedly varies the length of the cuts, so that they end at different points of the timers of a client.
func cutRepeatedly(e *harness.Env) {
	const longest = 60 * time.Second
	w := startWorkload(e)
	checks := []Verify{reconnects(trace.Cut)}
	if w.hasListeners(adapter.Config) {
		checks = append(checks, relistens(trace.Cut))
	}
	end := e.Now() + longest
	for _, seconds := range []time.Duration{2, 5, 3, 7, 2, 6, 4, 3} {
		w.cutAndChange(seconds * time.Second)
		if !awaitRecovery(e, recoveryTime, checks...) || e.Now() > end {
			return
		}
	}
}

// changeInCut is the step of cutAndChange.
const changeInCut = "change during the cut"

func (w *workload) cutAndChange(length time.Duration) {
	w.Unreachable(trace.Fault{Kind: trace.Cut, Changed: w.configurations()}, func() {
		w.change(changeInCut)
		w.Sleep(length)
	}, w.servers...)
}
