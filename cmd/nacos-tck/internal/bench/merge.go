package bench

import (
	"github.com/spf13/cobra"
)

func newMerge() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:   "merge RESULT...",
		Short: "Join the results of several load generators",
		Long: `Join the results of "nacos-tck bench worker": the directories of --out, or files with what workers have printed.

The joined latencies are exact. The verdict is the worst one of the parts, and not valid if they did not run at the same time.`,
		Example: `  nacos-tck bench merge part0 part1 --out all
  nacos-tck bench merge workers.log --out all`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error { return Merge(c.OutOrStdout(), args, out) },
	}
	c.Flags().StringVar(&out, "out", "", "write the joined result and its reports to a `directory`")
	return c
}
