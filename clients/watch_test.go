// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package clients

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/clients/internal/watch"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// shop is an application in the process of the test, which uses the reference client.
type shop struct {
	client refclient.Adapter
	// run makes the calls. The application ends with the status that it returns, or runs on if that is empty.
	run func(*session) (status string)
	// knowsOneServer gives it only the first address.
	knowsOneServer bool
	// busyFor is how long after its start it uses a processor.
	busyFor time.Duration
	// shutDown makes the calls after SIGTERM. It may be nil.
	shutDown func(*session)
	// isKilled puts it on a system without SIGTERM.
	isKilled bool
	// ports are those on which it listens. They are unknown if there are none.
	ports []int
}

// session makes the calls of a shop.
type session struct {
	ctx     context.Context
	conn    *adapter.Conn
	servers []string
	network *memnet.Network
}

func (s *session) call(client adapter.Capability, command adapter.Command) {
	command.Client = string(client)
	if command.Group == "" {
		command.Group = "DEFAULT_GROUP"
	}
	s.conn.Call(s.ctx, command)
}

func (s *session) create(kind adapter.Capability, settings adapter.Command) {
	settings.Op = adapter.OpCreate
	settings.Kind = kind
	settings.Servers = s.servers
	s.call(kind, settings)
}

func (s *session) register(op adapter.Op, service string, metadata map[string]string) {
	instance := adapter.Instance{
		IP: "192.0.2.7", Port: 8080, Cluster: "DEFAULT", Weight: 1, Healthy: true, Enabled: true, Ephemeral: true, Metadata: metadata,
	}
	s.call(adapter.Naming, adapter.Command{Op: op, Service: service, Instance: &instance})
}

func (s *session) sleep(d time.Duration) {
	select {
	case <-time.After(d):
	case <-s.ctx.Done():
	}
}

func (a shop) starter(t *testing.T) watch.Starter {
	return func(servers watch.Servers, network *memnet.Network) (*watch.Application, error) {
		if a.knowsOneServer {
			servers = servers[:1]
		}
		ctx, cancel := context.WithCancel(t.Context())
		conn, err := adapter.Open(ctx, adapter.InProcess(a.client.Serve), adapter.Environment{Network: network}, func(adapter.Message) {})
		done := make(chan struct{})
		var status string
		go func() {
			defer close(done)
			defer conn.Close()
			if status = a.run(&session{ctx, conn, servers, network}); status == "" {
				<-ctx.Done()
			}
		}()
		stop := sync.OnceFunc(func() {
			if a.shutDown != nil && !a.isKilled {
				a.shutDown(&session{ctx, conn, servers, network})
			}
			cancel()
			<-done
		})
		begin := time.Now()
		return &watch.Application{
			Done: done, Stop: stop, StopKills: a.isKilled,
			Ports:         func() ([]int, bool) { return a.ports, a.ports != nil },
			Exit:          func() watch.Exit { return watch.Exit{Status: status, Output: "bye"} },
			ProcessorTime: func() time.Duration { return min(time.Since(begin), a.busyFor) },
		}, err
	}
}

// orders does what most applications do.
func orders(t *testing.T) func(*session) string {
	return func(s *session) string {
		settings := adapter.Command{CacheDir: t.TempDir(), Username: "orders", Password: "password-of-orders"}
		s.create(adapter.Config, settings)
		for _, dataID := range []string{"orders.yaml", "shared.yaml"} {
			s.call(adapter.Config, adapter.Command{Op: adapter.OpGet, DataID: dataID})
			s.call(adapter.Config, adapter.Command{Op: adapter.OpListen, DataID: dataID, Listener: dataID})
		}
		s.sleep(8 * time.Second)
		s.create(adapter.Naming, settings)
		s.register(adapter.OpRegister, "orders", map[string]string{"user.password": "password-in-metadata", "started": "1"})
		for _, service := range []string{"stock", "payments"} {
			s.call(adapter.Naming, adapter.Command{Op: adapter.OpSubscribe, Service: service, Listener: service})
		}
		return ""
	}
}

var shopData = refserver.Seed{
	Configs:  []seed.Config{{DataID: "orders.yaml", Content: "db: password-in-content"}, {DataID: "shared.yaml", Group: "SHOP", Content: "a: 1"}},
	Services: []seed.Service{{Name: "stock", Ephemeral: true, Instances: []seed.Instance{{IP: "192.0.2.9", Port: 80}}}},
}

// watched is the outcome of a watch.
type watched struct {
	*reports.Run
	log  *reports.Log
	took time.Duration
}

func watchShop(t *testing.T, app shop, o WatchOptions) (w watched) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		o.Command = []string{"shop"}
		if !app.knowsOneServer {
			o.Command = append(o.Command, "{addresses}")
		}
		begin := time.Now()
		log, err := watchWith(t.Context(), o, app.starter(t), true)
		if err != nil {
			t.Fatal(err)
		}
		w = watched{Assemble(log), log, time.Since(begin)}
	})
	if w.took > DefaultTimeout {
		t.Errorf("the run took %v", w.took)
	}
	var report strings.Builder
	reports.WriteConsole(&report, w.Run, reports.ConsoleOptions{})
	t.Log(&report)
	return w
}

// with returns the ids of the checks with a verdict, without their prefix.
func (w watched) with(verdict reports.Verdict) (ids []string) {
	for _, c := range w.Checks {
		if c.Verdict == verdict {
			ids = append(ids, strings.TrimPrefix(c.ID, "client."))
		}
	}
	return ids
}

// says returns the statement about a topic with its details.
func (w watched) says(topic string) string {
	for _, s := range w.Statements {
		if s.Topic == topic {
			return strings.Join(append([]string{s.Text}, s.Details...), "\n")
		}
	}
	return ""
}

func TestWatchDescribesACorrectApplication(t *testing.T) {
	for name, c := range map[string]struct {
		line     string
		overHTTP bool
		faults   []string
	}{
		"gRPC":        {"2.5", false, []string{"cut", "outage", "failover", "stream-end", "silence", "reset", "forgotten", "errors"}},
		"HTTP":        {"1.4", true, []string{"cut", "outage", "eviction", "failover", "beat-errors"}},
		"HTTP on 3.0": {"3.0", true, []string{"cut", "outage", "eviction", "failover", "beat-errors"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			w := watchShop(t, shop{client: refclient.Adapter{HTTP: c.overHTTP}, run: orders(t)}, WatchOptions{Seed: shopData, Line: c.line})
			g.Expect(w.Exit).To(Equal(reports.ExitExpected))
			g.Expect(w.says("client")).To(HaveSuffix("in the namespace public."))
			g.Expect(w.says("registers")).To(Equal("It registers:\norders at 192.0.2.7:8080"))
			g.Expect(w.says("metadata")).To(HaveSuffix("orders at 192.0.2.7:8080: started=1, user.password=***"))
			g.Expect(w.says("services")).To(MatchRegexp(`stock: .*subscribes; 1 instance\npayments: .*subscribes; 0 instances$`))
			g.Expect(w.says("configurations")).To(HaveSuffix("orders.yaml: reads, listens\nshared.yaml: reads, listens"))
			g.Expect(w.says("not-found")).To(Equal(
				"It did not find:\nthe configuration shared.yaml (the snapshot has it in group SHOP of namespace public)\ninstances of payments"))
			g.Expect(w.says("rejected")).To(BeEmpty())
			for _, fault := range c.faults {
				g.Expect(w.says("fault-" + fault)).To(ContainSubstring(": survived. All was back"))
			}
			// Each check that has not passed is about the other protocol, or about something that the application does not use.
			otherProtocol := MatchRegexp(`^heartbeat\.|fuzzy|deregistration`)
			if c.overHTTP {
				otherProtocol = MatchRegexp(`^connection\.|after-any-reconnection|typed-error|fuzzy|udp-acknowledged|deregistration`)
			}
			g.Expect(w.with(reports.Inapplicable)).To(HaveEach(otherProtocol))

			events, err := json.Marshal(w.log.Events)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(bytes.Count(events, []byte("password-"))).To(BeZero(), "secrets in the log")
		})
	}
}

func TestWatchFindsWhatAnApplicationDoesNotSurvive(t *testing.T) {
	for name, c := range map[string]struct {
		client refclient.Adapter
		// failure is a check that must fail, in the step of a fault, with words for the owner.
		failure, fault, words string
	}{
		"no new registration": {
			refclient.Adapter{Defects: refclient.Defects{DoesNotRegisterAgain: true}}, "redo.instances.cut", "cut", "can lose its address",
		},
		"no new subscription": {
			refclient.Adapter{Defects: refclient.Defects{DoesNotSubscribeAgain: true}}, "redo.subscriptions.cut", "cut", "does not learn of new addresses",
		},
		"lost metadata": {
			refclient.Adapter{Defects: refclient.Defects{RedoesWithoutMetadata: true}}, "redo.instances.cut", "cut", "came back with the metadata",
		},
		"no failover": {
			refclient.Adapter{Defects: refclient.Defects{KnowsOneServer: true}}, "connection.fails-over.config", "failover", "misses changes",
		},
		"stays after 301": {
			refclient.Adapter{Defects: refclient.Defects{StaysOnForgottenConnection: true}},
			"connection.leaves-forgotten.grpc", "forgotten", "had not reconnected",
		},
		"no second attempt": {
			refclient.Adapter{Defects: refclient.Defects{AbandonsRedoAfterFailedReply: true}}, "redo.repeated.typed-error", "errors", "still lost",
		},
		"ignores 20404": {
			refclient.Adapter{HTTP: true, Defects: refclient.Defects{IgnoresUnknownInstance: true}},
			"heartbeat.registers-again.http", "eviction", "can lose its address",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			w := watchShop(t, shop{client: c.client, run: orders(t)}, WatchOptions{})
			g.Expect(w.Exit).To(Equal(reports.ExitFailed))
			g.Expect(w.with(reports.Fail)).To(ContainElement(c.failure))
			g.Expect(w.says("fault-" + c.fault)).To(And(ContainSubstring("NOT survived"), ContainSubstring(c.words)))
			g.Expect(w.says("not-found")).To(ContainSubstring("orders.yaml"), "although the run has created it")
		})
	}
}

func TestWatchDoesNotCallABrokenApplicationWell(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	watchWithDefects := func(defects refclient.Defects) watched {
		return watchShop(t, shop{client: refclient.Adapter{Defects: defects}, run: orders(t)}, WatchOptions{})
	}
	withoutInstance := watchWithDefects(refclient.Defects{DoesNotRegisterAgain: true})
	g.Expect(withoutInstance.says("fault-outage")).To(HaveSuffix("no further loss, but the instance 192.0.2.7:8080 of orders was still gone."))
	disconnected := watchWithDefects(refclient.Defects{NeverReconnects: true})
	g.Expect(disconnected.says("faults-prevented")).To(ContainSubstring("All servers are down"))
	g.Expect(disconnected.with(reports.Pass)).NotTo(ContainElement(HavePrefix("redo.")))
}

func TestWatchPassesUnusualApplications(t *testing.T) {
	t.Run("one address", func(t *testing.T) {
		t.Parallel()
		g := NewWithT(t)
		w := watchShop(t, shop{run: orders(t), knowsOneServer: true}, WatchOptions{})
		g.Expect(w.Exit).To(Equal(reports.ExitExpected))
		g.Expect(w.with(reports.Inapplicable)).To(ContainElement("connection.fails-over.naming"))
	})
	// Spring only reads before its long start, and Dubbo also listens.
	for op, busyFor := range map[adapter.Op]time.Duration{adapter.OpGet: 0, adapter.OpListen: 50 * time.Second} {
		t.Run("starts slowly after "+string(op), func(t *testing.T) {
			t.Parallel()
			app := shop{busyFor: busyFor, run: func(s *session) string {
				s.create(adapter.Config, adapter.Command{CacheDir: t.TempDir()})
				s.call(adapter.Config, adapter.Command{Op: op, DataID: "orders.yaml", Listener: "orders"})
				s.sleep(50 * time.Second)
				s.create(adapter.Naming, adapter.Command{CacheDir: t.TempDir()})
				s.register(adapter.OpRegister, "orders", nil)
				return ""
			}}
			w := watchShop(t, app, WatchOptions{Options: engine.Options{Select: []string{"client.redo.instances.cut"}}})
			NewWithT(t).Expect(w.with(reports.Pass)).To(ConsistOf("redo.instances.cut"))
		})
	}
	t.Run("changes its mind", func(t *testing.T) {
		t.Parallel()
		g := NewWithT(t)
		app := shop{run: func(s *session) string {
			s.create(adapter.Naming, adapter.Command{CacheDir: t.TempDir()})
			s.register(adapter.OpRegister, "batch", nil)
			for second := 0; s.ctx.Err() == nil; second++ {
				s.register(adapter.OpRegister, "orders", map[string]string{"time": time.Now().String()})
				if second == 19 { // just after the cut
					s.register(adapter.OpDeregister, "batch", nil)
				}
				s.sleep(time.Second)
			}
			return ""
		}}
		w := watchShop(t, app, WatchOptions{})
		g.Expect(w.Exit).To(Equal(reports.ExitExpected))
		g.Expect(w.with(reports.Pass)).To(ContainElement("redo.instances.cut"))
		g.Expect(w.with(reports.Inapplicable)).To(ContainElements("redo.listeners.cut", "redo.subscriptions.cut"))
	})
}

func TestWatchOfApplicationsThatEnd(t *testing.T) {
	endsAfter := func(t *testing.T, d time.Duration, status string) shop {
		return shop{run: func(s *session) string {
			orders(t)(s)
			s.sleep(d)
			return status
		}}
	}
	t.Run("in an outage", func(t *testing.T) {
		g := NewWithT(t)
		w := watchShop(t, endsAfter(t, 35*time.Second, "exit status 3"), WatchOptions{})
		g.Expect(w.with(reports.Fail)).To(ConsistOf("application.keeps-running.watch"))
		g.Expect(w.says("fault-cut")).To(ContainSubstring(": survived"))
		g.Expect(w.says("fault-outage")).To(HaveSuffix("NOT survived. The application ended (exit status 3)."))
		g.Expect(w.says("faults-not-tested")).To(ContainSubstring("because the application had ended"))
	})
	t.Run("by itself, before the faults", func(t *testing.T) {
		NewWithT(t).Expect(watchShop(t, endsAfter(t, time.Second, "exit status 0"), WatchOptions{}).Exit).To(Equal(reports.ExitInconclusive))
	})
	t.Run("without a request", func(t *testing.T) {
		for _, status := range []string{"", "exit status 0"} {
			g := NewWithT(t)
			w := watchShop(t, shop{run: func(*session) string { return status }}, WatchOptions{})
			g.Expect(w.with(reports.Fail)).To(ConsistOf("application.connects.watch"))
			g.Expect(w.with(reports.Pass)).To(BeEmpty())
		}
	})
}

func TestWatchDoesNotPassWhatItHadNoTimeFor(t *testing.T) {
	g := NewWithT(t)
	w := watchShop(t, shop{run: orders(t)}, WatchOptions{Timeout: 50 * time.Second})
	g.Expect(w.took).To(BeNumerically("<=", 50*time.Second))
	g.Expect(w.Exit).To(Equal(reports.ExitInconclusive))
	g.Expect(w.with(reports.Inconclusive)).To(ContainElement("redo.instances.outage"))
	g.Expect(w.says("faults-not-tested")).To(ContainSubstring("All servers are down"))
}

func TestWatchNamesTheBudgetThatCutARecoveryShort(t *testing.T) {
	g := NewWithT(t)
	client := refclient.Adapter{Defects: refclient.Defects{NeverReconnects: true}}
	w := watchShop(t, shop{client: client, run: orders(t)}, WatchOptions{Timeout: 45 * time.Second})
	g.Expect(w.says("fault-cut")).To(HaveSuffix("was over: give --budget 3m."))
	g.Expect(w.says("faults-not-tested")).To(ContainSubstring("All servers are down"))
	g.Expect(w.says("faults-prevented")).To(BeEmpty())
}
