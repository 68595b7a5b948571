package bench

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
)

func newGate() *cobra.Command {
	var f benchFlags
	var baseline, most string
	c := &cobra.Command{
		Use:   "gate [RESULT]",
		Short: "Fail when a server is worse than a baseline, for CI",
		Long: `Compare a result with a baseline like "nacos-tck bench compare", and fail if any figure is clearly worse.
Without a result, the server is tested first, with the scenario and the load of the baseline.

Exit codes: 0 if a regression above --max is ruled out for the main figures, 1 if the server is worse or a threshold failed,
2 if the results are not comparable or vary too much.`,
		Example: `  nacos-tck bench gate --baseline old --max 5% --process 'my-server --port {port}'
  nacos-tck bench gate new --baseline old --max 5%`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			forNewTest := false
			c.Flags().Visit(func(flag *pflag.Flag) {
				forNewTest = forNewTest || !slices.Contains([]string{"baseline", "max", "out", cli.VerboseFlag, cli.NoColorFlag}, flag.Name)
			})
			limit, err := benchdiff.ParseMax(most)
			switch {
			case err != nil:
				return err
			case baseline == "":
				return exit.Usage("--baseline: expected the directory of a result to compare with")
			case len(args) == 1 && forNewTest:
				return exit.Usage("expected a result or the flags of a new test, found both")
			}
			old, err := benchdiff.Read(baseline)
			if err != nil {
				return err
			}
			out := f.out // a new test replaces an empty one
			judge := func(path string) error { return benchdiff.Gate(printer(c), old, path, limit, out) }
			if len(args) == 1 {
				return judge(args[0])
			}
			if err := cmp.Or(f.target.Complete(), CheckKind(f.target.Spec, old.Target)); err != nil {
				return err
			}
			f.Repeat(old.Load)
			if f.target.IsOwned() {
				f.target.Nodes = cmp.Or(f.target.Nodes, old.Load.Nodes)
			}
			if old.Capacity != nil {
				return f.runAndRead(func() error { return f.repeatCapacity(c, old.Capacity) }, judge)
			}
			return f.runAndRead(func() error { return f.run(c, old.Scenario.Name) }, judge)
		},
	}
	c.Flags().StringVar(&baseline, "baseline", "", "`directory` of the result to compare with")
	c.Flags().StringVar(&most, "max", "5%", "largest `percentage` by which the server may be worse")
	c.Flags().StringVar(&f.out, "out", "", "write summary.md and junit.xml, and the results of a new test, to a `directory`")
	f.registerThresholds(c.Flags())
	f.registerCommon(c.Flags())
	f.target.Register(c)
	f.registerOverload(c)
	help.AddFlags(c, "Cost of the server", f.registerCost)
	return c
}
