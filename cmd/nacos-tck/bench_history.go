package main

import (
	"fmt"
	"os/exec"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/internal/benchdiff"
	"github.com/nacos-tck/nacos-tck/internal/exit"
)

func newBenchHistory() *cobra.Command {
	var add, commit string
	c := &cobra.Command{
		Use:   "history DIRECTORY",
		Short: "Say since which commit a server is slower",
		Long: `Show how the figures of load tests changed over time, and since which commit.

DIRECTORY belongs to a git repository. It has one small file for each result, so branches merge without conflicts. Use one
directory for each server. Only results of the same scenario, load, kind of target and kind of machine are compared,
by the figures of "nacos-tck bench compare".`,
		Example: `  nacos-tck bench --process 'my-server --port {port}' --out results
  nacos-tck bench history benchmarks --add results
  nacos-tck bench history benchmarks`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the directory of one history, found %d arguments", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if add != "" {
				return addToHistory(c, args[0], add, commit)
			}
			if commit != "" {
				return exit.Usage("--commit: it belongs to a new result: name that with --add")
			}
			runs, err := history.Read(args[0])
			if err != nil {
				return exit.Usage("expected the directory of a history; bench history --add creates it: %w", err)
			}
			return exit.Defect(history.WriteText(c.OutOrStdout(), history.Group(runs)))
		},
	}
	c.Flags().StringVar(&add, "add", "", "add the result in this `directory` (bench --out) to the history")
	c.Flags().StringVar(&commit, "commit", "", "`commit` of the server that was tested; default: that of the git repository here")
	return c
}

func addToHistory(c *cobra.Command, directory, added, commit string) error {
	run, err := benchdiff.Read(added)
	if err != nil {
		return err
	}
	if commit == "" {
		if commit, err = currentCommit(c); err != nil {
			return err
		}
	}
	path, err := history.Add(directory, run, commit)
	if err != nil {
		return exit.Usage("expected a directory that can be written: %w", err)
	}
	_, err = fmt.Fprintln(c.OutOrStdout(), path)
	return exit.Defect(err)
}

func currentCommit(c *cobra.Command) (string, error) {
	out, err := exec.CommandContext(c.Context(), "git", "rev-parse", "--short=12", "HEAD").Output()
	if err != nil {
		return "", exit.Usage("--commit: expected the commit of the server that was tested, because git names none here")
	}
	return strings.TrimSpace(string(out)), nil
}
