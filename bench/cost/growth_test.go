package cost

import (
	"bytes"
	"flag"
	"fmt"
	"net/http"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/test/wrk"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var items = flag.Int("items", 400, "the smaller size of BenchmarkGrowth")

// dimensions give the instance with a number. Each lets one thing grow.
var dimensions = []struct {
	name     string
	instance func(number int) api.Instance
}{
	{"services-per-address", func(n int) api.Instance {
		return api.Instance{Service: api.Service{Name: fmt.Sprint("s", n)}, IP: "127.1.0.1", Port: 80}
	}},
	{"instances-per-service", func(n int) api.Instance {
		return api.Instance{Service: api.Service{Name: "s"}, IP: fmt.Sprintf("127.1.%d.%d", n/250, 1+n%250), Port: 80}
	}},
	{"namespaces", func(n int) api.Instance {
		return api.Instance{Service: api.Service{Namespace: fmt.Sprint("n", n), Name: "s"}, IP: fmt.Sprintf("127.1.%d.%d", n/250, 1+n%250), Port: 80}
	}},
}

// work prepares a server for a size, and returns what is measured.
type work func(s *growingServer, size int) (measured func())

// BenchmarkGrowth does each kind of work on the reference server with n and with 10 n items in turns, and reports medians. The output of
// all work grows linearly, so time and memory may grow by a factor of 15.
func BenchmarkGrowth(b *testing.B) {
	for _, line := range []string{"1.4", "2.5"} {
		run := func(name string, w work) { b.Run(line+"/"+name, func(b *testing.B) { compareSizes(b, line, w) }) }

		for _, d := range dimensions {
			run("seed/"+d.name, seeding(d.instance, true))
			run("persistent-seed/"+d.name, seeding(d.instance, false))
			run("register/"+d.name, requesting(d.instance, false, api.V1.Register))
			run("beat/"+d.name, requesting(d.instance, true, func(i api.Instance) api.Request { return api.V1.Beat(i).With("serviceName", i.Service.Grouped()) }))
			run("deregister/"+d.name, requesting(d.instance, true, api.V1.Deregister))
			run("list/"+d.name, listing(d.instance))
		}
		run("list-services/namespaces", inEachNamespace(func(namespace string) api.Request {
			return api.V1.ListServices(api.Service{Namespace: namespace})
		}))
		run("list-configurations/namespaces", inEachNamespace(func(namespace string) api.Request {
			return api.V1.SearchConfigs(api.Config{Namespace: namespace}, "")
		}))
		run("long-poll/listeners-per-configuration", longPolling)

		if line == "1.4" {
			continue
		}
		run("register-grpc/services-per-address", registeringOverGRPC)
		run("push/subscribers-per-service", pushing(func(size int) (int, int) { return size, 1 }))
		run("push/instances-per-service", pushing(func(size int) (int, int) { return 20, size }))
		run("notify/listeners-per-configuration", notifying)
	}
}

func compareSizes(b *testing.B, line string, w work) {
	const mostGrowth = 15

	var smallTimes, largeTimes, memoryGrowth []float64
	for b.Loop() {
		smallTime, smallBytes := costOfWork(b, line, w, *items)
		largeTime, largeBytes := costOfWork(b, line, w, 10**items)

		smallTimes = append(smallTimes, smallTime.Seconds())
		largeTimes = append(largeTimes, largeTime.Seconds())
		memoryGrowth = append(memoryGrowth, float64(largeBytes)/float64(smallBytes))
	}

	b.ReportMetric(0, "ns/op")
	b.ReportMetric(wrk.Median(largeTimes)*1000, "ms-CPU")
	reportAtMost(b, wrk.MedianRatio(largeTimes, smallTimes), mostGrowth, "times-CPU")
	reportAtMost(b, wrk.Median(memoryGrowth), mostGrowth, "times-memory")
}

// costOfWork returns the processor time and the allocated bytes. The garbage collector rests meanwhile, because it would not run at all for
// the small size.
func costOfWork(b *testing.B, line string, w work, size int) (time.Duration, uint64) {
	source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: []refserver.Option{refserver.WithRequestLogSize(0)}})
	check(b, err)
	s := &growingServer{b: b, source: source, http: client.NewHTTP(source.Target().HTTPOptions(), time.Minute)}
	defer s.close()
	measured := w(s, size)

	runtime.GC()
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(2 << 30))

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	began := meter.OwnTime()
	measured()
	used := meter.OwnTime() - began
	runtime.ReadMemStats(&after)
	return used, after.TotalAlloc - before.TotalAlloc
}

type growingServer struct {
	b           *testing.B
	source      *embedded.Source
	http        *client.HTTP
	connections []*client.LeanGRPC
	pushes      atomic.Int64
}

func (s *growingServer) close() {
	s.http.Close()
	s.source.Close()
	for _, c := range s.connections {
		c.Close()
	}
}

func (s *growingServer) send(c *client.HTTP, r api.Request) error {
	message, err := client.EncodeHTTP(s.source.Target().HTTPOptions(), r.HTTPRequest)
	if err != nil {
		return err
	}

	status, body, err := c.Do(s.b.Context(), message)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%s: expected status 200, found %d: %s", r.Path, status, body)
	}
	return err
}

// connect opens a connection that counts the pushes with a text.
func (s *growingServer) connect(module, awaited string) *client.LeanGRPC {
	c, err := client.DialLeanGRPC(s.b.Context(), s.source.Target().GRPCOptions(), session.Setup("growth", module), time.Minute, func(_, body []byte) {
		if bytes.Contains(body, []byte(awaited)) {
			s.pushes.Add(1)
		}
	})
	check(s.b, err)
	s.connections = append(s.connections, c)
	return c
}

func (s *growingServer) call(c *client.LeanGRPC, r api.Request) {
	message, err := client.EncodeGRPC(s.source.Target().GRPCOptions(), r.Payload)
	check(s.b, err)
	_, body, err := c.Do(s.b.Context(), message)
	if err != nil || !bytes.Contains(body, []byte(`"resultCode":200`)) {
		s.b.Fatalf("expected a success, found %v: %s", err, body)
	}
}

func (s *growingServer) await(what string, count func() int, want int) {
	isReached := poll.Until(s.b.Context(), time.Minute, 100*time.Millisecond, func() bool { return count() >= want })
	if !isReached {
		s.b.Fatalf("expected %d %s, found %d", want, what, count())
	}
}

func (s *growingServer) awaitPushes(want int) {
	s.await("pushes", func() int { return int(s.pushes.Load()) }, want)
}

func seedOf(instance func(int) api.Instance, size int, isEphemeral bool) (state seed.Seed) {
	for number := range size {
		i := instance(number)
		if i.Service.Namespace != "" {
			state.Namespaces = append(state.Namespaces, seed.Namespace{ID: i.Service.Namespace, Name: i.Service.Namespace})
		}

		if number == 0 || i.Service != instance(number-1).Service {
			state.Services = append(state.Services, seed.Service{
				Namespace: i.Service.Namespace, Name: i.Service.Name, Ephemeral: isEphemeral,
				Clusters: []seed.Cluster{{Name: api.DefaultCluster, Checker: seed.Checker{Type: "NONE"}}},
			})
		}
		service := &state.Services[len(state.Services)-1]
		service.Instances = append(service.Instances, seed.Instance{IP: i.IP, Port: i.Port})
	}
	return state
}

func seeding(instance func(int) api.Instance, isEphemeral bool) work {
	return func(s *growingServer, size int) func() {
		state := seedOf(instance, size, isEphemeral)
		return func() { check(s.b, s.source.Server().Apply(state)) }
	}
}

func (s *growingServer) sendForEach(instance func(int) api.Instance, size int, request func(api.Instance) api.Request) {
	for number := range size {
		check(s.b, s.send(s.http, request(instance(number))))
	}
}

// requesting sends a request for each instance.
func requesting(instance func(int) api.Instance, isRegistered bool, request func(api.Instance) api.Request) work {
	return func(s *growingServer, size int) func() {
		if isRegistered {
			s.sendForEach(instance, size, api.V1.Register)
		}
		return func() { s.sendForEach(instance, size, request) }
	}
}

// listing reads each service several times.
func listing(instance func(int) api.Instance) work {
	return func(s *growingServer, size int) func() {
		state := seedOf(instance, size, true)
		check(s.b, s.source.Server().Apply(state))

		return func() {
			for range 2 {
				for _, service := range state.Services {
					check(s.b, s.send(s.http, api.V1.ListInstances(api.Service{Namespace: service.Namespace, Name: service.Name})))
				}
			}
		}
	}
}

// inEachNamespace sends a request for each namespace, which has one service and one configuration.
func inEachNamespace(request func(namespace string) api.Request) work {
	return func(s *growingServer, size int) func() {
		state := seedOf(dimensions[2].instance, size, true)
		for _, namespace := range state.Namespaces {
			state.Configs = append(state.Configs, seed.Config{Namespace: namespace.ID, DataID: "c", Content: "key=value"})
		}
		check(s.b, s.source.Server().Apply(state))

		return func() {
			for _, namespace := range state.Namespaces {
				check(s.b, s.send(s.http, request(namespace.ID)))
			}
		}
	}
}

func registeringOverGRPC(s *growingServer, size int) func() {
	c := s.connect(wire.ModuleNaming, "")
	return func() {
		for _, request := range []func(api.Instance) api.Request{api.GRPC.Register, api.GRPC.Deregister} {
			for number := range size {
				s.call(c, request(dimensions[0].instance(number)))
			}
		}
	}
}

// pushing subscribes to a service, and waits until all subscribers know a new instance.
func pushing(sizes func(size int) (subscribers, instances int)) work {
	return func(s *growingServer, size int) func() {
		subscribers, instances := sizes(size)
		check(s.b, s.source.Server().Apply(seedOf(dimensions[1].instance, instances, true)))
		added := api.Instance{Service: api.Service{Name: "s"}, IP: "127.2.0.1", Port: 80}

		return func() {
			for range subscribers {
				s.call(s.connect(wire.ModuleNaming, "hosts"), api.Subscribe(added.Service, true))
			}
			s.awaitPushes(subscribers) // of the subscriptions, with which a quick change would be merged

			check(s.b, s.send(s.http, api.V1.Register(added)))
			s.awaitPushes(2 * subscribers)
		}
	}
}

var listened = api.Config{DataID: "listened"}

func notifying(s *growingServer, size int) func() {
	return func() {
		for range size {
			s.call(s.connect(wire.ModuleConfig, listened.DataID), api.Listen(true, api.KnownConfig{Config: listened}))
		}
		check(s.b, s.send(s.http, api.V1.PublishConfig(listened, "new")))
		s.awaitPushes(size)
	}
}

func longPolling(s *growingServer, size int) func() {
	return func() {
		var polls errgroup.Group
		for range size {
			polls.Go(func() error {
				c := client.NewHTTP(s.source.Target().HTTPOptions(), time.Minute)
				defer c.Close()
				return s.send(c, api.LongPoll(time.Minute, api.KnownConfig{Config: listened}))
			})
		}

		s.await("long polls", func() int { return s.source.Server().RequestCount("POST /nacos/v1/cs/configs/listener") }, size)
		check(s.b, s.send(s.http, api.V1.PublishConfig(listened, "new")))
		check(s.b, polls.Wait())
	}
}
