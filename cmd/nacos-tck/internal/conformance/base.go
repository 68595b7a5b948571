package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// baseDir is the directory below --out with the run of the old build.
const baseDir = "base"

// completeTargets checks the tested server and the old build. Each gets the flags that its kind can have.
func (f *conformanceFlags) completeTargets(c *cobra.Command) error {
	f.tested = f.target
	if !c.Flags().Changed("base") {
		return f.tested.Complete()
	}

	tested, old, err := f.target.WithBase(f.base)
	if err != nil {
		return err
	}
	f.tested = tested
	f.old = &old

	switch {
	case !f.old.IsOwned() && f.old.Server() == f.tested.Server():
		return exit.Usage("--base: expected another server than the tested server, found %s for both", f.target.Hide(f.base))
	case f.console != "" && f.baseline == "":
		return exit.Usage("--console names the console of only one build: test the old build first, and name its results with --baseline")
	case f.target.InCluster && f.old.Kind() != target.Running:
		return exit.Usage("--base: with --in-cluster, expected the URL of a server that the pod can reach, found %s", f.old.Noun())
	}

	return cmp.Or(f.tested.Complete(), f.old.Complete())
}

// checkLateBuild checks the files of the build that starts only after a run of minutes: the old build if a baseline is stored, and
// otherwise the new build.
func (f *conformanceFlags) checkLateBuild(ctx context.Context) error {
	if f.old == nil {
		return nil
	}

	flag := "--base"
	late := f.old.Spec
	if f.baseline == "" {
		flag = "the new build"
		late = f.tested.Spec
	}
	if f.baseline == "" && late.Dist != "" {
		flag = "--dist"
	}

	if err := late.CheckFiles(ctx); err != nil {
		return cli.Explain(ctx, fmt.Errorf("%s: %w", flag, err))
	}
	return nil
}

// testBase tests the old build, and returns its answers. With --out, its results stay in baseDir.
func (f *conformanceFlags) testBase(c *cobra.Command, o conformance.Options, needs target.Options) (*conformance.Baseline, error) {
	if f.Out != "" {
		needs.LogDir = filepath.Join(f.Out, baseDir)
		if err := createBaseDir(needs.LogDir); err != nil {
			return nil, err
		}
	}
	cli.Notifier(c)("testing the old build, to make the baseline")

	var run *reports.Run
	err := f.useUntilComplete(c, f.old, needs, func(servers *target.Servers, needs target.Options) error {
		o.Keep = conformance.NewBaseline()
		o.Source = f.limited(servers.Source, needs)
		if f.old.IsOwned() {
			o.Fresh = f.starter(f.old.Spec, needs, "again", sync.OnceValue(servers.Close))
		}

		log, err := record(c, o, f.command(c))
		if err != nil {
			return err
		}

		isExcused := f.excusesCrashOfOld(c, log)
		if isExcused {
			return errTestAgain
		}

		run = decision.Assemble(log)
		return errorOfBase(run)
	})
	if err != nil {
		return nil, exit.With(exit.Code(err), fmt.Errorf("--base: %w", err))
	}

	for _, note := range run.Cleanup.Notes() {
		cli.Notifier(c)("the old build: " + note)
	}
	return o.Keep, f.saveBase(run, o.Keep, needs.LogDir)
}

// use is TargetFlags.Use. With --base, a build gets a second start before it is blamed, because some servers crash by chance as they start.
func (f *conformanceFlags) use(c *cobra.Command, build *cli.TargetFlags, needs target.Options, run func(*target.Servers) error) error {
	hasStarted := false
	err := build.Use(c, needs, func(servers *target.Servers) error {
		hasStarted = true
		return run(servers)
	})
	if hasStarted || f.old == nil || !build.IsOwned() || exit.Code(err) != reports.ExitTarget {
		return err
	}

	cli.Notifier(c)("warning: starting the server once more, after this error: " + f.target.Hide(err.Error()))
	return build.Use(c, needs, run)
}

// createBaseDir refuses a directory with results, which can be the user's only baseline.
func createBaseDir(dir string) error {
	for _, name := range []string{conformance.BaselineFile, reports.LogFile, reports.HTMLFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return exit.Usage("--out: expected no earlier run in %s, found %s: name that run with --baseline, or name another directory", dir, name)
		}
	}

	if err := os.MkdirAll(dir, 0o755); err != nil {
		return exit.Usage("--out: %w", err)
	}
	return nil
}

// errorOfBase returns nil if the run can be a baseline. The failures of the old build are no reason against that.
func errorOfBase(run *reports.Run) error {
	switch {
	case run.Cleanup.Failed():
		return exit.With(reports.ExitFailed, fmt.Errorf("the clean-up has failed: %s", run.Cleanup.Failures()))
	case run.Stop != nil:
		return exit.With(run.Exit, errors.New(run.Stop.Reason))
	case run.Target.Doubt != "":
		return exit.With(reports.ExitInconclusive, fmt.Errorf("its answers prove nothing, because %s", run.Target.Doubt))
	case run.Exit == reports.ExitUsage || run.Exit == reports.ExitDefect:
		return exit.With(run.Exit, fmt.Errorf("%s: test the old build alone to see why", run.Conclusion()))
	}
	return nil
}

// saveBase writes no baseline that lacks a whole route, so that CI does not cache it.
func (f *conformanceFlags) saveBase(run *reports.Run, kept *conformance.Baseline, dir string) error {
	if dir == "" {
		return nil
	}
	if slices.ContainsFunc(run.Checks, func(c reports.CheckResult) bool { return c.Code == reports.NoUsableCase }) {
		return reports.Save(dir, run)
	}

	f.madeBaseline = dir
	return errors.Join(reports.Save(dir, run), kept.Write(dir))
}

// addBuilds lets a run start both builds for its repetitions. The server of the main run ends before the first of those starts.
func (f *conformanceFlags) addBuilds(o *conformance.Options, main *target.Servers, needs target.Options) {
	o.OneBuildAtATime = f.old != nil && f.mayShareResources(main.Source)

	// A new server on the user's database would have the old data, and may not start with it.
	keepsServer := !f.tested.IsOwned() || (f.tested.NamesDatabase() && !o.OneBuildAtATime)
	endMain := func() error { return nil }
	if !keepsServer {
		endMain = sync.OnceValue(main.Close)
		o.Fresh = f.starter(f.tested.Spec, needs, "again", endMain)
	}

	if f.old != nil {
		o.Base = f.starter(f.old.Spec, needs, baseDir, endMain)
	}
}

// mayShareResources reports whether servers of the two builds could disturb each other. A start command can hide a port or a database.
func (f *conformanceFlags) mayShareResources(tested fixtures.Source) bool {
	further, canStart := tested.(fixtures.FurtherSource)
	if canStart && f.tested.Kind() == target.Command && f.old.Kind() == target.Command {
		return further.CheckFurther(fixtures.ServerSettings{}) != nil
	}
	return f.tested.NamesSharedResource() && f.old.NamesSharedResource()
}

// starter returns a function that opens a target. The name is for the output of its servers.
func (f *conformanceFlags) starter(spec target.Spec, needs target.Options, name string, endMain func() error) conformance.Build {
	starts := 0
	return func(ctx context.Context) (fixtures.Source, error) {
		if err := endMain(); err != nil {
			return nil, err
		}

		starts++
		o := needs
		o.OrdinaryStart = true         // the fast start hides some faults
		o.Program, _ = os.Executable() // or else the program on the PATH
		if o.LogDir != "" {
			o.LogDir = filepath.Join(o.LogDir, "servers", fmt.Sprint(name, "-", starts))
		}

		servers, err := target.Open(ctx, spec, o)
		switch {
		case err != nil:
			return nil, err
		case !spec.IsOwned():
			return closing{servers.Source, servers.Close}, nil
		}

		// A fixed address can belong to only one of the two builds.
		if name != baseDir {
			servers.Source.Target().Console = cmp.Or(f.console, servers.Source.Target().Console)
		}
		return f.limited(servers.Source, needs), nil
	}
}

// limited returns a started server as if it were a running server, if the other build is one. Both builds then get the same requests.
func (f *conformanceFlags) limited(source fixtures.Source, needs target.Options) fixtures.Source {
	// With its jars, the old build would give its further servers context paths that the tested build cannot have.
	if f.old != nil && f.tested.Kind() != target.Distribution {
		source.Target().Jars = nil
	}

	if !f.testsBothAsRunning || !source.IsDisposable() {
		return source
	}

	t := *source.Target()
	t.Restart = nil
	t.KillAndStart = nil
	t.SQLErrors = nil
	t.Jars = nil
	t.StoresData = false
	t.Console = ""
	return closing{fixtures.NewRemote(&t, needs.Unsupported...), source.Close}
}

// closing is a source that ends more than its own connections.
type closing struct {
	fixtures.Source
	end func() error
}

func (c closing) Close() error { return c.end() }
