package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// builds are the targets of a run with --base, besides the tested target.
type builds struct {
	old cli.TargetFlags
	// given has the flags of both builds, as the user has typed them.
	given *cli.TargetFlags
}

// withBase returns flags whose target has only the settings of the new build. Without --base, it returns the same flags.
func (f *Flags) withBase(c *cobra.Command) (*Flags, error) {
	if !c.Flags().Changed("base") {
		return f, nil
	}

	tested, old, err := f.Target.WithBase(f.base)
	switch {
	case err != nil:
		return nil, err

	// A running cluster gets other faults than a started cluster, so the two would not have the same scenario.
	case !tested.IsOwned():
		return nil, exit.Usage("--base: expected a new build that nacos-tck starts, found %s: use --baseline or --expectations", tested.Noun())
	case !old.IsOwned():
		return nil, exit.Usage("--base: expected a distribution, an image or a command with {port}, found %s: %s", old.Noun(), f.Target.Hide(f.base))
	}

	if err := tested.Complete(); err != nil {
		return nil, err
	}
	if err := old.Complete(); err != nil {
		return nil, exit.Usage("--base: %w", err)
	}

	// Texts must also hide the secrets that have come from the environment.
	given := f.Target
	given.Password = cmp.Or(tested.Password, old.Password)
	given.SecretKey = cmp.Or(tested.SecretKey, old.SecretKey)

	own := *f
	own.Target = tested
	own.builds = &builds{old: old, given: &given}
	return &own, nil
}

// checkBase finds what would keep the old build from starting, after the minutes that the new build takes.
func (f *Flags) checkBase(ctx context.Context) error {
	if f.builds == nil {
		return nil
	}

	for number := chaos.RunOfCopies; number <= chaos.MostBaseRuns && f.Out != ""; number++ {
		log := filepath.Join(f.outOfBase(number), reports.LogFile)
		if _, err := os.Stat(log); err == nil {
			return exit.Usage("--out: expected a directory without an earlier run, found %s: name another directory or remove that run", log)
		}
	}

	if err := f.builds.old.CheckFiles(ctx); err != nil {
		return cli.Explain(ctx, fmt.Errorf("--base: %w", err))
	}
	return nil
}

// withWaysOfBase starts the old build before the new build, to find out which requests it takes. An old build that does not start
// clears no failure, but does not keep the new build from being tested.
func (f *Flags) withWaysOfBase(c *cobra.Command, o chaos.Options) chaos.Options {
	if f.builds == nil {
		return o
	}

	old := *f
	old.Target = f.builds.old
	if f.Out != "" {
		old.Out = filepath.Join(f.Out, "base", "requests")
	}

	cli.Notifier(c)("finding out which requests the old build takes")
	err := old.withCluster(c, o, func(onOld chaos.Options) error {
		o.WaysOfBase = chaos.FindWaysOfBase(c.Context(), onOld)
		return nil
	})
	if o.WaysOfBase == nil {
		text := "The old build has not started, so it is not known whether the new build takes its requests: " + f.builds.given.Hide(err.Error())
		o.Header.Statements = append(o.Header.Statements, reports.Statement{Topic: "requests-of-base", Kind: reports.StatementWarning, Text: text})
	}
	return o
}

// outOfBase returns the directory for a run of the old build, or "" without --out.
func (f *Flags) outOfBase(number int) string {
	if f.Out == "" {
		return ""
	}
	return filepath.Join(f.Out, "base", folderOf(number))
}

// folderOf names the results of a further run.
func folderOf(number int) string {
	if number == chaos.RunOfCopies {
		return "copies"
	}
	return strconv.Itoa(number)
}

// commandWithTarget adds the flags of the servers to a command, without secrets.
func (f *Flags) commandWithTarget(command string) string {
	if f.builds == nil {
		return f.Target.Command(command)
	}

	given := f.builds.given
	return given.Command(command) + " --base " + plaintext.ShellWord(given.Hide(f.base))
}

// baseOf returns nil without --base.
func (f *Flags) baseOf(c *cobra.Command) *chaos.Base {
	if f.builds == nil {
		return nil
	}

	name := f.builds.given.Hide(f.base)
	if f.builds.old.IsReference() {
		name = "the reference server of line " + f.builds.old.Line
	}

	run := func(_ context.Context, number int, o chaos.Options) (*reports.Run, error) {
		old := *f
		old.Target = f.builds.old
		old.Out = f.outOfBase(number)

		run, err := old.runFurther(c, o, "the old build: ")
		if err != nil {
			return nil, errors.New(f.builds.given.Hide(err.Error()))
		}
		return run, nil
	}
	return &chaos.Base{Name: name, Run: run, Notify: cli.Notifier(c)}
}

// againOf returns nil unless the run can start further clusters, and has time for them.
func (f *Flags) againOf(c *cobra.Command, o chaos.Options) *chaos.Again {
	if !f.Target.IsOwned() || o.Budget > 0 {
		return nil
	}

	run := func(_ context.Context, number int, o chaos.Options) (*reports.Run, error) {
		again := *f
		if f.Out != "" {
			again.Out = filepath.Join(f.Out, "again", folderOf(number))
		}

		run, err := again.runFurther(c, o, "again: ")
		if err != nil {
			return nil, errors.New(f.Target.Hide(err.Error()))
		}
		return run, nil
	}
	return &chaos.Again{Run: run, Notify: cli.Notifier(c), HasExpectations: c.Flags().Changed("expectations")}
}

// runFurther starts clusters as for the main run. It prints no report, and writes no expectations.
func (f *Flags) runFurther(c *cobra.Command, o chaos.Options, prefix string) (run *reports.Run, _ error) {
	command := o.Header.Command
	notify := func(line string) { cli.Notifier(c)(prefix + line) }

	err := f.withCluster(c, o, func(o chaos.Options) (err error) {
		o.Header.Command = command // it has the flags of both builds already
		o.Finished = func(v chaos.Verdict) { notify(v.String()) }
		if o.StartNew == nil {
			o.Notify = notify
		}

		if run, err = f.record(c.Context(), o); err != nil {
			return err
		}
		return f.SaveReports(run)
	})
	return run, err
}
