package chaos

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// saveReproductions writes a scenario file for each finding of a chaos run to the directory of --out, and names the files in the report.
func (f *Flags) saveReproductions(run *reports.Run, scenarios []scenario.Scenario) error {
	if f.Out == "" || run.Kind != reports.ChaosRun {
		return nil
	}

	saved := reports.Statement{Topic: reports.TopicReproductions, Kind: reports.StatementWarning, Text: "These commands repeat the findings:"}
	for _, r := range chaos.Reproductions(run, scenarios) {
		file := filepath.Join(f.Out, "findings", fmt.Sprint(r.Number, ".yaml"))
		if err := writeScenarios(file, r.Scenarios); err != nil {
			return fmt.Errorf("write the scenario of finding %d: %w", r.Number, err)
		}

		words := append([]string{"nacos-tck chaos run", plaintext.ShellWord(file)}, r.Flags...)
		command := fmt.Sprintf("%s --seed=%d", f.Target.Command(strings.Join(words, " ")), run.Seed)
		saved.Details = append(saved.Details, fmt.Sprintf("%d: %s", r.Number, command))
		if r.Number == 1 {
			run.Reproduction = command
		}
	}

	if len(saved.Details) > 0 {
		run.Statements = append(run.Statements, saved)
	}
	return nil
}

func writeScenarios(file string, scenarios []scenario.Scenario) error {
	content, err := scenario.File(scenarios...)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}

	return atomicfile.Write(file, 0o644, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}
