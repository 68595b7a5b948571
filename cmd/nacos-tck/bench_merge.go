package main

import (
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/merge"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/benchrun"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newBenchMerge() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "merge RESULT...",
		Short: "Join the results of several load generators",
		Long: `Join the results of "nacos-tck bench worker": the directories of --out, or files with what workers have printed.

The joined latencies are exact. The verdict is the worst one of the parts, and not valid if they did not run at the same time.`,
		Example: `  nacos-tck bench merge part0 part1 --out all
  nacos-tck bench merge workers.log --out all`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if f.out == "" {
				return exit.Usage("--out: expected a directory for the joined result")
			}
			if err := f.checkOut(); err != nil {
				return err
			}
			var parts []merge.Part
			for _, path := range args {
				found, err := readParts(path)
				if err != nil {
					return exit.Usage("expected the result of a part (bench --part 0/4 --out DIRECTORY): %w", err)
				}
				parts = append(parts, found...)
			}
			run, err := merge.Results(parts, filepath.Join(f.out, bench.HistogramsFile))
			if err != nil {
				return exit.With(reports.ExitUsage, err)
			}
			if err := atomicfile.Write(filepath.Join(f.out, bench.ResultFile), 0o644, run.Write); err != nil {
				return exit.Defect(err)
			}
			if err := saveReports(f.out); err != nil {
				return exit.Defect(err)
			}
			if err := run.WriteText(c.OutOrStdout()); err != nil {
				return exit.Defect(err)
			}
			return exit.With(benchrun.ExitCode(run), nil)
		},
	}
	c.Flags().StringVar(&f.out, "out", "", "write the joined result and its reports to a `directory`")
	return c
}

// readParts reads the part in a directory, or those in a log.
func readParts(path string) ([]merge.Part, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return merge.ReadLog(path)
	}
	part, err := merge.Read(filepath.Join(path, bench.ResultFile), filepath.Join(path, bench.HistogramsFile))
	return []merge.Part{part}, err
}
