package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/reports"
)

const counterexampleFile = "scenario.yaml"

func newExplore() *cobra.Command {
	var f Flags
	var seeds int
	c := &cobra.Command{
		Use:   "explore [SCENARIO|FILE]",
		Short: "Search random sequences of faults for one that fails",
		Long: `Run random sequences of faults until one violates an invariant, and shorten it for as long as it still does. The result is a
scenario file for "chaos run". The seeds count up from --seed, or from 1. With a scenario, run that one up to
--seeds times until it fails, and shorten it. Servers that nacos-tck starts are new for each try.

The built-in cluster runs in virtual time, so a sequence takes about a second. On other clusters it takes minutes.`,
		Example: "  nacos-tck chaos explore --seeds 200\n  nacos-tck chaos explore --select chaos.no-gaps --out found\n" +
			"  nacos-tck chaos explore rolling-restart --select chaos.no-gaps --seeds 3",
		RunE: func(c *cobra.Command, names []string) error {
			if seeds < 1 {
				return exit.Usage("--seeds: expected at least 1, found %d", seeds)
			}
			given, err := givenScenario(names)
			if err != nil {
				return err
			}

			f.seed = cmp.Or(f.seed, 1)
			o, err := f.Options(reports.ChaosRun, "nacos-tck chaos run "+counterexampleFile, []scenario.Scenario{given})
			if err == nil {
				err = f.checkSteps(o.Scenarios)
			}
			if err != nil {
				return err
			}
			return f.withCluster(c, o, func(o chaos.Options) error { return f.explore(c, o, seeds, len(names) == 0) })
		},
	}
	c.Flags().IntVar(&seeds, "seeds", 20, "`number` of sequences to try")
	f.registerCluster(c)
	f.Register(c)
	return c
}

// givenScenario returns the scenario that the arguments name. Without arguments, it stands for the random scenarios.
func givenScenario(names []string) (scenario.Scenario, error) {
	if len(names) == 0 {
		return scenario.Scenario{Name: scenario.RandomName}, nil
	}

	found, err := scenario.Find(names[0])
	switch {
	case err != nil:
		return scenario.Scenario{}, exit.Usage("%w; give the number of sequences with --seeds", err)
	case len(names) > 1 || len(found) > 1:
		return scenario.Scenario{}, exit.Usage("expected one scenario to shorten, found several in %s", strings.Join(names, " "))
	}

	found[0].Optional = false
	return found[0], nil
}

func (f *Flags) explore(c *cobra.Command, o chaos.Options, seeds int, isRandom bool) error {
	given := o.Scenarios[0]
	if err := o.CanRunScenario(given); err != nil {
		return exit.Usage("scenario %s: %w", given.Name, err)
	}
	if o.Supply != nil {
		o.Supply.RemoveFirst = nil // each run asks the first cluster for its release and its faults
	}

	start := time.Now()
	exits := map[int]int{}
	var last *reports.Run
	e := chaos.Exploration{
		Seeds: seeds, FirstSeed: o.Seed, Parallel: 1,
		Generate: func(seed uint64) scenario.Scenario {
			if !isRandom {
				return given
			}
			return scenario.Random(seed, len(o.Cluster.Nodes()), func(s scenario.Step) bool { return o.CanRun(s) == nil })
		},
		Run: func(s scenario.Scenario) (*reports.Run, error) { return runOne(c.Context(), o, s) },
		Tried: func(s scenario.Scenario, run *reports.Run) {
			last = run
			exits[run.Exit]++
			cli.Notifier(c)(cmp.Or(strings.TrimSuffix(s.Description, "."), s.Name) + ": " + run.Conclusion())
		},
	}
	if o.StartNew != nil {
		defer debug.SetGCPercent(debug.SetGCPercent(400)) // virtual time needs CPU time, and little memory
		e.Parallel = runtime.GOMAXPROCS(0)
	}
	found, err := e.Explore(c.Context())
	switch passed := exits[reports.ExitExpected] + exits[reports.ExitStale]; {
	case err != nil:
		return err
	case found != nil:
		return f.showCounterexample(c, found)
	case c.Context().Err() != nil:
		return exit.With(reports.ExitInterrupted, fmt.Errorf("interrupted after %d sequences had passed", passed))
	case passed == 0:
		return exit.With(last.Exit, cli.PrintRun(c, last))
	default:
		fmt.Fprintf(c.OutOrStdout(), "%d of %d sequences of faults passed in %s; %d were inconclusive, none failed.\n", passed, seeds, reports.Duration(time.Since(start)), seeds-passed)
		printKnownDefects(c, last)
		return nil
	}
}

// printKnownDefects names the defects for which no sequence has failed.
func printKnownDefects(c *cobra.Command, run *reports.Run) {
	for _, s := range run.Statements {
		if s.Topic == reports.TopicKnownDefects {
			fmt.Fprintln(c.OutOrStdout(), strings.Join(append([]string{s.Text}, s.Details...), "\n  "))
		}
	}
}

// runOne runs a scenario, in virtual time if the cluster is the built-in one.
func runOne(ctx context.Context, o chaos.Options, s scenario.Scenario) (run *reports.Run, err error) {
	o.Scenarios = []scenario.Scenario{s}
	if o.StartNew == nil {
		return chaos.Run(ctx, o)
	}
	o.SDK = nil
	o.Period = chaos.ExplorePeriod
	o.Header.Mode = "virtual-time"
	inprocess.InVirtualTime(func() { run, err = chaos.Run(context.WithoutCancel(ctx), o) })
	return run, err
}

func (f *Flags) showCounterexample(c *cobra.Command, found *chaos.Counterexample) error {
	file, err := scenario.File(found.Scenario)
	if err == nil && f.Out != "" {
		err = os.WriteFile(filepath.Join(f.Out, counterexampleFile), file, 0o644)
	}
	if err := errors.Join(err, f.Save(found.Run, f.known), cli.PrintRun(c, found.Run)); err != nil {
		return err
	}
	fmt.Fprintf(c.OutOrStdout(), "\nThe shortest sequence that fails, as %s:\n\n%s", filepath.Join(f.Out, counterexampleFile), file)
	return exit.With(found.Run.Exit, nil)
}
