package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/inprocess"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chaosFlags are the flags that chaos and upgrade have in common.
type chaosFlags struct {
	resultFlags
	target    targetFlags
	selection selectionFlags
	seed      uint32

	known *fixtures.Expectations
}

// defaultNodes is the smallest cluster that survives the loss of a node.
const defaultNodes = 3

func (f *chaosFlags) registerCluster(c *cobra.Command) {
	f.target.Nodes = defaultNodes
	f.target.register(c)
	f.target.registerFaults(c)
}

func (f *chaosFlags) register(c *cobra.Command) {
	help.AddFlags(c, "Checks", func(flags *pflag.FlagSet) {
		s := &f.selection
		flags.StringSliceVar(&s.ids, "select", nil, "run only these scenarios, invariants or checks: `ids` or prefixes of them, separated by commas")
		flags.StringSliceVar(&s.levels, "level", nil, "check only invariants of these `levels`: must, should")
		flags.StringSliceVar(&s.tiers, "tier", nil,
			"check only invariants of these `tiers`: core, complete, strict (what released versions of Nacos do not keep); "+
				"default: core,complete, and all of what --select or --label chooses")
		flags.StringVar(&s.labels, "label", "", "run only checks whose labels match an `expression` of Ginkgo, such as '!area:pause'")
		flags.Uint32Var(&f.seed, "seed", 0, "`number` that chooses lost packets and random faults; default: a random one")
		if c.Name() == "run" {
			flags.BoolVar(&s.all, "all", false, "also run the optional scenarios")
			flags.DurationVar(&s.budget, "budget", 0, "skip scenarios that do not fit into a `time` such as 10m")
		}
	})
	help.AddFlags(c, "Results", f.resultFlags.register)
}

// options checks the flags and returns the options of a run without its cluster.
func (f *chaosFlags) options(kind reports.RunKind, command string, scenarios []scenario.Scenario) (chaos.Options, error) {
	if f.target.URL != "" {
		f.target.Nodes = 0
	} else if f.target.Nodes == 0 {
		return chaos.Options{}, exit.Usage("--nodes: expected at least 1, found 0")
	}
	wait := f.target.Wait
	if f.target.URL == "" { // a node may take as long to restart as it did to start
		wait = cmp.Or(wait, target.DefaultWait)
	}
	selection, err := f.selection.options()
	selection.Seed = cmp.Or(uint64(f.seed), selection.Seed)
	return chaos.Options{
		Options: selection, Scenarios: scenarios, Wait: wait, SDK: nacossdk.SDK{},
		Header: reports.Header{Kind: kind, Tool: thisTool(), Mode: "real-time", Command: command, Environment: reports.ThisEnvironment()},
	}, cmp.Or(err, f.target.check())
}

// withCluster checks the selection and the files, and then calls use with a running cluster.
func (f *chaosFlags) withCluster(c *cobra.Command, o chaos.Options, use func(chaos.Options) error) error {
	return f.withServers(c, o, target.Faults, func(o chaos.Options, _ *target.Servers) error { return use(o) })
}

func (f *chaosFlags) withServers(c *cobra.Command, o chaos.Options, purpose target.Use, use func(chaos.Options, *target.Servers) error) error {
	if f.target.IsReference() && f.target.Upgrade == "" {
		o.StartNew = func(ctx context.Context) (cluster.Cluster, error) {
			return inprocess.Start(ctx, inprocess.Options{Nodes: f.target.Nodes, Line: cmp.Or(fixtures.LineOf(f.target.Line), fixtures.DefaultLine)})
		}
	}
	plan, err := chaos.Plan(o)
	if err != nil {
		return exit.Usage("%w", err)
	}
	if f.known, err = f.readExpectations(plan.Checks()); err != nil {
		return err
	}
	if err := f.checkFiles(); err != nil {
		return err
	}
	o.Expectations, o.Unsupported = f.known.Reports(), f.known.DeclaresUnsupported()
	needs := target.Options{
		Use: purpose, Unsupported: o.Unsupported, LogDir: f.out, Seed: o.Seed, ClockJumps: hasClockJump(o.Scenarios, plan.Record()),
	}
	return f.target.use(c, needs, func(servers *target.Servers) error {
		o.Cluster, o.Header.Target = servers.Cluster, describeCluster(servers.Source.Target())
		o.Header.Command = fmt.Sprintf("%s --seed=%d", f.target.command(o.Header.Command), o.Seed)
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

// run runs the scenarios, then prints and saves the results. Its error has the exit code of the run.
func (f *chaosFlags) run(c *cobra.Command, o chaos.Options) (err error) {
	if o.StartNew != nil {
		defer debug.SetGCPercent(debug.SetGCPercent(50)) // many clusters at once need memory, and little CPU time
		o.Observer = reports.NewProgress(c.ErrOrStderr(), isTerminal(c.ErrOrStderr()))
	} else {
		o.Notify = notifier(c)
	}
	closeLog := func() error { return nil }
	if f.out != "" {
		sink, err := reports.CreateLog(f.out)
		if err != nil {
			return exit.Usage("%w", err)
		}
		o.Sink, closeLog = sink, sink.Close
	}
	run, err := chaos.Run(c.Context(), o)
	if err := errors.Join(err, closeLog()); err != nil {
		return err
	}
	if err := errors.Join(f.saveCaptures(run, o.Cluster), f.save(run, f.known), printRun(c, run, f.print)); err != nil {
		return err
	}
	for _, step := range f.nextSteps(run) {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return exit.With(run.Exit, nil)
}

// saveCaptures writes the packets around the first violation of each scenario, if the cluster has kept them.
func (f *chaosFlags) saveCaptures(run *reports.Run, servers cluster.Cluster) error {
	const before, after = time.Minute, 10 * time.Second
	packets, kept := servers.(cluster.Capturer)
	for _, t := range run.Timelines {
		if !kept || f.out == "" || t.Overview == nil || t.Overview.Violation == 0 {
			continue
		}
		name, at := t.Area+".pcap", run.Start.Add(time.Duration((t.Started+t.Overview.Violation)*float64(time.Second)))
		write := func(w io.Writer) error { return packets.WriteCapture(w, at.Add(-before), at.Add(after)) }
		if err := atomicfile.Write(filepath.Join(f.out, name), 0o600, write); err != nil {
			return fmt.Errorf("write the packet capture: %w", err)
		}
		t.Overview.Notes = append(t.Overview.Notes, "The packets between the nodes around the first violation are in "+name+".")
	}
	return nil
}
