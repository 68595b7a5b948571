package conformance

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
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
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exploreFlags are the flags as given.
type exploreFlags struct {
	target  cli.TargetFlags
	against string
	tiers   []string
	options conformance.ExploreOptions
	cli.ResultFlags
}

func newExplore() *cobra.Command {
	var f exploreFlags
	c := &cobra.Command{
		Use:   "explore [file...]",
		Short: "Send generated sequences of requests to two servers, and report where they differ",
		Long: `Send generated sequences of requests to two servers, and report where they differ.

The second server is the reference server of the line of the first, or that of --against. A difference counts if it repeats. It is
then shortened and saved as a file. With such files as arguments, only their sequences are sent.

A run uses unique names and removes what it creates. Only the history of its configurations stays, up to --history-rows.

` + help.ExitCodes,
		Example: `  # compare your server with the reference server for a minute
  nacos-tck conformance explore --target http://127.0.0.1:8848 --out results

  # find out what an upgrade changes
  nacos-tck conformance explore --dist nacos-server-3.0.3.zip --against nacos-server-2.5.1.zip

  # run the sequence of a finding again
  nacos-tck conformance explore --target http://127.0.0.1:8848 results/sequences/register.v1.outcome.yaml`,
		RunE: f.run,
	}
	f.target.Register(c)
	help.AddFlags(c, "Exploration", func(flags *pflag.FlagSet) {
		o := &f.options
		flags.StringVar(&f.against, "against", "",
			"the `server` to compare with: a URL, a distribution, an image, a command with {port} or a release line; default: the reference server")
		flags.DurationVar(&o.Budget, "budget", time.Minute, "`time` for the search; differences are repeated and shortened after it")
		flags.Uint64Var(&o.Seed, "seed", 0, "`number` that selects the sequences; default: a random one")
		flags.StringSliceVar(&o.Areas, "select", nil, "explore only these `areas`, separated by commas: naming, config, namespace, auth, lock")
		flags.StringSliceVar(&f.tiers, "tier", nil, "with the `tier` strict, also compare statuses, error codes and texts")
		flags.BoolVar(&o.FailFast, "fail-fast", false, "end with the first finding")
		flags.IntVar(&o.HistoryRows, "history-rows", 1000,
			"most `rows` to leave in the history of configurations of a running server; 0 writes no configuration")
	})
	help.AddFlags(c, "Results", f.ResultFlags.Register)
	return c
}

// run checks flags and files, then opens both servers.
func (f *exploreFlags) run(c *cobra.Command, files []string) error {
	known, err := f.complete(c, files)
	if err != nil {
		return err
	}
	cli.WarnAbout(c, known)

	tested, against, err := f.servers()
	if err := cmp.Or(err, f.CheckFiles()); err != nil {
		return err
	}
	return tested.Use(c, target.Options{Unsupported: known.DeclaresUnsupported(), LogDir: f.Out}, func(first *target.Servers) error {
		f.options.Source = first.Source
		if f.against != "" {
			return against.Use(c, target.Options{}, func(second *target.Servers) error { return f.explore(c, second.Source, known) })
		}
		reference, err := embedded.StartInMemory(embedded.Options{Line: first.Source.Target().Line})
		if err != nil {
			return err
		}
		defer reference.Close()
		return f.explore(c, reference, known)
	})
}

// complete fills in the options, and reads the expectations.
func (f *exploreFlags) complete(c *cobra.Command, files []string) (*fixtures.Expectations, error) {
	selection, err := (&cli.SelectionFlags{Tiers: f.tiers}).Options()
	if err != nil {
		return nil, err
	}
	o := &f.options
	o.Files = files
	o.Strict = slices.Contains(selection.Tiers, string(requirements.Strict))
	o.AgainstReference = f.against == ""
	o.Notify = cli.Notifier(c)
	if !c.Flags().Changed("seed") {
		o.Seed = selection.Seed
	}
	o.Dir = filepath.Join(f.Out, "sequences")
	if f.Out == "" {
		o.Dir = filepath.Join(os.TempDir(), fmt.Sprintf("nacos-tck-sequences-%x", rand.Uint64()))
	}
	ids, err := o.Check()
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	var checks []engine.Check
	for _, id := range ids {
		checks = append(checks, engine.Check{ID: id})
	}
	return f.ReadExpectations(checks)
}

// servers returns the flags of the target and of --against. Each gets the settings that its kind has.
func (f *exploreFlags) servers() (tested, against cli.TargetFlags, err error) {
	if f.against == "" {
		tested.Spec = f.target.Spec
		return tested, against, tested.Complete()
	}
	tested.Spec, against.Spec = f.target.Against(f.against)
	if _, err := release.Select(f.against); against.Line != "" && err != nil { // a mistyped line would select the nearest one
		return tested, against, exit.Usage("--against: %v", err)
	}
	if tested.URL != "" && tested.URL == against.URL {
		return tested, against, exit.Usage("--against: expected another server than --target, found %s for both", f.target.Hide(f.against))
	}
	return tested, against, cmp.Or(tested.Complete(), against.Complete())
}

// command returns the command that repeats the run when a seed or a file is added to it.
func (f *exploreFlags) command(c *cobra.Command) string {
	words := []string{f.target.Command("nacos-tck", "conformance", "explore")}
	for _, name := range []string{"against", "select", "tier", "budget", "history-rows"} {
		if flag := c.Flags().Lookup(name); flag.Changed {
			words = append(words, "--"+name, plaintext.ShellWord(f.target.Hide(strings.Trim(flag.Value.String(), "[]"))))
		}
	}
	return strings.Join(words, " ")
}

// explore compares the servers, then prints and saves the results.
func (f *exploreFlags) explore(c *cobra.Command, against fixtures.Source, known *fixtures.Expectations) (err error) {
	o := f.options
	o.Against = against
	o.Expectations = known.Reports()
	o.Header = headerOf(o.Source.Target(), f.command(c))
	if f.Out != "" {
		sink, openErr := reports.CreateLog(f.Out) // err is the one that the deferred function joins
		if openErr != nil {
			return exit.With(reports.ExitUsage, openErr)
		}
		defer func() { err = cmp.Or(sink.Close(), err) }()
		o.Sink = sink
	}
	log, err := conformance.Explore(c.Context(), o)
	if _, isHarmful := errors.AsType[*harm.Risk](err); isHarmful {
		return exit.With(reports.ExitTarget, err)
	}
	if err != nil {
		return err
	}
	run := decision.Assemble(log)
	if err := errors.Join(f.Save(run, known), cli.PrintRun(c, run)); err != nil {
		return err
	}
	for _, step := range f.NextSteps(run) {
		fmt.Fprintln(c.ErrOrStderr(), step)
	}
	return exit.With(run.Exit, nil)
}
