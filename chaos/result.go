package chaos

import (
	"math"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/chaos/timeline"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// assemble returns the outcome of a run, with an overview of each scenario, and the result of an upgrade.
func assemble(log *reports.Log) *reports.Run {
	run := reports.Assemble(log)

	var withoutMajority []string
	for i := range run.Timelines {
		t := &run.Timelines[i]
		events := eventsOf(log, t.ID)
		h, err := history.Decode(events)
		if err != nil { // the checks report the error
			continue
		}

		if len(events) > 0 {
			startAt(run, t, events[0].Sent)
			h.Start = run.Start.Add(events[0].Sent)
		}

		record, err := upgrade.Decode(h, events)
		if err == nil && (record.Start != nil || run.Kind == reports.UpgradeRun) {
			h.IsUpgrade = true
			record.AddResult(run)
		}

		if len(h.Reads) > 0 {
			t.Overview = timeline.Overview(h, limitsOf(t.Area, run.Line))
			t.Overview.Violation = firstViolation(run, t.Area)
		}
		for _, line := range timeline.WithoutMajority(h) {
			withoutMajority = append(withoutMajority, t.Area+": "+line)
		}
	}

	if len(withoutMajority) > 0 {
		run.Statements = append(run.Statements, reports.Statement{
			Topic: "no-majority", Kind: reports.StatementWarning, Details: withoutMajority,
			Text: "The cluster lost its majority. Writes that need Raft then fail until enough nodes are back, however long that takes.",
		})
	}
	return run
}

func eventsOf(log *reports.Log, timeline string) (events []reports.Event) {
	for _, e := range log.Events {
		if e.Timeline == timeline {
			events = append(events, e)
		}
	}
	return events
}

// startAt lets a timeline and its evidence count from its first event, as its history does. Before that event, an upgrade can
// spend minutes on the conformance checks.
func startAt(run *reports.Run, t *reports.TimelineResult, first time.Duration) {
	offset := first.Seconds() - t.Started
	earlier := func(seconds float64) float64 { return math.Round((seconds-offset)*1e6) / 1e6 }

	t.Started = first.Round(time.Microsecond).Seconds()
	t.Seconds = max(earlier(t.Seconds), 0)

	for _, c := range run.Checks {
		for i, e := range c.Evidence {
			if e.Timeline == t.ID {
				c.Evidence[i].Sent = earlier(e.Sent)
				c.Evidence[i].Received = earlier(e.Received)
			}
		}
	}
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
