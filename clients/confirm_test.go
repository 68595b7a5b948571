package clients_test

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// A defect has a check that shows it, and each check here has a scenario of its own.
type defect struct {
	check  string
	client refclient.Adapter
}

var (
	lostChange    = defect{"client.discovery.changes.weight", refclient.Adapter{Defects: refclient.Defects{ComparesOnlyAddresses: true}}}
	wrongData     = defect{"client.config.content-intact.read", refclient.Adapter{Defects: refclient.Defects{TrimsContent: true}}}
	crash         = defect{"client.auth.login-repeated.later", refclient.Adapter{Defects: refclient.Defects{CrashesAtFailedLogin: true}}}
	needlessCall  = defect{"client.discovery.unchanged-list.grpc", refclient.Adapter{Defects: refclient.Defects{RepeatsUnchangedList: true}}}
	lostBasis     = defect{"client.redo.after-any-reconnection.stream-end", refclient.Adapter{Defects: refclient.Defects{NeverReconnects: true}}}
	deadBuild     = defect{lostChange.check, refclient.Adapter{HTTP: true, Defects: refclient.Defects{OmitsServiceName: true}}}
	lostOperation = defect{"client.redo.batch.cut", refclient.Adapter{HTTP: true}}
)

// pattern says which processes of a build have a defect. They count from 1, and each run begins with a greeting and the first calls.
type pattern func(process int32) bool

const (
	mainRun = 3
	// wholeRun is the first that the old build gets after both rounds.
	wholeRun = mainRun + (2 + 8) + (2 + 16) + 3
)

func never(int32) bool            { return false }
func always(int32) bool           { return true }
func only(number int32) pattern   { return func(process int32) bool { return process == number } }
func except(number int32) pattern { return func(process int32) bool { return process != number } }

// build returns an adapter whose processes have the defect by a pattern.
func (d defect) build(has pattern) clients.Adapter {
	var started atomic.Int32
	return adapter.InProcess(func(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
		if has(started.Add(1)) {
			return d.client.Serve(ctx, env, in, out)
		}
		return refclient.Adapter{}.Serve(ctx, env, in, out)
	})
}

func runCheck(t *testing.T, check string, o clients.Options) (run *reports.Run, err error) {
	t.Helper()
	o.Options = engine.Options{Select: []string{check}, MaxLive: 2} // with one process for each build, the time is over after two rounds
	o.InMemory = true

	synctest.Test(t, func(t *testing.T) {
		var log *reports.Log
		log, err = clients.Run(t.Context(), o)
		if err == nil {
			run = clients.Assemble(log)
		}
	})
	return run, err
}

func expectRun(t *testing.T, check string, o clients.Options, exit int, text string) *reports.Run {
	t.Helper()
	run, err := runCheck(t, check, o)
	if err != nil {
		t.Fatal(err)
	}

	var console strings.Builder
	err = errors.Join(reports.WriteConsole(&console, run, reports.ConsoleOptions{Verbose: true}), reports.WriteHTML(io.Discard, run))
	if err != nil {
		t.Fatal(err)
	}

	if printed := strings.Join(strings.Fields(console.String()), " "); run.Exit != exit || !strings.Contains(printed, text) {
		t.Errorf("expected exit code %d and %q, found %d and\n%s", exit, text, run.Exit, console.String())
	}
	return run
}

func TestOldBuildIsTheControl(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		defect       defect
		inOld, inNew pattern
		exit         int
		text         string
	}{
		"equal builds":                           {lostChange, never, never, 0, "old build, ./old (refclient 1): no result has changed"},
		"a defect of both":                       {lostChange, always, always, 0, "no result has changed"},
		"a repair":                               {lostChange, always, never, 0, "A check no longer fails"},
		"a new defect":                           {needlessCall, never, always, 1, "Results: failed (1)"},
		"a race of both":                         {lostChange, except(mainRun), always, 0, "known (1)"},
		"an accident that loses nothing":         {needlessCall, never, only(mainRun), 0, "flaky (1)"},
		"a change that is lost once":             {lostChange, never, only(mainRun), 1, "failed: 0 of 24 times; old build 0 of 26"},
		"wrong data once":                        {wrongData, never, only(mainRun), 1, "No frequent repetition"},
		"one crash":                              {crash, never, only(mainRun), 1, "The client crashes or hangs"},
		"a steady loss that was rare":            {lostChange, only(mainRun), always, 1, "Results: failed (1)"},
		"a loss in both main runs":               {lostChange, only(mainRun), only(mainRun), 0, "rare (1)"},
		"a check that once did not apply before": {lostBasis, only(mainRun), always, 1, "Checks that have passed no longer apply"},
		"a build that does not work":             {deadBuild, never, always, 1, "the first calls do not work"},
		"a rare loss of both":                    {lostChange, only(mainRun + 4), only(mainRun), 0, "rare (1)"},
		"a loss of both in whole runs":           {lostChange, only(wholeRun), only(mainRun), 0, "rare (1)"},
		"a check that no longer applies":         {lostBasis, never, always, 1, "Checks that have passed no longer apply"},
		"a check that once did not apply":        {lostBasis, never, only(mainRun), 0, "flaky (1)"},
		"an operation that is gone":              {lostOperation, never, always, 1, "Checks that have passed no longer apply"},
		"an operation that is new":               {lostOperation, always, never, 0, "no result has changed"},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := clients.Options{Adapter: c.defect.build(c.inNew), Base: &clients.Base{Adapter: c.defect.build(c.inOld), Name: "./old"}}
			expectRun(t, c.defect.check, o, c.exit, c.text)
		})
	}
}

func TestDefectInANewCapabilityFails(t *testing.T) {
	t.Parallel()
	batch := defect{lostOperation.check, refclient.Adapter{Defects: refclient.Defects{DoesNotRedoBatch: true}}}
	o := clients.Options{Adapter: batch.build(always), Base: &clients.Base{Adapter: lostOperation.build(always)}}
	expectRun(t, batch.check, o, 1, "Results: failed (1)")
}

func TestAcceptedRareFailureMayPass(t *testing.T) {
	t.Parallel()
	o := clients.Options{Adapter: lostChange.build(only(mainRun)), Base: &clients.Base{Adapter: lostChange.build(never)}}
	rare := expectRun(t, lostChange.check, o, 1, "No frequent repetition")

	o.Expectations = written(t, rare, nil).Reports()
	expectRun(t, lostChange.check, o, 0, "no result has changed")
}

func TestNoFileExcusesALibraryThatDoesNotWork(t *testing.T) {
	t.Parallel()
	o := clients.Options{Adapter: deadBuild.build(always)}
	stopped := expectRun(t, "client.connection", o, 1, "the first calls do not work")

	o.Expectations = written(t, stopped, nil).Reports()
	expectRun(t, "client.connection", o, 1, "the first calls do not work")
}

func TestBrokenOldBuildExcusesNothing(t *testing.T) {
	t.Parallel()
	o := clients.Options{Adapter: lostChange.build(always), Base: &clients.Base{Adapter: deadBuild.build(always)}}

	_, err := runCheck(t, lostChange.check, o)
	if _, isOfBase := errors.AsType[clients.BaseError](err); !isOfBase || !strings.Contains(err.Error(), "first calls") {
		t.Errorf("expected an error about the first calls of the old build, found %v", err)
	}
}

// written returns the expectations of a run, as a later run reads them from their file.
func written(t *testing.T, run *reports.Run, before *fixtures.Expectations) *fixtures.Expectations {
	t.Helper()
	file := filepath.Join(t.TempDir(), "known.yaml")
	if err := fixtures.ExpectationsFrom(run, before).Write(file); err != nil {
		t.Fatal(err)
	}

	known, err := fixtures.LoadExpectations(file)
	if err != nil {
		t.Fatal(err)
	}
	return known
}

func TestWrittenFileKeepsPassedChecks(t *testing.T) {
	t.Parallel()
	for _, d := range []defect{lostBasis, lostOperation} {
		good := expectRun(t, d.check, clients.Options{Adapter: d.build(never)}, 0, "")
		known := written(t, good, nil)

		o := clients.Options{Adapter: d.build(always), Expectations: known.Reports()}
		lost := expectRun(t, d.check, o, 1, "the expectations file lists the check as passed")

		o.Expectations = written(t, lost, known).Reports()
		expectRun(t, d.check, o, 0, "1 known failure")

		o.Adapter = d.build(never)
		expectRun(t, d.check, o, reports.ExitStale, "A known failure has gone")
	}
}

func TestRunWithFileRepeatsWhatChanceCanExplain(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		defect             defect
		whenWritten, later pattern
		exit               int
	}{
		"a known race passes once":     {lostChange, always, except(mainRun), 0},
		"a check once does not apply":  {lostBasis, never, only(mainRun), 0},
		"a change is lost once":        {lostChange, never, only(mainRun), 1},
		"a known failure has vanished": {lostChange, always, never, reports.ExitStale},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first, err := runCheck(t, c.defect.check, clients.Options{Adapter: c.defect.build(c.whenWritten)})
			if err != nil {
				t.Fatal(err)
			}

			o := clients.Options{Adapter: c.defect.build(c.later), Expectations: written(t, first, nil).Reports()}
			expectRun(t, c.defect.check, o, c.exit, "")
		})
	}
}
