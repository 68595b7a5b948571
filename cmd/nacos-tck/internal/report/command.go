// Package report is the command "report": it evaluates and compares the files of earlier runs.
//
// A new kind of run needs a row in reports/kind.go, and its evaluation here.
package report

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// New returns the command "report".
func New() *cobra.Command {
	c := &cobra.Command{
		Use:   "report",
		Short: "Show the results of an earlier run",
		Example: `  nacos-tck report judge results --verbose
  nacos-tck report merge nacos-2.5.1 nacos-3.1.0 --out all`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 1 && cli.IsOfEarlierRun(args[0]) {
				return exit.Usage("expected a command, found the results of a run: to show them, use %s judge %s",
					c.CommandPath(), plaintext.ShellWord(args[0]))
			}
			return help.OnlyCommands(c, args)
		},
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newJudge(), newMerge())
	return c
}

func newJudge() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:   "judge DIRECTORY",
		Short: "Evaluate the recording of an earlier run again",
		Long: `Evaluate the recording of an earlier run again, with the checks of this version of nacos-tck. No server is needed.

DIRECTORY is the one of --out; its file events.ndjson can be named too. An incomplete recording is
evaluated as far as it goes. The exit code is that of the run.`,
		Example: `  nacos-tck conformance --out results
  nacos-tck report judge results`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the directory of one earlier run (conformance --out DIRECTORY), found %d arguments", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error { return judge(c, args[0], out) },
	}
	c.Flags().StringVar(&out, "out", "",
		"write "+reports.HTMLFile+" and the other files of a run to a `directory`, which can be that of the run")
	return c
}

func judge(c *cobra.Command, path, out string) error {
	return Judge(path, c.ErrOrStderr(), func(run *reports.Run) error {
		err := cli.PrintRun(c, run)
		if out != "" {
			err = errors.Join(err, os.MkdirAll(out, 0o755), reports.Save(out, run))
		}
		if err != nil {
			return exit.Defect(err)
		}
		return exit.With(run.Exit, nil)
	})
}

func newMerge() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:   "merge [NAME=]RUN...",
		Short: "Compare runs of several servers, release lines or days",
		Long: `Compare runs: which server passes what, and what has changed since the run before.

RUN is the directory of conformance --out, or its ` + reports.JSONFile + `. Runs of the same server on the same release line are compared over
time. NAME names the server; without it, the server has the name in the report or, for other names of files, that of the file.`,
		Example: `  nacos-tck report merge nacos-2.5.1 nacos-3.1.0 --out all          # writes ` + reports.HTMLFile + ` and ` + reports.MarkdownFile + `
  nacos-tck report merge ours=monday ours=tuesday >> summary.md`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exit.Usage("expected the directories of runs (conformance --out DIRECTORY), found none")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error { return mergeRuns(c, args, out) },
	}
	c.Flags().StringVar(&out, "out", "",
		"write "+reports.HTMLFile+" and "+reports.MarkdownFile+" to a `directory` instead of printing Markdown")
	return c
}

func mergeRuns(c *cobra.Command, args []string, out string) error {
	runs, err := Read(args)
	if err != nil {
		return err
	}
	comparison := reports.Compare(runs)
	if out == "" {
		return exit.Defect(comparison.WriteMarkdown(c.OutOrStdout()))
	}
	if err := errors.Join(os.MkdirAll(out, 0o755), comparison.Save(out)); err != nil {
		return exit.Defect(err)
	}
	fmt.Fprintf(c.ErrOrStderr(), "Written to %s: open %s in a browser.\n", out, filepath.Join(out, reports.HTMLFile))
	return nil
}
