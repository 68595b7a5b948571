package main

import (
	_ "embed"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/template"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

//go:embed page.md.tmpl
var pageTemplate string

// sdk is the run of one version of an SDK.
type sdk struct {
	*reports.Run
	Language, Version string
	// The counts are of checks.
	Passes, Failures, Undecided int
	Defects                     []*defect
}

// defect has the failed checks of one cause.
type defect struct {
	Anchor string
	// Checks has the ids. The first check is the example, with the description of its scenario as Steps.
	Checks  []string
	Example reports.CheckResult
	Steps   string
}

func newSDK(name string, run *reports.Run, known []reports.Expectation) sdk {
	s := sdk{Run: run}
	s.Language, s.Version, _ = strings.Cut(name, "-")
	decision.Apply(known, run.Checks)
	for _, check := range run.Checks {
		if check.Verdict == reports.Pass {
			s.Passes++
		}
		if undecided(check) {
			s.Undecided++
		}
		if !failed(check) {
			continue
		}
		s.Failures++
		cause := check.Expectation.Reason
		i := slices.IndexFunc(s.Defects, func(d *defect) bool { return cause != "" && d.Example.Expectation.Reason == cause })
		if i >= 0 {
			s.Defects[i].Checks = append(s.Defects[i].Checks, check.ID)
			continue
		}
		anchor := strings.ReplaceAll(fmt.Sprintf("%s-%s-%d", s.Language, s.Version, len(s.Defects)+1), ".", "")
		s.Defects = append(s.Defects, &defect{Anchor: anchor, Checks: []string{check.ID}, Example: check, Steps: steps(run, check)})
	}
	return s
}

func failed(check reports.CheckResult) bool {
	return check.Verdict == reports.Fail || check.Verdict == reports.Untestable
}

func undecided(check reports.CheckResult) bool {
	return check.Verdict == reports.Inconclusive || check.Verdict == reports.HarnessError
}

func steps(run *reports.Run, check reports.CheckResult) string {
	var all []string
	for _, scenario := range run.Timelines {
		if slices.Contains(check.Timelines, scenario.ID) {
			all = append(all, scenario.About)
		}
	}
	return strings.Join(all, " ")
}

// Cell sums up the checks of a requirement. A failure outranks an undecided check, and that a pass.
func (s sdk) Cell(requirement string) string {
	var passed []reports.CheckResult
	isUndecided := false
	for _, check := range s.Checks {
		switch {
		case check.Requirement != requirement:
		case failed(check):
			i := slices.IndexFunc(s.Defects, func(d *defect) bool { return slices.Contains(d.Checks, check.ID) })
			return fmt.Sprintf("[**fail**](#%s)", s.Defects[i].Anchor)
		case undecided(check):
			isUndecided = true
		case check.Verdict == reports.Pass:
			passed = append(passed, check)
		}
	}
	if isUndecided {
		return "inconclusive"
	}
	if len(passed) == 0 {
		return "–"
	}
	if longest, ok := longestTime(passed); ok {
		return fmt.Sprintf("%.1f s", longest)
	}
	return "pass"
}

func longestTime(checks []reports.CheckResult) (seconds float64, found bool) {
	for _, check := range checks {
		if check.Took != nil {
			seconds = max(seconds, *check.Took)
			found = true
		}
	}
	return seconds, found
}

// area is a table of the page. Requirements has one check of each row.
type area struct {
	Name         string
	Requirements []reports.CheckResult
}

func areasOf(sdks []sdk) []*area {
	var areas []*area
	seen := map[string]bool{}
	for _, s := range sdks {
		for _, check := range s.Checks {
			if seen[check.Requirement] {
				continue
			}
			seen[check.Requirement] = true
			i := slices.IndexFunc(areas, func(a *area) bool { return a.Name == check.Area })
			if i < 0 {
				i = len(areas)
				areas = append(areas, &area{Name: check.Area})
			}
			areas[i].Requirements = append(areas[i].Requirements, check)
		}
	}
	return areas
}

func writePage(w io.Writer, sdks []sdk) error {
	page, err := template.New("page").Funcs(template.FuncMap{
		"code":     plaintext.Code,
		"join":     strings.Join,
		"lastPart": func(id string) string { return id[strings.LastIndex(id, ".")+1:] },
		"anchor":   func(id string) string { return strings.ReplaceAll(id, ".", "") },
		"next":     func(i int) int { return i + 1 },
	}).Parse(pageTemplate)
	if err != nil {
		return err
	}
	return page.Execute(w, map[string]any{"SDKs": sdks, "Areas": areasOf(sdks)})
}
