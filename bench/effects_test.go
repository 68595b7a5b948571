package bench_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// shortcuts has, for each kind of request, the server that answers without doing the work. It is nil if the answer is all the work.
var shortcuts = map[string]func(*call){
	"register/http":       pretend,
	"register/grpc":       pretend,
	"register-batch/grpc": pretend,
	"deregister/http":     pretend,
	"deregister/grpc":     pretend,
	"publish-config/http": pretend,
	"publish-config/grpc": pretend,
	"subscribe/grpc":      pretend,
	"beat/http":           func(c *call) { c.reply(http.StatusOK, `{"code":10200}`, "") },
	"listen/http":         holdWithoutChange,
	"query/http":          cache(time.Hour),
	"query/grpc":          cache(time.Hour),
	"get-config/http":     cache(time.Hour),
	"get-config/grpc":     cache(time.Hour),
	"beat/grpc":           nil,
	"check/grpc":          nil,
}

func holdWithoutChange(c *call) {
	time.Sleep(time.Second)
	c.reply(http.StatusOK, "", "")
}

// withoutProxy has the operations that cannot run behind the proxy, and what covers them.
var withoutProxy = map[string]string{
	"boot/grpc":          "TestBoot; a new node has no old data",
	"boot-and-sync/grpc": "TestBoot",
	"failover/grpc":      "TestFailoverNeedsSubscriptionsThatWork",
	"login/http":         "TestEachClientLogsIn; the answer is all the work",
	"register/sdk":       "the marker of register/grpc; the SDK needs a real network",
}

// TestNoOperationPassesAServerThatDoesNothing records the kinds of requests that each operation causes, and then tries the shortcut for
// each kind. So a new operation is tested without a change here.
func TestNoOperationPassesAServerThatDoesNothing(t *testing.T) {
	testenv.Long(t)
	names := slices.DeleteFunc(slices.Clone(operation.Names()), func(name string) bool { return withoutProxy[name] != "" })

	for _, name := range testenv.Some(t, names, 8) {
		t.Run(name, func(t *testing.T) {
			for _, request := range requestsOf(t, name) {
				shortcut, isKnown := shortcuts[request]
				if !isKnown {
					t.Fatalf("expected a shortcut for the request %q: add the request to operationOf and to shortcuts", request)
				}
				// The other requests beside heartbeats only set up and read the marker.
				if shortcut == nil || (name == "beat/http" && request != name) {
					continue
				}

				r := runOperation(t, name, of(request, shortcut))
				if r.Verdict.Value != result.NotExercised {
					t.Errorf("a server that ignores %s is %s: %v", request, r.Verdict.Value, r.ReadBack)
				}
			}
		})
	}
}

// requestsOf returns the kinds of requests that a healthy server gets during the load of an operation.
func requestsOf(t *testing.T, name string) []string {
	t.Helper()

	var mu sync.Mutex
	seen := map[string]bool{}
	r := runOperation(t, name, func(c *call) {
		mu.Lock()
		defer mu.Unlock()
		seen[c.operation] = true
	})

	isInDoubt := func(b result.ReadBack) bool { return b.Lost+b.Unknown > 0 }
	if r.Verdict.Value != result.Valid || slices.ContainsFunc(r.ReadBack, isInDoubt) {
		t.Fatalf("expected a healthy server to pass, found %v with %v and %v", r.Verdict, r.ReadBack, r.Total.Errors)
	}
	return slices.Sorted(maps.Keys(seen))
}

// shortLoad has one operation, and is shorter than the time after which a write counts as lost.
func shortLoad(t *testing.T, name string) *scenario.Scenario {
	send, over, _ := strings.Cut(name, "/")
	const content = "description: x\nrate: 1\nduration: 3s\ntimeout: 5s\nservices: 1\ninstances: 6\noperations: [{send: %s, over: %s}]"
	s := parse(t, fmt.Sprintf(content, send, over))
	if name == "reregister/"+operation.NacosBench { // only one instance is absent at the start
		s.Length = time.Second
	}
	return s
}

// runOperation runs a short load on a server whose fault begins after the preparation.
func runOperation(t *testing.T, name string, fault func(*call)) (r *result.Run) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		p, err := newProxy(fault, func() { time.Sleep(100 * time.Millisecond) }, nil)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { time.Sleep(time.Minute) }) // the requests that the proxy delays must end within the test

		begin := func(context.Context) time.Time { return p.begin() }
		r, err = bench.Run(t.Context(), bench.Options{Scenario: shortLoad(t, name), Source: p.serveInMemory(t), AwaitStart: begin})
		if err != nil {
			t.Fatal(err)
		}
	})
	return r
}

func TestHeartbeatsAreVerifiedOnEveryLine(t *testing.T) {
	isBeat := func(r refserver.Request) bool { return strings.Contains(strings.ToLower(r.Operation+r.Query), "beat") }
	const overV1, overV3 = `{"code":10200}`, `{"code":0}`

	for line, accepted := range map[string]string{"1.4": overV1, "2.0": overV1, "2.5": overV1, "3.2": overV3} {
		s := shortLoad(t, "beat/http")
		s.Length = 20 * time.Second

		r := runScenario(t, line, s, func(server *refserver.Server, _ func()) {
			server.FailNext(refserver.Always, isBeat, refserver.Failure{Status: http.StatusOK, Message: accepted})
		})
		if r.Verdict.Value != result.NotExercised || !strings.Contains(r.Verdict.Reasons[0], "acknowledges heartbeats") {
			t.Errorf("line %s: expected discarded heartbeats to be named, found %v with %v", line, r.Verdict, r.ReadBack)
		}

		// The instance may become unhealthy during a pause, but the next heartbeat repairs that.
		r = runScenario(t, line, s, func(server *refserver.Server, _ func()) {
			server.Pause()
			time.AfterFunc(7*time.Second, server.Resume)
		})
		if beats := r.ReadBack[0]; beats.Lost > 0 || beats.Visible == 0 {
			t.Errorf("line %s: expected that a pause loses no heartbeat, found %v", line, beats)
		}
	}
}

func TestFailoverNeedsSubscriptionsThatWork(t *testing.T) {
	for dropped, want := range map[int]result.Value{0: result.Valid, refserver.Always: result.NotExercised} {
		synctest.Test(t, func(t *testing.T) {
			c := startCluster(t)
			c.restarted = func(*refserver.Server) {}
			for node := range c.servers.Size() {
				c.servers.Node(node).DropPushes(dropped, func(m refserver.Message) bool { return m.Operation == "NotifySubscriberRequest" })
			}

			s := shortLoad(t, "failover/grpc")
			s.Length = time.Second
			if r := c.run(t, s); r.Verdict.Value != want {
				t.Errorf("with %d dropped pushes: expected %s, found %v with %v", dropped, want, r.Verdict, r.ReadBack)
			}
		})
	}
}
