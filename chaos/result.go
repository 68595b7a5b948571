package chaos

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/chaos/timeline"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// assemble returns the outcome of a run, with an overview of each scenario.
func assemble(log *reports.Log) *reports.Run {
	run := reports.Assemble(log)
	for i := range run.Timelines {
		t := &run.Timelines[i]
		var events []reports.Event
		for _, e := range log.Events {
			if e.Timeline == t.ID {
				events = append(events, e)
			}
		}
		if h, err := history.Decode(events); err == nil && len(h.Reads) > 0 { // the checks report the error
			t.Overview = timeline.Overview(h, limitsOf(t.Area, run.Line))
			t.Overview.Violation = firstViolation(run, t.Area)
			if record, err := upgrade.Decode(h, events); err == nil {
				run.Statements = append(run.Statements, record.Statements()...)
			}
		}
	}
	return run
}

// firstViolation returns the second in which the first check of a scenario failed, or 0.
func firstViolation(run *reports.Run, scenario string) (first float64) {
	for _, c := range run.Checks {
		if c.Area != scenario || c.Verdict != reports.Fail || len(c.Evidence) == 0 {
			continue
		}
		if at := c.Evidence[len(c.Evidence)-1].Sent; first == 0 || at < first {
			first = at
		}
	}
	return first
}

// Judge evaluates the recording of an earlier run again.
func Judge(recording *reports.Recording) (_ *reports.Run, err error) {
	log := *recording.Log
	var checks []engine.Check
	var timelines []string
	wasNotPlanned := func(c engine.Check) bool {
		return !slices.ContainsFunc(log.Plan.Checks, func(planned reports.PlannedCheck) bool { return planned.ID == c.ID })
	}
	for _, c := range log.Plan.Checks {
		if slices.Contains(timelines, timelineOf(c.Area)) {
			continue
		}
		obstacle := ""
		if !c.Applies {
			obstacle = "the cluster could not have the faults of the scenario"
		}
		if c.Area == upgradeScenario { // older recordings lack the data for some of these checks
			checks = append(checks, slices.DeleteFunc(upgradeChecks(obstacle), wasNotPlanned)...)
		}
		timelines = append(timelines, timelineOf(c.Area))
		checks = append(checks, checksOf(c.Area, log.Header.Line, obstacle)...)
	}
	if log.Events, err = recording.Events(timelines...); err != nil {
		return nil, err
	}
	return assemble(engine.EvaluateLog(checks, &log, trust())), nil
}
