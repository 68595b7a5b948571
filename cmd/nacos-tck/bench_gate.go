package main

import (
	"io"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newBenchGate() *cobra.Command {
	noFlags := benchFlags{target: targetFlags{takesNodes: true}}
	f := noFlags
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
			limit, err := strconv.ParseFloat(strings.TrimSuffix(most, "%"), 64)
			switch {
			case err != nil || limit < 0 || math.IsNaN(limit):
				return exit.Usage("--max: expected a percentage such as 5%%, found %q", most)
			case baseline == "":
				return exit.Usage("--baseline: expected the directory of a result to compare with")
			case len(args) == 1 && f != noFlags:
				return exit.Usage("expected a result or the flags of a new test, found both")
			}
			old, err := readBench(baseline)
			if err != nil {
				return err
			}
			judge := func(path string) error { return gate(c.OutOrStdout(), old, path, limit/100) }
			if len(args) == 1 {
				return judge(args[0])
			}
			f.repeat(old.Load)
			return f.runAndRead(c, old.Scenario.Name, judge)
		},
	}
	c.Flags().StringVar(&baseline, "baseline", "", "`directory` of the result to compare with")
	c.Flags().StringVar(&most, "max", "5%", "largest `percentage` by which the server may be worse")
	c.Flags().StringVar(&f.out, "out", "", "write the results of the new test to a `directory`")
	f.registerTimeout(c.Flags())
	addFlags(c, "Server", f.target.register)
	addFlags(c, "Cost of the server", f.cost.register)
	return c
}

// repeat sets the flags that give a load again.
func (f *benchFlags) repeat(l benchresult.Load) {
	f.seed, f.api, f.duration = l.Seed, l.API, time.Duration(l.Duration*float64(time.Second))
	if f.oneNode = l.OneNode; f.target.url == "" {
		f.nodes = l.Nodes
	}
	if l.Rate == 0 {
		f.workers = l.Workers
	} else {
		f.rate, f.rampTo, f.inFlight = int(l.Rate), int(l.RampTo), l.Workers
	}
}

func gate(w io.Writer, baseline *benchresult.Run, path string, most float64) error {
	run, err := readBench(path)
	if err != nil {
		return err
	}
	comparison := compare.Results(baseline, run)
	if err := writeComparison(w, comparison, most); err != nil {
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
