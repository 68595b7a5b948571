package selftest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/reports"
)

// failing returns a correct client, except that some calls of an operation get an error.
func failing(op adapter.Op, fails func(adapter.Command) bool) serveFunc {
	return func(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
		passed, to := io.Pipe()
		defer passed.Close()

		go func() {
			defer to.Close()
			for commands := json.NewDecoder(in); ; {
				var command adapter.Command
				if commands.Decode(&command) != nil {
					return
				}

				if command.Op == op && fails(command) {
					answer, _ := json.Marshal(adapter.Message{Type: adapter.TypeAnswer, ID: command.ID, Error: "broken"})
					fmt.Fprintf(out, "%s%s\n", adapter.Marker, answer)
					continue
				}
				json.NewEncoder(to).Encode(command)
			}
		}()
		return overGRPC.client(defects{}).Serve(ctx, env, passed, out)
	}
}

func expectFailedCall(t *testing.T, serve serveFunc, check, words string) {
	t.Helper()
	results := run(t, serve, "", check)

	result := results[slices.IndexFunc(results, func(r reports.Result) bool { return r.Check == check })]
	if result.Verdict != reports.Fail || !strings.Contains(result.Reason, words) {
		t.Errorf("expected that %s fails with %q, found %s: %s", check, words, result.Verdict, result.Reason)
	}
}

func TestValueDoesNotStayIfItsReadFails(t *testing.T) {
	t.Parallel()
	const duringFailover = 14

	var reads atomic.Int32
	serve := failing(adapter.OpInstances, func(adapter.Command) bool { return reads.Add(1) == duringFailover })
	expectFailedCall(t, serve, "client.cache.failover-list.stays", "later no value")
}

func TestListenerIsNotAddedAgainIfItsRemovalFails(t *testing.T) {
	t.Parallel()
	serve := failing(adapter.OpUnlisten, func(c adapter.Command) bool { return strings.HasPrefix(c.Listener, "renewed-") })
	expectFailedCall(t, serve, "client.concurrency.listeners-added-again.config", "unlisten")
}
