package report

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Read reads runs that are given as [NAME=]PATH. A JSON file that was renamed gives its name to a run without one.
func Read(args []string) ([]reports.Named, error) {
	var runs []reports.Named
	for _, arg := range args {
		name, path, named := strings.Cut(arg, "=")
		if _, err := os.Stat(arg); err == nil || !named {
			name = ""
			path = arg
		}
		run, err := reports.ReadRun(path, decision.Assemble)
		if err != nil {
			return nil, exit.With(reports.ExitUsage, err)
		}
		if file := filepath.Base(path); name == "" && filepath.Ext(file) == ".json" && file != reports.JSONFile {
			name = strings.TrimSuffix(file, ".json")
		}
		runs = append(runs, reports.Named{Name: name, Run: run})
	}
	return runs, nil
}
