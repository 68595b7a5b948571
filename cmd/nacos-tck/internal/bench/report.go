package bench

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func newReport() *cobra.Command {
	var markdown bool
	c := &cobra.Command{
		Use:   "report [OLD] RESULT",
		Short: "Show a result as an HTML page, or beside an older one",
		Long: `Write a page with the figures and charts of a load test to its directory, that of --out: ` + report.PageFile + `.
The page is one file that needs no network. With an older result, the page shows both: ` + report.CompareFile + `.`,
		Example: `  nacos-tck bench report results
  nacos-tck bench report old new
  nacos-tck bench report results --markdown >> summary.md    # for a pull request`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) < 1 || len(args) > 2 {
				return exit.Usage("expected the directory of a result (bench --out DIRECTORY), or those of an old and a new one, found %d arguments", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, directories []string) error {
			for _, directory := range directories {
				if err := refuseFile(directory); err != nil {
					return err
				}
			}

			results, err := report.Read(directories...)
			if err != nil {
				return exit.Usage("expected the directory of a result (bench --out DIRECTORY): %w", err)
			}
			if markdown {
				return exit.Defect(report.WriteMarkdown(c.OutOrStdout(), results...))
			}
			path, err := report.Save(directories[len(directories)-1], results...)
			if err == nil {
				_, err = fmt.Fprintln(c.OutOrStdout(), path)
			}
			return exit.Defect(err)
		},
	}
	c.Flags().BoolVar(&markdown, "markdown", false, "print a summary in Markdown instead")
	return c
}

// refuseFile returns an error that says what a file is, if the path names a file in place of a directory.
func refuseFile(path string) error {
	info, err := os.Stat(path)
	isFile := err == nil && info.Mode().IsRegular()
	if !isFile {
		return nil
	}

	if _, err := benchdiff.Read(path); err != nil {
		return err
	}
	return exit.Usage("expected the directory of a result, found the file %s: name %s", path, filepath.Dir(path))
}
