package reports

import (
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/page"
)

var (
	//go:embed report.html
	reportTemplate string
	//go:embed report.js
	reportScript string

	reportContent = template.Must(template.New("report").Funcs(template.FuncMap{
		"outcome":    func(c CheckResult) string { return strings.ToLower(outcomeWord(c)) },
		"finding":    func(c CheckResult) string { return strings.ToLower(findingWord(c)) },
		"quotations": quotations, "items": Problem.items, "server": Target.title, "headline": CheckResult.title,
		"found": actualText, "known": expectationReason,
		"drawings": drawingsOf, "legend": (*Overview).legend, "quietLanes": (*Overview).quietLanes,
		"groups": tally.groups, "shown": tally.shown, "extent": Problem.extent, "beforeVarying": func() string { return beforeVarying },
		"codeSuffix": CheckResult.codeSuffix, "afterAccepting": func() string { return afterAccepting },
		"firstLine": CheckResult.proof, "capitalize": capitalize, "testClientsNote": func() string { return testClientsNote },
	}).Parse(reportTemplate))
)

// reportPage is the data of the template.
type reportPage struct {
	*Run
	Counts, LeftOut, AreaName string
	Doubts, KnownDefects      []string
	Summaries, Warnings       []Statement
	// LeadsWithVerdict is true if the summaries follow the verdict.
	LeadsWithVerdict bool
	// ClientTable is nil unless the run has tested official clients.
	ClientTable *clientTable
	// Cover is nil unless the run is an upgrade.
	Cover *cover
	// Runbook is nil unless the run is a rehearsal.
	Runbook *Statement
	// Worst are the problems of the first screen, More the others.
	Worst, More []Problem
	// Changes and Harmless are the list of a run with a baseline.
	Changes  []part
	Harmless []entry
	Tallies  []tally
	Total    tally
	// Overviews are the timelines that have one, those with a violation first.
	Overviews []shownOverview
	Areas     []section
	Occurring []Verdict
	Facts     []fact
}

// WriteHTML writes the run as a page that needs no other files.
func WriteHTML(w io.Writer, run *Run) error {
	const mostOpen = 5
	problems := run.Problems()
	changes, harmless := partsOf(run.changes())
	worst := min(mostOpen, len(problems))

	title := run.title(strings.TrimSpace) + ": " + run.Conclusion()
	if run.Baseline != nil {
		title = run.gateVerdict()
	}

	return page.Page{
		Title:   title,
		Content: reportContent, Script: reportScript,
		Data: reportPage{
			Run: run, Counts: run.counts(), LeftOut: run.leftOut(), AreaName: run.Kind.areaName(), Doubts: run.doubts(),
			KnownDefects: run.knownDefects(), Summaries: run.statements(StatementSummary), Warnings: run.statements(StatementWarning),
			Worst: problems[:worst], More: problems[worst:], Tallies: run.tallies(), Total: run.total(),
			Overviews: run.overviews(), Areas: run.sections(), Occurring: run.occurring(), Facts: run.facts(), Runbook: run.runbook(),
			Cover: run.cover(problems), Changes: changes, Harmless: harmless, ClientTable: run.clientTable(),
			LeadsWithVerdict: run.Kind.info().leadsWithVerdict,
		},
	}.Write(w)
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

// fact is something that readers need to judge or repeat a run.
type fact struct{ Label, Text string }

func (r *Run) facts() []fact {
	facts := []fact{{capitalize(r.Kind.subject()), r.Target.title()}}
	for _, port := range sortedKeys(r.Target.Addresses) {
		facts = append(facts, fact{"Address for " + port, r.Target.Addresses[port]})
	}
	for _, note := range r.notes() {
		facts = append(facts, fact{"Note", note})
	}
	for _, s := range r.statements(StatementNote) {
		if s.Topic == TopicRunbook {
			continue
		}
		facts = append(facts, fact{"Note", s.Text})
		for _, detail := range s.Details {
			facts = append(facts, fact{Text: detail})
		}
	}
	facts = append(facts, fact{"Release line", r.Line})
	if !r.Start.IsZero() {
		facts = append(facts, fact{"Start", r.Start.UTC().Format(time.DateTime) + " UTC"})
	}
	return append(facts,
		fact{"Length", Duration(time.Duration(r.Summary.Seconds * float64(time.Second)))},
		fact{"Command", strings.TrimSpace(r.Command + " " + r.CommandEnd)},
		fact{"Tool", r.Tool.Title()},
		fact{"Machine", fmt.Sprintf("%s/%s, %d CPUs, %s", r.Environment.OS, r.Environment.Arch, r.Environment.CPUs, r.Environment.Go)},
		fact{"Exit code", fmt.Sprintf("%d: %s", r.Exit, ExitMeaning(r.Exit))})
}

// section has the requirements of an area.
type section struct {
	Name         string
	Requirements []*requirement
}

// requirement has the results of all checks of a requirement.
type requirement struct {
	Requirement
	Level              Level
	Sentence, Expected string
	Counts             []count
	// Others are the checks without details.
	Details, Others []detail
}

type count struct {
	Verdict
	// Blocked checks, and checks that are marked as known, are counted apart from the others with their verdict.
	Blocked bool
	IsKnown bool
	Number  int
}

// sections groups the checks by area and requirement. It leaves out what the user has not selected, and scenarios with faults
// that have not run.
func (r *Run) sections() []section {
	known := map[string]Requirement{}
	for _, k := range r.Requirements {
		known[k.ID] = k
	}
	timelines := map[string]TimelineResult{}
	for _, t := range r.Timelines {
		timelines[t.ID] = t
	}
	tested := map[string]bool{}
	for _, area := range r.tallies() {
		tested[area.Name] = true
	}
	areas := map[string]int{}
	requirements := map[string]*requirement{}
	var sections []section
	for _, c := range r.Checks {
		if c.isUnselected() || !r.Kind.info().showsUntestedAreas && !tested[c.Area] {
			continue
		}
		at, found := areas[c.Area]
		if !found {
			at = len(sections)
			areas[c.Area] = at
			sections = append(sections, section{Name: c.Area})
		}
		q := requirements[c.Requirement]
		if q == nil {
			q = &requirement{Requirement: known[c.Requirement], Level: c.Level, Sentence: c.Sentence, Expected: c.Expected}
			q.ID = c.Requirement
			requirements[c.Requirement] = q
			sections[at].Requirements = append(sections[at].Requirements, q)
		}
		q.add(r, c, timelines)
	}
	for _, q := range requirements {
		slices.SortStableFunc(q.Counts, func(a, b count) int { return cmp.Compare(severity(a.Verdict), severity(b.Verdict)) })
	}
	return sections
}

// severity ranks verdicts, the most serious first.
func severity(v Verdict) int {
	return slices.Index([]Verdict{Fail, Undeclared, Untestable, HarnessError, Inconclusive, Pass, Unsupported, Inapplicable, NotRun}, v)
}

func (q *requirement) add(r *Run, c CheckResult, timelines map[string]TimelineResult) {
	isKnown := r.Kind.info().leadsWithVerdict && groupOf(c) == knownFailure
	at := slices.IndexFunc(q.Counts, func(k count) bool { return k.Verdict == c.Verdict && k.Blocked == c.Blocked && k.IsKnown == isKnown })
	if at < 0 {
		at = len(q.Counts)
		q.Counts = append(q.Counts, count{Verdict: c.Verdict, Blocked: c.Blocked, IsKnown: isKnown})
	}
	q.Counts[at].Number++
	d := detail{CheckResult: c, Name: strings.TrimPrefix(c.ID, c.Requirement+"."), IsKnown: isKnown}
	if c.Expectation.Status == Expected && !failed(c.Verdict) {
		q.Others = append(q.Others, d)
		return
	}
	d.Again = runAgain(r, c)
	d.Charts = chartsOf(c, timelines)
	d.Exchanges = exchangesOf(c)
	q.Details = append(q.Details, d)
}

// detail is a check as the page shows it.
type detail struct {
	CheckResult
	// Name is the part of the id after that of the requirement.
	Name      string
	Again     string
	Charts    []chart
	Exchanges []shownExchange
	// IsKnown is true if markKnown replaces the verdict.
	IsKnown bool
}
