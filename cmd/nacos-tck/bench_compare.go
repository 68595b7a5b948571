package main

import (
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/internal/benchdiff"
	"github.com/nacos-tck/nacos-tck/internal/exit"
)

func newBenchCompare() *cobra.Command {
	return &cobra.Command{
		Use:   "compare OLD NEW",
		Short: "Say whether a server has become slower between two results",
		Long: `Compare two results of load tests, given as the directories of --out. Both need the same scenario, load and machine.

On a shared machine, latencies differ from test to test. More reliable is the CPU time of the server in relation to that of
the load generator, which does the same work each time. It is known for servers that nacos-tck started,
and with --server-pid or --server-container. Ranges are 95 % confidence intervals.

For tests with --workers of clusters with different sizes, the rates per node are compared.`,
		Example: "  nacos-tck bench compare old new",
		Args:    resultArguments(2, "expected the directories of an old and a new result"),
		RunE: func(c *cobra.Command, args []string) error {
			return benchdiff.Compare(c.OutOrStdout(), args[0], args[1])
		},
	}
}

func resultArguments(count int, expected string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != count {
			return exit.Usage("%s (bench --out DIRECTORY), found %d arguments", expected, len(args))
		}
		return nil
	}
}
