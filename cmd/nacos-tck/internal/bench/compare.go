package bench

import (
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func newCompare() *cobra.Command {
	var most string
	c := &cobra.Command{
		Use:   "compare OLD NEW",
		Short: "Say whether a server has become slower between two results",
		Long: `Compare two results of load tests, given as the directories of --out. Both need the same scenario, load, machine
and kind of target. The settings of the servers may differ, and so may authentication, as in everyday and everyday-authentication.

Compared are the failures, median, tail and throughput of each operation, and the stalls, CPU time and memory of the server.
So is its work per request, such as pushes and bytes of log.
It is worse if any of them clearly is. It is the same if a regression above --max is ruled out for the figures that the verdict
names. Otherwise the exit code is 2. To fail for a worse server, use "nacos-tck bench gate".

For tests with --workers of clusters with different sizes, the rates per node are compared.`,
		Example: "  nacos-tck bench compare old new",
		Args:    resultArguments(2, "expected the directories of an old and a new result"),
		RunE: func(c *cobra.Command, args []string) error {
			limit, err := benchdiff.ParseMax(most)
			if err != nil {
				return err
			}
			return benchdiff.Compare(printer(c), args[0], args[1], limit)
		},
	}
	c.Flags().StringVar(&most, "max", "5%", "largest `percentage` by which the server may be worse")
	return c
}

func printer(c *cobra.Command) benchdiff.Printer {
	return benchdiff.Printer{Writer: c.OutOrStdout(), Verbose: cli.Verbose(c)}
}

func resultArguments(count int, expected string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != count {
			return exit.Usage("%s (bench --out DIRECTORY), found %d arguments", expected, len(args))
		}
		return nil
	}
}
