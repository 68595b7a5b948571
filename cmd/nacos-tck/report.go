package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newReport() *cobra.Command {
	c := &cobra.Command{
		Use:   "report",
		Short: "Show the results of an earlier run",
		Example: `  nacos-tck report judge results
  nacos-tck report merge nacos-2.5.1 nacos-3.1.0 --out all`,
		Args: onlyCommands,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newJudge(), newMerge())
	return c
}

func newJudge() *cobra.Command {
	var shown printFlags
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
		RunE: func(c *cobra.Command, args []string) error { return judge(c, args[0], out, shown) },
	}
	c.Flags().StringVar(&out, "out", "", "write "+reports.HTMLFile+" and the other files of a run to a `directory`, which can be that of the run")
	shown.register(c.Flags())
	return c
}

func judge(c *cobra.Command, path, out string, shown printFlags) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, reports.LogFile)
	}
	recording, err := reports.OpenRecording(path)
	switch {
	case errors.Is(err, reports.ErrTruncated):
		fmt.Fprintln(c.ErrOrStderr(), err)
	case err != nil:
		return exit.With(reports.ExitUsage, err)
	}
	defer recording.Close()
	line := recording.Log.Header.Line
	if err := fixtures.CheckLine(line); err != nil {
		return exit.Usage("%s: %w", path, err)
	}
	evaluate := judgeConformance
	if recording.Log.Header.Kind != "" {
		evaluate = chaos.Judge
	}
	run, err := evaluate(recording)
	if err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	err = printRun(c, run, shown)
	if out != "" {
		err = errors.Join(err, os.MkdirAll(out, 0o755), reports.Save(out, run))
	}
	if err != nil {
		return exit.Defect(err)
	}
	return exit.With(run.Exit, nil)
}

func judgeConformance(recording *reports.Recording) (*reports.Run, error) {
	suites, err := conformance.SuitesOf(recording.Log)
	if err != nil {
		return nil, err
	}
	var checks []engine.Check
	for _, suite := range suites {
		checks = append(checks, suite.Checks...)
	}
	log, err := engine.EvaluateRecording(checks, recording, conformance.Trust())
	if err != nil {
		return nil, err
	}
	return reports.Assemble(log), nil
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
	c.Flags().StringVar(&out, "out", "", "write "+reports.HTMLFile+" and "+reports.MarkdownFile+" to a `directory` instead of printing Markdown")
	return c
}

func mergeRuns(c *cobra.Command, args []string, out string) error {
	var runs []reports.Named
	for _, arg := range args {
		name, path, named := strings.Cut(arg, "=")
		if _, err := os.Stat(arg); err == nil || !named {
			name, path = "", arg
		}
		run, err := reports.ReadRun(path)
		if err != nil {
			return exit.With(reports.ExitUsage, err)
		}
		if file := filepath.Base(path); name == "" && filepath.Ext(file) == ".json" && file != reports.JSONFile {
			name = strings.TrimSuffix(file, ".json")
		}
		runs = append(runs, reports.Named{Name: name, Run: run})
	}
	comparison := reports.Compare(runs)
	if out == "" {
		return exit.Defect(comparison.WriteMarkdown(c.OutOrStdout()))
	}
	return exit.Defect(errors.Join(os.MkdirAll(out, 0o755), comparison.Save(out)))
}
