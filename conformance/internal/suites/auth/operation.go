package auth

import (
	"maps"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Modules group the operations into checks.
const (
	configModule     = "config"
	namingModule     = "naming"
	managementModule = "management"
)

// operation is a row of the table of who may do what.
type operation struct {
	module, name string
	writes       bool
	request      api.Request
}

// data is what the operations concern. The administrator has created config and instance; intruder, persistent and the
// service of persistent do not exist.
type data struct {
	config                         api.Config
	instance, intruder, persistent api.Instance
}

const original, overwritten = "owner=administrator", "owner=caller"

// operations returns the table for a version of the API. The writes are in an order in which all can succeed.
func operations(v *api.Version, d data) []operation {
	service := d.instance.Service
	outdated := api.KnownConfig{Config: d.config, MD5: api.MD5("outdated")}
	all := []operation{
		{module: configModule, name: "get", request: v.GetConfig(d.config)},
		{module: namingModule, name: "list", request: v.ListInstances(service)},
		{module: namingModule, name: "services", request: v.ListServices(service)},
	}
	switch v {
	case api.V1:
		all = append(all, operation{module: configModule, name: "listen", request: api.LongPoll(time.Second, outdated).With("tenant", namespace)})
	case api.GRPC:
		all = append(all,
			operation{module: configModule, name: "listen", request: api.Listen(true, outdated)},
			operation{module: namingModule, name: "subscribe", request: api.Subscribe(service, true)})
	}
	if v != api.GRPC {
		all = append(all,
			operation{module: managementModule, name: "history", request: v.ListHistory(d.config)},
			operation{module: managementModule, name: "service", request: v.GetService(service)},
			operation{module: managementModule, name: "update", writes: true, request: v.Update(d.instance.With("enabled", "false"))},
			operation{module: namingModule, name: "beat", writes: true, request: v.Beat(d.instance)})
	}
	if v == api.V1 || v == api.V3 {
		// All releases have the export without metadata.
		export := v.ExportConfigs(namespace).With("dataId", d.config.DataID).Without("exportV2").With("export", "true")
		all = append(all,
			operation{module: managementModule, name: "details", request: v.GetConfigDetails(d.config)},
			operation{module: managementModule, name: "search", request: v.SearchConfigs(d.config, "")},
			operation{module: managementModule, name: "export", request: export})
	}
	return append(all,
		operation{module: configModule, name: "publish", writes: true, request: v.PublishConfig(d.config, overwritten)},
		operation{module: configModule, name: "remove", writes: true, request: v.DeleteConfig(d.config)},
		operation{module: namingModule, name: "register", writes: true, request: v.Register(d.intruder)},
		operation{module: namingModule, name: "deregister", writes: true, request: v.Deregister(d.instance)})
}

// caller is a column of the table.
type caller struct {
	name, requirement string
	mayRead, mayWrite bool
}

// table sends the operations of callers to the data of one scenario.
type table struct {
	s       *client.Session
	version *api.Version
	on      scopes
	data
	configs *client.Configs
}

// newTable creates the data.
func newTable(s *client.Session, v *api.Version, on scopes) table {
	t := table{s: s, version: v, on: on, configs: s.SetUp().Configs("admin", s.API)}
	t.config = api.Config{Namespace: namespace, Group: group, DataID: s.Name("config")}
	service := s.CleanUpAfter(api.Service{Namespace: namespace, Group: group, Name: s.Name("service")})
	t.instance = s.NewInstance(service)
	t.intruder = s.NewInstanceAs("intruder", service)
	other := s.ServiceBeside(service, "persistent")
	t.persistent = s.NewInstanceAs("persistent", other).With("ephemeral", "false")
	_ = s.UndoAtEnd("delete a service of a test", s.Administration().API.DeleteService(other)) // only a broken server creates these two
	_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(t.persistent))
	t.configs.Put("publish", t.config, original)
	s.Register("register", t.instance)
	_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(t.intruder)) // it would expire
	s.AwaitVisible(func() bool {
		return s.Sample("registered", s.API.ListInstances(service)).State(t.instance.Address()).IsPresent()
	})
	return t
}

// callerPause spreads the requests of a table. All tables wait for the same reload of accounts, and would send hundreds in one second.
const callerPause = time.Second

// send sends each operation for which authentication is on, as the step "caller.operation".
func (t table) send(c caller, credentials wire.Credentials) {
	s := t.s.As(credentials)
	t.s.Beat("beat", t.instance) // so that it does not expire on a slow server
	send := func(step string, r api.Request) api.Answer { return s.Send(c.name+"."+step, r) }
	if t.version == api.GRPC {
		connection := s.Connect(c.name)
		send = func(step string, r api.Request) api.Answer {
			a := connection.Request(step, r.Payload)
			if (step == "publish" || step == "remove") && a.Acknowledged() {
				s.LeavesHistory()
			}
			return a
		}
	}
	rows := operations(t.version, t.data)
	if !c.mayWrite {
		rows = append(rows, otherWrites(t.version, t.data)...)
	}
	for _, o := range rows {
		if t.on.cover(o.request) {
			send(o.name, o.request)
		}
	}
	t.s.Sleep(callerPause)
}

// readBack shows whether the writes so far have had an effect.
func (t table) readBack() {
	t.s.Beat("beat", t.instance)
	t.configs.ReadLater("kept", t.config)
	t.s.List("kept", t.instance.Service)
}

// tableChecks returns a check for each requirement of the callers and each module, one that refused writes have no effect,
// and one for all other writes.
func tableChecks(v *api.Version, callers []caller, effectVariant string) []suites.Check {
	checks := []suites.Check{check("refused-without-effect."+effectVariant+"-*", func(g gomega.Gomega, h engine.History) {
		inScope(h, slices.DeleteFunc(operations(v, data{}), func(o operation) bool { return !o.writes }))
		g.Expect(h).To(match.ServeConfig("admin.kept", original))
		instance := match.Fact(h, "instance")
		g.Expect(h).To(match.HaveResponse("kept").Satisfying("only "+instance, func(a match.Answer) bool {
			return slices.Equal(a.Addresses(), []string{instance})
		}))
	})}
	checks = append(checks, otherWritesCheck(v, callers, effectVariant))
	byRequirement := map[string][]caller{}
	for _, c := range callers {
		byRequirement[c.requirement] = append(byRequirement[c.requirement], c)
	}
	for _, requirement := range slices.Sorted(maps.Keys(byRequirement)) {
		for _, module := range []string{configModule, namingModule, managementModule} {
			rows := slices.DeleteFunc(operations(v, data{}), func(o operation) bool { return o.module != module })
			if len(rows) > 0 {
				checks = append(checks, check(requirement+"."+module+"-*", func(g gomega.Gomega, h engine.History) {
					verify(g, h, byRequirement[requirement], withRoutes(h, callers, inScope(h, rows)))
				}))
			}
		}
	}
	return checks
}

// inScope returns the operations for which authentication was on. Without any, the check does not apply.
func inScope(h engine.History, all []operation) []operation {
	on := recordedScopes(h)
	covered := slices.DeleteFunc(slices.Clone(all), func(o operation) bool { return !on.cover(o.request) })
	reason := clientsOff
	if on.clients {
		reason = administratorsOff
	}

	if len(covered) == 0 {
		h.DecideAs(reports.Result{Verdict: reports.Inapplicable, Code: suites.CodeSwitchedOff, Reason: reason, Obstacle: reports.ObstacleOpenAPI})
	}
	return covered
}

// withRoutes leaves out the operations for which the server has no route, as the caller who may do all has found, unless it has none.
// Other areas report them.
func withRoutes(h engine.History, callers []caller, all []operation) []operation {
	permitted := callers[slices.IndexFunc(callers, func(c caller) bool { return c.mayWrite })]
	routed := slices.DeleteFunc(slices.Clone(all), func(o operation) bool {
		e, found := h.Named(permitted.name + "." + o.name).First()
		return found && match.Read(e).LacksRoute()
	})
	if len(routed) == 0 {
		return all
	}
	return routed
}

func verify(g gomega.Gomega, h engine.History, callers []caller, rows []operation) {
	g.Expect(h).To(match.ServeConfig("admin.publish-read", original)) // the server does not refuse everybody
	for _, c := range callers {
		for _, o := range rows {
			if step := c.name + "." + o.name; o.writes && c.mayWrite || !o.writes && c.mayRead {
				g.Expect(h).To(served(step))
			} else {
				g.Expect(h).To(refused(step))
			}
		}
	}
}
