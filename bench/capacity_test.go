// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package bench_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	faults "github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// smallShape has one instance for each application, so that a server can count the applications.
func smallShape(share1x float64) result.Shape {
	s := result.TypicalShape()
	s.Share1x = share1x
	s.Instances = 1
	s.Subscriptions = 1
	s.Listeners = 1
	s.ServiceSizes = result.Distribution{4: 1}
	return s
}

func startLine(t *testing.T, line string) *embedded.Source {
	source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: []refserver.Option{refserver.WithRequestLogSize(0)}})
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(func() { source.Close() })
	return source
}

func findCapacity(t *testing.T, o bench.CapacityOptions) *result.Run {
	t.Helper()
	r, err := bench.Capacity(t.Context(), o)
	NewWithT(t).Expect(err).To(Succeed())
	r.WriteText(t.Output())
	return r
}

func countInstances(server *refserver.Server) (count int) {
	for _, service := range server.Services() {
		count += len(server.Instances(service.Key))
	}
	return count
}

// limitTo gives a server a fault while it has more than a number of instances.
func limitTo(t *testing.T, server *refserver.Server, instances int, fault func(*refserver.Server)) {
	go func() {
		for t.Context().Err() == nil {
			server.ClearFaults()
			if countInstances(server) > instances {
				fault(server)
			}
			poll.Sleep(t.Context(), time.Second)
		}
	}()
}

func answer(operation string, status int, text string) func(*refserver.Server) {
	matches := func(r refserver.Request) bool { return strings.Contains(r.Operation, operation) }
	return func(s *refserver.Server) {
		s.FailNext(refserver.Always, matches, refserver.Failure{Status: status, Message: text})
	}
}

func dropPushes(operation string) func(*refserver.Server) {
	return func(s *refserver.Server) {
		s.DropPushes(refserver.Always, func(m refserver.Message) bool { return m.Operation == operation })
	}
}

// keepInstances sends the heartbeats of all instances itself.
func keepInstances(s *refserver.Server) {
	for _, service := range s.Services() {
		for _, i := range s.Instances(service.Key) {
			s.Register(service.Key.Name, i.IP, i.Port)
		}
	}
}

func expectLimit(t *testing.T, r *result.Run, limit int, cause result.Promise) {
	t.Helper()
	g := NewWithT(t)
	g.Expect(r.Verdict.Value).To(Equal(result.Valid))
	g.Expect(r.Capacity.Applications).To(BeNumerically("~", limit, 15*limit/100))
	g.Expect(r.Capacity.Causes).To(ConsistOf(cause))
}

func TestCapacityFindsABuiltInLimit(t *testing.T) {
	const limit = 40
	for name, c := range map[string]struct {
		line    string
		share1x float64
		fault   func(*refserver.Server)
		cause   result.Promise
	}{
		"discarded heartbeats":  {"1.4", 1, answer("/beat", http.StatusOK, `{"code":10200}`), result.LiveInstances},
		"lost lists":            {"2.5", 0, dropPushes("NotifySubscriberRequest"), result.PushedChanges},
		"lost notifications":    {"3.2", 0, dropPushes("ConfigChangeNotifyRequest"), result.PushedChanges},
		"refused polls":         {"2.0", 1, answer("/instance/list", http.StatusServiceUnavailable, "busy"), result.Calls},
		"refused registrations": {"2.5", 0, answer("InstanceRequest", http.StatusInternalServerError, "full"), result.Calls},
	} {
		if testing.Short() && (c.line == "2.0" || c.line == "3.2") { // other cases have the same causes
			continue
		}

		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				source := startLine(t, c.line)
				limitTo(t, source.Server(), limit, c.fault)

				r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: smallShape(c.share1x), From: 30, UpTo: 100})

				expectLimit(t, r, limit, c.cause)
			})
		})
	}
}

func TestCapacityOfAClusterThatCannotLoseANode(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		// Two nodes have room for 20 applications with two connections each, and for an observer each.
		c := startCluster(t, refserver.WithConnectionLimits(refserver.ConnectionLimits{Total: 21}))

		r := findCapacity(t, bench.CapacityOptions{Source: c, Shape: smallShape(0), From: 16, UpTo: 40, Kill: c.kill})

		expectLimit(t, r, 20, result.NodeLoss)
	})
}

func (c *cluster) kill(_ context.Context, node int) (faults.Undo, error) {
	return func(ctx context.Context) (faults.Effect, error) { return "", c.servers.Start(ctx, node) }, c.servers.Kill(node)
}

func TestHealthyClusterHoldsBothGenerations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		c := startCluster(t)

		r := findCapacity(t, bench.CapacityOptions{Source: c, Shape: smallShape(0.5), UpTo: 12, Kill: c.kill})

		g.Expect(r.Capacity.Headline()).To(Equal("Holds at least 12 applications with 12 instances."))
		g.Expect(r.Capacity.Steps).To(HaveLen(2))
		g.Expect(r.Capacity.Steps[1].Promises).To(HaveLen(len(result.Promises())))
	})
}

func TestNoFleetHoldsOnAServerThatSkipsWork(t *testing.T) {
	for name, c := range map[string]struct {
		fault func(*refserver.Server)
		cause result.Promise
	}{
		"registrations":   {answer("POST /nacos/v1/ns/instance", http.StatusOK, "ok"), result.LiveInstances},
		"deregistrations": {answer("DELETE /nacos/v1/ns/instance", http.StatusOK, "ok"), result.PolledChanges},
		"publications":    {answer("POST /nacos/v1/cs/configs", http.StatusOK, ""), result.PushedChanges},
		"expiry":          {keepInstances, result.DeadInstances},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				source := startLine(t, "1.4")
				limitTo(t, source.Server(), 0, c.fault)

				r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: smallShape(1), UpTo: 10})

				g.Expect(r.Verdict.Value).To(Equal(result.NotExercised))
				g.Expect(r.Capacity.Causes).To(ConsistOf(c.cause))
			})
		})
	}
}

func TestUnusualFleetsHold(t *testing.T) {
	for name, change := range map[string]func(*result.Shape, *refserver.Server){
		"services of one instance": func(s *result.Shape, _ *refserver.Server) { s.ServiceSizes = result.Distribution{1: 1} },
		"one large service":        func(s *result.Shape, _ *refserver.Server) { s.ServiceSizes = result.Distribution{500: 1} },
		"no datagrams":             func(_ *result.Shape, s *refserver.Server) { dropPushes("dom")(s) },
		"mostly consumers": func(s *result.Shape, _ *refserver.Server) {
			s.Instances = 0.01
			s.ServiceSizes = result.Distribution{1: 1}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				source := startLine(t, "2.5")
				shape := smallShape(0.5)
				shape.Subscriptions = 3
				change(&shape, source.Server())

				r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: shape, UpTo: 14})

				held := And(HaveField("Held()", true), HaveField("Promises", And(HaveKey(result.PolledChanges), HaveKey(result.DeadInstances))))
				NewWithT(t).Expect(r.Capacity.Steps).To(ConsistOf(held, held))
			})
		})
	}
}

func TestCapacityOfAServerThatDies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := startLine(t, "1.4")
		time.AfterFunc(time.Minute, func() { source.Server().Close() })

		r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: smallShape(0), FitClients: true, From: 10})

		g.Expect(r.Capacity.Headline()).To(Equal("Holds 10 applications with 10 instances. At 15, calls failed or took too long."))
		g.Expect(r.Verdict.Value).To(Equal(result.Unstable))
		g.Expect(r.Verdict.Reasons).To(ContainElement(ContainSubstring("did not recover")))
	})
}

func TestCapacityDoesNotBlameTheServerForMissingFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := startLine(t, "2.5")
		limited := *source.Target()
		limited.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			if len(source.Server().Connections()) > 24 {
				return nil, syscall.EMFILE
			}
			return source.Target().Dial(ctx, address)
		}

		r := findCapacity(t, bench.CapacityOptions{Source: fixtures.NewRemote(&limited), Shape: smallShape(0), From: 10, UpTo: 20})

		g.Expect(r.Capacity.Headline()).To(HavePrefix("Holds at least 1"))
		g.Expect(r.Verdict.Value).To(Equal(result.GeneratorLimit))
		g.Expect(r.Verdict.Reasons).To(ConsistOf(ContainSubstring("ulimit -n")))
	})
}

func startWorker(source fixtures.Source) io.ReadWriter {
	near, far := net.Pipe()
	go func() {
		defer far.Close()
		bench.ServeFleet(context.Background(), source, far, far)
	}()
	return near
}

func TestWorkersShareAFleet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source := startLine(t, "2.5")
		limitTo(t, source.Server(), 30, dropPushes("NotifySubscriberRequest"))
		workers := []io.ReadWriter{startWorker(source), startWorker(source)}

		r := findCapacity(t, bench.CapacityOptions{Workers: workers, Shape: smallShape(0), From: 25, UpTo: 60})

		expectLimit(t, r, 30, result.PushedChanges)
	})
}

func TestInterruptedFleetWithShortTokensLeavesNothing(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		authentication := refserver.PasswordAuthentication("right")
		authentication.TokenLife = 10 * time.Second
		server, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithAuthentication(authentication)}})
		g.Expect(err).To(Succeed())
		defer server.Close()
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: server.Target().HTTP, User: "nacos", Password: "right"}, server.Target().Dial)
		g.Expect(err).To(Succeed())
		source.Target().Undo = undo.NewLog("server")

		ctx, cancel := context.WithTimeout(t.Context(), 70*time.Second)
		defer cancel()
		r, err := bench.Capacity(ctx, bench.CapacityOptions{Workers: []io.ReadWriter{startWorker(source)}, Shape: smallShape(0.5), From: 10})

		g.Expect(err).To(Succeed())
		g.Expect(r.Stop.Cause).To(Equal(result.Interrupted))
		g.Expect(r.Capacity.Headline()).To(HavePrefix("Holds at least 10 "))
		g.Expect(r.Cleanup.Failed()).To(BeFalse())
		g.Expect(server.Server().Services()).To(BeEmpty())
		g.Expect(server.Server().Configs()).To(BeEmpty())
	})
}

// TestFleetHasTheTimingOfRealClients counts the requests of 10 applications of each generation in a minute.
func TestFleetHasTheTimingOfRealClients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		g.Expect(err).To(Succeed())
		defer source.Close()
		shape := result.TypicalShape()
		shape.Share1x = 0.5
		fleet, err := operation.OpenFleet(t.Context(), source, shape, 0)
		g.Expect(err).To(Succeed())
		defer fleet.Close()
		g.Expect(fleet.Resize(t.Context(), 20).Instances).To(Equal(60))
		time.Sleep(15 * time.Second) // the pushes of the start save health checks

		server := source.Server()
		for request, count := range map[string]int{
			"PUT /nacos/v1/ns/instance/beat": 360, "GET /nacos/v1/ns/instance/list": 180, "POST /nacos/v1/cs/configs/listener": 20,
			"HealthCheckRequest": 222,
		} {
			before := server.RequestCount(request)
			time.Sleep(time.Minute)
			g.Expect(server.RequestCount(request)-before).To(BeNumerically("~", count, count/20), request)
		}

		g.Expect(countInstances(server)).To(Equal(60))
		g.Expect(server.Subscribers()).To(HaveLen(60))
		g.Expect(server.ConfigListeners()).To(HaveLen(60))
	})
}

func TestCapacityWaitsForAServerThatRecoversSlowly(t *testing.T) {
	const limit = 20
	synctest.Test(t, func(t *testing.T) {
		source := startLine(t, "2.5")
		limitTo(t, source.Server(), limit, func(s *refserver.Server) {
			answer("ServiceQueryRequest", http.StatusInternalServerError, "busy")(s)
			poll.Sleep(t.Context(), 4*time.Minute)
		})

		r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: smallShape(0), From: 16, UpTo: 30})

		expectLimit(t, r, limit, result.Calls)
	})
}

// exhaustedServer fails from its first overload until it is restarted.
type exhaustedServer struct {
	*embedded.Source
	restarts chan struct{}
}

func (s exhaustedServer) KillNode(context.Context, int) (faults.Undo, error) {
	return func(context.Context) (faults.Effect, error) {
		s.restarts <- struct{}{}
		return "", nil
	}, nil
}

func TestCapacityRestartsItsOwnServerIfThatDoesNotRecover(t *testing.T) {
	const limit = 20
	synctest.Test(t, func(t *testing.T) {
		source := exhaustedServer{Source: startLine(t, "2.5"), restarts: make(chan struct{})}
		limitTo(t, source.Server(), limit, func(s *refserver.Server) {
			answer("ServiceQueryRequest", http.StatusInternalServerError, "out of memory")(s)
			select {
			case <-source.restarts:
			case <-t.Context().Done():
			}
		})

		r := findCapacity(t, bench.CapacityOptions{Source: source, Shape: smallShape(0), From: 16, UpTo: 30})

		expectLimit(t, r, limit, result.Calls)
		NewWithT(t).Expect(r.Problems).To(ContainElement("the server was restarted, because it had not recovered from 24 applications"))
	})
}

// exhaustedCluster is a cluster whose first killed node refuses reads until its next restart.
type exhaustedCluster struct {
	*cluster
	kills []time.Time
}

func (c *exhaustedCluster) KillNode(ctx context.Context, node int) (faults.Undo, error) {
	c.kills = append(c.kills, time.Now())
	c.servers.Node(node).ClearFaults()
	start, err := c.kill(ctx, node)

	return func(ctx context.Context) (faults.Effect, error) {
		effect, err := start(ctx)
		if len(c.kills) == 1 {
			answer("ServiceQueryRequest", http.StatusInternalServerError, "no leader")(c.servers.Node(node))
		}
		return effect, err
	}, err
}

func TestCapacityRestartsItsOwnClusterAfterTheLossOfANode(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		c := &exhaustedCluster{cluster: startCluster(t, refserver.WithConnectionLimits(refserver.ConnectionLimits{Total: 11}))}

		r := findCapacity(t, bench.CapacityOptions{Source: c, Shape: smallShape(0), From: 12, UpTo: 12})

		expectLimit(t, r, 10, result.NodeLoss)
		g.Expect(r.Problems).To(ContainElement("the server was restarted, because it had not recovered from 12 applications"))
		g.Expect(c.kills[1].Sub(c.kills[0])).To(BeNumerically("<", 4*time.Minute))
	})
}
