package bench_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The tests in this file are for the race detector, which "make check" runs on the tests named TestInRealTime. They use no
// virtual clock, so they can have several threads. They assert only what holds on a machine of any speed.

const (
	briefLength = 250 * time.Millisecond
	// patience is reached only if something hangs.
	patience = time.Minute
)

// withSDK is left out, because the official Go client has a data race of its own.
const withSDK = "register/sdk"

// paces are the two ways to send requests.
var paces = map[string]func(*scenario.Scenario){
	"rate":    func(s *scenario.Scenario) { s.Rate = 80 },
	"workers": func(s *scenario.Scenario) { s.Workers = 3 },
}

// briefScenarios returns a small scenario for each different set of operations in the shipped ones, and for the operations that
// those lack. They have neither a rate nor workers yet.
func briefScenarios(t *testing.T) []scenario.Scenario {
	var all []scenario.Scenario
	for _, name := range scenario.Names() {
		shipped, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		s := briefScenario(name, shipped.Operations...)
		s.Nodes = shipped.Nodes
		s.Authentication = shipped.Authentication
		isRepeated := slices.ContainsFunc(all, func(other scenario.Scenario) bool {
			return slices.Equal(other.Operations, s.Operations) && other.Nodes == s.Nodes && other.Authentication == s.Authentication
		})
		if !isRepeated && s.Operations[0].Name() != withSDK {
			all = append(all, s)
		}
	}
	ofNacosBench := func(send string) scenario.Operation {
		return scenario.Operation{Send: send, Over: operation.NacosBench}
	}
	return append(all,
		briefScenario("subscribe", scenario.Operation{Send: "subscribe", Over: "grpc"}),
		briefScenario("nacos-bench-deregister", ofNacosBench("deregister"), ofNacosBench("reregister")),
		briefScenario("nacos-bench-query", ofNacosBench("query")),
		briefScenario("nacos-bench-config", ofNacosBench("publish-config"), ofNacosBench("get-config")),
	)
}

func briefScenario(name string, operations ...scenario.Operation) scenario.Scenario {
	s := scenario.Scenario{Name: name, Length: briefLength, RequestTimeout: patience, Services: 7, Instances: 2, Connections: 4}
	for _, o := range operations {
		o.Share = 1 // so that a brief test has the rare operations too
		s.Operations = append(s.Operations, o)
	}
	return s
}

// startFor starts the servers that a scenario needs. A single one without authentication listens on the loopback interface.
func startFor(t *testing.T, s scenario.Scenario) fixtures.Source {
	if s.Nodes > 1 {
		servers := startCluster(t)
		servers.restarted = func(*refserver.Server) {}
		return servers
	}
	if s.Authentication {
		authentication := refserver.PasswordAuthentication("right")
		return usersServer(t, fixtures.Address{User: "nacos", Password: "right"}, 0, refserver.WithAuthentication(authentication))
	}
	return startOnLoopback(t)
}

func startOnLoopback(t *testing.T) *embedded.Source {
	server, err := embedded.Start(embedded.Options{Line: "2.5"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return server
}

// runUntilAllAreAnswered runs a scenario until each of its operations has had an answer. A busy machine may not get to all of
// them in a brief test, so each further attempt is twice as long.
func runUntilAllAreAnswered(t *testing.T, s scenario.Scenario) *result.Run {
	t.Helper()
	for {
		run, err := bench.Run(t.Context(), bench.Options{Scenario: &s, Source: startFor(t, s), Out: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		unanswered := slices.IndexFunc(run.Operations, func(o result.Operation) bool { return o.OK == 0 })
		if unanswered < 0 {
			return run
		}
		s.Length *= 2
		if s.Length > patience {
			t.Fatalf("expected an answer to each operation, found %+v", run.Operations[unanswered])
		}
	}
}

func TestInRealTime(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // for the undo logs
	t.Run("a pair takes all turns", testPairInRealTime)
	t.Run("intervals end during the load", testIntervalsInRealTime)
	t.Run("the clean-up leaves nothing", testCleanUpInRealTime)
	t.Run("every operation is answered", testOperationsInRealTime)
}

func testOperationsInRealTime(t *testing.T) {
	t.Parallel()

	// These tests mostly wait for the writes that are read back, so more run at once than -parallel allows.
	var tests errgroup.Group
	tests.SetLimit(16)
	defer tests.Wait()

	covered := []string{withSDK}
	for _, brief := range briefScenarios(t) {
		for _, o := range brief.Operations {
			covered = append(covered, o.Name())
		}
		for pace, setPace := range paces {
			s := brief
			setPace(&s)
			if s.KillsNode() {
				// A node is killed by one request at a time, as in the shipped scenarios.
				if pace == "rate" {
					continue
				}
				s.Workers = 1
			}
			tests.Go(func() error {
				t.Run(fmt.Sprintf("%s with %s", s.Name, pace), func(t *testing.T) { runUntilAllAreAnswered(t, s) })
				return nil
			})
		}
	}
	NewWithT(t).Expect(covered).To(ContainElements(operation.Names()))
}

// testIntervalsInRealTime is long enough for a second to be recorded while requests are on their way.
func testIntervalsInRealTime(t *testing.T) {
	t.Parallel()
	for pace, setPace := range paces {
		t.Run(pace, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			s := briefScenario("mix", parse(t, mix).Operations...)
			s.Length = 1500 * time.Millisecond
			setPace(&s)
			run := runUntilAllAreAnswered(t, s)
			var sum result.Counts
			for _, second := range run.Seconds {
				sum.Add(second.Counts)
			}
			g.Expect(sum).To(Equal(run.Total.Counts), "each request must be in exactly one interval")
		})
	}
}

func testPairInRealTime(t *testing.T) {
	t.Parallel()
	const turns = 4
	for pace, setPace := range paces {
		t.Run(pace, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			s := briefScenario("mix", parse(t, mix).Operations...)
			s.Length = turns * briefLength
			s.Thresholds = []string{"failed<=100%"} // met by any request
			setPace(&s)
			pairs, err := bench.Pair(t.Context(), bench.Options{Scenario: &s}, startFor(t, s), startFor(t, s), turns)
			g.Expect(err).To(Succeed())
			g.Expect(pairs.Turns).To(Equal(turns))
			if s.Rate > 0 { // on a very busy machine, workers may not get to send anything within a turn
				g.Expect(pairs.Thresholds).To(ConsistOf(HaveField("Met", true)), "the requests of the turns must be recorded")
			}
		})
	}
}

// testCleanUpInRealTime treats the server as that of a user, because data is not removed from a server that nacos-tck has started.
func testCleanUpInRealTime(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := startOnLoopback(t)
	source, err := fixtures.Await(t.Context(), patience, fixtures.Address{URL: server.Target().HTTP}, nil)
	g.Expect(err).To(Succeed())
	source.Target().Undo = undo.NewLog("server")
	s := briefScenario("writes", scenario.Operation{Send: "publish-config", Over: "grpc"}, scenario.Operation{Send: "churn", Over: "http"})
	paces["rate"](&s)

	_, err = bench.Run(t.Context(), bench.Options{Scenario: &s, Source: source})
	g.Expect(err).To(Succeed())
	g.Expect(server.Server().RequestCount("ConfigPublishRequest")).To(BeNumerically(">", 0))
	g.Expect(server.Server().Configs()).To(BeEmpty())
	g.Expect(source.Target().Undo.Changes()).To(BeEmpty())
}

func TestInRealTimeFleet(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
	g.Expect(err).To(Succeed())
	defer source.Close()

	shape := result.TypicalShape()
	shape.Share1x = 0.5
	fleet, err := operation.OpenFleet(t.Context(), source, shape, 0)
	g.Expect(err).To(Succeed())
	defer fleet.Close()

	g.Eventually(func() bool { return fleet.Resize(t.Context(), 20).Held() }, patience).Should(BeTrue())

	// The first seconds of an observation have heartbeats, a restart, a publication and crashes.
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Second)
	defer cancel()
	step := fleet.Observe(ctx)
	fleet.Resize(t.Context(), 5)

	g.Expect(step.Promises[result.Calls].Total).To(BeNumerically(">", 0))
}
