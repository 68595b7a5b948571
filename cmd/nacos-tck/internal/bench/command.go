// Package bench is the command "bench": load tests, and the comparison of their results.
package bench

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/report"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// benchFlags are the flags as given.
type benchFlags struct {
	second secondSettings
	Load
	target cli.TargetFlags
	cost   Cost
	out    string
	yes    bool
	pods   podFlags
	most   float64 // --max of bench pair
	pids   []int   // --server-pid of bench pair
	// unsupported and accepted are the declarations in --expectations of bench pair.
	unsupported []string
	accepted    []decision.Regression
	// starts is nil unless nacos-tck has started both servers of a pair.
	starts *starts

	meters    [2]*meter.Meter // of the server, or of both of a pair
	again     string          // the command that repeats the test, if bench run cannot
	temporary bool            // whether out is removed at the end
}

// New returns the command "bench".
func New() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "bench",
		Short: "Measure how fast a server is",
		Long: `Measure how fast a server is.

Without a target, a reference server gets the requests that clients send all day, for a minute. A load slows down the
other users of a server, so --target needs --rate. "nacos-tck bench run --help" explains the verdicts and exit codes.`,
		Example: `  nacos-tck bench --rate 5000 --duration 10s
  nacos-tck bench --target http://127.0.0.1:8848 --rate 200 --out results`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && (slices.Contains(scenario.Names(), args[0]) || strings.HasSuffix(args[0], ".yaml")) {
				return exit.Usage("unknown command %q: did you mean %s run %s?", args[0], c.CommandPath(), args[0])
			}
			return help.OnlyCommands(c, args)
		},
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c, scenario.Default) },
	}
	f.target.Register(c)
	f.register(c)
	f.registerPods(c)
	c.AddCommand(newRun(), newCapacity(), newList(), newWorker(), newMerge(), newNacos(),
		newPair(), newCompare(), newGate(), newReport(), newHistory())
	return c
}

func newRun() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "run SCENARIO|FILE",
		Short: "Run one scenario",
		Long: `Run one of the scenarios that "nacos-tck bench list" shows, or one from a YAML file. The test uses its own services,
whose names begin with nacos-tck-bench, and removes them at the end. The verdict says whether to trust the figures:

` + outcomesHelp() + `

Exit codes: 0 for figures that describe the server, 1 if too many requests, writes or the clean-up failed, 2 for other
doubtful figures, 64 for wrong usage, 69 if the server stopped responding, 130 after Ctrl-C. With thresholds: 0 if all
are met, 1 also if one failed, 2 if one is undecided.`,
		Example: `  nacos-tck bench run everyday --duration 10s
  nacos-tck bench run my-load.yaml --target http://127.0.0.1:8848 --rate 200`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the name of one scenario or its file, found %d arguments; see: nacos-tck bench list", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error { return f.run(c, args[0]) },
	}
	f.target.Register(c)
	f.register(c)
	f.registerPods(c)
	return c
}

func newList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the scenarios", Example: "  nacos-tck bench list", Args: help.NoArguments("leave it out"),
		RunE: func(c *cobra.Command, _ []string) error {
			table := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
			for _, name := range scenario.Names() {
				s, err := scenario.Load(name)
				if err != nil {
					return exit.Defect(err)
				}
				fmt.Fprintf(table, "%s\t%s\n", name, s.Description)
			}
			return table.Flush()
		},
	}
}

func outcomesHelp() string {
	var lines []string
	for _, v := range benchresult.Values() {
		lines = append(lines, fmt.Sprintf("  %-17s  %s", v, v.Meaning()))
	}
	return strings.Join(lines, "\n")
}

func (f *benchFlags) register(c *cobra.Command) {
	help.AddFlags(c, "Load", func(flags *pflag.FlagSet) {
		flags.IntVar(&f.Rate, "rate", 0, "`requests` per second; default: that of the scenario")
		flags.IntVar(&f.RampTo, "ramp", 0, "`requests` per second at the end; the rate changes evenly from --rate, by default from a tenth")
		flags.IntVar(&f.Workers, "workers", 0,
			"`number` of workers that each send one request after the other, instead of a rate; "+
				"this finds the highest rate, but hides how long requests wait")
		flags.BoolVar(&f.FindLimit, "find-limit", false,
			"first find the highest rate that the server keeps up with, beginning with --rate, and test with that")
		flags.DurationVar(&f.Duration, "duration", 0, "`length` of the test; default: that of the scenario")
		flags.IntVar(&f.InFlight, "in-flight", 0,
			"largest `number` of requests that wait for an answer at a rate; default: that of the scenario, or 64")
		flags.BoolVar(&f.OneNode, "one-node", false, "connect all clients to the first node of a cluster")
		f.registerCommon(flags)
		f.registerDisposable(flags)
		flags.StringVar(&f.API, "api", "", "`version` of the HTTP API (v1, v2, v3); default: v3 if the server has it, otherwise v1")
		flags.Uint64Var(&f.Seed, "seed", 0, "`number` that gives the same requests in the same order again; default: random, and 1 with --part")
	})
	help.AddFlags(c, "Several machines", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.Part, "part", "",
			"send one `part` of the requests: 0/4, 1/4, 2/4 and 3/4 for four load generators; then join their results with bench merge")
		flags.TimeVar(&f.Start, "start", time.Time{}, []string{time.RFC3339},
			"`time` of the first request, such as 2030-01-02T15:04:05Z, so that all parts begin together")
	})
	help.AddFlags(c, "Results", func(flags *pflag.FlagSet) {
		f.registerThresholds(flags)
		flags.StringVar(&f.out, "out", "", "write a page, the result, files for CI, histograms and all requests to a `directory`")
	})
	help.AddFlags(c, "Cost of the server", f.registerCost)
}

func (f *benchFlags) registerCost(flags *pflag.FlagSet) {
	flags.IntVar(&f.cost.PID, "server-pid", 0, "`id` of its process on this machine (Linux); default: that of a server that nacos-tck starts")
	flags.StringVar(&f.cost.Container, "server-container", "", "`name` or id of its Docker container")
	flags.StringVar(&f.cost.Metrics, "server-metrics", "", "`URL` of its Prometheus metrics: http://127.0.0.1:8848/nacos/actuator/prometheus")
}

func (f *benchFlags) registerThresholds(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.Thresholds, "threshold", nil,
		"fail unless a `limit` is met, such as 'query:p99<20ms', 'failed<0.1%' or 'rate>500'; can be repeated")
}

// registerCommon adds the flags of all commands that send a load.
func (f *benchFlags) registerCommon(flags *pflag.FlagSet) {
	flags.BoolVar(&f.yes, "yes", false, "do not ask before more than 10,000 items are created on a running server")
	flags.DurationVar(&f.Timeout, "timeout", 0, "longest `time` for a request; default: that of the scenario, or 10s")
}

// registerDisposable is for the commands that lack the flags of registerOverload.
func (f *benchFlags) registerDisposable(flags *pflag.FlagSet) {
	flags.BoolVar(&f.target.Disposable, "disposable", false, "publish even where a restart of a cluster with embedded storage could then hide its configurations")
}

// allowHarm gives the command a context with what --disposable allows.
func (f *benchFlags) allowHarm(c *cobra.Command) {
	if f.target.Disposable {
		c.SetContext(harm.AllowManyConfigs(c.Context()))
	}
}

func (f *benchFlags) run(c *cobra.Command, name string) error {
	if err := cmp.Or(f.target.Complete(), f.checkPods(c)); err != nil {
		return err
	}
	if c.Flags().Changed("in-flight") && f.InFlight < 1 {
		return exit.Usage("--in-flight: expected at least one request, found %d", f.InFlight)
	}
	s, err := f.Scenario(name, f.target.Spec)
	if err != nil {
		return err
	}
	if f.target.Kube != "" && f.pods.count > 0 {
		return f.runInPods(c, name, s)
	}
	return f.runScenario(c, s)
}

func (f *benchFlags) runScenario(c *cobra.Command, s *scenario.Scenario) error {
	f.allowHarm(c)

	part, err := f.PlanPart()
	if err != nil {
		return err
	}
	if f.meters[0], err = f.cost.Meter(c.Context(), f.target.Spec); err != nil {
		return err
	}
	if err := PrepareOut(f.out); err != nil {
		return err
	}
	return f.use(c, f.target, s, func(source fixtures.Source) error {
		warnOfOptionalLogin(c, s, source.Target())

		run, err := f.test(c, source, s, part)
		if err == nil && ExitCode(run) != reports.ExitExpected {
			return exit.With(ExitCode(run), nil)
		}
		return err
	})
}

// runAndRead runs a test, and calls read with the directory of its result, if there is one. Without --out, that is a temporary one.
func (f *benchFlags) runAndRead(test func() error, read func(directory string) error) (err error) {
	if f.temporary = f.out == ""; f.temporary {
		if f.out, err = os.MkdirTemp("", "nacos-tck-bench-"); err != nil {
			return exit.Defect(err)
		}
		defer os.RemoveAll(f.out)
	}
	if err := PrepareOut(f.out); err != nil {
		return err
	}
	err = test()
	if _, statErr := os.Stat(filepath.Join(f.out, bench.ResultFile)); statErr != nil {
		return err
	}
	if exit.Code(err) == reports.ExitInconclusive { // a doubtful result can still be clearly worse
		return cmp.Or(read(f.out), err)
	}
	return cmp.Or(err, read(f.out))
}

// use opens a target for a scenario.
func (f *benchFlags) use(c *cobra.Command, t cli.TargetFlags, s *scenario.Scenario, run func(fixtures.Source) error) error {
	return f.useServers(c, t, s, func(servers *target.Servers, _ time.Duration) error { return run(servers.Source) })
}

// useServers is use, and also tells how long it took until the servers were ready.
func (f *benchFlags) useServers(c *cobra.Command, t cli.TargetFlags, s *scenario.Scenario, run func(*target.Servers, time.Duration) error) (err error) {
	if f.Timeout < 0 || f.Timeout > time.Hour {
		return exit.Usage("--timeout: expected a time such as 30s, at most 1h, found %s", f.Timeout)
	}
	if t.Spec, err = Fit(t.Spec, s); err != nil {
		return err
	}
	if err := f.confirm(c, t, s); err != nil {
		return err
	}
	o := target.Options{Use: target.Load, LogDir: f.out, Authentication: s.Authentication}
	began := time.Now()
	return t.Use(c, o, func(servers *target.Servers) error { return run(servers, time.Since(began)) })
}

// confirm says if a scenario creates much on a server that stays, and asks on a terminal.
func (f *benchFlags) confirm(c *cobra.Command, t cli.TargetFlags, s *scenario.Scenario) error {
	return f.confirmFootprint(c, t, s.Name, FootprintOf(s, f.FindLimit))
}

func (f *benchFlags) confirmFootprint(c *cobra.Command, t cli.TargetFlags, name string, items Footprint) error {
	if !t.IsOwned() && items.IsLarge() {
		cli.Notifier(c)(fmt.Sprintf("On %s, %s creates up to %s.", t.Hide(t.Server()), name, items))
		if !f.yes && cli.IsTerminal(c.InOrStdin()) && cli.IsTerminal(c.ErrOrStderr()) {
			return cli.Confirm(c.Context(), c.InOrStdin(), c.ErrOrStderr())
		}
	}
	return nil
}

func (f *benchFlags) test(c *cobra.Command, source fixtures.Source, s *scenario.Scenario, part plan.Part) (run *benchresult.Run, err error) {
	fmt.Fprintf(c.ErrOrStderr(), "%s: preparing the server, then sending requests for %s\n", s.Name, reports.Duration(s.Length))
	seed := cmp.Or(f.Seed, uint64(rand.Uint32()))
	if part.Of > 0 {
		seed = cmp.Or(f.Seed, 1) // all parts need the same one
	}
	if time.Now().Before(f.Start) {
		fmt.Fprintf(c.ErrOrStderr(), "the first request is due in %s\n", reports.Duration(time.Until(f.Start)))
	}
	run, err = bench.Run(c.Context(), bench.Options{
		Scenario: s, Source: source, Tool: cli.ThisTool(), Command: cmp.Or(f.again, f.target.Command(f.Command(s, seed)...)),
		Seed: seed, Out: f.out, FindLimit: f.FindLimit, Part: part,
		Start: f.Start, AwaitStart: f.awaitStart(c), Timeout: f.Timeout, Meter: f.meters[0], Progress: Progress(c.ErrOrStderr()),
	})
	if _, unprepared := errors.AsType[*bench.PreparationError](err); unprepared {
		return nil, cli.Explain(c.Context(), err)
	}
	if run != nil {
		err = errors.Join(err, run.WriteText(c.OutOrStdout()))
	}
	if err == nil && f.out != "" && !f.temporary {
		err = f.report(c.ErrOrStderr())
	}
	return run, err
}

// report writes the reports, and names all files.
func (f *benchFlags) report(diagnostics io.Writer) error {
	if err := SaveReports(f.out); err != nil {
		return err
	}
	_, err := fmt.Fprintf(diagnostics, "Written to %s: %s (for your browser), %s, %s, %s, %s and %s.\n",
		f.out, report.PageFile, report.SummaryFile, report.JUnitFile, bench.ResultFile, bench.HistogramsFile, bench.RequestsFile)
	return err
}
