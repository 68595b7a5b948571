// Package compat has programs that use only the API of the first release. They also pass at commit ba97177: do not adapt them,
// and do not import fixtures/embedded here.
package compat

import (
	"context"
	"fmt"
	"log"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func Example() {
	source, err := fixtures.StartEmbedded(fixtures.Embedding{Line: "2.5"})
	if err != nil {
		log.Panic(err)
	}
	defer source.Close()
	recorded, err := conformance.Run(context.Background(), conformance.Options{
		Source:  source,
		Options: engine.Options{Select: []string{"naming.lifecycle.registration-answer"}},
	})
	if err != nil {
		log.Panic(err)
	}
	fmt.Println(source.Target().Name, source.Target().Version, reports.Assemble(recorded).ExitCode())
	// Output: embedded reference server 2.5.1 0
}

func runInMemory(t *testing.T, e fixtures.Embedding, selection ...string) (recorded *reports.Log) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		source, err := fixtures.StartInMemory(e)
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		o := conformance.Options{Source: source, Options: engine.Options{Select: selection, All: true}}
		if recorded, err = conformance.Run(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	})
	return recorded
}

func TestRunAndJudgeAgain(t *testing.T) {
	recorded := runInMemory(t, fixtures.Embedding{Line: "2.5"}, "naming.lifecycle", "naming.heartbeat")
	suites, err := conformance.Suites("2.5")
	if err != nil {
		t.Fatal(err)
	}
	var checks []engine.Check
	for _, suite := range suites {
		checks = append(checks, suite.Checks...)
	}
	for _, l := range []*reports.Log{recorded, engine.Rejudge(checks, recorded, conformance.Trust())} {
		if end := reports.Finish(l, l.End.Lasted); end.Exit != 0 {
			t.Errorf("expected exit code 0, found %d", end.Exit)
		}
	}
}

func TestMutantFails(t *testing.T) {
	mutant := fixtures.Mutants()[0]
	run := reports.Assemble(runInMemory(t, fixtures.Embedding{Line: mutant.Line, Mutant: mutant.ID}, mutant.Kills...))
	if known := fixtures.Observed(run, nil).Known; run.ExitCode() != 1 || len(known) == 0 {
		t.Errorf("%s: expected failures, found exit code %d and %v", mutant.ID, run.ExitCode(), known)
	}
}
