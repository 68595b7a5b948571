package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chaosFlags are the flags that chaos and upgrade have in common.
type chaosFlags struct {
	resultFlags
	cluster   deploymentFlags
	selection selectionFlags
	seed      uint32

	known *fixtures.Expectations
}

func (f *chaosFlags) register(c *cobra.Command) {
	addFlags(c, "Checks", func(flags *pflag.FlagSet) {
		s := &f.selection
		flags.StringSliceVar(&s.ids, "select", nil, "run only these scenarios, invariants or checks: `ids` or prefixes of them, separated by commas")
		flags.StringSliceVar(&s.levels, "level", nil, "check only invariants of these `levels`: must, should")
		flags.StringSliceVar(&s.tiers, "tier", nil, "check only invariants of these `tiers`: core, complete, strict (what released versions of Nacos do not keep); default: core,complete, and all of what --select or --label chooses")
		flags.StringVar(&s.labels, "label", "", "run only checks whose labels match an `expression` of Ginkgo, such as '!area:pause'")
		flags.Uint32Var(&f.seed, "seed", 0, "`number` that chooses lost packets and random faults; default: a random one")
		if c.Name() == "run" {
			flags.BoolVar(&s.all, "all", false, "also run the optional scenarios")
			flags.DurationVar(&s.budget, "budget", 0, "skip scenarios that do not fit into a `time` such as 10m")
		}
	})
	addFlags(c, "Results", f.resultFlags.register)
}

// options checks the flags and returns the options of a run without its cluster.
func (f *chaosFlags) options(kind reports.RunKind, command string, scenarios []scenario.Scenario) (chaos.Options, error) {
	selection, err := f.selection.options()
	selection.Seed = cmp.Or(uint64(f.seed), selection.Seed)
	return chaos.Options{
		Options: selection, Scenarios: scenarios, Wait: f.cluster.wait, SDK: nacossdk.SDK{},
		Header: reports.Header{Kind: kind, Tool: thisTool(), Mode: "real-time", Command: command, Environment: reports.ThisEnvironment()},
	}, cmp.Or(err, f.cluster.check())
}

// clusterWords returns the flags that repeat a run on the same cluster, without those that may have secrets.
func clusterWords(c *cobra.Command) (words string) {
	for _, name := range []string{"target", "grpc", "context-path", "user", "access-key", "line", "process", "image", "from", "to", "nodes", "disposable", "fault"} {
		flag := c.Flags().Lookup(name)
		if flag == nil || !flag.Changed {
			continue
		}
		values := []string{flag.Value.String()}
		if list, isList := flag.Value.(pflag.SliceValue); isList {
			values = list.GetSlice()
		}
		for _, value := range values {
			words += " --" + name + "=" + plaintext.ShellWord(value)
		}
	}
	return words
}

// withCluster checks the selection and the files, and then calls use with a running cluster.
func (f *chaosFlags) withCluster(c *cobra.Command, o chaos.Options, use func(chaos.Options) error) (err error) {
	if f.cluster.isEmbedded() {
		o.StartNew = f.cluster.startEmbedded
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
	if o.Cluster, err = f.cluster.open(c, o, f.out, hasClockJump(o.Scenarios, plan.Record())); err != nil {
		return explain(c.Context(), err)
	}
	defer func() {
		if left := o.Cluster.Close(); left != nil { // the exit code stays that of the checks
			notifier(c)("nacos-tck: " + left.Error())
		}
	}()
	o.Header.Target = f.cluster.describe(o.Cluster.Nodes())
	o.Header.Command += fmt.Sprintf("%s --seed=%d", clusterWords(c), o.Seed)
	return exit.Defect(use(o))
}

func hasClockJump(scenarios []scenario.Scenario, plan reports.Plan) bool {
	return slices.ContainsFunc(scenarios, func(s scenario.Scenario) bool {
		return scenario.Has(s.Steps, cluster.ClockJump) && slices.ContainsFunc(plan.Timelines, func(t reports.PlannedTimeline) bool { return t.Area == s.Name })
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
		if err := atomicfile.Write(filepath.Join(f.out, name), 0o600, func(w io.Writer) error { return packets.WriteCapture(w, at.Add(-before), at.Add(after)) }); err != nil {
			return fmt.Errorf("write the packet capture: %w", err)
		}
		t.Overview.Notes = append(t.Overview.Notes, "The packets between the nodes around the first violation are in "+name+".")
	}
	return nil
}
