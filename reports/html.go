package reports

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/page"
)

//go:embed report.html
var reportText string

var reportParts = page.Parse(template.FuncMap{
	"capitalize": capitalize, "join": strings.Join, "number": Number, "quotations": quotations,
	"headline": CheckResult.title, "codeSuffix": CheckResult.codeSuffix, "known": expectationReason, "drawing": drawingOf,
	"afterAccepting":  func() string { return afterAccepting },
	"beforeVarying":   func() string { return beforeVarying },
	"testClientsNote": func() string { return testClientsNote },
}, reportText)

// reportPage is the data of the template.
type reportPage struct {
	Baseline *BaselineRun
	Doubts   []string
	// Cover is nil unless the run is an upgrade.
	Cover *cover

	// A run with a baseline has Changes and Harmless, and any other run has Findings.
	Findings []shownFinding
	Changes  []shownPart
	Harmless []shownChange

	FailedTimelines, OtherTimelines []shownOverview

	Summaries, Warnings, Notes []Statement
	Counts, LeftOut            string
	KnownDefects               []string
	// ClientTable is nil unless the run has tested official clients.
	ClientTable *clientTable
	// Runbook is nil unless the run is a rehearsal.
	Runbook *Statement
	Areas   []section
}

// WriteHTML writes the run as a page that needs no other files.
func WriteHTML(w io.Writer, run *Run) error {
	problems := run.Problems()
	data := reportPage{
		Baseline: run.Baseline, Doubts: run.doubts(), Cover: run.cover(problems),
		Summaries: run.statements(StatementSummary), Warnings: run.statements(StatementWarning),
		Notes:  without(run.statements(StatementNote), TopicRunbook),
		Counts: run.counts(), LeftOut: run.leftOut(), KnownDefects: run.knownDefects(),
		ClientTable: run.clientTable(), Runbook: run.runbook(),
	}
	data.FailedTimelines, data.OtherTimelines = run.overviews()

	// The findings come before the sections, whose checks link to the evidence that a finding has shown.
	view := newCheckView(run)
	if run.Baseline == nil {
		data.Findings = view.findings(problems)
	} else {
		data.Changes, data.Harmless = view.changes()
	}
	data.Areas = view.sections()

	return page.Report{
		Subject: run.pageSubject(), Verdict: run.pageVerdict(len(problems)), Outcome: run.pageOutcome(), Builds: run.builds(),
		List: "Checks", Counts: view.counts, Facts: run.facts(), Parts: reportParts, Data: data,
	}.Write(w)
}

func (r *Run) pageSubject() string {
	switch {
	case r.Upgrade != nil:
		return r.title(strings.TrimSpace)
	case r.Baseline != nil:
		return r.Kind.title() + ", compared with the old build"
	}
	return r.Kind.title()
}

func (r *Run) pageVerdict(findings int) string {
	switch {
	case r.Baseline != nil:
		return r.gateVerdict()
	case findings > 0:
		return capitalize(r.Conclusion()) + ": " + Number(findings, "finding")
	}
	return capitalize(r.Conclusion())
}

// pageOutcome is inconclusive for every run that has neither passed nor failed, such as an interrupted run.
func (r *Run) pageOutcome() page.Outcome {
	switch r.Exit {
	case ExitExpected:
		return page.Passed
	case ExitFailed:
		return page.Failed
	}
	return page.Inconclusive
}

// builds names what the run has tested. Two builds often report the same version, so each has the time of its test.
func (r *Run) builds() []page.Fact {
	if r.Upgrade != nil { // its subject names all versions
		return nil
	}
	if r.Baseline != nil {
		return []page.Fact{
			{Label: "Old build", Text: testedAt(r.Baseline.Target.title(), r.Baseline.Start)},
			{Label: "New build", Text: testedAt(r.Target.title(), r.Start)},
		}
	}
	return []page.Fact{{Label: capitalize(r.Kind.subject()), Text: testedAt(r.Target.title(), r.Start)}}
}

func testedAt(build string, start time.Time) string {
	if start.IsZero() {
		return build
	}
	return build + ", " + start.UTC().Format("2006-01-02 15:04") + " UTC"
}

// runbook returns the statement with the steps of an upgrade, or nil.
func (r *Run) runbook() *Statement {
	at := slices.IndexFunc(r.Statements, func(s Statement) bool { return s.Topic == TopicRunbook })
	if at < 0 {
		return nil
	}
	return &r.Statements[at]
}

// title names the server for people.
func (t Target) title() string {
	switch {
	case strings.Contains(t.Name, " "+t.Version+" "), strings.Contains(t.Name+" ", ":v"+t.Version+" "):
		return t.Name
	case strings.Contains(t.Name, "://") && t.Version != "":
		return t.Name + " (version " + t.Version + ")"
	}
	return strings.TrimSpace(t.Name + " " + t.Version)
}

// facts returns what readers need to judge or repeat the run.
func (r *Run) facts() (facts []page.Fact) {
	add := func(label, text string) { facts = append(facts, page.Fact{Label: label, Text: text}) }

	add("Command", strings.TrimSpace(r.Command+" "+r.CommandEnd))
	add("Exit code", fmt.Sprintf("%d: %s", r.Exit, ExitMeaning(r.Exit)))
	add("Tested as version", r.Line)
	for _, port := range sortedKeys(r.Target.Addresses) {
		add("Address for "+port, r.Target.Addresses[port])
	}
	add("Duration", Duration(time.Duration(r.Summary.Seconds*float64(time.Second))))
	add("Tool", r.Tool.Title())
	add("Machine", fmt.Sprintf("%s/%s, %d CPUs, %s", r.Environment.OS, r.Environment.Arch, r.Environment.CPUs, r.Environment.Go))

	for _, note := range r.notes() {
		add("Note", note)
	}
	return facts
}
