package suite

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// account may read and write in its namespace only. Its password has characters that a form must escape.
var account = adapter.Command{Username: "orders", Password: "p&ss+w=rd%41", Namespace: ownNamespace}

// Steps of the scenarios in this file.
const (
	writeOfListed    = "write to a server of the address server"
	writesInARow     = "writes in a row"
	writeAfterExpiry = "write after the end of the first token"
	writeAfterRevoke = "write after the token was revoked"
	loginsFailAtAll  = "logins-fail-at-first"
	loginsFailAtOne  = "logins-fail-at-one-server"
)

const (
	// reloginTime is the limit after a token was revoked. The Java client logs in once a minute at most, and looks every 5 s.
	reloginTime = 70 * time.Second
	// loginRetryTime is the limit after a login has failed.
	loginRetryTime = 30 * time.Second
)

func authenticationScenarios() []Scenario {
	logsIn := needs{adapter.Login, asksAny}
	return []Scenario{
		{
			ID: "auth.identity", Description: "Clients with an account make all kinds of calls, and go on while they renew their tokens.",
			Duration: 28 * time.Second, Needs: needs{adapter.Login, asksAny + adapter.Or + listensToAny}, Run: callWithAccount,
			Checks: []Check{
				{ID: "auth.identity-sent.wire", Verify: sendsIdentity},
				{ID: "auth.requests-permitted.namespace", Verify: provided(sendsIdentity, staysWithinPermissions)},
				{ID: "auth.password-only-in-login.wire", Verify: keepsPasswordToLogin},
			},
		},
		{
			ID: "auth.address-server", Description: "Clients with an account get their server from an address server, and write.",
			Duration: 2 * time.Second, Needs: needs{adapter.Login, adapter.AddressServer, asksAny}, Run: writeByAddressServer,
			Checks: []Check{{ID: "auth.identity-sent.address-server", Verify: allOf(writesArrive, sendsIdentity)}},
		},
		{
			ID: "auth.expiry", Description: "Clients write, stay idle for longer than their tokens live, and write again.",
			Duration: 42 * time.Second, Needs: logsIn, Run: outliveToken,
			Checks: append(perKind("auth.token-renewed", renewsToken, toAsk), Check{ID: "auth.token-reused.writes", Verify: reusesToken}),
		},
		{
			ID: "auth.revocation", Description: "The server stops accepting the tokens of clients, which keep trying to write.",
			Duration: reloginTime, Needs: logsIn, Run: revokeTokens, Checks: perKind("auth.login-after-refusal", logsInAfterRefusal, toAsk),
		},
	}
}

// guardedServer starts a server that has the account. onLogin is called for each login and can make it fail; it may be nil.
func guardedServer(e *harness.Env, tokenLife time.Duration, onLogin func() *refserver.Failure, options ...refserver.Option) *refserver.Server {
	authentication := sharedAuthentication()
	authentication.TokenLife = tokenLife
	return e.Server(append(options,
		refserver.WithAuthentication(authentication),
		refserver.WithSeed(seed.Seed{
			Users:       []seed.User{{Name: account.Username, PasswordHash: accountHash}},
			Roles:       []seed.Role{{Role: "application", User: account.Username}},
			Permissions: []seed.Permission{{Role: "application", Resource: account.Namespace + ":*:*", Action: "rw"}},
		}),
		refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if onLogin != nil && strings.HasSuffix(r.Operation, "/login") {
				return onLogin()
			}
			return nil
		}),
	)...)
}

// sharedAuthentication lets each server accept the tokens of the others, as the servers of a cluster do.
var sharedAuthentication = sync.OnceValue(func() refserver.Authentication { return refserver.PasswordAuthentication("") })

// accountHash is the password of the account as bcrypt with the lowest cost, so that logins take little processor time.
const accountHash = "$2a$04$Z9m8hEwRySEEIojIrTpou.oR/J8GtSD1KXVNHdEGJZIPeddqKQ62m"

func isLogin(e *trace.Event) bool { return e.IsRequest() && strings.HasSuffix(e.Operation, "/login") }

func successfulLogins(t *trace.Trace) []*trace.Event {
	return trace.Filter(t.Wire, func(e *trace.Event) bool { return isLogin(e) && e.OK() })
}

// requestsForData leaves out logins, and the requests that set up and check connections.
func requestsForData(t *trace.Trace) []*trace.Event {
	return trace.Filter(t.Wire, func(e *trace.Event) bool { return len(e.Actions) > 0 })
}

// carries reports whether a request has a header or a parameter of one of the names.
func carries(e *trace.Event, names ...string) bool {
	params := e.Params()
	return slices.ContainsFunc(names, func(name string) bool { return e.Header(name) != "" || params.Get(name) != "" })
}

func hasIdentity(e *trace.Event) bool {
	return carries(e, "accessToken", "Authorization", "password", "Spas-AccessKey", "ak")
}

func callWithAccount(e *harness.Env) {
	const tokenLife, loginTime, interval = 20 * time.Second, time.Second, 400 * time.Millisecond
	// Logins are slow, so that some calls fall into a renewal.
	server := guardedServer(e, tokenLife, func() *refserver.Failure {
		select {
		case <-time.After(loginTime):
		case <-e.Context().Done():
		}
		return nil
	})
	subjects := subjectsOfEachKind(e, e.Process(), server, account)
	call := func(s *subject, command adapter.Command) { s.client.Call(string(command.Op), command) }
	listener := func(s *subject, forService, forConfig adapter.Op) adapter.Command {
		command := s.command(forService, forConfig, watchedName)
		command.Listener = string(s.kind)
		return command
	}
	for _, s := range subjects {
		s.store(1, watchedName)
		call(s, s.read(watchedName))
		call(s, listener(s, adapter.OpSubscribe, adapter.OpListen))
		call(s, s.write(ownService))
	}
	e.Started()
	e.Sleep(settlingTime)
	for _, s := range subjects {
		s.store(2, watchedName)
	}
	for end := e.Now() + tokenLife; e.Now() < end; e.Sleep(interval) {
		for _, s := range subjects {
			call(s, s.ask("busy"))
		}
	}
	for _, s := range subjects {
		call(s, listener(s, adapter.OpUnsubscribe, adapter.OpUnlisten))
		call(s, s.undoWrite(ownService))
	}
	e.Sleep(time.Second)
}

func writeByAddressServer(e *harness.Env) {
	server := guardedServer(e, 0, nil)
	settings := account
	settings.AddressServer = e.AddressServer(server).Addr()

	// Another check is about a client that finds its server only now and then.
	var attempts []attempt
	for _, s := range subjectsOfEachKind(e, e.Process(), server, settings, toAsk) {
		attempts = append(attempts, attempt{step: writeOfListed, client: s.client, command: s.ask(ownService), until: writesArrive})
	}
	keepTrying(e, deliveryTime, attempts...)
}

// writesArrive keeps a check undecided if a client has not found its server, so that nothing shows its identity.
func writesArrive(t *trace.Trace) trace.Result {
	for _, call := range callsOf(t, writeOfListed) {
		item := itemOfCommand(call.Command, account.Namespace)
		if trace.First(t.Wire, func(e *trace.Event) bool { return e.IsAbout(item) }) == nil {
			return trace.NotExercised("the server of the address server got no request for the call %s", call.Command.Op).With(call)
		}
	}
	return trace.Pass("all writes arrived")
}

// undoWrite returns the command that removes what write has added.
func (s *subject) undoWrite(name string) adapter.Command {
	command := s.command(adapter.OpDeregister, adapter.OpRemove, name)
	command.Instance = s.write(name).Instance
	return command
}

// sendsIdentity judges a client whose servers demand an identity. A client whose login has failed has none yet.
func sendsIdentity(t *trace.Trace) trace.Result {
	requests := requestsForData(t)
	isDemanded := slices.ContainsFunc(requests, func(e *trace.Event) bool { return hasIdentity(e) || isForbidden(e) && !e.Injected })
	if !isDemanded {
		return trace.NotExercised("the client sent no request that needs an identity")
	}
	var from time.Duration
	if first := trace.First(t.Wire, isLogin); first != nil && first.Injected {
		from = t.End
		if logins := successfulLogins(t); len(logins) > 0 {
			from = logins[0].At + logins[0].Took + time.Second
		}
	}
	if bare := trace.First(requests, func(e *trace.Event) bool { return e.At >= from && !hasIdentity(e) }); bare != nil {
		logins := trace.Filter(t.Between(0, bare.At), isLogin)
		return trace.Fail(trace.Wrong, "%s for %s had no token", bare.Operation, bare.Actions[0].Item.Name).With(trace.Last(logins), bare)
	}
	return trace.Pass("all %d requests for data had an identity", len(requests))
}

// staysWithinPermissions leaves tokens that have expired to another check.
func staysWithinPermissions(t *trace.Trace) trace.Result {
	requests := requestsForData(t)
	if refused := trace.First(requests, func(e *trace.Event) bool { return isForbidden(e) && !strings.Contains(e.Body, "expired") }); refused != nil {
		return trace.Fail(trace.Wrong, "the server refused %s, although the account may use the namespace %s", refused.Operation, ownNamespace).
			With(refused)
	}
	return trace.Pass("the server permitted all %d requests for data", len(requests))
}

func keepsPasswordToLogin(t *trace.Trace) trace.Result {
	requests := requestsForData(t)
	if request := trace.First(requests, func(e *trace.Event) bool { return carries(e, "password") }); request != nil {
		return trace.Fail(trace.Unexpected, "%s has the password; the client logged in %d times", request.Operation, len(successfulLogins(t))).
			With(request)
	}
	if len(requests) == 0 || len(successfulLogins(t)) == 0 {
		return trace.NotExercised("the client did not log in and use its token")
	}
	return trace.Pass("only logins had the password")
}

// rowLength is the number of writes in a row of each client.
const rowLength = 5

func outliveToken(e *harness.Env) {
	// The Java client looks at its token every 5 s, so with so short a life it can renew it that much too late.
	const tokenLife, allowance = 30 * time.Second, 8 * time.Second
	subjects := subjectsOfEachKind(e, e.Process(), guardedServer(e, tokenLife, nil), account, toAsk)
	for _, s := range subjects {
		s.client.Must(s.ask(ownService))
	}
	e.Mark(writesInARow)
	for _, s := range subjects {
		for i := range rowLength {
			name := fmt.Sprint(ownService, i)
			s.client.Call(writesInARow, s.ask(name))
			s.client.Call(writesInARow, s.undoWrite(name))
		}
		s.client.Must(s.undoWrite(ownService)) // without heartbeats, no refusal reminds the client of its token
	}
	e.Sleep(tokenLife + allowance)
	for _, s := range subjects {
		s.client.Call(ofKind(s.kind, writeAfterExpiry), s.ask("after-expiry"))
	}
}

// acceptedWrite returns the request of a successful call that the server has accepted, or nil.
func acceptedWrite(t *trace.Trace, call *trace.Call) *trace.Event {
	if !call.Succeeded() {
		return nil
	}
	item := itemOfCommand(call.Command, account.Namespace)
	return trace.First(t.Between(call.At, t.End), func(e *trace.Event) bool {
		return e.OK() && (e.Does(trace.Add, item) || e.Does(trace.Publish, item) || e.Does(trace.Read, item))
	})
}

// renewsToken also accepts a client that logs in when its token is refused, if it repeats the request within the call.
func renewsToken(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		call := t.Call(ofKind(kind, writeAfterExpiry))
		if call == nil {
			return notReached(writeAfterExpiry)
		}
		logins := successfulLogins(t)
		refused := trace.First(t.Between(call.At, call.At+call.Took), isForbidden)
		switch accepted := acceptedWrite(t, call); {
		case accepted != nil && carries(accepted, "password"):
			return trace.NotApplicable("the client sends its password in place of a token")
		case accepted != nil:
			return trace.Pass("the %s had a new token", writeOrRead(call))
		case refused != nil:
			return trace.Fail(trace.TooLate, "the client sent a token that had expired, and the call %s", call.Problem()).
				With(trace.Last(logins), refused, call)
		case !call.Succeeded():
			return callFailed(call)
		}
		return trace.Fail(trace.Wrong, "the call %s succeeded, but the server accepted no such request", call.Command.Op).With(call)
	}
}

func reusesToken(t *trace.Trace) trace.Result {
	calls := callsOf(t, writesInARow)
	if len(calls) == 0 || len(successfulLogins(t)) == 0 {
		return trace.NotApplicable("the client did not log in")
	}
	last := trace.Last(calls)
	logins := trace.Filter(successfulLogins(t), func(e *trace.Event) bool { return e.At >= calls[0].At && e.At <= last.At+last.Took })
	if len(logins) >= rowLength {
		return trace.Fail(trace.TooOften, "the client logged in %d times for %d calls", len(logins), len(calls)).With(logins[0], logins[1])
	}
	return trace.Pass("the client made %d calls with the tokens that it had", len(calls))
}

// writing returns the attempt to write; see writesInTime.
func (s *subject) writing(step, name string) attempt {
	s.Mark(step)
	return attempt{step: step, client: s.client, command: s.ask(name), until: writesInTime(step, "")}
}

// writesInTime returns a check that the server has accepted some call of a step. Since names its mark, in words that follow "after".
func writesInTime(step, since string) Verify {
	return func(t *trace.Trace) trace.Result {
		mark := t.Mark(step)
		calls := callsOf(t, step)
		if mark == nil || len(calls) == 0 {
			return notReached(step)
		}
		deadline := t.After(mark.At, since)
		for _, call := range calls {
			if accepted := acceptedWrite(t, call); accepted != nil {
				return deadline.Met(accepted.At, "the server accepted a "+writeOrRead(call)).With(mark, accepted)
			}
		}
		lastLogin := trace.Last(trace.Filter(t.Wire, isLogin))
		return deadline.Missed("the server had accepted no "+writeOrRead(calls[0])).With(mark, lastLogin, trace.Last(calls))
	}
}

func revokeTokens(e *harness.Env) {
	server := guardedServer(e, 0, nil)
	subjects := subjectsOfEachKind(e, e.Process(), server, account, toAsk)
	for _, s := range subjects {
		s.client.Must(s.ask(ownService))
	}
	e.Sleep(settlingTime)
	server.RevokeTokens()
	var attempts []attempt
	for _, s := range subjects {
		attempts = append(attempts, s.writing(ofKind(s.kind, writeAfterRevoke), "after-revocation"))
	}
	keepTrying(e, reloginTime, attempts...)
}

func logsInAfterRefusal(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		if len(successfulLogins(t)) == 0 {
			return trace.NotApplicable("the client did not log in")
		}
		return writesInTime(ofKind(kind, writeAfterRevoke), "the token was revoked")(t)
	}
}
