package chaos

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/timeline"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// assemble returns the outcome of a run, with an overview of each scenario, and the result of an upgrade.
func assemble(log *reports.Log, watcher Watcher) *reports.Run {
	run := decision.Assemble(log)

	if log.Header.Ways != nil {
		run.MissingParts = []reports.MissingPart{}
	}

	var snapshots snapshotFindings
	var withoutMajority, replaced, repeated []string
	var coverage readback.Coverage
	for i := range run.Timelines {
		t := &run.Timelines[i]
		events := eventsOf(log, t.ID)
		replaced = append(replaced, reasonsOfEvent(history.EventReplaced, t.Area, events)...)
		repeated = append(repeated, reasonsOfEvent(history.EventRepeated, t.Area, events)...)
		events = history.OnLastCluster(events)
		h, err := history.Decode(events)
		if err != nil { // the checks report the error
			continue
		}

		if len(events) > 0 {
			startAt(run, t, events[0].Sent)
			h.Start = run.Start.Add(events[0].Sent)
		}

		addMissingParts(run, h)
		snapshots.add(t.Area, h)
		if h.ReadBack != nil {
			t.Copies = h.ReadBack.Copies()
		}
		if h.ReadBack != nil && t.Copies == 0 { // copies of one item are not meant to cover the API
			coverage.Add(h.ReadBack)
		}

		if watcher != nil {
			watcher.AddResult(run, h, events)
		}

		if len(h.Reads) > 0 {
			t.Overview = timeline.Overview(h, limitsOf(t.Area, run.Line))
			t.Overview.Violation = firstViolation(run.Checks, t.Area)
		}
		for _, line := range timeline.WithoutMajority(h) {
			withoutMajority = append(withoutMajority, t.Area+": "+line)
		}
	}

	if len(withoutMajority) > 0 {
		run.Statements = append(run.Statements, lostMajority(run, withoutMajority))
	}
	if len(replaced) > 0 {
		run.Statements = append(run.Statements, FailedStarts(replaced))
	}
	if run.Kind == reports.ChaosRun {
		run.Statements = append(run.Statements, notCovered(&coverage, run.Seed)...)
		run.Statements = append(run.Statements, missingPartsStatements(run)...)
		run.Statements = append(run.Statements, baseStatements(run, log)...)
		run.Statements = append(run.Statements, copiesStatements(run)...)
		run.Statements = append(run.Statements, snapshots.statements()...)
		run.Statements = append(run.Statements, knownFailuresMet(run, log.Expectations)...)
		run.Statements = append(run.Statements, overloadStatements(run, repeated)...)
	}
	return run
}

// lostMajority is a warning for an upgrade. The scenarios of a chaos run cause the loss on purpose, so it must not read like a finding.
func lostMajority(run *reports.Run, details []string) reports.Statement {
	s := reports.Statement{
		Topic: "no-majority", Kind: reports.StatementWarning, Details: details,
		Text: "The cluster lost its majority. Writes that need Raft then fail until enough nodes are back, however long that takes.",
	}
	if run.Kind == reports.ChaosRun && run.Exit != reports.ExitExpected {
		s.Kind = reports.StatementNote
	}
	return s
}

// FailedStarts returns the warning about clusters that were replaced, with the reason for each.
func FailedStarts(reasons []string) reports.Statement {
	return reports.Statement{
		Topic: "failed-starts", Kind: reports.StatementWarning, Details: reasons,
		Text: "Clusters that failed their start were replaced. No check counts these starts.",
	}
}

// knownFailuresMet names the failures that need not show in every run, and have shown in this run.
func knownFailuresMet(run *reports.Run, expectations []reports.Expectation) []reports.Statement {
	var reasons []string
	checks := map[string][]string{}
	for _, c := range run.Checks {
		for _, reason := range decision.ReasonsOfKnownDefects(c, expectations) {
			if checks[reason] == nil {
				reasons = append(reasons, reason)
			}
			checks[reason] = append(checks[reason], c.ID)
		}
	}
	if len(reasons) == 0 {
		return nil
	}

	s := reports.Statement{Topic: reports.TopicKnownFailuresMet, Kind: reports.StatementSummary, Text: "Known defects have occurred, and do not fail the run:"}
	if run.Exit != reports.ExitExpected {
		s.Kind = reports.StatementWarning
		s.Text = "The run has met known failures too, which are not the cause of its verdict:"
	}

	for _, reason := range reasons {
		where := checks[reason][0]
		if more := len(checks[reason]) - 1; more > 0 {
			where += fmt.Sprintf(" and %d more", more)
		}
		s.Details = append(s.Details, where+": "+reason)
	}

	if ids := idsOfDefects(reasons, expectations); len(ids) > 0 {
		s.ShortText = s.Text + " " + strings.Join(ids, ", ") + "."
	}
	return []reports.Statement{s}
}

// idsOfDefects returns nil unless each reason is that of a defect in the catalogue. The entries of a user's file have no ids.
func idsOfDefects(reasons []string, expectations []reports.Expectation) (ids []string) {
	for _, reason := range reasons {
		at := slices.IndexFunc(expectations, func(e reports.Expectation) bool { return e.Reason == reason && e.Defect != "" })
		if at < 0 {
			return nil
		}
		ids = append(ids, expectations[at].Defect)
	}
	return lists.Unique(ids)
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

// firstViolation returns the second in which the first check of a scenario failed, or 0. Known failures count only if there is no other.
func firstViolation(checks []reports.CheckResult, scenario string) float64 {
	first := map[reports.Status]float64{}
	for _, c := range checks {
		if c.Area != scenario || c.Verdict != reports.Fail || len(c.Evidence) == 0 {
			continue
		}

		status := c.Expectation.Status
		if at := c.Evidence[len(c.Evidence)-1].Sent; first[status] == 0 || at < first[status] {
			first[status] = at
		}
	}
	return cmp.Or(first[reports.Unexpected], first[reports.Expected])
}

// Judge evaluates the recording of an earlier run again. The watcher can be nil if that run had no upgrade.
func Judge(recording *reports.Recording, watcher Watcher) (_ *reports.Run, err error) {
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
		if c.Area == upgradeScenario {
			if watcher == nil {
				return nil, errNoWatcher
			}
			// Older recordings lack the data for some of these checks.
			checks = append(checks, slices.DeleteFunc(upgradeChecks(watcher, obstacle), wasNotPlanned)...)
		}
		timelines = append(timelines, timelineOf(c.Area))
		checks = append(checks, slices.DeleteFunc(checksOf(c.Area, log.Header.Line, obstacle, &gate{expectations: log.Expectations}), wasNotPlanned)...)
	}
	if log.Events, err = recording.Events(timelines...); err != nil {
		return nil, err
	}
	return assemble(engine.EvaluateLog(checks, &log, trust()), watcher), nil
}
