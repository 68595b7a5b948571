// Package chaos is the command "chaos": faults, and the invariants that must survive them.
package chaos

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/list"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/docker"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/teardown"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// New returns the command "chaos".
func New() *cobra.Command {
	c := newRun()
	c.Use = "chaos"
	c.Short = "Test whether a cluster stays correct when things break"
	c.Args = help.OnlyCommands
	c.AddCommand(newRun(), newList(), newExplore(), newUndo())
	return c
}

func newRun() *cobra.Command {
	var f Flags
	c := &cobra.Command{
		Use:   "run [SCENARIO|FILE]...",
		Short: "Run scenarios of faults",
		Long: `Inject faults into a cluster while HTTP and gRPC clients use it, and check what they have seen against invariants:
rules such as "no acknowledged write is lost".

Without a server of your own, each scenario gets a cluster of built-in reference servers, and the run takes about
five minutes. Other servers that nacos-tck starts run side by side as far as CPU and memory allow.

The nodes of --target get no faults but your own commands of --fault, and these only with --disposable. With --kube,
--disposable also allows the built-in faults of pods. A run uses unique names, and removes its data.

` + help.ExitCodes,
		Example: `  nacos-tck chaos
  nacos-tck chaos run partition --tier core,complete,strict --out results
  nacos-tck chaos run kill database-outage --dist nacos-server-2.5.1.zip --mysql start
  nacos-tck chaos --dist new.zip --base old.zip
  nacos-tck chaos run kill --nodes 3 --image nacos/nacos-server:v2.5.1
  nacos-tck chaos run kill --target nacos-0,nacos-1,nacos-2 --disposable --fault 'restart=ssh {host} systemctl restart nacos'
  nacos-tck chaos --kube nacos --disposable`,
		RunE: f.runScenarios,
	}
	f.Register(c)
	f.registerCluster(c)
	return c
}

// runScenarios runs the named scenarios, or else all that the cluster can have.
func (f *Flags) runScenarios(c *cobra.Command, names []string) error {
	f, err := f.withBase(c)
	if err != nil {
		return err
	}

	all := scenario.Shipped()
	command := "nacos-tck chaos run"
	var named []scenario.Scenario
	var labels []string
	for _, name := range names {
		found, err := scenario.Find(name)
		if err != nil {
			return exit.Usage("%w", err)
		}
		for _, s := range found {
			s.Optional = false
			all = append(slices.DeleteFunc(all, func(other scenario.Scenario) bool { return other.Name == s.Name }), s)
			named = append(named, s)
			labels = append(labels, "area:"+s.Name)
		}
		command += " " + plaintext.ShellWord(name)
	}
	o, err := f.Options(reports.ChaosRun, command, all)
	if err != nil {
		return err
	}
	if err := f.checkSteps(named); err != nil {
		return err
	}
	if o.Earlier, err = f.readBaseline(); err != nil {
		return exit.Usage("--baseline: %w", err)
	}
	if o.Earlier != nil {
		o.Expectations = chaos.Baseline(o.Earlier, all)
	}
	if len(named) > 0 { // the others stay in the plan, so that one file of expectations serves all
		o.Labels = "(" + strings.Join(labels, " || ") + ")"
		if f.selection.Labels != "" {
			o.Labels += " && (" + f.selection.Labels + ")"
		}
	}
	if err := f.checkBase(c.Context()); err != nil {
		return err
	}
	o = f.withWaysOfBase(c, o)
	o.Base = f.baseOf(c)
	o.Again = f.againOf(c, o)

	return f.withCluster(c, o, func(o chaos.Options) error {
		for _, s := range named {
			if err := o.CanRunScenario(s); err != nil {
				return exit.Usage("scenario %s: %w", s.Name, err)
			}
		}
		return f.Run(c, o)
	})
}

// readBaseline returns nil without --baseline.
func (f *Flags) readBaseline() (*reports.Run, error) {
	if f.baseline == "" {
		return nil, nil
	}

	earlier, err := reports.ReadRun(f.baseline, decision.Assemble)
	if err != nil {
		return nil, err
	}
	if earlier.Kind != reports.ChaosRun {
		return nil, fmt.Errorf("expected the results of a chaos run, found another kind of run in %s: name what chaos has written to --out", f.baseline)
	}
	return earlier, nil
}

// checkSteps refuses, before a server starts, the scenarios that no cluster of the chosen size can have.
func (f *Flags) checkSteps(scenarios []scenario.Scenario) error {
	if !f.Target.IsOwned() {
		return nil // the size is known only after the detection, which changes nothing
	}

	for _, s := range scenarios {
		if _, _, err := scenario.Plan(s.Steps, f.Target.Nodes); err != nil {
			return exit.Usage("scenario %s: %w", s.Name, err)
		}
	}
	return nil
}

func newList() *cobra.Command {
	var f list.Options
	c := &cobra.Command{
		Use:     "list",
		Short:   "List the scenarios",
		Example: "  nacos-tck chaos list\n  nacos-tck chaos list --json   # with the reports that each comes from",
		Args:    help.NoArguments("it lists all scenarios"),
		RunE: func(c *cobra.Command, _ []string) error {
			return list.Show(f, c.OutOrStdout(), scenario.Shipped(), func(s scenario.Scenario) []string {
				when, text := "default", s.Description
				if s.Optional {
					when = "--all"
				}
				if len(s.Issues) > 0 {
					text += fmt.Sprintf(" (nacos#%d)", s.Issues[0])
				}
				return []string{s.Name, when, reports.Duration(chaos.Options{}.Length(s)), text}
			})
		},
	}
	c.Flags().BoolVar(&f.JSON, "json", false, "print JSON")
	return c
}

func newUndo() *cobra.Command {
	var f cli.TargetFlags
	c := &cobra.Command{
		Use:   "undo",
		Short: "Undo the faults of runs that were killed",
		Long: `Undo the faults of runs that were killed, and remove their containers and files. Runs that are still going on are left alone.

With --target, also remove the data that such runs have left on these servers.

With --kube, do that too, and first end the pods and faults of all runs in the namespace: also those of other machines, and those
that are still going on.`,
		Example: "  nacos-tck chaos undo\n  nacos-tck chaos undo --target nacos-0,nacos-1,nacos-2\n  nacos-tck chaos undo --kube nacos",
		Args:    help.NoArguments("name servers with --target"),
		RunE: func(c *cobra.Command, _ []string) error {
			report, err := teardown.Recover(c.Context(), docker.Actions())
			if f.Kube != "" {
				if err := f.Complete(); err != nil {
					return err
				}
				done, left := kube.Undo(c.Context(), f.KubeOptions(cli.Notifier(c)))
				report.Done = append(report.Done, done...)
				if left != nil {
					report.Unfinished++
					err = errors.Join(err, left)
				}
			}
			if !f.IsOwned() {
				if len(report.Done) > 0 { // nodes may be starting
					f.Wait = cmp.Or(f.Wait, chaos.DefaultWait)
				}
				err = errors.Join(err, undoData(c, &f, &report))
			}
			fmt.Fprintln(c.OutOrStdout(), plaintext.Escape(strings.TrimSpace(report.String())))
			if err != nil {
				return exit.With(reports.ExitFailed, err)
			}
			return nil
		},
	}
	cli.AcceptURLArgument(c)
	f.RegisterURL(c)
	f.RegisterAccess(c)
	return c
}

// undoData removes the data that earlier runs have left on the target.
func undoData(c *cobra.Command, f *cli.TargetFlags, report *teardown.Report) error {
	if err := f.Complete(); err != nil {
		return err
	}
	options := target.Options{Use: target.Reading, UndoesLeftovers: true, Unsupported: []string{fixtures.GRPC}}
	return f.Use(c, options, func(servers *target.Servers) error {
		server := fixtures.NewRemote(servers.Source.Target())
		server.RecoveryTime = cmp.Or(f.Wait, fixtures.StartTime)
		changes, err := server.UndoLeftovers(c.Context())
		if err != nil {
			report.Unfinished++
		} else if len(changes) > 0 {
			report.Done = append(report.Done, undo.Summary(changes))
		}

		if count := server.Unconfirmed(); count > 0 {
			cli.Notifier(c)(fmt.Sprintf("Left on the server: up to %d %s.", count, undo.UnconfirmedItems))
		}

		if len(changes) > 0 { // the killed run has not come to its Raft snapshot
			compaction := harm.Compact(c.Context(), fixtures.HTTPOptionsOf(server.Target().All()))
			if compaction != harm.NotNeeded {
				cli.Notifier(c)(compaction.Sentence())
			}
		}
		return err
	})
}
