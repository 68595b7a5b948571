package bench

import (
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func newHistory() *cobra.Command {
	var add, commit string
	var o benchdiff.HistoryOptions
	c := &cobra.Command{
		Use:   "history DIRECTORY",
		Short: "Say since which commit a server is slower",
		Long: `Show how the figures of load tests changed over time, and since which commit.

DIRECTORY belongs to a git repository. It has one small file for each result, so branches merge without conflicts. Use one
directory for each server. Only results of the same scenario, load, kind of target and kind of machine are compared,
by the figures of "nacos-tck bench compare". The result of a pair keeps its own verdict.

Exit codes with --fail-on-change: 1 if the server has become worse, 2 if there are too few valid results to tell.`,
		Example: `  nacos-tck bench --process 'my-server --port {port}' --out results
  nacos-tck bench history benchmarks --add results
  nacos-tck bench history benchmarks --html history.html --fail-on-change`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the directory of one result history, found %d arguments", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case add == "" && commit != "":
				return exit.Usage("--commit: it belongs to a new result: name that with --add")
			case add == "":
				return benchdiff.History(c.OutOrStdout(), args[0], o)
			case o == benchdiff.HistoryOptions{}:
				return benchdiff.AddToHistory(c.Context(), c.OutOrStdout(), args[0], add, commit)
			}
			if err := benchdiff.AddToHistory(c.Context(), c.ErrOrStderr(), args[0], add, commit); err != nil {
				return err
			}
			return benchdiff.History(c.OutOrStdout(), args[0], o)
		},
	}
	c.Flags().SortFlags = false
	c.Flags().StringVar(&add, "add", "", "add the result in this `directory` (--out of bench or bench pair) to the result history")
	c.Flags().StringVar(&commit, "commit", "", "`commit` of the server that was tested; default: that of the git repository here")
	c.Flags().BoolVar(&o.JSON, "json", false, "print all figures and change points as JSON")
	c.Flags().StringVar(&o.Page, "html", "", "write a page with a chart for each figure to a `file`")
	c.Flags().BoolVar(&o.Fail, "fail-on-change", false, "fail if a figure has become worse at a change point, and has not recovered")
	c.Flags().StringVar(&o.Accept, "accept", "", "accept the changes up to and including a `commit`")
	return c
}
