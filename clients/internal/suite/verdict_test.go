package suite

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// misbehaviour can change the answer to a command, or end the adapter with an error. An answer without a type is not written.
type misbehaviour func(adapter.Command, *adapter.Message) error

func (m misbehaviour) serve(_ context.Context, _ adapter.Environment, in io.Reader, out io.Writer) error {
	fmt.Fprintln(out, adapter.Marker+`{"type":"hello","protocol":1,"sdk":"test","capabilities":["naming","grpc"]}`)
	for lines := bufio.NewScanner(in); lines.Scan(); {
		var command adapter.Command
		json.Unmarshal(lines.Bytes(), &command)
		answer := adapter.Message{Type: adapter.TypeAnswer, ID: command.ID}
		if err := m(command, &answer); err != nil {
			return err
		}
		if text, _ := json.Marshal(answer); answer.Type != "" {
			fmt.Fprintln(out, adapter.Marker+string(text))
		}
	}
	return nil
}

// TestTroubleOfTheAdapterDecidesTheVerdict has a check that always fails for a missing event. Create is a step of the set-up, and pings
// come after it.
func TestTroubleOfTheAdapterDecidesTheVerdict(t *testing.T) {
	scenario := func(e *harness.Env) {
		e.Process().Create(adapter.Command{Kind: adapter.Naming})
		e.Mark("disturbance")
		e.Sleep(time.Minute)
	}
	crash := func(status string) func(*adapter.Message) error {
		return func(*adapter.Message) error { return errors.New(status) }
	}
	change := func(f func(*adapter.Message)) func(*adapter.Message) error {
		return func(m *adapter.Message) error {
			f(m)
			return nil
		}
	}
	hang := change(func(m *adapter.Message) { m.Type = "" })
	refuse := change(func(m *adapter.Message) { m.Error = "no" })
	garble := change(func(m *adapter.Message) { m.Type = "?" })
	delay := change(func(*adapter.Message) { time.Sleep(3 * time.Second) })
	for name, c := range map[string]struct {
		at      adapter.Op
		does    func(*adapter.Message) error
		verdict reports.Verdict
		reason  string
	}{
		"none":                  {"", nil, reports.Fail, "nothing came"},
		"error in the set-up":   {adapter.OpCreate, refuse, reports.Inconclusive, "create failed: no"},
		"slow set-up":           {adapter.OpCreate, hang, reports.Inconclusive, "create had not returned after 30 s"},
		"crash in the set-up":   {adapter.OpCreate, crash("exit status 2"), reports.Untestable, "has ended (exit status 2)"},
		"rubbish in the set-up": {adapter.OpCreate, garble, reports.Untestable, "broken the protocol"},
		"later crash":           {adapter.OpPing, crash("exit status 2"), reports.Fail, "has ended (exit status 2)"},
		"later hang":            {adapter.OpPing, hang, reports.Fail, "the adapter hangs"},
		"out of memory":         {adapter.OpPing, crash("signal: killed"), reports.Inconclusive, "signal: killed"},
		"busy machine":          {adapter.OpPing, delay, reports.Inconclusive, "took 3 s"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				serve := misbehaviour(func(command adapter.Command, answer *adapter.Message) error {
					if command.Op != c.at {
						return nil
					}
					return c.does(answer)
				}).serve
				var events []reports.Event
				rec := engine.NewRecorder("test", time.Now(), func(e reports.Event) { events = append(events, e) })
				lease := harness.Lease{Start: adapter.InProcess(serve), InMemory: true, Started: func() {}}
				lease.Hello.Capabilities = []adapter.Capability{adapter.Naming}
				if err := harness.Run(t.Context(), lease, rec, scenario); err != nil {
					t.Fatal(err)
				}
				missing := func(*trace.Trace) trace.Result { return trace.Fail(trace.Missing, "nothing came") }
				result := judge(trace.Of(engine.NewHistory(engine.Window{}, events...)), missing)
				if result.Verdict != c.verdict || !strings.Contains(result.Reason, c.reason) {
					t.Errorf("expected %s with %q, found %s: %s", c.verdict, c.reason, result.Verdict, result.Reason)
				}
			})
		})
	}
}
