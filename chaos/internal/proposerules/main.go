// Command proposerules prints a known defect for each finding of some chaos runs on an official release, in the form of the catalogue.
//
//	go run ./chaos/internal/proposerules RUN...
//
// Each RUN is a directory of --out. The runs are judged again with today's catalogue, and their flaky and rare findings count too.
// A proposal is only what the runs have shown: confirm it in the source of Nacos before you add it.
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "proposerules: %v\n", err)
		os.Exit(1)
	}
}

func run(dirs []string) error {
	if len(dirs) == 0 {
		return errors.New("expected the directories of chaos runs, found none")
	}

	all := &reports.Run{Kind: reports.ChaosRun}
	var versions []string
	for _, dir := range dirs {
		failures, version, err := failuresIn(dir)
		if err != nil {
			return fmt.Errorf("%s: %w", dir, err)
		}

		all.Checks = append(all.Checks, failures...)
		versions = append(versions, version)
	}

	for _, finding := range all.Problems() {
		fmt.Print(proposal(finding, versions))
	}
	return nil
}

// failuresIn returns the checks of a run that no known defect excuses, whatever their repetitions have decided.
func failuresIn(dir string) (failures []reports.CheckResult, version string, _ error) {
	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	if err != nil {
		return nil, "", err
	}
	defer recording.Close()

	judged, err := chaos.Judge(recording, nil)
	if err != nil {
		return nil, "", err
	}

	for _, c := range judged.Checks {
		c.UnexcusedSymptoms = decision.Unexcused(c, recording.Log.Expectations)
		if c.Verdict != reports.Fail || len(c.UnexcusedSymptoms) == 0 {
			continue
		}

		c.ID += " in " + dir // each run numbers its items anew
		c.Expectation = reports.Standing{Status: reports.Unexpected}
		failures = append(failures, c)
	}
	return failures, recording.Log.Header.Target.Version, nil
}
