package conformance

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

var changeID = regexp.MustCompile(`^[0-9a-f]{8}$`)

// checkAccept finds the mistakes in --accept that need no run.
func (f *conformanceFlags) checkAccept(c *cobra.Command) error {
	isNoID := func(id string) bool { return !changeID.MatchString(id) }

	switch {
	case !c.Flags().Changed("accept"):
		return nil
	case len(f.accept) == 0 || slices.ContainsFunc(f.accept, isNoID):
		return exit.Usage("--accept: expected ids such as 3fa9c07e, found %q: copy them from the list of changes", strings.Join(f.accept, ","))
	case !f.WritesExpectations():
		return exit.Usage("--accept chooses the changes for a file: name that file with --write-expectations")
	case f.base == "" && f.baseline == "":
		return exit.Usage("--accept chooses among the changes since an old build: name that build with --base or --baseline")
	}
	return nil
}

// save writes the reports of the whole run, and the expectations for the changes of --accept.
func (f *conformanceFlags) save(run *reports.Run, known *fixtures.Expectations) error {
	if len(f.accept) == 0 || run.Stop != nil {
		return f.Save(run, known)
	}

	chosen, err := run.WithOnlyChanges(f.accept)
	if err != nil {
		return errors.Join(exit.Usage("--accept: %w; no expectations were written", err), f.SaveReports(run))
	}
	return errors.Join(f.SaveReports(run), f.SaveExpectations(chosen, known))
}
