package report

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// evaluators has the checks for each kind of run.
var evaluators = map[reports.RunKind]func(*reports.Recording) (*reports.Run, error){
	reports.ConformanceRun: judgeConformance,
	reports.ExploreRun:     conformance.JudgeExploration,
	reports.ChaosRun:       judgeChaos,
	reports.UpgradeRun:     judgeChaos,
	reports.ClientRun:      clients.Judge,
	reports.WatchRun:       clients.JudgeWatch,
}

func judgeChaos(recording *reports.Recording) (*reports.Run, error) {
	return chaos.Judge(recording, watch.Watcher{})
}

// Judge evaluates the recording in a directory or file again, and calls use with the result while the recording is open. An
// incomplete recording is evaluated as far as it goes, with a line to warnings.
func Judge(path string, warnings io.Writer, use func(*reports.Run) error) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, reports.LogFile)
	}
	recording, err := reports.OpenRecording(path)
	switch {
	case errors.Is(err, reports.ErrTruncated):
		fmt.Fprintln(warnings, err)
	case err != nil:
		return exit.With(reports.ExitUsage, err)
	}
	defer recording.Close()
	line := recording.Log.Header.Line
	if err := fixtures.CheckLine(line); err != nil {
		return exit.Usage("%s: %w", path, err)
	}
	kind := recording.Log.Header.Kind
	evaluate, isKnown := evaluators[kind]
	if !isKnown {
		return exit.Usage("%s: a run of the kind %q cannot be evaluated again", path, kind)
	}
	run, err := evaluate(recording)
	if err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	return use(run)
}

func judgeConformance(recording *reports.Recording) (*reports.Run, error) {
	suites, err := conformance.SuitesOf(recording.Log)
	if err != nil {
		return nil, err
	}
	var checks []engine.Check
	for _, suite := range suites {
		checks = append(checks, suite.Checks...)
		leaveOutNewer(&recording.Log.Plan, suite)
	}
	log, err := engine.EvaluateRecording(checks, recording, conformance.Trust())
	if err != nil {
		return nil, err
	}
	return decision.Assemble(log), nil
}

// leaveOutNewer adds the checks of a suite that a plan lacks as not run. The run has not taken their steps, and neither its selection nor
// its known defects cover them.
func leaveOutNewer(plan *reports.Plan, suite conformance.Suite) {
	isPlanned := map[string]bool{}
	for _, c := range plan.Checks {
		isPlanned[c.ID] = true
	}

	for _, c := range suite.Checks {
		if !isPlanned[c.ID] {
			newer := reports.PlannedCheck{ID: c.ID, Area: suite.Area, NotRun: engine.NotRecorded, Why: "the recording is older than the check"}
			plan.Checks = append(plan.Checks, newer)
		}
	}
}
