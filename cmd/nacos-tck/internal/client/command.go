// Package client is the command "client": does a client library do its part of the protocol?
package client

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/clients/adapters/golang"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
)

// defaultParallel lets nearly all scenarios of a small client run at once.
const defaultParallel = 64

// clientFlags are the flags as given.
type clientFlags struct {
	adapter, base, line string
	parallel            int
	selection           cli.SelectionFlags
	cli.ResultFlags
}

// New returns the command "client".
func New() *cobra.Command {
	var f clientFlags
	c := &cobra.Command{
		Use:   "client",
		Short: "Test whether a client library reconnects, restores its data and keeps its caches",
		Long: `Test whether a client library does its part of the protocol: heartbeats, reconnection, failover, redo, caches and login.

The library runs in an adapter, a small program that takes commands as lines of JSON; see docs/clients.md. Without --adapter,
the built-in nacos-sdk-go is tested. That run fails, because the library has defects; see docs/results/clients.md.

No server is needed: each scenario has its own reference servers on loopback addresses, its own process of the adapter, and its
own folder. Scenarios of several minutes are skipped unless --all is given.

Checks that need an operation which the library lacks are unsupported. If its first calls do not work, the run stops at once.
Exit codes are those of conformance runs.

With --base, the run fails only for what has become worse since the old build. A check that passed there must pass now.
Each difference runs again on both builds, so the new build is not blamed for a race that both have.`,
		Example: `  # test the built-in nacos-sdk-go, then another library
  nacos-tck client
  nacos-tck client --adapter 'python adapter.py' --out results

  # gate a pull request
  nacos-tck client --adapter head/adapter --base base/adapter

  # see the checks, and run some of them
  nacos-tck list checks --clients
  nacos-tck client --select redo --level must

  # save today's failures as known failures, and find new ones from then on
  nacos-tck client --adapter 'node adapter.js' --write-expectations known.yaml
  nacos-tck client --adapter 'node adapter.js' --expectations known.yaml`,
		Args: help.NoArguments("name the adapter with --adapter, and choose checks with --select"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	help.AddFlags(c, "Client", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.adapter, "adapter", "",
			"shell `command` that starts the adapter of a library; default: the built-in nacos-sdk-go")
		flags.StringVar(&f.base, "base", "", "shell `command` that starts the adapter of the old build; fail only for what has become worse")
		flags.StringVar(&f.line, "line", "",
			"release `line` of the servers ("+strings.Join(fixtures.Lines(), ", ")+"); default: 3.0, and 1.4 for a client of the HTTP API v1")
		flags.IntVar(&f.parallel, "parallel", defaultParallel, "run at most this `number` of scenarios at once; lower it to save memory")
	})
	help.AddFlags(c, "Checks", func(flags *pflag.FlagSet) {
		s := &f.selection
		flags.StringSliceVar(&s.IDs, "select", nil,
			"run only these areas, requirements or checks: `ids` or prefixes of them, separated by commas")
		flags.StringSliceVar(&s.Levels, "level", nil, "run only requirements of these `levels`: must, should, may; separated by commas")
		flags.StringSliceVar(&s.Tiers, "tier", nil, "run only requirements of these `tiers`: core (the essential behaviour), complete (the rest)")
		flags.StringVar(&s.Labels, "label", "", "run only checks whose labels match an `expression` of Ginkgo, such as '!needs:config'")
		flags.BoolVar(&s.All, "all", false, "also run scenarios of several minutes")
		flags.DurationVar(&s.Budget, "budget", 0, "skip scenarios that a correct client cannot finish in a `time` such as 30s")
	})
	help.AddFlags(c, "Results", f.ResultFlags.Register)
	c.AddCommand(newWatch(), newAdapter())
	return c
}

// adapterCommand is the hidden command with which nacos-tck starts itself as the adapter of nacos-sdk-go.
const adapterCommand = "go-adapter"

func newAdapter() *cobra.Command {
	return &cobra.Command{
		Use: adapterCommand, Short: "Run the adapter of the built-in nacos-sdk-go", Hidden: true, Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return exit.Defect(golang.Serve(c.InOrStdin(), c.OutOrStdout()))
		},
	}
}

// run checks flags and files, then tests the client.
func (f *clientFlags) run(c *cobra.Command) error {
	o, err := f.options(c)
	if err != nil {
		return err
	}
	checks, err := clients.Checks()
	if err != nil {
		return exit.Defect(err)
	}
	if _, err := clients.Plan(o.Options); err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	return runAndReport(c, &f.ResultFlags, checks, func(out results) (*reports.Log, error) {
		var saveErr error
		o.Header = newHeader(f.command(c))
		o.Expectations = out.expectations
		if o.Base != nil { // the old build says what to expect of a check that the file does not know
			o.Expectations = out.known.Reports()
			o.Base.Finished = func(old *reports.Log) { saveErr = f.saveBase(old) }
		}
		o.Sink = out.sink
		o.Observer = reports.NewProgress(c.ErrOrStderr(), cli.IsTerminal(c.ErrOrStderr()))
		log, err := clients.Run(c.Context(), o)
		if _, isLine := errors.AsType[clients.LineError](err); isLine {
			return nil, exit.Usage("--line: %w", err)
		}
		if _, isBase := errors.AsType[clients.BaseError](err); isBase {
			return nil, exit.With(reports.ExitTarget, fmt.Errorf("--base: %w; give that command to --adapter to see why", err))
		}
		if saveErr != nil {
			cli.Notifier(c)("the reports of the old build were not saved: " + saveErr.Error())
		}
		return log, err
	})
}

// saveBase writes the reports of the old build below --out.
func (f *clientFlags) saveBase(old *reports.Log) error {
	if f.Out == "" {
		return nil
	}

	below := cli.ResultFlags{Out: filepath.Join(f.Out, "base")}
	return below.SaveReports(clients.Assemble(old))
}

func (f *clientFlags) options(c *cobra.Command) (clients.Options, error) {
	selection, err := f.selection.Options()
	o := clients.Options{Options: selection, Adapter: clients.Command(f.adapter), Line: f.line, WritesExpectations: f.WritesExpectations()}
	o.MaxLive = f.parallel
	switch {
	case err != nil:
		return o, err
	case f.parallel < 1:
		return o, exit.Usage("--parallel: expected a number of at least 1, found %d", f.parallel)
	case c.Flags().Changed("adapter") && strings.TrimSpace(f.adapter) == "": // such as the output of a build that has failed
		return o, exit.Usage("--adapter: expected a command, found none: leave the flag out to test the built-in nacos-sdk-go")
	case c.Flags().Changed("base") && strings.TrimSpace(f.base) == "":
		return o, exit.Usage("--base: expected the command that starts the adapter of the old build, found none")
	}
	if err := fixtures.CheckLine(cmp.Or(f.line, fixtures.DefaultLine)); err != nil {
		return o, exit.Usage("--line: %w", err)
	}
	if f.adapter == "" {
		self, err := os.Executable()
		if err != nil {
			return o, exit.Defect(fmt.Errorf("find the program of the built-in adapter: %w", err))
		}
		o.Adapter = clients.Program(self, "client", adapterCommand)
	}
	if f.base != "" {
		o.Base = &clients.Base{
			Adapter: clients.Command(f.base), Name: redact.Command(f.base), ExpectationsFile: c.Flag("expectations").Value.String(),
			Observer: baseProgress{reports.NewProgress(c.ErrOrStderr(), cli.IsTerminal(c.ErrOrStderr())), cli.Notifier(c)},
		}
	}
	return o, nil
}

// baseProgress says which build the progress is about.
type baseProgress struct {
	*reports.Progress
	notify func(string)
}

func (p baseProgress) RunStarted(plan reports.Plan) {
	p.notify("testing the old build first")
	p.Progress.RunStarted(plan)
}

// command returns the command line that repeats the run when a selection is added to it.
func (f *clientFlags) command(c *cobra.Command) string {
	words := []string{"nacos-tck client"}
	if f.adapter != "" {
		words = append(words, "--adapter", plaintext.ShellWord(redact.Command(f.adapter)))
	}
	words = append(words, cli.GivenFlags(c, "line")...)

	if f.base != "" { // the commands of a list of changes add only --select and --write-expectations
		words = append(words, "--base", plaintext.ShellWord(redact.Command(f.base)))
		words = append(words, cli.GivenFlags(c, "all", "expectations")...)
	}
	return strings.Join(words, " ")
}

// newHeader returns the first record of the log of a run that begins now.
func newHeader(command string) reports.Header {
	return reports.Header{
		Tool: cli.ThisTool(), Mode: "real-time", Command: command, Environment: reports.ThisEnvironment(), Start: time.Now(),
	}
}

// results are what the flags for results give to a run.
type results struct {
	known *fixtures.Expectations
	// expectations also excuse the checks that are newer than the file.
	expectations []reports.Expectation
	// sink is nil without --out.
	sink engine.Sink
}

// runAndReport reads the expectations for some checks, calls record, and prints and saves its log. The error has the exit code of the run.
func runAndReport(c *cobra.Command, f *cli.ResultFlags, checks []engine.Check, record func(results) (*reports.Log, error)) error {
	known, err := f.ReadExpectations(checks)
	if err != nil {
		return err
	}
	cli.WarnAbout(c, known)

	if err := f.CheckFiles(); err != nil {
		return err
	}
	out := results{known: known, expectations: expectationsOf(known, checks)}
	closeLog := func() error { return nil }
	if f.Out != "" {
		file, err := reports.CreateLog(f.Out)
		if err != nil {
			return exit.With(reports.ExitUsage, err)
		}
		out.sink = file
		closeLog = file.Close
	}
	log, err := record(out)
	if err := errors.Join(err, closeLog()); err != nil {
		removeEmptyLog(f.Out)
		return exit.Defect(err)
	}

	run := clients.Assemble(log)
	steps := f.NextSteps(run)
	if wasStopped(run) { // its file would excuse a library that does not work at all
		steps = nil
		if f.WritesExpectations() {
			steps = []string{"No expectations were written, because the first calls do not work."}
		}
		f = &cli.ResultFlags{Out: f.Out}
		steps = append(steps, f.WrittenFiles(run)...)
	}
	if err := errors.Join(f.Save(run, known), cli.PrintRun(c, run)); err != nil {
		return exit.Defect(err)
	}

	for _, step := range steps {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return exit.With(run.Exit, nil)
}

// removeEmptyLog lets the corrected command use the same directory, which must not have an earlier run.
func removeEmptyLog(dir string) {
	file := filepath.Join(dir, reports.LogFile)
	if info, err := os.Stat(file); dir != "" && err == nil && info.Size() == 0 {
		_ = os.Remove(file) // the error of the run matters more
	}
}

// wasStopped reports whether a run has ended at the first calls. A list of its failures would be of no use.
func wasStopped(run *reports.Run) bool {
	return slices.ContainsFunc(run.Statements, func(s reports.Statement) bool { return s.Topic == clients.TopicFirstCalls })
}
