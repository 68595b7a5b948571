// Package selftest proves the checks for clients both ways, in virtual time: the reference client passes them, and its mutants and
// clients that do nothing do not.
package selftest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

type transport string

const (
	overGRPC transport = "grpc"
	overHTTP transport = "http"
)

var transports = []transport{overGRPC, overHTTP}

func (over transport) client(d refclient.Defects) refclient.Adapter {
	return refclient.Adapter{HTTP: over == overHTTP, Defects: d}
}

// serveFunc is an adapter that runs in the process of the test.
type serveFunc = func(context.Context, adapter.Environment, io.Reader, io.Writer) error

// run runs the selected checks, or all of them with the slow ones.
func run(t *testing.T, serve serveFunc, line string, selected ...string) []reports.Result {
	t.Helper()
	log, _ := record(t, serve, line, engine.Options{Select: selected, All: true})
	return log.Results
}

// record returns the log of a run, and its length in virtual time.
func record(t *testing.T, serve serveFunc, line string, o engine.Options) (log *reports.Log, took time.Duration) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		var err error
		log, err = clients.Run(t.Context(), clients.Options{Options: o, Adapter: adapter.InProcess(serve), Line: line, InMemory: true})
		if err != nil {
			t.Fatal(err)
		}
		took = time.Since(begin)
	})
	return log, took
}

func TestCorrectClientPassesEverything(t *testing.T) {
	t.Parallel()
	passed := map[string]bool{}
	for _, over := range transports {
		log, _ := record(t, over.client(defects{}).Serve, "", engine.Options{All: true})
		expectCorrectServers(t, log)
		expectAllInvariantsListed(t, log)

		for _, result := range log.Results {
			switch {
			case result.Verdict == reports.Pass:
				passed[result.Check] = true
			case result.Verdict == reports.Unsupported: // it is for the other transport
			case result.Check == "client.connection.request-id.http" && over == overGRPC: // the scenario causes no HTTP request
			default:
				t.Errorf("over %s, %s is %s: %s", over, result.Check, result.Verdict, result.Reason)
			}
		}
	}
	for _, check := range allChecks(t) {
		if !passed[check.ID] {
			t.Errorf("%s has passed over neither transport", check.ID)
		}
	}
}

// TestInapplicableChecksAreNoSuccess selects only a check that builds on a reconnection, for a client that never reconnects.
func TestInapplicableChecksAreNoSuccess(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		log, err := clients.Run(t.Context(), clients.Options{
			Options: engine.Options{Select: []string{"client.redo.after-any-reconnection.stream-end"}},
			Adapter: adapter.InProcess(overGRPC.client(defects{NeverReconnects: true}).Serve), InMemory: true,
		})
		if err != nil {
			t.Fatal(err)
		}
		if run := decision.Assemble(log); run.Exit != reports.ExitUsage {
			t.Errorf("expected that nothing was tested, found the conclusion %q", run.Conclusion())
		}
	})
}

func allChecks(t *testing.T) []engine.Check {
	t.Helper()
	checks, err := clients.Checks()
	if err != nil {
		t.Fatal(err)
	}
	return checks
}

// stub returns an adapter that declares all capabilities of a transport, has no client, and gives each command the same answer.
func stub(over transport, answer func(adapter.Command) (adapter.Message, bool)) serveFunc {
	return func(_ context.Context, _ adapter.Environment, in io.Reader, out io.Writer) error {
		write := func(m adapter.Message) {
			line, _ := json.Marshal(m)
			fmt.Fprintf(out, "%s%s\n", adapter.Marker, line)
		}
		write(adapter.Message{Type: adapter.TypeHello, Hello: over.client(defects{}).Hello()})
		for commands := json.NewDecoder(in); ; {
			var command adapter.Command
			if err := commands.Decode(&command); err != nil {
				return err
			}
			if m, answers := answer(command); answers {
				m.Type = adapter.TypeAnswer
				m.ID = command.ID
				write(m)
			}
		}
	}
}

func TestClientThatDoesNothingPassesNothing(t *testing.T) {
	t.Parallel()
	answers := map[string]func(adapter.Command) (adapter.Message, bool){
		"success": func(adapter.Command) (adapter.Message, bool) { return adapter.Message{}, true },
		"errors": func(c adapter.Command) (adapter.Message, bool) {
			if slices.Contains([]adapter.Op{adapter.OpCreate, adapter.OpClose}, c.Op) {
				return adapter.Message{}, true
			}
			return adapter.Message{Error: "not implemented"}, true
		},
		"unsupported": func(adapter.Command) (adapter.Message, bool) { return adapter.Message{Unsupported: true}, true },
		"only pings":  func(c adapter.Command) (adapter.Message, bool) { return adapter.Message{}, c.Op == adapter.OpPing },
	}
	for name, answer := range answers {
		for _, over := range transports {
			t.Run(name+","+string(over), func(t *testing.T) {
				t.Parallel()
				log, took := record(t, stub(over, answer), "", engine.Options{All: true})
				if took > 15*time.Second {
					t.Errorf("expected that the run stops within 15 s, found %v", took)
				}

				results := log.Results
				if len(results) != len(allChecks(t)) {
					t.Fatalf("expected a result for each of %d checks, found %d", len(allChecks(t)), len(results))
				}
				for _, result := range results {
					if result.Verdict == reports.Pass || result.Verdict == reports.HarnessError {
						t.Errorf("%s is %s: %s", result.Check, result.Verdict, result.Reason)
					}
				}
			})
		}
	}
}
