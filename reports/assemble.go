package reports

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// NewRun returns the results of a log, without any decision about them. decision.Assemble returns the whole outcome.
func NewRun(log *Log) *Run {
	h := log.Header
	return &Run{
		Schema: ReportSchema, Kind: h.Kind, Tool: h.Tool, Target: h.Target, Line: h.Line, Mode: h.Mode, Selection: h.Selection,
		Command: h.Command, CommandEnd: h.CommandEnd, Environment: h.Environment, Start: h.Start, Preparation: h.Preparation, Seed: h.Seed,
		Routes:       h.Routes,
		Stop:         stopOf(log),
		Statements:   slices.Concat(h.Statements, log.Statements),
		Checks:       checkResults(log),
		Timelines:    timelineResults(log),
		Requirements: log.Plan.Requirements,
		Canaries:     append([]Canary{}, log.Canaries...),
	}
}

// Describe adds all that follows from the decided results: the summary, the findings and the statements.
func (r *Run) Describe(log *Log) {
	markBlocked(r.Checks)
	markRefusedForms(r.Checks, log)
	markRefusedNulls(r.Checks, log.Events)
	r.Races = log.Confirmation().Races
	r.Copies = log.Confirmation().Copies
	r.Statements = append(r.Statements, r.rareLosses()...)
	if r.Kind != ChaosRun { // package chaos has its own statements
		r.Statements = append(r.Statements, log.Confirmation().statements()...)
	}
	if b := log.Header.Baseline; b != nil {
		r.Statements = slices.Concat(r.Statements, r.baselineStatements(b), b.withoutSymptoms(), b.withoutValues(), r.unusedStatements())
	}

	addSteps(r, log)
	r.Summary = summarize(r.Checks, log.Header.Preparation+lasted(log))
	r.Summary.Outcomes = r.total().outcomes()
	r.Findings = r.findings()
	r.Clients = r.clientResults()
	for _, late := range log.Lateness {
		r.WorstLateness = max(r.WorstLateness, seconds(late.Worst))
	}
	if log.End != nil {
		r.Cleanup = log.End.Cleanup
	}

	r.Statements = slices.Concat(r.Statements, r.NewChecks(), r.newlyDecided(), r.knownDoubts(), r.unconfirmed())
	r.Statements = slices.Concat(r.Statements, renewals(log.Expectations), clientStatements(r))
}

func stopOf(log *Log) *RunStop {
	switch {
	case log.Stop != nil:
		return &RunStop{Cause: log.Stop.Cause, At: seconds(log.Stop.At), Reason: log.Stop.Reason}
	case log.End == nil:
		return &RunStop{Cause: CauseLogCut, At: seconds(lasted(log)), Reason: "the log is incomplete: the run crashed, or the file was truncated"}
	}
	return nil
}

// lasted returns the length of the run, or of the recorded part if the log is incomplete.
func lasted(log *Log) time.Duration {
	if log.End != nil {
		return log.End.Lasted
	}
	last := log.lastEvent
	for _, e := range log.Events {
		last = max(last, e.Received)
	}
	for _, e := range log.Ends {
		last = max(last, e.Ended)
	}
	return last
}

// checkResults joins plan and results. An incomplete log may lack results.
func checkResults(log *Log) []CheckResult {
	results := make(map[string]Result, len(log.Results))
	for _, r := range log.FinalResults() {
		results[r.Check] = r
	}
	evidence := newEventIndex(log)
	checks := make([]CheckResult, 0, len(log.Plan.Checks))
	for _, c := range log.Plan.Checks {
		r, found := results[c.ID]
		if !found {
			r = Result{Verdict: NotRun, Code: string(CauseLogCut), Reason: "the log has no result for it"}
		}
		checks = append(checks, CheckResult{
			ID: c.ID, Area: c.Area, Requirement: c.Requirement, Level: c.Level,
			Sentence: c.Sentence, Violation: c.Violation, Expected: c.Expected,
			Verdict: r.Verdict, Code: r.Code, Reason: r.Reason, Obstacle: r.Obstacle, OpenRoute: r.OpenRoute,
			Took: optionalSeconds(r.Took), Evidence: evidence.of(r.Evidence),
			Deviation: r.Deviation, Symptoms: r.Symptoms, Baseline: r.Baseline, Allowed: evidence.allowed(r.Allowed),
			Timelines: append([]string{}, c.Reads...), Labels: append([]string{}, c.Labels...),
			Unselected: c.NotRun == notSelected, Select: selectOnly(c),
		})
	}
	return checks
}

func optionalSeconds(d *time.Duration) *float64 {
	if d == nil {
		return nil
	}
	return new(seconds(*d))
}

// selectOnly returns the flags to run only this check.
func selectOnly(c PlannedCheck) string {
	if c.Again != "" {
		return c.Again
	}
	flags := "--select " + c.ID
	if slices.Contains(c.Labels, "time:slow") {
		flags += " --all"
	}
	if slices.Contains(c.Labels, "class:destructive") || slices.Contains(c.Labels, "class:exclusive") {
		flags += " --destructive"
	}
	if slices.Contains(c.Labels, LabelDefect) {
		flags += " --defects"
	}
	return flags
}

// LabelDefect is the label of checks that the official servers of the tested release line fail.
const LabelDefect = "defect"

// eventIndex finds the events that results cite as evidence.
type eventIndex struct {
	events  map[EventRef]Event
	started map[string]time.Duration
}

func newEventIndex(log *Log) eventIndex {
	x := eventIndex{events: map[EventRef]Event{}, started: map[string]time.Duration{}}
	for _, r := range log.Results {
		for _, ref := range r.Evidence {
			x.events[ref] = Event{}
		}
	}
	for _, e := range log.Events {
		if _, cited := x.events[e.Ref()]; cited {
			x.events[e.Ref()] = e
		}
	}
	for _, e := range log.Ends {
		x.started[e.Timeline] = e.Started
	}
	return x
}

func (x eventIndex) of(refs []EventRef) []Evidence {
	found := []Evidence{}
	for _, ref := range refs {
		e := x.events[ref]
		start := x.started[ref.Timeline]
		found = append(found, Evidence{
			Timeline: ref.Timeline, Seq: ref.Seq, Kind: e.Kind, Name: e.Name,
			Sent: seconds(e.Sent - start), Received: seconds(e.Received - start), Data: e.Data,
		})
	}
	return found
}

func (x eventIndex) allowed(a *Allowed) *AllowedTime {
	if a == nil {
		return nil
	}
	since := x.events[a.Since]
	from := since.Received - x.started[a.Since.Timeline]
	return &AllowedTime{Timeline: a.Since.Timeline, Since: since.Name, From: seconds(from + a.Window.After), Until: seconds(from + a.Window.Until)}
}

// addSteps adds the events to the timelines of the evidence.
func addSteps(run *Run, log *Log) {
	shown := map[string]bool{}
	for _, c := range run.Checks {
		for _, e := range c.Evidence {
			shown[e.Timeline] = true
		}
	}
	timelines := map[string]*TimelineResult{}
	for i := range run.Timelines {
		timelines[run.Timelines[i].ID] = &run.Timelines[i]
	}
	for _, e := range log.Events {
		if t := timelines[e.Timeline]; t != nil && shown[e.Timeline] {
			t.Steps = append(t.Steps, Step{Kind: e.Kind, Name: e.Name, Sent: seconds(e.Sent) - t.Started, Received: seconds(e.Received) - t.Started})
		}
	}
}

// repetitionSign is in the id of a timeline that repeats a planned one: "ID#2".
const repetitionSign = "#"

// timelineResults returns the planned timelines, each followed by its repetitions.
func timelineResults(log *Log) []TimelineResult {
	ends := map[string][]TimelineEnd{}
	for _, e := range log.Ends {
		planned, _, _ := strings.Cut(e.Timeline, repetitionSign)
		ends[planned] = append(ends[planned], e)
	}
	timelines := []TimelineResult{}
	for _, t := range log.Plan.Timelines {
		result := TimelineResult{ID: t.ID, Area: t.Area, About: t.About, Class: t.Class, Outcome: OutcomeNotRecorded}
		if len(ends[t.ID]) == 0 {
			timelines = append(timelines, result)
		}
		for _, e := range ends[t.ID] {
			result.ID = e.Timeline
			result.Started = seconds(e.Started)
			result.Seconds = seconds(e.Ended - e.Started)
			result.Outcome = e.Outcome
			result.Reason = e.Reason
			timelines = append(timelines, result)
		}
	}
	return timelines
}

// findings returns the list of changes in a run with a baseline, and else the problems.
func (r *Run) findings() (findings []Finding) {
	if r.Baseline == nil {
		return findingsOf(r.Problems())
	}

	for _, e := range r.changes() {
		if e.Impact != changes.NoImpact {
			findings = append(findings, e.finding())
		}
	}
	return findings
}

func findingsOf(problems []Problem) []Finding {
	var findings []Finding
	for _, p := range problems {
		own, blocked := p.split()
		findings = append(findings, Finding{Title: p.Title, Items: p.items(), Checks: idsOf(own), Blocks: idsOf(blocked)})
	}
	return findings
}

func idsOf(checks []CheckResult) []string {
	var ids []string
	for _, c := range checks {
		ids = append(ids, c.ID)
	}
	return ids
}

func summarize(checks []CheckResult, lasted time.Duration) Summary {
	s := Summary{
		Checks: len(checks), Seconds: seconds(lasted),
		Verdicts:     map[Verdict]int{},
		Expectations: map[Status]int{Expected: 0, Unexpected: 0, Stale: 0},
	}
	for _, v := range Verdicts() {
		s.Verdicts[v] = 0
	}
	for _, c := range checks {
		s.Verdicts[c.Verdict]++
		if c.Code == NotExamined {
			s.NotExamined++
		}
		s.Expectations[c.Expectation.Status]++
	}
	return s
}

func seconds(d time.Duration) float64 { return d.Round(time.Microsecond).Seconds() }
