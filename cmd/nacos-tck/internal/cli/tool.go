package cli

import (
	"runtime/debug"

	"github.com/nacos-tck/nacos-tck/reports"
)

// ThisTool describes this program in reports.
func ThisTool() reports.Tool {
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
