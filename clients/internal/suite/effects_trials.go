package suite

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/refserver/naming"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// effectTime is the limit for a write to show. It is shorter than the time in which an instance without heartbeats expires.
const effectTime = 10 * time.Second

// trial makes one call, and records the expected and the found effect as texts.
type trial struct {
	*subject
	// name names the call, and its service or configuration.
	name       string
	isOptional bool
}

// call makes the call of the trial, and reports whether it has succeeded.
func (t *trial) call(command adapter.Command) bool {
	if t.isOptional {
		return t.client.Offer(t.name, command).Succeeded()
	}
	return t.client.Call(t.name, command).Succeeded()
}

// expect records the effect as soon as it is the expected one, or else when the limit is over.
func (t *trial) expect(expected string, limit time.Duration, observe func() string) {
	t.Mark(expectedOf+t.name, expected)
	t.Mark(foundOf+t.name, t.awaitText(expected, limit, observe))
}

func (t *trial) awaitText(expected string, limit time.Duration, observe func() string) string {
	for end := t.Now() + limit; ; t.Sleep(time.Second / 4) {
		isLast := t.Now() >= end
		if found := observe(); found == expected || isLast {
			return found
		}
	}
}

// prepare waits for the effect of an earlier step, and gives the trial up if that does not come.
func (t *trial) prepare(expected string, limit time.Duration, observe func() string) bool {
	found := t.awaitText(expected, limit, observe)
	if found != expected {
		t.Mark(unprepared+t.name, fmt.Sprintf("expected %s, found %s", expected, found))
	}
	return found == expected
}

// described is shownList with the remaining properties. It leaves out the metadata that a library adds, and the health that the
// checks of a server give a persistent instance.
func described(instances ...adapter.Instance) string {
	var all []string
	for _, i := range instances {
		i.Healthy = i.Healthy || !i.Ephemeral
		i.Metadata = maps.Clone(i.Metadata)
		maps.DeleteFunc(i.Metadata, func(key, _ string) bool { return detailed(1).Metadata[key] == "" })

		text := shownList(i)
		if !i.Enabled {
			text += " disabled"
		}
		if !i.Ephemeral {
			text += " persistent"
		}
		all = append(all, text)
	}

	if len(all) == 0 {
		return noData
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

// listed returns the instances that the server gives to consumers.
func (t *trial) listed() string {
	var instances []adapter.Instance
	for _, host := range t.server.Hosts(naming.ServiceKey{Namespace: t.namespace, Group: t.group, Name: t.name}) {
		instances = append(instances, adapter.Instance(host))
	}
	return described(instances...)
}

func (t *trial) withInstance(op adapter.Op, instance *adapter.Instance) adapter.Command {
	return adapter.Command{Op: op, Service: t.name, Group: t.group, Instance: instance}
}

func registering(instance *adapter.Instance) func(*trial) {
	return func(t *trial) {
		if t.call(t.withInstance(adapter.OpRegister, instance)) {
			t.expect(described(*instance), effectTime, t.listed)
		}
	}
}

func registerDisabled(t *trial) {
	instance := ephemeral(1)
	instance.Enabled = false
	registering(instance)(t)
}

// registerUnhealthy looks at the request, because the first heartbeat makes the instance healthy.
func registerUnhealthy(t *trial) {
	instance := ephemeral(2)
	instance.Healthy = false
	command := t.withInstance(adapter.OpRegister, instance)
	if !t.call(command) {
		return
	}

	t.expect(described(*instance), effectTime, func() (found string) {
		found = noData
		t.Holds(func(recorded *trace.Trace) bool {
			if held := trace.Find(recorded.Gained(0, recorded.End), itemOfCommand(command, t.namespace)); held != nil && held.Instance != nil {
				found = described(*held.Instance)
			}
			return true
		})
		return found
	})
}

func registerBatch(t *trial) {
	batch := []adapter.Instance{*detailed(1), *detailed(2)}
	if t.call(adapter.Command{Op: adapter.OpBatchRegister, Service: t.name, Group: t.group, Instances: batch}) {
		t.expect(described(batch...), effectTime, t.listed)
	}
}

func deregistering(instance *adapter.Instance) func(*trial) {
	return func(t *trial) {
		t.client.Call("register for "+t.name, t.withInstance(adapter.OpRegister, instance))
		if !t.prepare(described(*instance), effectTime, t.listed) {
			return
		}

		t.Sleep(settlingTime) // see outwaitRedoTask
		if t.call(t.withInstance(adapter.OpDeregister, instance)) {
			t.expect(noData, effectTime, t.listed)
		}
	}
}

// put gives a name the data of a version, and returns the text for it. A service also gets an instance that inCluster leaves out.
func (t *trial) put(version int, name string) string {
	if t.kind == adapter.Config || !t.Has(adapter.Clusters) {
		t.store(version, name)
		return t.valueAt(version)
	}

	instances := t.instancesAt(version)
	for i := range instances {
		instances[i].Cluster = "east"
	}
	t.putInstances(name, append(instances, *ephemeral(99))...)
	return shownList(instances...)
}

func (t *trial) inCluster(command adapter.Command) adapter.Command {
	if t.kind == adapter.Naming && t.Has(adapter.Clusters) {
		command.Clusters = []string{"east"}
	}
	return command
}

func readingWith(op adapter.Op) func(*trial) {
	return func(t *trial) {
		const picks = 20

		expected := t.put(1, t.name)
		command := t.inCluster(t.command(op, op, t.name))
		text := shown
		if op == adapter.OpPick {
			command.Count = picks
			expected = fmt.Sprint("the count ", map[string]int{ephemeral(1).Address(): picks})
			text = func(m adapter.Message) string { return fmt.Sprint("the count ", m.Counts) }
		}

		t.Sleep(settlingTime) // until the server lists the instances
		t.expect(expected, effectTime, func() string { return text(t.client.Call(t.name, command).Answer) })
	}
}

// listenerFor returns the command that adds a listener with the name of its service or configuration.
func (t *trial) listenerFor(name string) adapter.Command {
	return t.inCluster(t.newListener(name, name))
}

// awaitListeners waits until the client has asked for some names, in whatever group.
func (t *trial) awaitListeners(names ...string) {
	polls := t.kind == adapter.Naming || !t.Has(adapter.Notifications)
	for _, name := range names {
		isInterest := func(a trace.Action) bool { return a.Item.Name == name && (a.Verb == trace.Add || polls) }
		t.Await(arrivalTime, func(recorded *trace.Trace) bool {
			return slices.ContainsFunc(recorded.Wire, func(e *trace.Event) bool { return slices.ContainsFunc(e.Actions, isInterest) })
		})
	}
	t.Sleep(settlingTime)
}

const noCallback = "no callback"

// heardBy returns a function for the last callback of a listener from a time on.
func (t *trial) heardBy(listener string, from time.Duration) func() string {
	return func() (found string) {
		found = noCallback
		t.Holds(func(recorded *trace.Trace) bool {
			if last := trace.Last(recorded.Heard(listener, from)); last != nil {
				found = callbackWith(last.Name + shownUnlessNamed(last.Message))
			}
			return true
		})
		return found
	}
}

// shownUnlessNamed is shown, but empty for the event of a fuzzy watch.
func shownUnlessNamed(m adapter.Message) string {
	if m.Name != "" {
		return ""
	}
	return shown(m)
}

func callbackWith(value string) string { return "a callback with " + value }

func addListener(t *trial) {
	t.put(1, t.name)
	t.Sleep(settlingTime) // some clients report an empty list as an error
	if !t.call(t.listenerFor(t.name)) {
		return
	}

	t.awaitListeners(t.name)
	t.expect(callbackWith(t.put(2, t.name)), deliveryTime, t.heardBy(t.name, 0))
}

// removeListener has a second listener, whose callback shows when the removed listener would have got its own.
func removeListener(t *trial) {
	witness := t.name + "-witness"
	names := []string{t.name, witness}
	for _, name := range names {
		t.put(1, name)
	}
	t.Sleep(settlingTime)
	for _, name := range names {
		t.client.Call("listen for "+t.name, t.listenerFor(name))
	}
	t.awaitListeners(names...)
	if !t.prepare(callbackWith(t.put(2, t.name)), deliveryTime, t.heardBy(t.name, 0)) {
		return
	}

	removal := t.listenerFor(t.name)
	removal.Op = opposites[removal.Op]
	if !t.call(removal) {
		return
	}

	t.Sleep(time.Second) // a callback can be on its way
	removed := t.Now()
	t.put(3, t.name)
	separateChanges(t.Env)
	if t.prepare(callbackWith(t.put(2, witness)), deliveryTime, t.heardBy(witness, 0)) {
		t.Sleep(settlingTime)
		t.expect(noCallback, 0, t.heardBy(t.name, removed))
	}
}

func watchPattern(t *trial) {
	match := t.name + "-1"
	t.put(1, match)
	if t.call(adapter.Command{Op: adapter.OpFuzzyWatch, Pattern: t.name + "*", Group: t.group, Listener: t.name}) {
		t.expect(callbackWith(match), deliveryTime, t.heardBy(t.name, 0))
	}
}

// stored returns the configuration of the trial, which is empty if the server does not have it.
func (t *trial) stored() config.Config {
	for _, c := range t.server.Configs() {
		if c.Key == t.configKey(t.name) {
			return c
		}
	}
	return config.Config{}
}

func (t *trial) storedContent() string { return shown(adapter.Message{Content: t.stored().Content}) }

func publishContent(t *trial) {
	if command := t.write(t.name); t.call(command) {
		t.expect(shownContent(command.Content), effectTime, t.storedContent)
	}
}

func publishType(t *trial) {
	command := t.write(t.name)
	command.Type = "yaml"
	if t.call(command) && t.prepare(shownContent(command.Content), effectTime, t.storedContent) {
		t.expect("the type yaml", 0, func() string { return fmt.Sprintf("the type %s", t.stored().Type) })
	}
}

// swapping returns a trial that publishes over version 2, on the condition that the server has some version.
func swapping(known int) func(*trial) {
	return func(t *trial) {
		const present = 2

		t.store(present, t.name)
		command := t.write(t.name)
		command.CasMD5 = api.MD5(t.contentAt(known))

		switch hasSucceeded := t.call(command); {
		case known != present:
			t.Sleep(settlingTime)
			t.expect(t.valueAt(present), 0, t.storedContent)
		case hasSucceeded:
			t.expect(shownContent(command.Content), effectTime, t.storedContent)
		}
	}
}

func removeContent(t *trial) {
	t.store(1, t.name)
	if t.call(t.undoWrite(t.name)) {
		t.expect(noData, effectTime, t.storedContent)
	}
}
