package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// Flags are the flags that chaos and upgrade have in common.
type Flags struct {
	cli.ResultFlags
	Target    cli.TargetFlags
	selection cli.SelectionFlags
	seed      uint32
	base      string
	baseline  string
	parallel  int

	// Authentication is target.Options.Authentication.
	Authentication bool
	// BeforeWrites is target.Options.BeforeWrites.
	BeforeWrites func(nodes []*fixtures.Target) error
	// IsUnrepeatable is true for a run that watches a real upgrade. Files that cannot be written then neither end the run, nor
	// replace the exit code of its verdict.
	IsUnrepeatable bool
	// SaveMore, if not nil, writes further files to the directory of --out.
	SaveMore func(dir string, run *reports.Run) error

	known *fixtures.Expectations
	// builds is nil without --base.
	builds *builds
}

// DefaultNodes is the smallest cluster that survives the loss of a node.
const DefaultNodes = 3

func (f *Flags) registerCluster(c *cobra.Command) {
	f.Target.Nodes = DefaultNodes
	f.Target.Register(c)
	f.Target.RegisterFaults(c)
}

// Register adds the flags that select checks, and those for the results.
func (f *Flags) Register(c *cobra.Command) {
	help.AddFlags(c, "Checks", func(flags *pflag.FlagSet) {
		s := &f.selection
		flags.StringSliceVar(&s.IDs, "select", nil, "run only these scenarios, invariants (rules for the cluster) or checks: `ids` or prefixes of them, separated by commas")
		flags.StringSliceVar(&s.Levels, "level", nil, "check only invariants of these `levels`: must, should")
		flags.StringSliceVar(&s.Tiers, "tier", nil,
			"check only invariants of these `tiers`: core, complete, strict (what released versions of Nacos do not keep); "+
				"default: core,complete; with --select or --label, every tier")
		flags.StringVar(&s.Labels, "label", "", "run only checks whose labels match an `expression` of Ginkgo, such as '!area:pause'")
		flags.BoolVar(&s.Defects, "defects", false, "also fail for the known defects of an official release; see: nacos-tck list defects")
		flags.Uint32Var(&f.seed, "seed", 0, "`number` that chooses lost packets and random faults; default: a random one")
		if c.Name() == "run" {
			flags.BoolVar(&s.All, "all", false, "also run the optional scenarios")
			flags.IntVar(&f.parallel, "parallel", 0, "`number` of clusters that nacos-tck runs at a time; default: as many as CPU and memory allow")
			flags.DurationVar(&s.Budget, "budget", 0, "skip scenarios that do not fit into a `time` such as 10m")
		}
	})
	help.AddFlags(c, "Results", func(flags *pflag.FlagSet) {
		f.ResultFlags.Register(flags)
		if c.Name() == "run" {
			flags.StringVar(&f.base, "base", "", "clear the failures that this old `build` shows too: a distribution, an image, or a command with {port}")
			flags.StringVar(&f.baseline, "baseline", "", "`directory` of an earlier chaos run, whose failures count as known failures")
		}
	})
}

// Options checks the flags and returns the options of a run without its cluster.
func (f *Flags) Options(kind reports.RunKind, command string, scenarios []scenario.Scenario) (chaos.Options, error) {
	wait := f.Target.Wait
	if f.Target.IsOwned() {
		if f.Target.Nodes == 0 {
			return chaos.Options{}, exit.Usage("--nodes: expected at least 1, found 0")
		}
		wait = cmp.Or(wait, target.DefaultWait) // a node may take as long to restart as it did to start
	} else {
		f.Target.Nodes = 0 // the default is for nodes to start
	}
	selection, err := f.selection.Options()
	selection.Seed = cmp.Or(uint64(f.seed), selection.Seed)
	return chaos.Options{
		Options: selection, Scenarios: scenarios, Wait: wait, SDK: nacossdk.SDK{}, Disposable: f.Target.Disposable,
		Watcher: watch.Watcher{},
		Header:  reports.Header{Kind: kind, Tool: cli.ThisTool(), Mode: "real-time", Command: command, Environment: reports.ThisEnvironment()},
	}, cmp.Or(err, f.Target.Complete())
}

// WithServers checks the selection and the files, and then calls use with running servers.
func (f *Flags) WithServers(c *cobra.Command, o chaos.Options, purpose target.Use, use func(chaos.Options, *target.Servers) error) error {
	if f.Target.IsReference() && f.Target.Upgrade == "" {
		o.StartNew = func(ctx context.Context) (cluster.Cluster, error) {
			return inprocess.Start(ctx, inprocess.Options{Nodes: f.Target.Nodes, Line: cmp.Or(fixtures.LineOf(f.Target.Line), fixtures.DefaultLine)})
		}
	}
	plan, err := chaos.Plan(o)
	if err != nil {
		return exit.Usage("%w", err)
	}
	if f.known, err = f.ReadExpectations(plan.Checks()); err != nil {
		return err
	}
	cli.WarnAbout(c, f.known)

	if err := f.CheckFiles(); err != nil {
		return err
	}
	o.Expectations = slices.Concat(f.known.Reports(), o.Expectations)
	o.Unsupported = f.known.DeclaresUnsupported()
	o.HasEarlierExpectations = f.known.PrecedesParts()
	needs := target.Options{
		Use: purpose, Unsupported: o.Unsupported, LogDir: f.Out, Seed: o.Seed, ClockJumps: hasClockJump(o.Scenarios, plan.Record()),
		Authentication: f.Authentication, BeforeWrites: f.BeforeWrites,
	}
	return f.Target.Use(c, needs, func(servers *target.Servers) error {
		o.Cluster = servers.Cluster
		o.Header.Target = describeCluster(servers.Source.Target())
		o.Header.Target.IsReference = f.Target.Kind() == target.Reference
		o.Header.Command = fmt.Sprintf("%s --seed=%d", f.commandWithTarget(o.Header.Command), o.Seed)
		return use(o, servers)
	})
}

// describeCluster returns the servers as reports name them.
func describeCluster(t *fixtures.Target) reports.Target {
	notes := slices.Clone(t.Assumptions)
	if t.LineReason != "" && fixtures.LineOf(t.Version) != t.Line {
		notes = append(notes, fmt.Sprintf("Tested against line %s: %s.", t.Line, t.LineReason))
	}
	if c := t.Cluster; c != nil && len(c.Members) > len(t.All()) {
		notes = append(notes, fmt.Sprintf("The cluster has %d nodes. To watch each of them, name all with --target: %s.",
			len(c.Members), strings.Join(c.Members, ",")))
	}
	return reports.Target{Name: t.Name, Version: t.Version, Notes: notes}
}

func hasClockJump(scenarios []scenario.Scenario, plan reports.Plan) bool {
	return slices.ContainsFunc(scenarios, func(s scenario.Scenario) bool {
		isPlanned := slices.ContainsFunc(plan.Timelines, func(t reports.PlannedTimeline) bool { return t.Area == s.Name })
		return isPlanned && scenario.Has(s.Steps, cluster.ClockJump)
	})
}

// Run runs the scenarios, then prints and saves the results. Its error has the exit code of the run.
func (f *Flags) Run(c *cobra.Command, o chaos.Options) (err error) {
	if o.StartNew != nil {
		defer debug.SetGCPercent(debug.SetGCPercent(50)) // many clusters at once need memory, and little CPU time
		o.Observer = reports.NewProgress(c.ErrOrStderr(), cli.IsTerminal(c.ErrOrStderr()))
	} else {
		o.Notify = cli.Notifier(c)
	}
	if f.IsUnrepeatable {
		return f.runUnrepeatable(c, o)
	}
	captures := &captures{dir: f.Out}
	o.Finished = func(v chaos.Verdict) {
		printVerdict(c, v, o.Observer != nil)
		captures.save(v.Scenario, v.Cluster, v.Violation)
	}
	run, err := f.record(c.Context(), o)
	if err != nil {
		return err
	}

	// These files come first, because the reports name them.
	filesErr := errors.Join(captures.finish(run, o.Cluster), f.saveReproductions(run, o.Scenarios))
	if err := errors.Join(filesErr, f.Save(run, f.renewed(run, o)), f.saveMore(run), cli.PrintRun(c, run)); err != nil {
		return err
	}
	for _, step := range f.NextSteps(run) {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return exit.With(run.Exit, nil)
}

// record runs the scenarios, and keeps their event log in the directory of --out.
func (f *Flags) record(ctx context.Context, o chaos.Options) (*reports.Run, error) {
	if f.Out == "" {
		return chaos.Run(ctx, o)
	}

	sink, err := reports.CreateLog(f.Out)
	if err != nil {
		return nil, exit.Usage("%w", err)
	}
	o.Sink = sink

	run, err := chaos.Run(ctx, o)
	return run, errors.Join(err, sink.Close())
}

func (f *Flags) saveMore(run *reports.Run) error {
	if f.SaveMore == nil || f.Out == "" {
		return nil
	}
	return f.SaveMore(f.Out, run)
}

// printVerdict first clears the line that shows the progress on a terminal.
func printVerdict(c *cobra.Command, v chaos.Verdict, showsProgress bool) {
	line := v.String()
	if showsProgress && cli.IsTerminal(c.ErrOrStderr()) {
		line = "\r\x1b[K" + line
	}
	fmt.Fprintln(c.ErrOrStderr(), line)
}

// renewed returns the expectations from which --write-expectations starts. They have the failures of the run, with room for chance.
func (f *Flags) renewed(run *reports.Run, o chaos.Options) *fixtures.Expectations {
	known := f.known.WithoutOutdated(run)
	known.Unsupported = slices.Concat(known.Unsupported, chaos.Unsupported(run))
	known.Known = slices.Concat(known.Known, chaos.KnownFailures(run, o.Scenarios, known.Known))
	return known
}
