package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

// conformanceFlags are the flags as given.
type conformanceFlags struct {
	target    targetFlags
	selection selectionFlags
	resultFlags
}

func newConformance() *cobra.Command {
	f := conformanceFlags{target: targetFlags{takesNodes: true}}
	c := &cobra.Command{
		Use:   "conformance",
		Short: "Test whether a server behaves like Nacos",
		Long: `Test whether a server behaves like Nacos.

Without --target and --process, the built-in reference server is tested. Tests run in parallel, so a run takes as long as
its longest test: about 45 s. Tests over one minute are skipped unless --all is given.

A run uses unique service names and removes what it registers. Tests that change settings of the whole server, or leave
something there that no client can remove, run only with --destructive or on a server that nacos-tck started.

` + verdictsHelp() + "\n\n" + exitCodesHelp(),
		Example: `  # test the built-in reference server, then your own
  nacos-tck conformance
  nacos-tck conformance --target http://127.0.0.1:8848 --out results

  # log in; the password is better kept in the environment variable NACOS_TCK_PASSWORD
  nacos-tck conformance --target http://127.0.0.1:8848 --user nacos --password nacos

  # run a part of the tests
  nacos-tck conformance --select heartbeat --level must

  # test whether the nodes of a cluster agree
  nacos-tck conformance --target 127.0.0.1:8848,127.0.0.1:8858,127.0.0.1:8868 --select cluster

  # accept the failures of today, and find new ones from then on
  nacos-tck conformance --target http://127.0.0.1:8848 --write-expectations known.yaml
  nacos-tck conformance --target http://127.0.0.1:8848 --expectations known.yaml

  # test a server that is started for the run
  nacos-tck conformance --process 'nacos-tck serve --port {port} --data {data}'`,
		Args: noArguments("name the server with --target, and choose tests with --select"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	addFlags(c, "Server", f.target.register)
	addFlags(c, "Tests", f.selection.register)
	addFlags(c, "Results", f.resultFlags.register)
	return c
}

// run checks flags and files, then connects to the server and tests it.
func (f *conformanceFlags) run(c *cobra.Command) error {
	options, err := f.selection.options()
	if err := cmp.Or(err, f.target.check()); err != nil {
		return err
	}
	known, err := f.loadExpectations(options)
	if err != nil {
		return err
	}
	if err := f.checkFiles(); err != nil {
		return err
	}
	ctx := c.Context()
	source, err := f.target.open(ctx, known.DeclaresUnsupported(), f.out, c.ErrOrStderr())
	if err != nil {
		return explain(ctx, err)
	}
	code, err := f.testAndClose(c, source, options, known)
	f.target.keepOutput(err != nil || code != reports.ExitExpected, c.ErrOrStderr())
	if err != nil {
		return exit.Defect(err)
	}
	return exit.With(code, nil)
}

// testAndClose also closes the source if the run panics, to undo changes and to stop servers that the tool started.
func (f *conformanceFlags) testAndClose(c *cobra.Command, source fixtures.Source, o engine.Options, known *fixtures.Expectations) (code int, err error) {
	defer func() { err = errors.Join(err, source.Close()) }()
	return f.test(c, conformance.Options{Options: o, Source: source, SDK: nacossdk.SDK{}, Expectations: known.Reports()}, known)
}

// explain returns the error of a connection to a target with its exit code.
func explain(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return exit.With(reports.ExitInterrupted, errors.New("interrupted before the run began: nothing was tested"))
	}
	if _, ok := errors.AsType[*fixtures.LineError](err); ok {
		return exit.With(reports.ExitUsage, err)
	}
	if _, coded := errors.AsType[*exit.Error](err); coded {
		return err
	}
	return exit.With(reports.ExitTarget, err)
}

// loadExpectations reads the expectations. It fails if they or the selection match no check.
func (f *conformanceFlags) loadExpectations(o engine.Options) (*fixtures.Expectations, error) {
	line := f.target.lineOrDefault()
	if _, err := conformance.Suites(line); err != nil {
		return nil, exit.With(reports.ExitDefect, err)
	}
	plan, err := conformance.Plan(conformance.Options{Options: o, Source: fixtures.NewRemote(&fixtures.Target{Line: line}), SDK: nacossdk.SDK{}})
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	return f.readExpectations(plan.Checks())
}

// test runs the tests, then prints and saves the results. It returns the exit code of the run.
func (f *conformanceFlags) test(c *cobra.Command, o conformance.Options, known *fixtures.Expectations) (code int, err error) {
	target := o.Source.Target()
	o.Header = reports.Header{
		Tool:   thisTool(),
		Target: reports.Target{Name: target.Name, Version: target.Version, Addresses: target.Addresses(), Notes: target.Notes(), Doubt: target.Doubt()},
		Line:   target.Line, Mode: "real-time", Command: f.target.command("nacos-tck", "conformance"),
		Environment: reports.ThisEnvironment(), Start: time.Now(),
	}
	o.Observer = reports.NewProgress(c.ErrOrStderr(), isTerminal(c.ErrOrStderr()))
	if f.out != "" {
		sink, openErr := reports.CreateLog(f.out) // err is the one that the deferred function joins
		if openErr != nil {
			return 0, exit.With(reports.ExitUsage, openErr)
		}
		defer func() { err = errors.Join(err, sink.Close()) }()
		o.Sink = sink
	}
	load := conformance.MeasureLoad(target)
	log, err := conformance.Run(c.Context(), o)
	if err != nil {
		return 0, err
	}
	run := reports.Assemble(log)
	if err := errors.Join(f.save(run, known), printRun(c, run, f.print)); err != nil {
		return 0, err
	}
	fmt.Fprintf(c.ErrOrStderr(), "Highest load on the server: %s.\n", load.Peak(log))
	if len(target.Nodes) == 0 && (target.Cluster != nil || run.Exit == reports.ExitUsage && strings.Contains(strings.Join(o.Select, ","), "cluster")) {
		fmt.Fprintln(c.ErrOrStderr(), "To test whether the nodes of a cluster agree, name them all: --target a,b,c")
	}
	for _, step := range f.nextSteps(run) {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return run.Exit, nil
}
