package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// capacityFlags are the flags of "bench capacity" as given.
type capacityFlags struct {
	benchFlags
	options bench.CapacityOptions

	like, share1x, against   string
	subscriptions, listeners int
	workers                  []string
	isWorker                 bool
}

func newCapacity() *cobra.Command {
	var f capacityFlags
	c := &cobra.Command{
		Use:   "capacity",
		Short: "Find how many applications a server holds",
		Long: `Simulate more and more applications (the "fleet") until one of these "promises" breaks: live instances stay healthy, dead
instances go, changes arrive, calls succeed, and a cluster survives the loss of a node. The result is the range from the largest
number that always worked to the smallest that always failed. This overloads the server, so a running one needs --disposable.

Exit codes: 0 for a confirmed capacity, 1 if no fleet held or a threshold failed, 2 if the load generator or the machine
was the limit, or the limit was not confirmed. With --against, they are as in "nacos-tck bench gate".`,
		Example: `  nacos-tck bench capacity --target a:8848,b:8848,c:8848 --disposable --like before.yaml
  nacos-tck bench capacity --dist nacos-server-2.5.1.zip --against nacos-server-1.4.8.zip`,
		Args: help.NoArguments("name the server with --target"),
		RunE: func(c *cobra.Command, _ []string) error {
			defer debug.SetGCPercent(debug.SetGCPercent(50)) // a fleet holds much memory, and makes little garbage

			if f.isWorker {
				return f.serve(c)
			}
			if err := f.readShape(c); err != nil {
				return err
			}
			return f.findCapacity(c)
		},
	}

	f.target.Register(c)
	help.AddFlags(c, "Fleet", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.like, "like", "", "snapshot `file` whose applications to imitate; default: typical applications")
		flags.StringVar(&f.share1x, "old-clients", "", "`percentage` of clients of 1.x; default: as in --like, or 0%, and 100% without gRPC")
		flags.IntVar(&f.subscriptions, "subscriptions", 0, "`services` that an application subscribes to; default: as in --like, or 3")
		flags.IntVar(&f.listeners, "listeners", 0, "`configurations` that an application listens to; default: as in --like, or 3")
		flags.IntVar(&f.options.From, "from", 0, "`applications` of the first step; default: as in --like, or 500")
		flags.IntVar(&f.options.UpTo, "up-to", 0, "most `applications` to try")
	})
	f.registerOverload(c)
	f.registerPods(c)
	help.AddFlags(c, "Several machines", func(flags *pflag.FlagSet) {
		flags.StringArrayVar(&f.workers, "worker", nil, "`command` that runs nacos-tck on another machine: 'ssh a nacos-tck'; can be repeated")
		flags.BoolVar(&f.isWorker, "as-worker", false, "carry a part of the fleet, with orders from the input")
	})
	help.Hide(c, "as-worker") // only --worker and --pods use this flag
	help.AddFlags(c, "Results", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.against, "against", "", "compare with an old `server`, named as in bench pair")
		flags.StringArrayVar(&f.Thresholds, "threshold", nil, "fail unless a `limit` is met: 'capacity>=5000', or with --like 'capacity>=2x'")
		flags.StringVar(&f.out, "out", "", "write a page, the result and files for CI to a `directory`")
	})
	help.AddFlags(c, "Cost of the server", f.registerCost)
	return c
}

// registerOverload adds the flags that allow a search for the capacity on a running server.
func (f *benchFlags) registerOverload(c *cobra.Command) {
	f.target.AddGroup(c, "Capacity of a running server", func(flags *pflag.FlagSet) {
		flags.BoolVar(&f.target.Disposable, "disposable", false, "allow the overload: the servers and their data may be lost")
		flags.StringArrayVar(&f.target.Faults, "fault", nil, "how to kill and start a node of --target: `kind=command`, as in chaos")
	})
}

func (f *capacityFlags) readShape(c *cobra.Command) error {
	o := &f.options
	o.Shape = result.TypicalShape()
	o.Notes = []string{"assumed: a typical fleet (the simulated applications); --like takes the shape from a snapshot of your deployment"}
	if f.like != "" {
		s, err := snapshot.Read(f.like)
		if err == nil {
			o.Shape, o.Notes, err = ShapeOf(s)
		}
		if err != nil {
			return exit.Usage("--like: %w", err)
		}
	}

	var given []string
	for _, flag := range []struct {
		name  string
		value int
		field *int
	}{{"subscriptions", f.subscriptions, &o.Shape.Subscriptions}, {"listeners", f.listeners, &o.Shape.Listeners}} {
		if !c.Flags().Changed(flag.name) {
			continue
		}
		if flag.value < 1 {
			return exit.Usage("--%s: expected at least 1 for each application, found %d", flag.name, flag.value)
		}
		*flag.field = flag.value
		given = append(given, "--"+flag.name)
	}

	if f.share1x != "" {
		given = append(given, "--old-clients")
	}
	if len(given) > 0 {
		o.Notes = append(o.Notes, "given in place of what was seen or assumed: "+strings.Join(given, ", "))
	}

	o.FitClients = f.share1x == ""
	if o.FitClients {
		return nil
	}

	number, isPercentage := strings.CutSuffix(f.share1x, "%")
	percent, err := strconv.ParseFloat(number, 64)
	if !isPercentage || err != nil || !(percent >= 0 && percent <= 100) {
		return exit.Usage("--old-clients: expected a percentage from 0%% to 100%%, found %q", f.share1x)
	}
	o.Shape.Share1x = percent / 100
	return nil
}

func (f *capacityFlags) check() error {
	o := f.options
	smallest := bench.SmallestFleet * max(1, len(f.workers), f.pods.count)
	isSpread := len(f.workers) > 0 || f.target.Kube != ""

	switch {
	case o.From != 0 && o.From < smallest:
		return exit.Usage("--from: expected at least %d applications, found %d", smallest, o.From)
	case o.UpTo != 0 && o.UpTo < max(smallest, o.From):
		return exit.Usage("--up-to: expected at least %d applications, found %d", max(smallest, o.From), o.UpTo)
	case len(f.workers) > 0 && f.target.URL == "":
		return exit.Usage("--worker: expected a server that other machines can reach: name it with --target")
	case isSpread && len(f.target.Faults) > 0:
		return exit.Usage("--fault: expected a fleet on this machine: leave out --worker and --kube")
	case f.against != "" && (isSpread || len(f.target.Faults) > 0 || f.cost != Cost{}):
		return exit.Usage("--against: --worker, --kube, --fault and the cost flags are for one server: test each, then use bench compare")
	}
	return exit.Default(reports.ExitUsage, o.Check())
}

// checkOverload completes a target, and returns an error unless it may be overloaded.
func checkOverload(t *cli.TargetFlags) error {
	if err := t.Complete(); err != nil {
		return err
	}
	if !t.IsOwned() && !t.Disposable {
		return exit.Usage("expected a server that nacos-tck starts, or --disposable: this test overloads %s on purpose, "+
			"until it drops healthy instances, also of other users", t.Hide(t.Server()))
	}
	return nil
}

func (f *capacityFlags) findCapacity(c *cobra.Command) (err error) {
	o := &f.options
	o.Thresholds = f.Thresholds
	o.Tool = cli.ThisTool()
	o.Notify = cli.Notifier(c)
	o.Command = f.command(c)
	o.Out = f.out
	if err := cmp.Or(f.checkPods(c), f.check()); err != nil {
		return err
	}
	if f.against != "" {
		return f.compareCapacities(c)
	}

	if err := checkOverload(&f.target); err != nil {
		return err
	}
	if o.Meter, err = f.cost.Meter(c.Context(), f.target.Spec); err != nil {
		return err
	}
	if err := PrepareOut(f.out); err != nil {
		return err
	}

	switch {
	case f.target.Kube != "":
		return f.target.InPods(c, max(1, f.pods.count), func(r *cli.Runners) error { return f.searchFromPods(c, r) })
	case len(f.workers) > 0:
		return f.searchFromWorkers(c)
	}
	return f.searchFromHere(c)
}

func (f *capacityFlags) searchFromHere(c *cobra.Command) error {
	use := target.Load
	if len(f.target.Faults) > 0 {
		use = target.Faults
	}

	return f.target.Use(c, target.Options{Use: use, LogDir: f.out}, func(servers *target.Servers) error {
		f.options.Source = servers.Source
		if servers.Cluster == nil {
			return f.searchAndJudge(c)
		}

		kill := func(node int) cluster.Fault { return cluster.Fault{Kind: cluster.Kill, Nodes: []int{node}} }
		if err := servers.Cluster.CanInject(kill(0)); err != nil {
			return exit.Usage("--fault: %w", err)
		}
		f.options.Kill = func(ctx context.Context, node int) (cluster.Undo, error) {
			return servers.Cluster.Inject(ctx, kill(node))
		}
		return f.searchAndJudge(c)
	})
}

// command returns the command that repeats the test. It lacks the commands of workers, which may have secrets.
func (f *capacityFlags) command(c *cobra.Command) string {
	words := []string{c.CommandPath()}
	for _, name := range []string{"baseline", "like", "old-clients", "subscriptions", "listeners", "from", "up-to", "against"} {
		if c.Flags().Changed(name) {
			words = append(words, "--"+name, plaintext.ShellWord(f.target.With(f.against).Hide(c.Flag(name).Value.String())))
		}
	}
	for _, t := range f.Thresholds {
		words = append(words, "--threshold", plaintext.ShellWord(t))
	}
	return f.target.Command(words...)
}

func (f *capacityFlags) searchAndJudge(c *cobra.Command) error {
	run, err := f.search(c, f.options)
	if err == nil && ExitCode(run) != reports.ExitExpected {
		return exit.With(ExitCode(run), nil)
	}
	return err
}

// search finds one capacity, prints it, and writes its files.
func (f *capacityFlags) search(c *cobra.Command, o bench.CapacityOptions) (*result.Run, error) {
	run, err := bench.Capacity(c.Context(), o)
	if run == nil {
		return nil, cli.Explain(c.Context(), err)
	}

	write := run.WriteText
	isSummary := ExitCode(run) == reports.ExitExpected && !printer(c).Verbose
	if isSummary {
		write = run.WriteCapacitySummary
	}

	err = errors.Join(err, write(c.OutOrStdout()))
	if isSummary {
		fmt.Fprintln(c.OutOrStdout(), "The figures of each step are shown with --verbose, and in the page of --out.")
	}
	if err != nil || o.Out == "" || f.temporary {
		return run, exit.Defect(err)
	}

	if err := SaveReports(o.Out); err != nil {
		return run, exit.Defect(err)
	}
	o.Notify(fmt.Sprintf("Written to %s: open %s in a browser.", o.Out, report.PageFile))
	return run, nil
}

// repeatCapacity searches with the fleet of a baseline.
func (f *benchFlags) repeatCapacity(c *cobra.Command, old *result.Capacity) error {
	again := capacityFlags{benchFlags: *f, options: bench.CapacityOptions{Shape: old.Shape, From: old.From, UpTo: old.UpTo}}
	return again.findCapacity(c)
}
