package main

import (
	"cmp"
	"fmt"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// newVersion returns the command "version".
func newVersion() *cobra.Command {
	return &cobra.Command{
		Use:     "version",
		Short:   "Print the version, and the release lines of Nacos that it tests",
		Example: "  nacos-tck version",
		Args:    help.NoArguments("leave it out"),
		Run:     func(c *cobra.Command, _ []string) { fmt.Fprint(c.OutOrStdout(), versionText()) },
	}
}

// versionText returns what the command prints.
func versionText() string {
	tool := cli.ThisTool()
	revision := cmp.Or(tool.Revision, `unknown, because the build has not recorded it; "make build" in a checkout does`)
	return fmt.Sprintf("%s %s\nrevision  %s\nlines     %s\nbuilt by  %s for %s/%s\n",
		tool.Name, tool.Version, revision, strings.Join(fixtures.Lines(), ", "), runtime.Version(), runtime.GOOS, runtime.GOARCH)
}
