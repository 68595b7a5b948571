package suite

import (
	"net"
	"regexp"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// unknownHost has a label that does not fit into a DNS query, so its look-up fails without a name server.
var unknownHost = strings.Repeat("x", 64) + ".invalid"

// A library that validates its addresses refuses unknownHost before any look-up. Only its error tells that from a failed look-up.
var (
	malformedName = regexp.MustCompile(`(?i)(label|name)( empty or| in the input is| is)? too long|idna|` +
		`(invalid|illegal|malformed|not a valid) (server )?(UR[IL]|host|domain|addr)`)
	failedLookUp = regexp.MustCompile(`(?i)look ?up|resol(ve|ution)|not ?found|unknown ?host|no such host|not known`)
)

const (
	callToLocalhost = "call to localhost"
	// cutWithHeartbeat is long enough for a heartbeat to fail, which makes a client try its other server.
	cutWithHeartbeat = 7 * time.Second
)

func hostNamesScenario() Scenario {
	return Scenario{
		ID: "connection.unknown-name", Description: "Clients get two servers by name, and the first name cannot be looked up. Then the connections are cut.",
		Duration: 22 * time.Second, Needs: needs{adapter.SeveralServers}, Run: callBesideUnknownName,
		Checks: append(perKind("connection.skips-unknown-name", skipsUnknownName, toAsk), Check{
			ID: "connection.skips-unknown-name.cut", Needs: registers, Verify: provided(hasRegisteredByName, recoversBesideUnknownName),
		}),
	}
}

func callBesideUnknownName(e *harness.Env) {
	server := e.Server() // the first server has the address of localhost
	_, port, err := net.SplitHostPort(server.Addr())
	e.Check(err)

	localhost := net.JoinHostPort("localhost", port)
	e.Try("host names", func() { callLocalhost(e, localhost, server) })

	e.Disturb("the name of the first server cannot be looked up")
	var subjects []*subject
	for _, kind := range kindsFor(e, toAsk) {
		if !e.Holds(func(t *trace.Trace) bool { return reachesLocalhost(t, kind).Passed() }) {
			continue
		}

		settings := adapter.Command{Kind: kind, Servers: []string{net.JoinHostPort(unknownHost, port), localhost}}
		if s := tryCreate(e, "create "+string(kind), settings, server); s != nil {
			subjects = append(subjects, s)
		}
	}
	callWhenReady(e, recoveryTime, subjects...)

	if e.Has(adapter.CanRegister) && e.Holds(func(t *trace.Trace) bool { return hasRegisteredByName(t).Passed() }) {
		e.Cut(cutWithHeartbeat, server)
		awaitRecovery(e, recoveryTime, recoversBesideUnknownName)
	}
}

// callLocalhost finds out which kinds of clients take a name. Their clients stay, as controls for the cut.
func callLocalhost(e *harness.Env, address string, server *refserver.Server) {
	var attempts []attempt
	for _, kind := range kindsFor(e, toAsk) {
		s := tryCreate(e, ofKind(kind, "create for localhost"), adapter.Command{Kind: kind, Servers: []string{address}}, server)
		if s == nil {
			continue
		}

		isReached := func(t *trace.Trace) trace.Result { return reachesLocalhost(t, kind) }
		attempts = append(attempts, attempt{step: ofKind(kind, callToLocalhost), client: s.client, command: s.ask("control"), until: isReached})
	}
	keepTrying(e, 2*answerTime, attempts...)
}

func reachesLocalhost(t *trace.Trace, kind adapter.Capability) trace.Result {
	call := trace.Last(callsOf(t, ofKind(kind, callToLocalhost)))
	isAccepted := func(e *trace.Event) bool { return e.OK() && e.IsAbout(itemOfCommand(call.Command, "")) }
	if call == nil || !call.Succeeded() || trace.First(t.Wire, isAccepted) == nil {
		return trace.NotApplicable("the client does not reach a server by the name localhost, so it is not tested with names")
	}
	return trace.Pass("the client has reached localhost")
}

func skipsUnknownName(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		if result := reachesLocalhost(t, kind); !result.Passed() {
			return result
		}

		return unlessNameIsRefused(t, findsHealthyServer("while one of two names could not be looked up")(kind)(t))
	}
}

// unlessNameIsRefused returns the result, but no failure of a library that has taken unknownHost for a malformed name.
func unlessNameIsRefused(t *trace.Trace, result trace.Result) trace.Result {
	refused := trace.First(t.Calls, refusesName)
	if refused != nil && result.Failed() {
		return trace.NotApplicable("the client refuses the long name without a look-up: the call %s", refused.Problem())
	}
	return result
}

func refusesName(c *trace.Call) bool {
	text := strings.ReplaceAll(c.Answer.Error, ".invalid", "") // the end of unknownHost says nothing about the error
	return malformedName.MatchString(text) && !failedLookUp.MatchString(text)
}

func hasRegisteredByName(t *trace.Trace) trace.Result {
	return writeAccepted(t, adapter.Naming, trace.Deadline{})
}

// recoversBesideUnknownName blames the name only if the client that knows only localhost has recovered.
func recoversBesideUnknownName(t *trace.Trace) trace.Result {
	recovers := provided(restoresInstanceOf(ofKind(adapter.Naming, callToLocalhost)), restoresInstanceOf("write of "+string(adapter.Naming)))
	return unlessNameIsRefused(t, recovers(t))
}

// restoresInstanceOf returns a check that the instance of a step is back after a cut.
func restoresInstanceOf(step string) Verify {
	return afterEach(trace.Cut, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		call := t.Call(step)
		isOwn := func(h *trace.Holding) bool { return call != nil && h.Item == itemOfCommand(call.Command, "") }
		return restoration(t, f, trace.Filter(t.Gained(0, f.At), isOwn))
	})
}
