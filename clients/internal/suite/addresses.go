package suite

import (
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// otherContextPath is the context path of a server that does not have the default.
const otherContextPath = "/registry"

func addressScenarios() []Scenario {
	return []Scenario{
		addressScenario("scheme", "Clients get an address that begins with http://, and make all their calls.", "with a scheme", withScheme),
		addressScenario("context-path", "Clients of a server with another context path log in, and make all their calls.",
			"with the context path "+otherContextPath, withContextPath),
	}
}

// addressForm starts a server, and returns it with the settings of its clients.
type addressForm func(*harness.Env) (*refserver.Server, adapter.Command)

// addressScenario returns the scenario of a form. With names the form: "with a scheme".
func addressScenario(name, description, with string, form addressForm) Scenario {
	scenario := Scenario{
		ID: "connection." + name, Description: description, Duration: 8 * time.Second, Needs: needs{adapter.AddressForms},
		Run: func(e *harness.Env) { callWithAddress(e, form) },
	}
	for _, kind := range bothKinds {
		id := "connection.address-forms." + name + "-" + string(kind)
		scenario.Checks = append(scenario.Checks, Check{ID: id, Needs: needsOf(kind, toAsk), Verify: reachesAddress(kind, with)})
	}
	return scenario
}

func withScheme(e *harness.Env) (*refserver.Server, adapter.Command) {
	server := e.Server()
	return server, adapter.Command{Servers: []string{"http://" + server.Addr()}}
}

// withContextPath gives the clients an account, because a client over gRPC needs the context path only for its login.
func withContextPath(e *harness.Env) (*refserver.Server, adapter.Command) {
	b := e.Behaviour(behaviour.Line(e.Line))
	b.HTTP.ContextPath = otherContextPath

	var server *refserver.Server
	var settings adapter.Command
	if e.Has(adapter.Login) {
		server = guardedServer(e, time.Hour, nil, refserver.WithBehaviour(b))
		settings = account
		e.Lack(adapter.FuzzyWatching) // servers refuse the watches of this account
	} else {
		server = e.Server(refserver.WithBehaviour(b))
	}

	settings.Servers = harness.Addresses(server)
	settings.ContextPath = otherContextPath
	return server, settings
}

func callWithAddress(e *harness.Env, form addressForm) {
	server, settings := form(e)
	e.Disturb("the address has another form")

	var subjects []*subject
	for _, kind := range kindsFor(e, toAsk) {
		settings.Op = adapter.OpCreate
		settings.Kind = kind
		client := e.Process().NewClient(kind)
		if client.Offer("create "+string(kind), settings).Succeeded() {
			subjects = append(subjects, &subject{Env: e, kind: kind, server: server, namespace: settings.Namespace, settings: settings, client: client})
		}
	}
	callWhenReady(e, failoverTime, subjects...)
}

func reachesAddress(kind adapter.Capability, with string) Verify {
	return func(t *trace.Trace) trace.Result {
		create := t.Call("create " + string(kind))
		if create != nil && create.Answer.Unsupported {
			return trace.Unsupported("the %s client takes no address %s", kind, with)
		}
		return findsHealthyServer(with)(kind)(t)
	}
}
