package suite

import (
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// unusualList is a service with valid data that a client can mistake. Its name is also that of its listener and of its check.
type unusualList struct {
	name   string
	length int
	// change makes the instance with an index unusual.
	change func(i *adapter.Instance, index int)
}

var unusualLists = []unusualList{
	{"ipv6", 4, func(i *adapter.Instance, index int) {
		if index > 0 { // a list can have both kinds of addresses
			i.IP = fmt.Sprintf("2001:db8::%d", index)
		}
	}},
	{"host-names", 3, func(i *adapter.Instance, index int) { i.IP = fmt.Sprintf("orders-%d.example", index) }},
	{"one-host", 3, func(i *adapter.Instance, index int) {
		i.IP = ephemeral(1).IP
		i.Port = []int{1, 32768, 65535}[index]
	}},
	{"weights", 3, func(i *adapter.Instance, index int) { i.Weight = []float64{0.125, 10000, 1234.5}[index] }},
	{"metadata", 3, func(i *adapter.Instance, _ int) {
		i.Metadata = map[string]string{"empty": "", "json": `{"a":["\\"]}`, "a.b/c": "x=1,y=2&z#@@%", "number": "007", "名称": "é 🙂"}
	}},
	{"long", 100, func(*adapter.Instance, int) {}},
}

func (u unusualList) instances() (all []adapter.Instance) {
	for index := range u.length {
		instance := ephemeral(index + 1)
		u.change(instance, index)
		all = append(all, *instance)
	}
	return all
}

// unusualConfigs are valid configurations that a client can mistake. A change appends a digit to the content.
var unusualConfigs = []struct{ name, dataID, content string }{
	{"name", "com.example.Orders:1.0_a-b:provider", "version: 1"},
	{"number", "number", "0"},
	{"long", "long", strings.Repeat("key=value\n", 9000)},
}

// ordinary is a service or a configuration that shows whether the client follows changes at all.
const ordinary = "ordinary"

func unusualScenarios() []Scenario {
	var lists, configs []Check
	for _, u := range unusualLists {
		lists = append(lists, Check{ID: "discovery.unusual-data." + u.name, Verify: showsUnusual(u.name)})
	}
	for _, u := range unusualConfigs {
		configs = append(configs, Check{ID: "config.unusual-data." + u.name, Verify: showsUnusual(u.dataID)})
	}

	return []Scenario{
		{
			ID: "discovery.unusual", Description: "Services with unusual but valid instances are read, and get a further instance.",
			Duration: 6 * time.Second, Needs: needsOf(adapter.Naming, toReadOrListen), Run: changeUnusualLists, Checks: lists,
		},
		{
			ID: "config.unusual", Description: "Configurations with unusual but valid names and contents are read, and change.",
			Duration: 8 * time.Second, Needs: needsOf(adapter.Config, toReadOrListen), Run: changeUnusualConfigs, Checks: configs,
		},
	}
}

func changeUnusualLists(e *harness.Env) {
	s := namingSubject(e)
	s.store(1, ordinary)
	for _, u := range unusualLists {
		s.putInstances(u.name, u.instances()[:u.length-1]...)
	}
	s.listenTo(ordinary)

	names := []string{ordinary}
	for _, u := range unusualLists {
		names = append(names, u.name)
		s.readAndListen(u.name, shownList(u.instances()[:u.length-1]...))
	}

	s.change(firstChange, 2, ordinary)
	for _, u := range unusualLists {
		expectCallback(e, u.name, firstChange, shownList(u.instances()...))
		s.putInstances(u.name, u.instances()[u.length-1])
	}
	s.awaitCallbacks(firstChange, names...)
}

func changeUnusualConfigs(e *harness.Env) {
	s := configSubject(e)
	s.store(1, ordinary)
	names := []string{ordinary}
	for _, u := range unusualConfigs {
		names = append(names, u.dataID)
		s.putContent(u.dataID, u.content)
		s.readAndListen(u.dataID, shownContent(u.content))
	}
	s.listenTo(ordinary)

	s.change(firstChange, 2, ordinary)
	for _, u := range unusualConfigs {
		separateChanges(e)
		expectCallback(e, u.dataID, firstChange, shownContent(u.content+"0"))
		s.putContent(u.dataID, u.content+"0")
	}
	s.awaitCallbacks(firstChange, names...)
}

// readAndListen is no step of the set-up, because the data can make either call fail.
func (s *subject) readAndListen(name, value string) {
	readOnce(s.Env, s.client, "read of "+name, value, s.read(name))
	s.client.Call("listener of "+name, s.newListener(name, name))
}

func showsUnusual(name string) Verify {
	const longestReason = 600
	read := "read of " + name
	check := allOf(ifCalled(read, returnsAtOnce(read)), provided(isTold(firstChange, ordinary), isTold(firstChange, name)))

	return func(t *trace.Trace) trace.Result {
		result := check(t)
		result.Reason = plaintext.Cut(result.Reason, longestReason)
		return result
	}
}
