// Package conformance is the command "conformance": does a server behave like Nacos?
package conformance

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// conformanceFlags are the flags as given, and what follows from them.
type conformanceFlags struct {
	target     cli.TargetFlags
	selection  cli.SelectionFlags
	oneWay     bool
	console    string
	baseline   string
	base       string
	operations string
	accept     []string
	cli.ResultFlags

	// tested and old are the two builds, each with the flags that its kind can have. old is nil without --base.
	tested cli.TargetFlags
	old    *cli.TargetFlags
	// testsBothAsRunning is true if only one build is a running server, and no stored baseline has more than its checks.
	testsBothAsRunning bool
	// madeBaseline is the directory with the baseline that this command has made, or empty.
	madeBaseline string
	crashes      crashes
}

// New returns the command "conformance".
func New() *cobra.Command {
	var f conformanceFlags
	c := &cobra.Command{
		Use:   "conformance",
		Short: "Test whether a server behaves like Nacos",
		Long: `Test whether a server behaves like Nacos.

Without a target, the built-in reference server is tested. A run with --target takes about a minute. Authentication is
tested if --user names an administrator.

A run writes to the server, so do not point it at production. It uses unique names and removes what it creates. Only the
history of its configurations and some rows for quotas stay; --label '!leaves:history' leaves those checks out. Checks
that change the whole server add up to three minutes, and need --destructive or a server that nacos-tck started.

` + help.ExitCodes,
		Example: `  nacos-tck conformance --target http://127.0.0.1:8848 --out results
  nacos-tck conformance --dist pull-request.zip --base main.zip             # fail for what has changed since that build
  nacos-tck conformance --target nacos-0,nacos-1,nacos-2 --select cluster   # do the nodes agree?
  nacos-tck conformance --target nacos-0 --write-expectations known.yaml    # list today's failures as known failures
  nacos-tck conformance --target nacos-0 --expectations known.yaml          # fail only for new ones
  nacos-tck conformance --kube nacos --in-cluster                           # from a pod beside a StatefulSet
  nacos-tck conformance --process 'nacos-tck serve --port {port} --data {data}'`,
		Args: help.NoArguments("name the server with --target, and choose checks with --select"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	cli.AcceptURLArgument(c)
	f.target.Register(c)
	f.target.RegisterInCluster(c)
	help.AddFlags(c, "Checks", func(flags *pflag.FlagSet) {
		f.selection.Register(flags)
		flags.StringVar(&f.console, "console", "", "`host:port` of the console of Nacos 3, to test its API too; --dist starts it")
		flags.StringVar(&f.operations, "operations", "", "also compare the routes of a fork or a plugin that this YAML `file` describes")
		flags.BoolVar(&f.oneWay, "one-way", false,
			"the server cannot reach this machine, as behind a tunnel or firewall: leave out what tests health checks and pushes over UDP")
	})
	help.AddFlags(c, "Results", func(flags *pflag.FlagSet) {
		f.ResultFlags.Register(flags)
		flags.Lookup("out").Usage = "write " + reports.HTMLFile + ", files for CI and the baseline for later runs to a `directory`; " +
			"the run then sends more cases, and takes minutes"
		flags.Lookup("expectations").Usage = "`file` with the known failures and the accepted changes"
		flags.Lookup("write-expectations").Usage = "write such a `file` from the failures and changes of this run"
		flags.StringSliceVar(&f.accept, "accept", nil, "write only the changes with these `ids`, which the list of changes shows")
		flags.StringVar(&f.base, "base", "", "fail only for what has changed since this old `build`: a distribution, an image, a URL, or a command with {port}")
		flags.StringVar(&f.baseline, "baseline", "", "take the answers of the old build from the run whose --out is this `directory`")
	})
	c.AddCommand(newExplore())
	return c
}

// run checks flags and files, then connects to the server and tests it.
func (f *conformanceFlags) run(c *cobra.Command) error {
	options, err := f.selection.Options()
	if err := cmp.Or(err, f.completeTargets(c), f.checkAccept(c)); err != nil {
		return err
	}
	if _, _, err := net.SplitHostPort(f.console); f.console != "" && err != nil {
		return exit.Usage("--console: expected host:port, found %q", f.console)
	}

	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(300)) // planning and the sweep make much garbage, and hold little memory
	}

	baseline, err := f.readBaseline(c)
	if err != nil {
		return err
	}
	if baseline != nil && len(options.Tiers) == 0 { // a narrower --select must not add the strict tier
		options.Tiers = baseline.Tiers()
	}

	operations, err := f.readOperations(c)
	if err != nil {
		return err
	}

	known, err := f.loadExpectations(options, operations)
	if err != nil {
		return err
	}
	cli.WarnAbout(c, known)

	isMixed := f.old != nil && f.old.IsOwned() != f.tested.IsOwned()
	f.testsBothAsRunning = isMixed && (baseline == nil || baseline.CheckSelection(options.Selection()) == nil)
	if err := f.checkSelection(baseline, options); err != nil {
		return err
	}
	if err := f.CheckFiles(); err != nil {
		return err
	}
	if f.target.InCluster {
		return f.RunInPod(c, &f.tested, "conformance")
	}
	if err := f.checkLateBuild(c.Context()); err != nil {
		return err
	}

	needs := target.Options{Unsupported: known.DeclaresUnsupported(), LogDir: f.Out, Console: f.console == ""}
	o := conformance.Options{
		Options: options, SDK: nacossdk.SDK{}, Expectations: known.Reports(), Catalogue: known.Catalogue,
		OneWay: f.oneWay, Sweep: true, Baseline: baseline, Accepted: known.Acceptances(), AcceptedFile: c.Flag("expectations").Value.String(),
		Varying: known.Varying, Operations: operations, WritesExpectations: f.WritesExpectations(),
		RestartAfterCrash: f.old == nil, MayUseCatalogue: f.old == nil,
	}
	if f.old != nil && baseline == nil {
		o.Baseline, err = f.testBase(c, o, needs)
		if err != nil {
			return err
		}
	}

	return f.useUntilComplete(c, &f.tested, needs, func(servers *target.Servers, needs target.Options) error {
		o.Source = f.limited(servers.Source, needs)
		f.addBuilds(&o, servers, needs)

		code, err := f.test(c, o, known)
		return cmp.Or(err, exit.With(code, nil))
	})
}

// readBaseline returns nil without the flag.
func (f *conformanceFlags) readBaseline(c *cobra.Command) (*conformance.Baseline, error) {
	if !c.Flags().Changed("baseline") {
		return nil, nil
	}
	if f.baseline == "" { // such as a variable of CI that is not set
		return nil, exit.Usage("--baseline: expected the directory of an earlier run, found an empty name")
	}

	baseline, err := conformance.ReadBaseline(f.baseline)
	if err != nil {
		return nil, exit.Usage("--baseline: %w", err)
	}

	// A pod gets only the file.
	if info, err := os.Stat(f.baseline); err == nil && info.IsDir() && f.target.InCluster {
		f.baseline = filepath.Join(f.baseline, conformance.BaselineFile)
	}
	return baseline, nil
}

// checkSelection returns a usage error if a baseline lacks a part of the selection.
func (f *conformanceFlags) checkSelection(baseline *conformance.Baseline, o engine.Options) error {
	if baseline == nil {
		return nil
	}

	o.Destructive = o.Destructive || (f.tested.IsOwned() && !f.testsBothAsRunning)
	if err := baseline.CheckSelection(o.Selection()); err != nil {
		return exit.Usage("--baseline: %w", err)
	}
	return nil
}

// command returns the command that repeats a part of the run if --select is added. A baseline needs all other flags of the selection.
func (f *conformanceFlags) command(c *cobra.Command) string {
	words := []string{f.tested.Command("nacos-tck", "conformance")}
	if f.baseline == "" && f.old == nil {
		return words[0]
	}

	if f.old != nil {
		words = append(words, "--base", plaintext.ShellWord(f.old.Hide(f.tested.Hide(f.base))))
	}
	if f.madeBaseline != "" {
		words = append(words, "--baseline", plaintext.ShellWord(f.madeBaseline))
	}

	given := cli.GivenFlags(c, "console", "one-way", "level", "tier", "label", "all", "destructive", "defects", "budget", "baseline", "expectations", "operations")
	words = append(words, given...)
	return strings.Join(words, " ")
}

// loadExpectations reads the expectations. It fails if they or the selection match no check.
func (f *conformanceFlags) loadExpectations(o engine.Options, operations *conformance.Operations) (*fixtures.Expectations, error) {
	line := cmp.Or(f.target.Line, fixtures.DefaultLine)
	if _, err := conformance.Suites(line); err != nil {
		return nil, exit.With(reports.ExitDefect, err)
	}
	plan, err := conformance.Plan(conformance.Options{
		Options: o, Source: fixtures.NewRemote(&fixtures.Target{Line: line}), SDK: nacossdk.SDK{}, Sweep: true, Operations: operations,
	})
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	return f.ReadExpectations(plan.Checks())
}

// test runs the tests, then prints and saves the results. It returns the exit code of the run.
func (f *conformanceFlags) test(c *cobra.Command, o conformance.Options, known *fixtures.Expectations) (code int, err error) {
	target := o.Source.Target()
	target.Console = cmp.Or(f.console, target.Console)
	if o.Baseline != nil && f.target.Line == "" && !f.target.IsReference() {
		o.Baseline.TestAsBaseline(target)
	}
	if f.Out != "" {
		sink, openErr := reports.CreateLog(f.Out) // err is the one that the deferred function joins
		if openErr != nil {
			return 0, exit.With(reports.ExitUsage, openErr)
		}
		defer func() { err = errors.Join(err, sink.Close()) }()
		o.Sink = sink
		o.Keep = conformance.NewBaseline()
	}
	o.Header.Statements = f.crashes.ofEarlierRuns()
	load := conformance.MeasureLoad(target)
	log, err := record(c, o, f.command(c))
	if err != nil {
		return 0, err
	}

	isExcused := f.excusesCrashOfNew(c, o, log)
	if isExcused {
		return 0, errTestAgain
	}

	run := decision.Assemble(log)
	run.Statements = slices.Concat(f.crashes.control, run.Statements, conformance.NotTested(run))
	if err := errors.Join(f.save(run, known), f.saveBaseline(o.Keep), cli.PrintRun(c, run)); err != nil {
		return 0, err
	}
	if run.Exit == reports.ExitTarget || cli.Verbose(c) {
		fmt.Fprintf(c.ErrOrStderr(), "Highest load on the server: %s.\n", load.Peak(log))
	}
	if len(target.Nodes) == 0 && (target.Cluster != nil || run.Exit == reports.ExitUsage && strings.Contains(strings.Join(o.Select, ","), "cluster")) {
		fmt.Fprintln(c.ErrOrStderr(), "To test whether the nodes of a cluster agree, name them all: --target a,b,c")
	}
	for _, step := range f.NextSteps(run) {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return run.Exit, nil
}

// record runs the tests, and shows their progress. Of o.Header, only the statements are used.
func record(c *cobra.Command, o conformance.Options, command string) (*reports.Log, error) {
	statements := o.Header.Statements
	o.Header = headerOf(o.Source.Target(), command)
	o.Header.Statements = statements
	o.Observer = reports.NewProgress(c.ErrOrStderr(), cli.IsTerminal(c.ErrOrStderr()))

	log, err := conformance.Run(c.Context(), o)
	if _, isHarmful := errors.AsType[*harm.Risk](err); isHarmful {
		return nil, exit.With(reports.ExitTarget, err)
	}
	return log, err
}

func (f *conformanceFlags) saveBaseline(kept *conformance.Baseline) error {
	if kept == nil {
		return nil
	}
	return kept.Write(f.Out)
}

// headerOf returns the first record of the log of a run that begins now.
func headerOf(target *fixtures.Target, command string) reports.Header {
	return reports.Header{
		Tool:   cli.ThisTool(),
		Target: reports.Target{Name: target.Name, Version: target.Version, Addresses: target.Addresses(), Notes: target.Notes(), Doubt: target.Doubt()},
		Line:   target.Line, Mode: "real-time", Command: command,
		Environment: reports.ThisEnvironment(), Start: time.Now(),
	}
}
