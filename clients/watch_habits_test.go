// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package clients

import (
	"net/url"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
)

// deed is a step of an application.
type deed func(*testing.T, *session)

func creates(kind adapter.Capability) deed {
	return func(t *testing.T, s *session) { s.create(kind, adapter.Command{CacheDir: t.TempDir()}) }
}

func calls(kind adapter.Capability, command adapter.Command) deed {
	return func(_ *testing.T, s *session) {
		s.call(kind, command)
		s.sleep(time.Second)
	}
}

func atPort(port int) *adapter.Instance {
	return &adapter.Instance{IP: "192.0.2.7", Port: port, Cluster: "DEFAULT", Weight: 1, Healthy: true, Enabled: true, Ephemeral: true}
}

func withInstance(op adapter.Op, instance *adapter.Instance) deed {
	return calls(adapter.Naming, adapter.Command{Op: op, Service: "orders", Instance: instance})
}

func batchOf(ports ...int) deed {
	command := adapter.Command{Op: adapter.OpBatchRegister, Service: "orders"}
	for _, port := range ports {
		command.Instances = append(command.Instances, *atPort(port))
	}
	return calls(adapter.Naming, command)
}

// sends is a request about an instance by an application without a library. Of two parameters with the same name, the first counts.
func sends(method, path, query string) deed {
	return func(_ *testing.T, s *session) {
		values, _ := url.ParseQuery(query + "&serviceName=DEFAULT_GROUP@@orders&ip=192.0.2.7&port=8080")
		for name := range values {
			values[name] = values[name][:1]
		}

		server := wire.HTTPOptions{Address: s.servers[0], ContextPath: "/nacos", Dial: s.network.Dial}
		server.Send(s.ctx, wire.HTTPRequest{Method: method, Path: "/v1/ns/instance" + path, Query: values}, time.Second)
	}
}

func every(interval time.Duration, d deed) deed {
	return func(t *testing.T, s *session) {
		for s.ctx.Err() == nil {
			s.sleep(interval)
			d(t, s)
		}
	}
}

func beats(query string) deed { return every(5*time.Second, sends("PUT", "/beat", query)) }

var (
	naming       = creates(adapter.Naming)
	config       = creates(adapter.Config)
	closesNaming = calls(adapter.Naming, adapter.Command{Op: adapter.OpClose})
	closesConfig = calls(adapter.Config, adapter.Command{Op: adapter.OpClose})
	registers    = withInstance(adapter.OpRegister, atPort(8080))
	deregisters  = withInstance(adapter.OpDeregister, atPort(8080))
	subscribes   = calls(adapter.Naming, adapter.Command{Op: adapter.OpSubscribe, Service: "stock", Listener: "stock"})
	listens      = calls(adapter.Config, adapter.Command{Op: adapter.OpListen, DataID: "orders.yaml", Listener: "orders"})
	posts        = sends("POST", "", "")
)

// conduct is what an application does at its start and at its end, with words that the report must have for it.
type conduct struct {
	overHTTP, isKilled bool
	start, end         []deed
	words              string
}

// watch injects one fault.
func (c conduct) watch(t *testing.T) watched {
	t.Helper()
	do := func(s *session, deeds []deed) string {
		for _, d := range deeds {
			d(t, s)
		}
		return ""
	}
	app := shop{
		client: refclient.Adapter{HTTP: c.overHTTP}, isKilled: c.isKilled,
		run:      func(s *session) string { return do(s, c.start) },
		shutDown: func(s *session) { do(s, c.end) },
	}

	selected := []string{"client.application.keeps-items", "client.heartbeat.interval", "client.redo.instances.cut", "client.redo.listeners.cut"}
	return watchShop(t, app, WatchOptions{Seed: shopData, Options: engine.Options{Select: selected}})
}

func TestWatchFindsMistakesAtTheStart(t *testing.T) {
	for name, c := range map[string]conduct{
		"registers with a client that ends":  {start: []deed{naming, registers, closesNaming, config, listens}, words: "ended its connection"},
		"listens with a client that ends":    {start: []deed{config, listens, closesConfig, naming, registers}, words: "the listener on orders.yaml"},
		"subscribes with a client that ends": {start: []deed{naming, subscribes, closesNaming}, words: "the subscription to stock"},
		"stops its long polls":               {overHTTP: true, start: []deed{config, listens, closesConfig}, words: "stopped polling"},
		"stops polling a service":            {overHTTP: true, start: []deed{naming, subscribes, closesNaming}, words: "stopped polling"},
		"two ports on one connection":        {start: []deed{naming, registers, withInstance(adapter.OpRegister, atPort(9090))}, words: "replaced it"},
		"two batches on one connection":      {start: []deed{naming, batchOf(8080), batchOf(9090)}, words: "replaced it"},
		"ignores a rejection":                {start: []deed{sends("POST", "", "weight=heavy")}, words: "rejected the request"},
		"no heartbeats":                      {start: []deed{posts}, words: "is unhealthy: no heartbeat"},
		"heartbeats without the namespace":   {start: []deed{sends("POST", "", "namespaceId=dev"), beats("")}, words: "no heartbeat has named"},
		"heartbeats without a registration":  {start: []deed{beats("")}, words: "does not accept its heartbeats"},
		"heartbeats that name no service":    {start: []deed{posts, beats(`beat={"ip":"192.0.2.7","port":8080}`)}, words: "in their JSON"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			w := c.watch(t)
			g.Expect(w.Exit).To(Equal(reports.ExitFailed))
			g.Expect(w.Problems()[0].Checks[0].ID).To(Equal("client.application.keeps-items.watch"))
			g.Expect(w.says("lost")).To(ContainSubstring(c.words))

			g.Expect(w.with(reports.Pass)).NotTo(ContainElement("heartbeat.interval.http"))
			g.Expect(w.with(reports.Fail)).NotTo(ContainElement(HavePrefix("redo.")))
			g.Expect(w.says("fault-cut")).NotTo(ContainSubstring("NOT survived"))
			g.Expect(w.says("no-faults")).To(BeEmpty())
		})
	}
}

func TestWatchPassesHarmlessHabits(t *testing.T) {
	listensToMore := calls(adapter.Config, adapter.Command{Op: adapter.OpListen, DataID: "more.yaml", Listener: "more"})
	unlistens := calls(adapter.Config, adapter.Command{Op: adapter.OpUnlisten, DataID: "orders.yaml", Listener: "orders"})

	for name, c := range map[string]conduct{
		"deregisters first":                {start: []deed{naming, deregisters, registers}},
		"moves to another port":            {start: []deed{naming, registers, deregisters, withInstance(adapter.OpRegister, atPort(9090))}},
		"shrinks a batch":                  {start: []deed{naming, batchOf(8080, 9090), deregisters}},
		"replaces a member of a batch":     {start: []deed{naming, batchOf(8080, 9090), batchOf(9090, 7070)}},
		"replaces its client":              {start: []deed{config, listens, closesConfig, config, listens}},
		"looks up with another client":     {start: []deed{naming, subscribes, closesNaming, naming, registers}},
		"removes a listener":               {overHTTP: true, start: []deed{config, listens, listensToMore, unlistens}},
		"corrects a rejected request":      {start: []deed{sends("POST", "", "weight=heavy"), posts, beats("")}},
		"registers disabled":               {start: []deed{sends("POST", "", "enabled=false"), beats("")}},
		"registers persistently":           {start: []deed{sends("POST", "", "ephemeral=false")}},
		"registers in place of heartbeats": {start: []deed{posts, every(5*time.Second, posts)}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			w := c.watch(t)
			g.Expect(w.Exit).To(Equal(reports.ExitExpected))
			g.Expect(w.with(reports.Pass)).To(ContainElement("application.keeps-items.watch"))
		})
	}
}

func TestWatchDescribesTheShutdown(t *testing.T) {
	const stays = "but the instance 192.0.2.7:8080 of orders stays"
	fullBeat := sends("PUT", "/beat", `beat={"serviceName":"DEFAULT_GROUP@@orders","ip":"192.0.2.7","port":8080}`)

	for name, c := range map[string]conduct{
		"deregisters":            {end: []deed{deregisters}, words: "it deregisters its instances"},
		"names another port":     {end: []deed{withInstance(adapter.OpDeregister, atPort(9090))}, words: "it deregisters its instances"},
		"only closes":            {end: []deed{closesNaming}, words: "it does not deregister"},
		"names another group":    {overHTTP: true, end: []deed{sends("DELETE", "", "serviceName=SHOP@@orders")}, words: stays},
		"sends a last heartbeat": {overHTTP: true, end: []deed{deregisters, fullBeat}, words: stays},
		"is killed":              {isKilled: true, end: []deed{deregisters}, words: "was not tested"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c.start = []deed{naming, registers}
			NewWithT(t).Expect(c.watch(t).says("shutdown")).To(ContainSubstring(c.words))
		})
	}
}
