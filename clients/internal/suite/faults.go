package suite

import (
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// faultScenarios is the table of the faults that each operation meets. The process must survive each fault. While the client knows a
// healthy server, every call must succeed. Otherwise every call must return, and no read may return less than the client knew.
func faultScenarios() []Scenario {
	hasAddressServer := needs{adapter.AddressServer}
	return []Scenario{
		{
			ID: "connection.dead-first-server", Description: "Clients are created while the first server of their list is down, and make all their calls.",
			Duration: 8 * time.Second, Needs: needs{adapter.SeveralServers}, Run: callBesideDeadServer,
			Checks: perKind("connection.skips-dead-server", findsHealthyServer("while one of two servers was down"), toAsk),
		},
		{
			ID: "connection.failing-server", Description: "The server that a client chooses first answers 503. The client makes all its calls.",
			Duration: 15 * time.Second, Needs: needs{adapter.SeveralServers}, Run: callBesideFailingServer,
			Checks: perKind("connection.skips-failing-server", findsHealthyServer("while one of two servers answered 503"), toAsk),
		},
		{
			ID: "connection.address-list", Description: "Clients get a list that ends with a line break from an address server, and make all their calls.",
			Duration: 8 * time.Second, Needs: hasAddressServer, Run: func(e *harness.Env) { callListedServer(e) },
			Checks: perKind("connection.reads-address-list", findsHealthyServer(withAddressList), toAsk),
		},
		{
			ID: "connection.address-server-down", Description: "The address server stops. Clients make all their calls, and a new client is created.",
			Duration: refreshInterval + 20*time.Second, Needs: hasAddressServer, Run: stopAddressServer,
			Checks: perKind("connection.outlasts-address-server", outlastsAddressServer, toAsk),
		},
		{
			ID: "auth.login-failures", Description: "The logins of one client fail for 6 s, those of another at one of two servers. Both make all their calls.",
			Duration: 16 * time.Second, Needs: needs{adapter.Login, asksAny}, Run: failLogins,
			Checks: []Check{
				{ID: "auth.login-repeated.later", Verify: overcomesFailedLogin(loginsFailAtAll)},
				{ID: "auth.login-repeated.other-server", Needs: needs{adapter.SeveralServers}, Verify: overcomesFailedLogin(loginsFailAtOne)},
			},
		},
		refusalScenario("unavailable", "The only server answers 503.", "while the server answered 503", nil, answerUnavailable),
		refusalScenario("login-refused", "The only server refuses all tokens and logins.", "while logins were refused", needs{adapter.Login}, refuseLogins),
	}
}

// Steps of the scenarios in this file; see ofKind.
const (
	callsInFault           = "calls"
	callsWithoutListServer = "calls without the address server"
)

const (
	withAddressList = "with the list of the address server"
	// failoverTime is the limit for leaving a server that fails.
	failoverTime = 30 * time.Second
)

// callWhenReady gives the clients the time to find a server, and then makes all their calls. It returns the clients without a failure.
func callWhenReady(e *harness.Env, limit time.Duration, subjects ...*subject) []*subject {
	keepTrying(e, limit, firstWrites(subjects)...)

	return slices.DeleteFunc(slices.Clone(subjects), func(s *subject) bool {
		isReady := e.Holds(func(t *trace.Trace) bool { return writeAccepted(t, s.kind, trace.Deadline{}).Passed() })
		return !isReady || !s.callAll(ofKind(s.kind, callsInFault))
	})
}

// findsHealthyServer returns the check of callWhenReady. During names the fault.
func findsHealthyServer(during string) func(adapter.Capability) Verify {
	return func(kind adapter.Capability) Verify {
		isReady := func(t *trace.Trace) trace.Result {
			create := t.Call("create " + string(kind))
			first := t.Call("write of " + string(kind))
			switch {
			case create == nil:
				return worst()
			case !create.Succeeded():
				return callFailed(create)
			case first != nil && first.Answer.Error != "" && isOverHTTP(t): // only a connection takes time
				return trace.Fail(trace.Wrong, "%s, the call %s %s", during, first.Command.Op, first.Problem()).With(first)
			}
			return writeAccepted(t, kind, t.After(create.At+create.Took, "the creation of the client"))
		}
		allSucceed := func(t *trace.Trace) trace.Result {
			var namespace string
			if create := t.Call("create " + string(kind)); create != nil {
				namespace = namespaceOf(t, create)
			}
			return everyCallSucceeds(ofKind(kind, callsInFault), namespace, during)(t)
		}
		return allOf(isReady, allSucceed)
	}
}

// isOverHTTP reports whether a client has asked for data, and has set up no gRPC connection.
func isOverHTTP(t *trace.Trace) bool { return len(requestsForData(t)) > 0 && len(t.Connections()) == 0 }

func callBesideDeadServer(e *harness.Env) {
	dead := serverThatStops(e, 10)
	alive := e.Server()
	settings := adapter.Command{Servers: harness.Addresses(dead, alive)}
	e.Check(dead.Close())

	e.Disturb("the first server is down")
	callWhenReady(e, recoveryTime, tryCreateAll(e, settings, alive)...)
}

// chosenFirstOf returns a function for each of two servers that reports whether that server is the broken one. Clients begin with any
// server, so the first function that is told to choose makes its server the broken one.
func chosenFirstOf() (isBroken [2]func(chooses bool) bool) {
	var broken atomic.Int32
	for i := range isBroken {
		number := int32(i + 1)
		isBroken[i] = func(chooses bool) bool {
			if chooses {
				broken.CompareAndSwap(0, number)
			}
			return broken.Load() == number
		}
	}
	return isBroken
}

var unavailable = refserver.Failure{Status: http.StatusServiceUnavailable, Code: http.StatusServiceUnavailable, Message: "Service Unavailable"}

// callBesideFailingServer gives each kind of client its own servers, so that each meets the fault.
func callBesideFailingServer(e *harness.Env) {
	var subjects []*subject
	for _, kind := range kindsFor(e, toAsk) {
		var servers []*refserver.Server
		for _, isBroken := range chosenFirstOf() {
			server := e.Server()
			server.FailNext(refserver.Always, func(r refserver.Request) bool { return isBroken(isForData(r)) }, unavailable)
			servers = append(servers, server)
		}

		settings := adapter.Command{Kind: kind, Servers: harness.Addresses(servers...)}
		if s := tryCreate(e, "create "+string(kind), settings, servers...); s != nil {
			subjects = append(subjects, s)
		}
	}
	callWhenReady(e, failoverTime, subjects...)
}

// callListedServer returns the address server, and the clients whose calls have succeeded.
func callListedServer(e *harness.Env) (*refserver.AddressServer, []*subject) {
	server := e.Server()
	list := e.AddressServer(server)
	return list, callWhenReady(e, failoverTime, tryCreateAll(e, adapter.Command{AddressServer: list.Addr()}, server)...)
}

func stopAddressServer(e *harness.Env) {
	list, subjects := callListedServer(e)

	e.Mark("the address server is down")
	e.Check(list.Close())
	e.Sleep(refreshInterval + answerTime)

	for _, s := range subjects {
		s.callAll(ofKind(s.kind, callsWithoutListServer))
	}
	startNewClients(e, adapter.Command{AddressServer: list.Addr()})
}

func outlastsAddressServer(kind adapter.Capability) Verify {
	return provided(
		findsHealthyServer(withAddressList)(kind),
		everyCallSucceeds(ofKind(kind, callsWithoutListServer), "", "while the address server was down"),
	)
}

// startNewClients creates and uses clients during a fault. Their calls may fail or wait, but the process must survive them.
func startNewClients(e *harness.Env, settings adapter.Command) {
	const step, limit = "call of a new client", 5 * time.Second

	for _, kind := range kindsFor(e, toAsk) {
		settings.Op = adapter.OpCreate
		settings.Kind = kind
		s := &subject{Env: e, kind: kind, client: e.Process().NewClient(kind)}
		if !s.client.CallWithin(limit, step, settings).Succeeded() {
			continue
		}

		command := s.write("new")
		if !s.client.Can(command) {
			command = s.read("new")
		}
		s.client.CallWithin(limit, step, command)
	}
	e.Sleep(time.Second)
}
