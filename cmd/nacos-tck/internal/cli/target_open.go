package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Use opens the target, calls run, and closes the target, also after a panic. A failed clean-up never has the exit code 0.
func (f *TargetFlags) Use(c *cobra.Command, o target.Options, run func(*target.Servers) error) (err error) {
	o.Notify = Notifier(c)
	o.Program, _ = os.Executable() // or else that on the PATH
	if o.LogDir == "" {
		o.LogDir, _ = os.MkdirTemp("", "nacos-tck-logs-") // or else they are not kept
		defer func() { keepLogs(c, o.LogDir, exit.Code(err) != reports.ExitExpected) }()
	}
	servers, err := target.Open(c.Context(), f.Spec, o)
	if err != nil {
		return Explain(c.Context(), err)
	}
	defer func() {
		if closeErr := servers.Close(); closeErr != nil {
			err = exit.With(cmp.Or(exit.Code(err), reports.ExitFailed), errors.Join(errors.Unwrap(err), closeErr))
		}
	}()
	return Doubt(servers.Source.Target().Interruption, exit.Defect(run(servers)))
}

// Doubt makes the error of a run inconclusive if it blames the server, although the tunnel to it has failed. interruption may be nil.
func Doubt(interruption func() string, err error) error {
	blamesServer := exit.Code(err) == reports.ExitFailed || exit.Code(err) == reports.ExitTarget
	if !blamesServer || interruption == nil || interruption() == "" {
		return err
	}
	return exit.With(reports.ExitInconclusive, errors.Join(errors.Unwrap(err), fmt.Errorf("the result is inconclusive: %s", interruption())))
}

// keepLogs removes a temporary directory with the output of servers, or names it after a failure.
func keepLogs(c *cobra.Command, dir string, failed bool) {
	if logs, _ := filepath.Glob(filepath.Join(dir, "*.log")); failed && dir != "" && len(logs) > 0 {
		c.PrintErrf("the output of the server is in %s\n", strings.Join(logs, ", "))
		return
	}
	_ = os.RemoveAll(dir)
}

// Explain returns the error of a connection to a target with its exit code.
func Explain(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return exit.With(reports.ExitInterrupted, errors.New("interrupted before the run began: nothing was tested"))
	}
	if _, isUsage := errors.AsType[*target.UsageError](err); isUsage {
		return exit.With(reports.ExitUsage, err)
	}
	return exit.Default(reports.ExitTarget, err)
}

// Notifier returns a function that prints a line of progress.
func Notifier(c *cobra.Command) func(string) {
	return func(text string) { fmt.Fprintln(c.ErrOrStderr(), plaintext.Line(text)) }
}
