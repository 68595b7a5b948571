package main

import (
	"cmp"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/benchdiff"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newBenchGate() *cobra.Command {
	var f benchFlags
	var baseline, most string
	c := &cobra.Command{
		Use:   "gate [RESULT]",
		Short: "Fail when a server is worse than a baseline, for CI",
		Long: `Compare a result with a baseline like "nacos-tck bench compare", and fail if the server needs more than it may.
Without a result, the server is tested first, with the scenario and the load of the baseline.

Exit codes: 0 if it is not worse, 1 if it is, 2 if the results cannot be compared.`,
		Example: `  nacos-tck bench gate --baseline old --max 5% --process 'my-server --port {port}'
  nacos-tck bench gate new --baseline old --max 5%`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			forNewTest := false
			c.Flags().Visit(func(flag *pflag.Flag) { forNewTest = forNewTest || flag.Name != "baseline" && flag.Name != "max" })
			limit, err := strconv.ParseFloat(strings.TrimSuffix(most, "%"), 64)
			switch {
			case err != nil || limit < 0 || math.IsNaN(limit):
				return exit.Usage("--max: expected a percentage such as 5%%, found %q", most)
			case baseline == "":
				return exit.Usage("--baseline: expected the directory of a result to compare with")
			case len(args) == 1 && forNewTest:
				return exit.Usage("expected a result or the flags of a new test, found both")
			}
			old, err := benchdiff.Read(baseline)
			if err != nil {
				return err
			}
			judge := func(path string) error { return gate(c.OutOrStdout(), old, path, limit/100) }
			if len(args) == 1 {
				return judge(args[0])
			}
			f.Repeat(old.Load)
			if f.target.URL == "" {
				f.target.Nodes = cmp.Or(f.target.Nodes, old.Load.Nodes)
			}
			return f.runAndRead(c, old.Scenario.Name, judge)
		},
	}
	c.Flags().StringVar(&baseline, "baseline", "", "`directory` of the result to compare with")
	c.Flags().StringVar(&most, "max", "5%", "largest `percentage` by which the server may be worse")
	c.Flags().StringVar(&f.out, "out", "", "write the results of the new test to a `directory`")
	f.registerCommon(c.Flags())
	f.target.register(c)
	help.AddFlags(c, "Cost of the server", f.cost.register)
	return c
}

func gate(w io.Writer, baseline *benchresult.Run, path string, most float64) error {
	run, err := benchdiff.Read(path)
	if err != nil {
		return err
	}
	comparison := compare.Results(baseline, run)
	if err := benchdiff.Write(w, comparison, most); err != nil {
		return exit.Defect(err)
	}
	switch {
	case len(comparison.Doubts) > 0:
		return exit.With(reports.ExitInconclusive, nil)
	case comparison.Figures[0].Outcome(most) == compare.Worse:
		return exit.With(reports.ExitFailed, nil)
	}
	return nil
}
