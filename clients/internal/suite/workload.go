package suite

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/config"
)

// The names of a workload. The addresses of instances are reserved for documentation.
const (
	ownService     = "orders"
	watchedService = "stock"
	watchedConfig  = "app.yaml"
	// lateConfig does not exist until the first change.
	lateConfig = "late.yaml"
	otherGroup = "shop"

	serviceListener = "service"
	configListener  = "configuration"
)

// workload is a client that is used as an application would, with the data that its servers have.
type workload struct {
	*harness.Env
	servers []*refserver.Server
	// settings are those of both clients.
	settings adapter.Command
	// naming or config is nil if the adapter or the scenario has no such client.
	naming, config *harness.Client
	// version counts the changes of the data.
	version int
}

// newWorkload gives the servers their data. It creates no client.
func newWorkload(e *harness.Env, namespace string, servers ...*refserver.Server) *workload {
	w := &workload{Env: e, servers: servers, settings: adapter.Command{Servers: harness.Addresses(servers...), Namespace: namespace}}
	for _, server := range servers {
		for _, group := range []string{trace.DefaultGroup, otherGroup} {
			e.Check(server.Register(watchedService, "192.0.2.100", 8080,
				refserver.InNamespace(namespace), refserver.InGroup(group), refserver.InCluster("east")))
		}
	}
	w.publish()
	return w
}

// startWorkload starts a server and all clients that the adapter has, and uses them.
func startWorkload(e *harness.Env) *workload {
	return newWorkload(e, "", e.Server()).start(adapter.Naming, adapter.Config)
}

// start creates the clients of some kinds, makes their calls, and waits until the servers have all items.
func (w *workload) start(kinds ...adapter.Capability) *workload {
	var items []trace.Item
	for _, kind := range kinds {
		if !w.Has(kind) {
			continue
		}
		client := w.create(kind)
		for _, command := range w.commands(kind) {
			client.Must(command)
			if leavesItem(command) {
				items = append(items, w.itemOf(command))
			}
		}
	}
	w.require(items...)
	w.Sleep(settlingTime)
	return w
}

// settlingTime lets the first pushes and reads of a client end.
const settlingTime = 1500 * time.Millisecond

// anyKind returns a kind of client that holds items, for scenarios that need a single connection.
func anyKind(e *harness.Env) adapter.Capability { return kindsFor(e, toHold)[0] }

func (w *workload) create(kind adapter.Capability) *harness.Client {
	settings := w.settings
	settings.Kind = kind
	client := w.Process().Create(settings)
	w.keep(kind, client)
	return client
}

func (w *workload) keep(kind adapter.Capability, client *harness.Client) {
	if kind == adapter.Naming {
		w.naming = client
	} else {
		w.config = client
	}
}

func (w *workload) client(kind adapter.Capability) *harness.Client {
	if kind == adapter.Naming {
		return w.naming
	}
	return w.config
}

// hasListeners reports whether the workload has a client of a kind that listens.
func (w *workload) hasListeners(kind adapter.Capability) bool {
	return w.client(kind) != nil && w.Has(toListen[kind])
}

// commands returns the calls of allCommands that the library has.
func (w *workload) commands(kind adapter.Capability) []adapter.Command {
	return slices.DeleteFunc(w.allCommands(kind), func(c adapter.Command) bool { return !w.Has(c.Needs(kind)) })
}

// allCommands returns the calls of an application. They use the same names in two groups, and fields that are not the defaults, because
// a client can lose either when it repeats them.
func (w *workload) allCommands(kind adapter.Capability) []adapter.Command {
	if kind == adapter.Config {
		return []adapter.Command{
			{Op: adapter.OpGet, DataID: watchedConfig},
			{Op: adapter.OpListen, DataID: watchedConfig, Listener: configListener},
			{Op: adapter.OpListen, DataID: watchedConfig, Group: otherGroup, Listener: "configuration of another group"},
			{Op: adapter.OpListen, DataID: lateConfig, Listener: "missing configuration"},
		}
	}
	filtered := adapter.Command{Op: adapter.OpSubscribe, Service: watchedService, Group: otherGroup, Listener: "service of another group"}
	if w.Has(adapter.Clusters) {
		filtered.Clusters = []string{"east"}
	}
	return []adapter.Command{
		{Op: adapter.OpRegister, Service: ownService, Instance: detailed(1)},
		{Op: adapter.OpRegister, Service: ownService, Group: otherGroup, Instance: ephemeral(2)},
		{Op: adapter.OpSubscribe, Service: watchedService, Listener: serviceListener},
		filtered,
	}
}

// ephemeral returns an ordinary instance whose address ends with a number.
func ephemeral(number int) *adapter.Instance {
	return &adapter.Instance{
		IP: fmt.Sprintf("192.0.2.%d", number), Port: 8080, Cluster: "DEFAULT", Weight: 1, Healthy: true, Enabled: true, Ephemeral: true,
	}
}

// detailed returns an instance whose properties are not the defaults.
func detailed(number int) *adapter.Instance {
	instance := ephemeral(number)
	instance.Cluster = "east"
	instance.Weight = 2.5
	instance.Metadata = map[string]string{"zone": "a", "owner": "支付"}
	return instance
}

func persistent(number int) *adapter.Instance {
	instance := ephemeral(number)
	instance.Ephemeral = false
	return instance
}

func (w *workload) itemOf(command adapter.Command) trace.Item {
	return itemOfCommand(command, w.settings.Namespace)
}

// itemOfCommand returns what a command is about. A subscription has no clusters, because clients may filter them on their side.
func itemOfCommand(command adapter.Command, namespace string) trace.Item {
	item := trace.Item{Kind: trace.Subscription, Namespace: namespace, Group: command.Group, Name: command.Service}
	if item.Group == "" {
		item.Group = trace.DefaultGroup
	}
	switch {
	case command.DataID != "":
		item.Kind = trace.Listener
		item.Name = command.DataID
	case firstInstance(command) != nil:
		item.Kind = trace.Instance
		item.Detail = firstInstance(command).Address()
	}
	return item
}

// firstInstance returns the instance of a command or the first of its batch, nil if it has none.
func firstInstance(command adapter.Command) *adapter.Instance {
	if command.Instance == nil && len(command.Instances) > 0 {
		return &command.Instances[0]
	}
	return command.Instance
}

// require waits until the servers have the items.
func (w *workload) require(items ...trace.Item) {
	for _, item := range items {
		isHeld := func(t *trace.Trace) bool { return trace.Find(t.Held(t.End), item) != nil }
		w.Require(fmt.Sprintf("the server did not have %s", item), isHeld)
	}
}

// publish gives the servers the present version of the configurations.
func (w *workload) publish() {
	items := w.configurations()
	if w.version == 0 {
		items = items[:len(items)-1]
	}
	for _, server := range w.servers {
		for _, item := range items {
			key := server.ConfigKey(item.Name)
			key.Group = item.Group
			if item.Namespace != "" {
				key.Namespace = item.Namespace
			}
			w.Check(server.PutConfig(config.Publication{Key: key, Content: w.content()}))
		}
	}
}

func (w *workload) content() string { return fmt.Sprintf("version: %d", w.version) }

// configurations returns those that each change publishes, with lateConfig last.
func (w *workload) configurations() []trace.Item {
	return []trace.Item{
		w.itemOf(adapter.Command{DataID: watchedConfig}),
		w.itemOf(adapter.Command{DataID: watchedConfig, Group: otherGroup}),
		w.itemOf(adapter.Command{DataID: lateConfig}),
	}
}

// change adds an instance to the watched service and publishes the configurations. It makes a mark for each listener; see hears.
func (w *workload) change(step string) {
	w.version++
	added := ephemeral(100 + w.version)
	if w.hasListeners(adapter.Naming) {
		w.Mark(step+" of the "+serviceListener, added.Address())
	}
	if w.hasListeners(adapter.Config) {
		w.Mark(step+" of the "+configListener, w.content())
	}
	for _, server := range w.servers {
		w.Check(server.Register(watchedService, added.IP, added.Port, refserver.InNamespace(w.settings.Namespace)))
	}
	w.publish()
}

// hears returns a check that the listeners of a workload get the change of a step.
func hears(step string, listeners ...string) Verify {
	return func(t *trace.Trace) trace.Result {
		var results []trace.Result
		for _, listener := range listeners {
			if change := t.Mark(step + " of the " + listener); change != nil {
				results = append(results, listenerHears(t, listener, change))
			}
		}
		return worst(results...)
	}
}

func hearsBoth(step string) Verify { return hears(step, serviceListener, configListener) }

func listenerHears(t *trace.Trace, listener string, change *trace.Mark) trace.Result {
	deadline := t.After(change.At, "it was made")
	if fault := trace.First(t.Faults, func(f *trace.Fault) bool { return f.At <= change.At && change.At < f.Until() }); fault != nil {
		deadline = t.AfterFault(fault)
	}
	heard := t.Heard(listener, change.At)
	isAdded := func(i adapter.Instance) bool { return i.Address() == change.Value }
	callback := trace.First(heard, func(c *trace.Callback) bool {
		return c.Content == change.Value || slices.ContainsFunc(c.Instances, isAdded)
	})
	if callback == nil {
		return deadline.Missed("the listener of the "+listener+" did not have the change").With(change, t.Listening(listener), trace.Last(heard))
	}
	return deadline.Met(callback.At, "the listener of the "+listener+" got the change").With(change, callback)
}

// restart makes an unreachable server lose the items of its clients, and gives it its configurations back.
func (w *workload) restart() {
	for _, server := range w.servers {
		w.Check(server.Restart())
	}
	w.publish()
}

// outage restarts the servers, and keeps them unreachable while a function runs.
func (w *workload) outage(fault trace.Fault, meanwhile func()) {
	w.Unreachable(fault, func() {
		w.restart()
		meanwhile()
	}, w.servers...)
}
