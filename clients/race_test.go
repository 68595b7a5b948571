package clients_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// raceReport has the form in which the race detector of Go 1.26 prints.
const raceReport = `==================
WARNING: DATA RACE
Write at 0x00c000312018 by goroutine 31:
  runtime.mapassign_faststr()
      /usr/local/go/src/internal/runtime/maps/runtime_faststr.go:263 +0x0
  example.com/sdk/v2/rpc.(*Client).reconnect()
      /home/a user/sdk/rpc/client.go:345 +0x7c4
  example.com/sdk/v2/rpc.(*Client).reconnect()
      /home/a user/sdk/rpc/client.go:345 +0x7c4

Previous read at 0x00c000312018 by main goroutine:
  example.com/sdk/v2/cache.Get[go.shape.*example.com/sdk/v2/model.Service]()
      example.com/sdk/v2@v2.0.0/cache/cache.go:12 +0x9e
  main.main()
      /src/main.go:7 +0x38

Goroutine 31 (running) created at:
  example.com/sdk/v2/rpc.(*Client).Start()
      /home/a user/sdk/rpc/client.go:208 +0x1d6
==================
`

// racing returns a correct client whose process prints a race and ends, if it lives longer than the first calls do.
func racing(status string) clients.Adapter {
	return adapter.InProcess(func(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
		race := time.AfterFunc(4*time.Second, func() {
			fmt.Fprint(out, raceReport)
			in.(io.Closer).Close()
		})

		err := refclient.Adapter{}.Serve(ctx, env, in, out)
		if race.Stop() {
			return err
		}
		return errors.New(status)
	})
}

func gateOf(t *testing.T, build clients.Adapter) (run *reports.Run) {
	t.Helper()
	o := clients.Options{
		Options: engine.Options{Select: []string{"client.discovery.clusters", "client.redo.subscriptions.outage"}},
		Adapter: build, Base: &clients.Base{Adapter: adapter.InProcess(refclient.Adapter{}.Serve)}, InMemory: true,
	}

	synctest.Test(t, func(t *testing.T) {
		log, err := clients.Run(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		run = clients.Assemble(log)
	})
	return run
}

func TestDataRaceIsOneFindingWithItsStacks(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)
	run := gateOf(t, racing("exit status 66"))

	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(run.Findings).To(ConsistOf(HaveField("Title",
		"DATA RACE in cache.Get[go.shape.*example.com/sdk/v2/model.Service] and rpc.(*Client).reconnect")))

	at := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.Deviation != nil })
	g.Expect(strings.Count(run.Checks[at].Deviation.Stacks, "client.go:345")).To(Equal(1))

	console := func(o reports.ConsoleOptions) func(io.Writer, *reports.Run) error {
		return func(w io.Writer, run *reports.Run) error { return reports.WriteConsole(w, run, o) }
	}
	for name, write := range map[string]func(io.Writer, *reports.Run) error{
		"console": console(reports.ConsoleOptions{}), "verbose": console(reports.ConsoleOptions{Verbose: true}),
		"summary": reports.WriteMarkdown, "page": reports.WriteHTML, "JSON": reports.WriteJSON,
	} {
		var text strings.Builder
		g.Expect(write(&text, run)).To(Succeed())

		for _, line := range []string{"DATA RACE", "Previous read at", "main.main at main.go:7", "rpc.(*Client).Start at client.go:208"} {
			g.Expect(text.String()).To(ContainSubstring(line), name)
		}
	}
}

func TestRaceThatAProgramSurvivesIsNotTheCauseOfItsEnd(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	run := gateOf(t, racing("exit status 2"))

	NewWithT(t).Expect(run.Findings).To(HaveEach(HaveField("Title", HavePrefix("The client crashes or hangs"))))
}
