// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package clients

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// provided is the instance of a provider. None of its values is the zero value.
func provided() adapter.Instance {
	return adapter.Instance{
		IP: "192.0.2.7", Port: 8080, Cluster: "east", Weight: 2.5, Healthy: true, Enabled: true, Ephemeral: true, Metadata: map[string]string{"zone": "a"},
	}
}

// damage is an instance that has lost one property, or has another value in it.
type damage struct {
	property string
	isLost   bool
	instance adapter.Instance
}

func (d damage) String() string { return fmt.Sprintf("%s,lost=%t", d.property, d.isLost) }

// words returns a pattern for the name of the property in a report.
func (d damage) words() string {
	return map[string]string{
		"IP": "address", "Port": "address", "Cluster": "cluster", "Weight": "weight", "Healthy": "healthy", "Enabled": "enabled|disabled",
		"Ephemeral": "ephemeral|persistent", "Metadata": "zone",
	}[d.property]
}

// damages follows the fields of an instance, so that a new property gets its cases.
func damages(t *testing.T) (all []damage) {
	for field := range reflect.TypeFor[adapter.Instance]().Fields() {
		lost := provided()
		reflect.ValueOf(&lost).Elem().FieldByIndex(field.Index).SetZero()
		all = append(all, damage{field.Name, true, lost})

		garbled := provided()
		switch value := reflect.ValueOf(&garbled).Elem().FieldByIndex(field.Index).Addr().Interface().(type) {
		case *bool:
			continue
		case *string:
			*value += "1"
		case *int:
			*value++
		case *float64:
			*value *= 10
		case *map[string]string:
			*value = map[string]string{"zone": "b"}
		default:
			t.Fatalf("expected a way to garble the property %s", field.Name)
		}
		all = append(all, damage{field.Name, false, garbled})
	}
	return all
}

// sample returns all cases, or with -short some that a fixed seed chooses.
func sample[T any](all []T, size int) []T {
	if !testing.Short() {
		return all
	}

	all = slices.Clone(all)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:size]
}

// request sends a request for an instance to the first server that answers, and reports whether the server knows the instance.
func (s *session) request(method, path string, i adapter.Instance) bool {
	metadata, _ := json.Marshal(i.Metadata)
	query := url.Values{
		"serviceName": {"orders"}, "ip": {i.IP}, "port": {strconv.Itoa(i.Port)}, "clusterName": {i.Cluster}, "weight": {fmt.Sprint(i.Weight)},
		"healthy": {fmt.Sprint(i.Healthy)}, "enabled": {fmt.Sprint(i.Enabled)}, "ephemeral": {fmt.Sprint(i.Ephemeral)},
	}
	if i.Metadata != nil {
		query.Set("metadata", string(metadata))
	}

	answer := s.send(wire.HTTPRequest{Method: method, Path: "/v1/ns/instance" + path, Query: query})
	return answer.Status == 200 && !strings.Contains(answer.Body, "20404")
}

func (s *session) send(r wire.HTTPRequest) wire.HTTPExchange {
	return wire.HTTPOptions{Address: s.servers[0], ContextPath: "/nacos", Dial: s.network.Dial}.Send(s.ctx, r, time.Minute)
}

// providerOverHTTP sends heartbeats, and registers what next returns once one has failed.
func providerOverHTTP(next func() adapter.Instance) shop {
	return shop{knowsOneServer: true, run: func(s *session) string {
		instance := provided()
		s.request("POST", "", instance)
		for isLost := false; s.ctx.Err() == nil; s.sleep(time.Second) {
			if isLost {
				instance = next()
				isLost = !s.request("POST", "", instance)
			} else {
				isLost = !s.request("PUT", "/beat", instance)
			}
		}
		return ""
	}}
}

// providerOverGRPC registers an instance, and another one when the watch begins its first fault.
func providerOverGRPC(t *testing.T, first, second adapter.Instance, o *WatchOptions) shop {
	var onFault func()
	o.Progress = func(title string) {
		if !strings.Contains(title, "Start") && !strings.Contains(title, "request") && !strings.Contains(title, "Stopping") {
			go onFault()
		}
	}

	return shop{run: func(s *session) string {
		onFault = func() {
			s.sleep(10 * time.Millisecond)
			s.call(adapter.Naming, adapter.Command{Op: adapter.OpRegister, Service: "orders", Instance: &second})
		}
		naming(t, s)
		withInstance(adapter.OpRegister, &first)(t, s)
		return ""
	}}
}

func selecting(ids ...string) WatchOptions {
	for i := range ids {
		ids[i] = "client." + ids[i]
	}
	return WatchOptions{Settle: 2 * time.Second, Options: engine.Options{Select: ids}}
}

func TestWatchNamesEachPropertyThatAFaultChanges(t *testing.T) {
	t.Parallel()
	type moment struct {
		fault, check string
		overHTTP     bool
		damage       damage
	}

	var moments []moment
	for _, d := range damages(t) {
		for _, m := range []moment{
			{fault: "cut", check: "redo.instances.cut", overHTTP: true},
			{fault: "outage", check: "redo.instances.outage", overHTTP: true},
			{fault: "eviction", check: "heartbeat.registers-again.http", overHTTP: true},
			{fault: "beat-errors", check: "heartbeat.survives-errors.http", overHTTP: true},
			{fault: "cut", check: "redo.instances.cut"},
			{fault: "outage", check: "redo.instances.outage"},
			{fault: "failover", check: "redo.instances.failover"},
			{fault: "stream-end", check: "redo.after-any-reconnection.stream-end"},
			{fault: "silence", check: "redo.after-any-reconnection.silence"},
			{fault: "reset", check: "redo.after-any-reconnection.reset"},
			{fault: "forgotten", check: "redo.after-any-reconnection.forgotten"},
			{fault: "errors", check: "redo.repeated.typed-error"},
		} {
			// A heartbeat repairs the health. A persistent instance does not replace that of a connection.
			isRepaired := (m.overHTTP && d.property == "Healthy") || (!m.overHTTP && d.property == "Ephemeral")
			if m.damage = d; !isRepaired {
				moments = append(moments, m)
			}
		}
	}

	for _, m := range sample(moments, 10) {
		t.Run(fmt.Sprintf("%s,http=%t,%s", m.fault, m.overHTTP, m.damage), func(t *testing.T) {
			t.Parallel()
			o := selecting(m.check)
			app := providerOverHTTP(func() adapter.Instance { return m.damage.instance })
			if !m.overHTTP {
				app = providerOverGRPC(t, provided(), m.damage.instance, &o)
			}

			w := watchShop(t, app, o)
			g := NewWithT(t)
			g.Expect(w.with(reports.Fail)).To(ConsistOf(m.check))
			g.Expect(w.says("fault-" + m.fault)).To(MatchRegexp("NOT survived: .*(%s)", m.damage.words()))
		})
	}
}

func TestWatchPassesChangesThatAnApplicationMakesAnyway(t *testing.T) {
	t.Parallel()
	app := providerOverHTTP(func() adapter.Instance {
		instance := provided()
		instance.Metadata["added"] = "later"
		return instance
	})
	NewWithT(t).Expect(watchShop(t, app, selecting("redo.instances.cut")).says("fault-cut")).To(ContainSubstring(": survived"))

	first := provided()
	first.Metadata = map[string]string{"since": "1767139200000", "dubbo.metadata.revision": "a1"}
	second := first
	second.Metadata = map[string]string{"since": "1767139260000", "dubbo.metadata.revision": "b2"}
	o := selecting("redo.instances.cut")
	app = providerOverGRPC(t, first, second, &o)
	NewWithT(t).Expect(watchShop(t, app, o).says("fault-cut")).To(ContainSubstring(": survived"))
}

func TestWatchShowsEachPropertyAtTheStart(t *testing.T) {
	t.Parallel()
	describe := func(t *testing.T, instance adapter.Instance) (watched, string) {
		o := selecting("application.callable")
		w := watchShop(t, providerOverGRPC(t, instance, instance, &o), o)
		return w, w.says("registers") + w.says("metadata")
	}
	_, intact := describe(t, provided())
	NewWithT(t).Expect(intact).To(HavePrefix("It registers:\norders at 192.0.2.7:8080, cluster east, weight 2.5"))

	for _, d := range sample(damages(t), 6) {
		t.Run(d.String(), func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			w, description := describe(t, d.instance)
			g.Expect(description).NotTo(Equal(intact))

			if d.isLost && slices.Contains([]string{"IP", "Weight", "Enabled", "Healthy"}, d.property) {
				g.Expect(w.with(reports.Fail)).To(ConsistOf("application.callable.watch"))
				g.Expect(w.says("uncallable")).To(MatchRegexp(d.words()))
			} else {
				g.Expect(w.Exit).To(Equal(reports.ExitExpected))
			}
		})
	}
}

func TestWatchNamesEachPropertyThatMakesADeregistrationFail(t *testing.T) {
	t.Parallel()
	for _, d := range sample(damages(t), 6) {
		t.Run(d.String(), func(t *testing.T) {
			t.Parallel()
			app := providerOverHTTP(provided)
			app.shutDown = func(s *session) { s.request("DELETE", "", d.instance) }
			o := selecting("application.deregistration-works")
			o.Line = "1.4" // it also finds an instance by its cluster

			w := watchShop(t, app, o)
			g := NewWithT(t)
			switch {
			case d.property == "IP" && d.isLost:
				g.Expect(w.says("shutdown")).To(ContainSubstring("rejected the deregistration"))
			case slices.Contains([]string{"IP", "Port", "Cluster", "Ephemeral"}, d.property):
				g.Expect(w.Exit).To(Equal(reports.ExitFailed))
				g.Expect(w.says("shutdown")).To(MatchRegexp("stays: .*(%s)", d.words()))
			default:
				g.Expect(w.Exit).To(Equal(reports.ExitExpected))
				g.Expect(w.says("shutdown")).To(HaveSuffix("it deregisters its instances."))
			}
		})
	}
}

func TestWatchSaysThatAPersistentInstanceStays(t *testing.T) {
	t.Parallel()
	w := conduct{start: []deed{sends("POST", "", "ephemeral=false")}}.watch(t)
	NewWithT(t).Expect(w.says("registers")).To(HaveSuffix(", persistent"))
	NewWithT(t).Expect(w.says("shutdown")).To(HaveSuffix("which is persistent, until it is deregistered."))
}

func TestWatchClaimsNoDeregistrationOfALostInstance(t *testing.T) {
	for words, end := range map[string]deed{
		"it does not deregister the instance": func(*testing.T, *session) {},
		"which the servers no longer list":    sends("DELETE", "", "port=9090"),
	} {
		t.Run(words, func(t *testing.T) {
			t.Parallel()
			app := shop{
				client:   refclient.Adapter{HTTP: true},
				run:      func(s *session) string { posts(t, s); beats("")(t, s); return "" },
				shutDown: func(s *session) { end(t, s) },
			}

			w := watchShop(t, app, selecting("heartbeat.registers-again", "application.deregistration-works"))

			NewWithT(t).Expect(w.says("shutdown")).To(ContainSubstring(words))
			NewWithT(t).Expect(w.with(reports.Pass)).To(BeEmpty())
		})
	}
}

func TestWatchIgnoresTheCopyOfTheApplicationInASeed(t *testing.T) {
	t.Parallel()
	for _, overHTTP := range []bool{true, false} {
		app := shop{
			client:   refclient.Adapter{HTTP: overHTTP},
			run:      func(s *session) string { naming(t, s); registers(t, s); return "" },
			shutDown: func(s *session) { deregisters(t, s) },
		}
		o := selecting("application.deregistration-works", "redo.instances.cut")
		o.Seed = refserver.Seed{Services: []seed.Service{{Name: "orders", Ephemeral: true, Instances: []seed.Instance{{IP: "192.0.2.7", Port: 8080}}}}}
		NewWithT(t).Expect(watchShop(t, app, o).with(reports.Pass)).To(HaveLen(2))
	}
}

func TestWatchComparesThePorts(t *testing.T) {
	t.Parallel()
	for port, words := range map[int]string{8080: "^$", 5001: "192.0.2.7:8080 of orders: it listens on 5001$"} {
		app := providerOverHTTP(provided)
		app.ports = []int{port}
		NewWithT(t).Expect(watchShop(t, app, selecting("application.callable")).says("ports")).To(MatchRegexp(words))
	}
}

// poller reads a configuration over v1 in a namespace, and polls it without a pause.
func poller(namespace string) shop {
	key := api.Config{Namespace: namespace, Group: "DEFAULT_GROUP", DataID: "orders.yaml"}
	return shop{run: func(s *session) string {
		for ; s.ctx.Err() == nil; s.sleep(40 * time.Millisecond) {
			read := s.send(api.V1.GetConfig(key).HTTPRequest)
			if read.Status != 200 {
				break
			}
			s.send(api.LongPoll(30*time.Second, api.KnownConfig{Config: key, MD5: api.MD5(read.Body)}).HTTPRequest)
		}
		return ""
	}}
}

func TestWatchJudgesTheRequests(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		line, namespace string
		failures        map[string]string
	}{
		"correct":     {line: "2.0"},
		"a busy loop": {"2.0", "public", map[string]string{"client.application.pauses.watch": "with pauses of 40 ms"}},
		"no API v1": {"3.2", "", map[string]string{
			"client.application.connects.watch": "this line has no API v1", "client.application.api-served.watch": "this line has no API v1",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := selecting("application.connects", "application.api-served", "application.pauses")
			o.Line = c.line
			o.Seed = shopData
			o.Settle = 7 * time.Second

			w := watchShop(t, poller(c.namespace), o)
			g := NewWithT(t)
			g.Expect(w.says("not-found")).To(BeEmpty())

			failures := maps.Clone(c.failures)
			for _, check := range w.Checks {
				if check.Verdict == reports.Fail {
					g.Expect(failures).To(HaveKey(check.ID))
					g.Expect(check.Reason).To(ContainSubstring(failures[check.ID]))
					delete(failures, check.ID)
				}
			}
			g.Expect(failures).To(BeEmpty())
		})
	}
}

func TestWatchInjectsNoFaultIntoAForgottenConnection(t *testing.T) {
	t.Parallel()
	client := refclient.Adapter{Defects: refclient.Defects{StaysOnForgottenConnection: true}}
	app := shop{client: client, run: func(s *session) string { naming(t, s); registers(t, s); return "" }}
	w := watchShop(t, app, selecting("connection.leaves-forgotten", "redo.repeated.typed-error"))
	NewWithT(t).Expect(w.says("faults-prevented")).To(ContainSubstring("The servers restart"))
}

func TestWatchWaitsForTheAnswersOfAnApplicationWithOneItem(t *testing.T) {
	t.Parallel()
	for name, start := range map[string][]deed{"registers": {naming, registers}, "subscribes": {naming, subscribes}, "listens": {config, listens}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			app := shop{run: func(s *session) string {
				for _, d := range start {
					d(t, s)
				}
				return ""
			}}

			w := watchShop(t, app, WatchOptions{Seed: shopData})
			NewWithT(t).Expect(w.Exit).To(Equal(reports.ExitExpected))
			NewWithT(t).Expect(w.with(reports.Pass)).To(ContainElement("connection.detection-answered.grpc"))
		})
	}
}
