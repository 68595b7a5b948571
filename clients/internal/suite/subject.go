package suite

import (
	"cmp"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subject is one client with the server that has its data. For the rules that hold for both kinds of clients, a name stands for a
// service or for a configuration.
type subject struct {
	*harness.Env
	kind   adapter.Capability
	server *refserver.Server
	// peers are further servers, which get the same data.
	peers []*refserver.Server
	// group is empty for the default group.
	namespace, group string
	// settings is the command with which tryCreate has created the client.
	settings adapter.Command
	client   *harness.Client
	// number makes its data differ from that of other subjects.
	number int
	// rounds counts the rounds of calls that have their data.
	rounds int
	// listeners has the names of the listeners of each service or configuration.
	listeners map[string][]string
}

var bothKinds = []adapter.Capability{adapter.Naming, adapter.Config}

// newSubject creates a client in the first adapter. The settings need no servers.
func newSubject(e *harness.Env, server *refserver.Server, settings adapter.Command) *subject {
	return newSubjectIn(e, e.Process(), server, settings)
}

func newSubjectIn(e *harness.Env, process *harness.Process, server *refserver.Server, settings adapter.Command) *subject {
	s := &subject{Env: e, kind: settings.Kind, server: server, namespace: settings.Namespace, listeners: map[string][]string{}}
	if settings.AddressServer == "" {
		settings.Servers = harness.Addresses(server)
	}
	if settings.Kind == adapter.Naming && settings.Namespace == "" {
		settings.Namespace = api.DefaultNamespace // a client with a wrong default would otherwise fail every set-up
	}
	s.client = process.Create(settings)
	return s
}

func namingSubject(e *harness.Env) *subject {
	return newSubject(e, e.Server(), adapter.Command{Kind: adapter.Naming})
}

func configSubject(e *harness.Env) *subject {
	return newSubject(e, e.Server(), adapter.Command{Kind: adapter.Config})
}

// subjectsOfEachKind creates a client of each kind with which the library can do some jobs.
func subjectsOfEachKind(e *harness.Env, p *harness.Process, server *refserver.Server, settings adapter.Command, jobs ...byKind) []*subject {
	var all []*subject
	for _, kind := range kindsFor(e, jobs...) {
		settings.Kind = kind
		all = append(all, newSubjectIn(e, p, server, settings))
	}
	return all
}

// perKind returns the variants naming and config of a requirement.
func perKind(requirement string, check func(kind adapter.Capability) Verify, jobs ...byKind) (checks []Check) {
	for _, kind := range bothKinds {
		checks = append(checks, Check{ID: requirement + "." + string(kind), Needs: needsOf(kind, jobs...), Verify: check(kind)})
	}
	return checks
}

// awaitEachKind waits until a check passes for all subjects.
func awaitEachKind(e *harness.Env, subjects []*subject, limit time.Duration, check func(kind adapter.Capability) Verify) {
	var checks []Verify
	for _, s := range subjects {
		checks = append(checks, check(s.kind))
	}
	e.AwaitPass(limit, checks...)
}

// ofKind makes the name of a listener or a step unique among the kinds of clients.
func ofKind(kind adapter.Capability, name string) string { return fmt.Sprintf("%s (%s)", name, kind) }

// command returns the command with one of two operations, for the service or the configuration with a name.
func (s *subject) command(forService, forConfig adapter.Op, name string) adapter.Command {
	if s.kind == adapter.Naming {
		return adapter.Command{Op: forService, Service: name, Group: s.group}
	}
	return adapter.Command{Op: forConfig, DataID: name, Group: s.group}
}

func (s *subject) read(name string) adapter.Command {
	return s.command(readOp(s.Env), adapter.OpGet, name)
}

// readOp returns the operation that reads a service whose instances are all usable.
func readOp(e *harness.Env) adapter.Op {
	if e.Has(adapter.CanList) {
		return adapter.OpInstances
	}
	return adapter.OpSelect
}

// ask returns a command that needs the answer of the server: a write or, in a library without writes, the read of new data.
func (s *subject) ask(name string) adapter.Command {
	if write := s.write(name); s.Has(write.Needs(s.kind)) {
		return write
	}

	s.store(1, name)
	return s.read(name)
}

// writeOrRead names a call of ask.
func writeOrRead(call *trace.Call) string {
	if call.Command.Op == adapter.OpRegister || call.Command.Op == adapter.OpPublish {
		return "write"
	}
	return "read"
}

func (s *subject) canListen() bool { return s.Has(toListen[s.kind]) }

// awaitCallbacks waits until listeners have got the value of a step, if the library has listeners.
func (s *subject) awaitCallbacks(step string, listeners ...string) {
	if s.canListen() {
		s.AwaitPass(deliveryTime, isTold(step, listeners...))
	}
}

// write returns a command that the client cannot do without the server.
func (s *subject) write(name string) adapter.Command {
	command := s.command(adapter.OpRegister, adapter.OpPublish, name)
	if s.kind == adapter.Naming {
		command.Instance = ephemeral(1)
	} else {
		command.Content = "written: true"
	}
	return command
}

func (s *subject) listen(name, listener string) { s.client.Must(s.newListener(name, listener)) }

// newListener notes a listener, and returns the command that adds it.
func (s *subject) newListener(name, listener string) adapter.Command {
	s.listeners[name] = append(s.listeners[name], listener)
	command := s.command(adapter.OpSubscribe, adapter.OpListen, name)
	command.Listener = listener
	return command
}

// change gives a name a new version, which all its listeners are to get.
func (s *subject) change(step string, version int, name string) {
	separateChanges(s.Env)
	for _, listener := range s.listeners[name] {
		expectCallback(s.Env, listener, step, s.valueAt(version))
	}
	s.store(version, name)
}

// listenTo adds a listener for each name, with that name, and waits until the server knows.
func (s *subject) listenTo(names ...string) {
	for _, name := range names {
		s.listen(name, name)
	}
	s.requireInterest(names...)
	s.Started()
	s.Sleep(settlingTime)
}

// requireInterest waits until the client has told the server that it listens.
func (s *subject) requireInterest(names ...string) {
	if !s.canListen() {
		return
	}

	for _, name := range names {
		item := itemOfCommand(s.read(name), s.namespace)
		s.Require(fmt.Sprintf("the server did not have %s", item), func(t *trace.Trace) bool { return firstInterest(t, s.kind, item) != nil })
	}
}

// firstInterest returns the first request with which a client listens to an item, or nil. Over HTTP, clients poll their services.
func firstInterest(t *trace.Trace, kind adapter.Capability, item trace.Item) *trace.Event {
	polls := kind == adapter.Naming || t.Mark(trace.PollsConfigurations) != nil
	return trace.First(t.Wire, func(e *trace.Event) bool {
		return e.Does(trace.Add, item) || (polls && e.Does(trace.Read, item))
	})
}

// instancesAt returns the list of a service at a version, which is its length.
func (s *subject) instancesAt(version int) (instances []adapter.Instance) {
	for i := range version {
		instances = append(instances, *ephemeral(10*s.number + i + 1))
	}
	return instances
}

func (s *subject) contentAt(version int) string {
	return fmt.Sprintf("owner: %d, version: %d", s.number, version)
}

// valueAt returns the text for the data of a version.
func (s *subject) valueAt(version int) string {
	if s.kind == adapter.Naming {
		return shownList(s.instancesAt(version)...)
	}
	return shownContent(s.contentAt(version))
}

// store gives services or configurations on the server the data of a version. Versions begin with 1, and only grow.
func (s *subject) store(version int, names ...string) {
	for _, name := range names {
		if s.kind == adapter.Naming {
			s.putInstances(name, s.instancesAt(version)...)
		} else {
			s.putContent(name, s.contentAt(version))
		}
	}
}

func (s *subject) servers() []*refserver.Server {
	return append([]*refserver.Server{s.server}, s.peers...)
}

// putInstances adds healthy instances to a service on the server, or replaces them.
func (s *subject) putInstances(service string, instances ...adapter.Instance) {
	for _, server := range s.servers() {
		for _, i := range instances {
			s.Check(server.Register(service, i.IP, i.Port, refserver.InNamespace(s.namespace), refserver.InGroup(s.group), refserver.InCluster(i.Cluster),
				refserver.WithWeight(i.Weight), refserver.WithMetadata(i.Metadata)))
		}
	}
}

// makeUnhealthy changes the health of an ordinary instance at once. The server removes it after 30 s.
func (s *subject) makeUnhealthy(service string, i adapter.Instance) {
	s.removeInstance(service, i) // Apply leaves the health of a registered instance alone. The server sends both changes in one push.
	instances := []seed.Instance{{IP: i.IP, Port: i.Port, Healthy: new(false)}}
	s.Check(s.server.Apply(seed.Seed{Services: []seed.Service{{Namespace: s.namespace, Name: service, Ephemeral: true, Instances: instances}}}))
}

func (s *subject) removeInstance(service string, i adapter.Instance) {
	s.Check(s.server.Deregister(service, i.IP, i.Port, refserver.InNamespace(s.namespace), refserver.InCluster(i.Cluster)))
}

func (s *subject) configKey(dataID string) config.Key {
	key := s.server.ConfigKey(dataID)
	key.Namespace = cmp.Or(s.namespace, key.Namespace)
	key.Group = cmp.Or(s.group, key.Group)
	return key
}

func (s *subject) putContent(dataID, content string) {
	for _, server := range s.servers() {
		s.Check(server.PutConfig(config.Publication{Key: s.configKey(dataID), Content: content}))
	}
}

// duringOutage keeps the server unreachable while a function runs. The function begins when the client can have noticed that.
func (s *subject) duringOutage(meanwhile func()) {
	s.Unreachable(trace.Fault{Kind: trace.Cut}, func() {
		s.Sleep(settlingTime)
		meanwhile()
	}, s.server)
}
