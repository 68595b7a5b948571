//go:build unix

package snapshot_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// These benchmarks run at two sizes, of which the second is ten times the first. They report the processor time, which other programs
// hardly change, and the bytes of the answers of the server, which is the work that a real server would get.

func address(n int) string { return fmt.Sprintf("127.9.%d.%d", n/250, n%250+1) }

// dataDimensions add the item with a number to a seed.
var dataDimensions = []struct {
	name string
	add  func(s *seed.Seed, n int)
}{
	{"services-per-address", func(s *seed.Seed, n int) {
		s.Services = append(s.Services, seed.Service{Name: fmt.Sprint("s", n), Instances: []seed.Instance{{IP: address(n % 10), Port: 9}}})
	}},
	{"instances-per-service", func(s *seed.Seed, n int) {
		if n == 0 {
			s.Services = []seed.Service{{Name: "s"}}
		}
		s.Services[0].Instances = append(s.Services[0].Instances, seed.Instance{IP: address(n), Port: 9})
	}},
	{"configurations", func(s *seed.Seed, n int) {
		s.Configs = append(s.Configs, seed.Config{DataID: fmt.Sprint("c", n), Content: "key=value"})
	}},
	{"namespaces", func(s *seed.Seed, n int) {
		id := fmt.Sprint("n", n)
		s.Namespaces = append(s.Namespaces, seed.Namespace{ID: id, Name: id})
		s.Configs = append(s.Configs, seed.Config{Namespace: id, DataID: "c", Content: "key=value"})
		s.Services = append(s.Services, seed.Service{Namespace: id, Name: "s", Instances: []seed.Instance{{IP: address(n), Port: 9}}})
	}},
}

// noHealthChecks keeps the work of the server between the requests out of the figures.
var noHealthChecks = seed.Seed{Switches: []seed.Switch{{Entry: "check", Value: "false"}}}

func forEachSeed(b *testing.B, run func(*testing.B, snapshot.Snapshot)) {
	for _, dimension := range dataDimensions {
		for _, size := range []int{200, 2000} {
			b.Run(fmt.Sprint(dimension.name, "/", size), func(b *testing.B) {
				s := noHealthChecks
				for n := range size {
					dimension.add(&s, n)
				}
				run(b, snapshot.Snapshot{Seed: s})
			})
		}
	}
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &usage)

	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func allocatedBytes() uint64 {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)

	return stats.TotalAlloc
}

// smallCosts has the cost at the first size, by dimension and unit.
var smallCosts = map[[2]string]float64{}

// reportGrowth reports, at the second size of a dimension, by which factor a cost has grown.
func reportGrowth(b *testing.B, cost float64, unit string) {
	const mostGrowth = 15
	key := [2]string{path.Dir(b.Name()), unit}

	small, isSecondSize := smallCosts[key]
	if !isSecondSize {
		smallCosts[key] = cost
		return
	}

	b.ReportMetric(cost/small, unit)
	b.ReportMetric(mostGrowth, "max:"+unit)
}

// measure runs some work once without measuring it, which fills the cache of a proxy.
func measure(b *testing.B, work func()) {
	work()
	runtime.GC()

	bytesBefore := allocatedBytes()
	start := processorTime()
	for b.Loop() {
		work()
	}
	milliseconds := (processorTime() - start).Seconds() * 1000 / float64(b.N)

	b.ReportMetric(0, "ns/op")
	b.ReportMetric(milliseconds, "ms-CPU")
	reportGrowth(b, milliseconds, "times-CPU")
	reportGrowth(b, float64(allocatedBytes()-bytesBefore)/float64(b.N), "times-memory")
}

// proxy counts the bytes of the answers of a server.
type proxy struct {
	server http.Handler

	shared sync.Mutex
	bytes  int
	// answers, unless it is nil, keeps each answer, so that the server has no work when a request comes again.
	answers map[string]*httptest.ResponseRecorder
}

func newProxy(b *testing.B, server *refserver.Server, answers map[string]*httptest.ResponseRecorder) (*proxy, []*fixtures.Target) {
	forwarder := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	forwarder.Transport = &http.Transport{MaxIdleConnsPerHost: 16}
	p := &proxy{server: forwarder, answers: answers}
	listening := httptest.NewServer(p)
	b.Cleanup(listening.Close)

	return p, []*fixtures.Target{{HTTP: listening.Listener.Addr().String(), GRPC: server.GRPCAddr(), ContextPath: "/nacos"}}
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.shared.Lock()
	answer := p.answers[r.RequestURI]
	p.shared.Unlock()

	if answer == nil {
		answer = httptest.NewRecorder()
		p.server.ServeHTTP(answer, r)

		p.shared.Lock()
		p.bytes += answer.Body.Len()
		if p.answers != nil {
			p.answers[r.RequestURI] = answer
		}
		p.shared.Unlock()
	}

	w.WriteHeader(answer.Code)
	w.Write(answer.Body.Bytes())
}

// measureSnapshot leaves out the work of the server. It returns the last snapshot.
func measureSnapshot(b *testing.B, server *refserver.Server) (s snapshot.Snapshot) {
	g, file := NewWithT(b), filepath.Join(b.TempDir(), "s.yaml")
	p, nodes := newProxy(b, server, map[string]*httptest.ResponseRecorder{})
	options := capture.Options{Contents: true, Clients: true, AllClients: true}

	_, err := capture.Take(b.Context(), nodes, options)
	g.Expect(err).To(Succeed())
	server.Close()

	measure(b, func() {
		s, err = capture.Take(b.Context(), nodes, options)
		g.Expect(err).To(Succeed())
		g.Expect(s.Save(file)).To(Succeed())
	})
	g.Expect(s.About().Unread).To(BeEmpty())
	b.ReportMetric(float64(p.bytes)/1000, "answers-kB")

	return s
}

func BenchmarkSnapshot(b *testing.B) {
	forEachSeed(b, func(b *testing.B, data snapshot.Snapshot) {
		s := measureSnapshot(b, refserver.RunT(b, refserver.WithSeed(data.Seed)))
		NewWithT(b).Expect(compare.Snapshots(data, s).Changes).To(BeEmpty())
	})
}

// BenchmarkDiff reads a file, and compares it with itself and with nothing.
func BenchmarkDiff(b *testing.B) {
	forEachSeed(b, func(b *testing.B, data snapshot.Snapshot) {
		g, file := NewWithT(b), filepath.Join(b.TempDir(), "s.yaml")
		g.Expect(data.Save(file)).To(Succeed())

		measure(b, func() {
			read, err := snapshot.Read(file)
			g.Expect(err).To(Succeed())
			g.Expect(compare.Snapshots(read, data).HasLoss()).To(BeFalse())
			g.Expect(compare.Snapshots(read, snapshot.Snapshot{}).Text()).To(ContainSubstring("missing"))
		})
	})
}

// BenchmarkRestore includes the work of the server, which runs in this process.
func BenchmarkRestore(b *testing.B) {
	forEachSeed(b, func(b *testing.B, data snapshot.Snapshot) {
		var p *proxy
		measure(b, func() {
			server := refserver.RunT(b, refserver.WithSeed(noHealthChecks))
			defer server.Close()

			var nodes []*fixtures.Target
			p, nodes = newProxy(b, server, nil)
			plan, err := restore.NewPlan(b.Context(), data, nodes, restore.Options{})
			NewWithT(b).Expect(err).To(Succeed())
			NewWithT(b).Expect(plan.Apply(b.Context())).To(Succeed())
		})
		b.ReportMetric(float64(p.bytes)/1000, "answers-kB")
	})
}

// clientDimensions add the client with a number, of so many, to a server with the service s0000 and the configuration c.
var clientDimensions = []struct {
	name string
	add  func(b *testing.B, c *client.Client, n, of int)
}{
	{"applications", func(b *testing.B, c *client.Client, n, of int) { // each provides one service, and subscribes to three
		service := func(n int) api.Service { return api.Service{Name: fmt.Sprintf("s%04d", n%(of/10))} }
		connect(b, c, wire.ModuleNaming, n, api.GRPC.Register(api.Instance{Service: service(n), IP: address(n), Port: 80}),
			api.Subscribe(service(n+1), true), api.Subscribe(service(n+2), true), api.Subscribe(service(n+3), true))
	}},
	{"subscribers-per-service", func(b *testing.B, c *client.Client, n, _ int) {
		connect(b, c, wire.ModuleNaming, n, api.Subscribe(api.Service{Name: "s0000"}, true))
	}},
	{"listeners-per-configuration", func(b *testing.B, c *client.Client, n, _ int) {
		connect(b, c, wire.ModuleConfig, n, api.Listen(true, api.KnownConfig{Config: api.Config{DataID: "c"}, MD5: api.MD5("x")}))
	}},
}

// connect sends requests over a connection from the address with a number.
func connect(b *testing.B, c *client.Client, module string, n int, requests ...api.Request) {
	options := c.GRPC
	options.ClientIP = address(n)
	conn, err := session.Open(b.Context(), options, session.Setup("sdk", module), time.Minute)
	NewWithT(b).Expect(err).To(Succeed())
	b.Cleanup(func() { conn.Close() })

	for _, r := range requests {
		NewWithT(b).Expect(api.GRPCAnswer(conn.Request(b.Context(), r.Payload)).Acknowledged()).To(BeTrue())
	}
}

// BenchmarkInventory takes a snapshot of a server with clients.
func BenchmarkInventory(b *testing.B) {
	for _, dimension := range clientDimensions {
		for _, size := range []int{500, 5000} {
			b.Run(fmt.Sprint(dimension.name, "/", size), func(b *testing.B) {
				data := parse(b, "{services: [{name: s0000, ephemeral: true}], configs: [{dataId: c, content: x}]}")
				server := refserver.RunT(b, refserver.WithSeed(data.Seed))
				c := client.New(&fixtures.Target{HTTP: server.Addr(), GRPC: server.GRPCAddr(), ContextPath: "/nacos"}, 0)
				defer c.Close()
				for n := range size {
					dimension.add(b, c, n, size)
				}

				NewWithT(b).Expect(len(measureSnapshot(b, server).ClientHosts())).To(Equal(size))
			})
		}
	}
}
