package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// errTestAgain ends a run whose crash is no finding, because the old build crashes too.
var errTestAgain = errors.New("the build must be tested again")

// crashes has the reasons of the runs that have lost their servers.
type crashes struct {
	decision.Crashes
	// control says why the control has not excused a crash, or is nil.
	control []reports.Statement
}

// useUntilComplete tests a build again while run returns errTestAgain. run gets the options of its servers.
func (f *conformanceFlags) useUntilComplete(
	c *cobra.Command, build *cli.TargetFlags, needs target.Options, run func(*target.Servers, target.Options) error,
) error {
	dir := needs.LogDir
	for number := 2; ; number++ {
		err := f.use(c, build, needs, func(servers *target.Servers) error {
			err := run(servers, needs)
			if errors.Is(err, errTestAgain) {
				return cmp.Or(servers.Close(), err) // no run begins beside a server that is left
			}
			return err
		})
		if !errors.Is(err, errTestAgain) {
			return err
		}

		cli.Notifier(c)("warning: the old build has crashed or hung, so the run begins again")
		if dir == "" {
			continue
		}

		needs.LogDir = filepath.Join(dir, "servers", fmt.Sprint("run-", number))
		if err := keepLogOfCrash(dir); err != nil {
			return err
		}
	}
}

// keepLogOfCrash gives the event log the first free name. The run of the old build has no such file.
func keepLogOfCrash(dir string) error {
	log := filepath.Join(dir, reports.LogFile)
	for number := 1; exists(log); number++ {
		kept := filepath.Join(dir, fmt.Sprintf("crash-%d.ndjson", number))
		if !exists(kept) {
			return os.Rename(log, kept)
		}
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func hasLostServer(log *reports.Log) bool {
	return log.Stop != nil && log.Stop.Cause == reports.CauseTargetLost
}

// excusesCrashOfOld reports whether the run that makes the baseline has lost its server, and may begin again.
func (f *conformanceFlags) excusesCrashOfOld(c *cobra.Command, log *reports.Log) bool {
	if !hasLostServer(log) || !f.old.StartsEmpty() {
		return false
	}

	cli.Notifier(c)("the old build: " + f.target.Hide(log.Stop.Reason))
	f.crashes.Old = append(f.crashes.Old, log.Stop.Reason)
	return f.crashes.MayTestOldAgain()
}

// excusesCrashOfNew reports whether the main run has lost its server, and may begin again. If the old build has not yet
// crashed as often, it gets the same load now.
func (f *conformanceFlags) excusesCrashOfNew(c *cobra.Command, o conformance.Options, log *reports.Log) bool {
	// On data that the crash has left, the old build could crash too.
	if !hasLostServer(log) || f.old == nil || !f.old.StartsEmpty() || !f.tested.StartsEmpty() {
		return false
	}

	cli.Notifier(c)("the tested build: " + f.target.Hide(log.Stop.Reason))
	f.crashes.New = append(f.crashes.New, log.Stop.Reason)
	if f.crashes.NeedsControl() {
		cli.Notifier(c)("giving the old build the same load, to see whether it crashes too; that can take a quarter of an hour")
		o.Header = log.Header
		f.crashes.addControl(conformance.RunControl(c.Context(), o, *log.Stop))
	}
	return f.crashes.AreKnown()
}

func (c *crashes) addControl(control conformance.Control, err error) {
	switch {
	case errors.Is(err, context.Canceled):
		c.control = warning("Whether the old build crashes too is unknown, because its run was interrupted.")
	case err != nil:
		c.control = warning(fmt.Sprintf("Whether the old build crashes too is unknown: %v.", err))
	case control.Crash == "":
		c.control = warning(fmt.Sprintf("The old build has not crashed under the same load (runs: %d).", control.Runs))
	default:
		c.Old = append(c.Old, control.Crash)
	}
}

// ofEarlierRuns returns a warning for the next run, if a build has crashed.
func (c *crashes) ofEarlierRuns() []reports.Statement {
	if len(c.Old) == 0 {
		return nil
	}

	var details []string
	for _, reason := range c.Old {
		details = append(details, "the old build: "+reason)
	}
	for _, reason := range c.New {
		details = append(details, "the tested build: "+reason)
	}

	const format = "Runs before this one have ended with a crash or a hang: %d of the old build, and %d of the tested build."
	return warning(fmt.Sprintf(format, len(c.Old), len(c.New)), details...)
}

func warning(text string, details ...string) []reports.Statement {
	return []reports.Statement{{Topic: reports.TopicCrashes, Kind: reports.StatementWarning, Text: text, Details: details}}
}
