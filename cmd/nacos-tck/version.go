package main

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newVersion() *cobra.Command {
	return &cobra.Command{
		Use:     "version",
		Short:   "Print the version, and the release lines of Nacos that it tests",
		Example: "  nacos-tck version",
		Args:    help.NoArguments("leave it out"),
		Run:     func(c *cobra.Command, _ []string) { fmt.Fprint(c.OutOrStdout(), versionText()) },
	}
}

func versionText() string {
	tool := thisTool()
	text := fmt.Sprintf("%s %s\n", tool.Name, tool.Version)
	if tool.Revision != "" {
		text += fmt.Sprintf("revision  %s\n", tool.Revision)
	}
	return text + fmt.Sprintf("lines     %s\nbuilt by  %s for %s/%s\n", strings.Join(fixtures.Lines(), ", "), runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

// thisTool describes this program in reports.
func thisTool() reports.Tool {
	tool := reports.Tool{Name: "nacos-tck", Version: "(devel)"}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return tool
	}
	if info.Main.Version != "" {
		tool.Version = info.Main.Version
	}
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			tool.Revision = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			tool.Revision += " (modified)"
		}
	}
	return tool
}
