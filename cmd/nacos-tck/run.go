package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/chaos"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/client"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/conformance"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/doctor"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/kube"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/list"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/report"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/serve"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Run executes one command and returns the exit code of the process. Results go to stdout, progress and diagnostics to stderr.
// When ctx ends or the reader of the output is gone, the command stops, cleans up and returns.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) (code int) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	stdout = cli.NewOutput(stdout, stop)
	stderr = cli.NewOutput(stderr, stop)
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(stderr, "nacos-tck: internal error: %v\n%s", p, debug.Stack())
			code = reports.ExitDefect
		}
	}()
	root := newRoot()
	root.SetArgs(args)
	root.SetIn(stdin)
	root.SetOut(stdout)
	root.SetErr(stderr)
	command, err := root.ExecuteContextC(ctx)
	if err == nil {
		return reports.ExitExpected
	}
	ours, ok := errors.AsType[*exit.Error](err)
	if !ok { // an error of cobra about flags or arguments
		text := strings.Join(strings.Fields(err.Error()), " ")
		ours = &exit.Error{Code: reports.ExitUsage, Err: fmt.Errorf("%s; see: %s --help", text, command.CommandPath())}
	}
	message := redact.InProcess(args...).HideInMessage(ours.Error()) // many errors quote what the user has written
	for line := range strings.Lines(message) {
		fmt.Fprintf(stderr, "nacos-tck: %s\n", plaintext.Line(strings.TrimSpace(line)))
	}
	return ours.Code
}

func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "nacos-tck",
		Short: "Test servers that implement the Nacos protocol",
		Long: `Test servers that implement the Nacos protocol: Nacos 1.4 to 3.x, forks, re-implementations and hosted products.

Without a server of your own, conformance, bench, chaos and upgrade run on the reference server, a built-in imitation.`,
		Example: `  nacos-tck conformance                                  # try it on the reference server
  nacos-tck conformance --target http://127.0.0.1:8848   # test a server, and see which clients work on it
  nacos-tck conformance --dist new.zip --base old.zip    # fail if a new build answers differently
  nacos-tck bench pair all --a old.zip --b new.zip       # fail if a new build is slower, or leaks
  nacos-tck upgrade check --target nacos-0 --to 3.2.2    # find out what an upgrade breaks`,
		Version:       cli.ThisTool().Version,
		Args:          help.OnlyCommands,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE:          func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	root.SetVersionTemplate(versionText())
	root.PersistentFlags().SortFlags = false
	cli.RegisterPrintFlags(root)
	help.Use(root)
	root.AddCommand(
		conformance.New(),
		client.New(),
		bench.New(),
		chaos.New(),
		upgrade.New(),
		snapshot.New(),
		serve.New(),
		doctor.New(),
		kube.New(),
		list.New(),
		report.New(),
		newVersion(),
		cli.TargetsTopic(),
		help.VerdictsTopic(),
	)
	return root
}
