package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func check(requirement, variant string, verdict reports.Verdict, reason string) reports.CheckResult {
	id := "client.redo." + requirement
	return reports.CheckResult{ID: id + "." + variant, Area: "redo", Requirement: id, Level: "MUST", Verdict: verdict, Reason: reason}
}

func TestPageHasTheWorstVerdictOfEachRequirementAndOneSectionForEachCause(t *testing.T) {
	run := &reports.Run{Checks: []reports.CheckResult{
		check("timed", "cut", reports.Pass, "back 2.04 s after the cut"),
		check("timed", "outage", reports.Pass, "back 950 ms after the outage"),
		check("untimed", "cut", reports.Pass, "not repeated in 11 s"),
		check("undecided", "cut", reports.Pass, "back 1 s after the cut"),
		check("undecided", "outage", reports.Inconclusive, ""),
		check("lacking", "cut", reports.Unsupported, ""),
		check("known", "cut", reports.Pass, "back 1 s after the cut"),
		check("known", "outage", reports.Fail, "lost"),
		check("known-too", "cut", reports.Fail, "lost"),
		check("new", "cut", reports.Fail, "lost"),
	}}
	run.Checks[0].Took = new(2.04)
	run.Checks[1].Took = new(0.95)

	known := []reports.Expectation{{Check: "client.redo.known*", Reason: "It has no redo."}}
	var page strings.Builder
	if err := writePage(&page, []sdk{newSDK("ruby-1.0", run, known)}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"| 5 | 3 | 1 | 2 |",
		"redotimed) | MUST | 2.0 s |",
		"redountimed) | MUST | pass |",
		"redoundecided) | MUST | inconclusive |",
		"redolacking) | MUST | – |",
		"redoknown) | MUST | [**fail**](#ruby-10-1) |",
		"redoknown-too) | MUST | [**fail**](#ruby-10-1) |",
		"redonew) | MUST | [**fail**](#ruby-10-2) |",
		"- Cause: It has no redo.\n- Checks: `client.redo.known.outage`, `client.redo.known-too.cut`",
		"### ruby 1.0: 2",
		"- Cause: **Not confirmed.**",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("expected %q in the page:\n%s", want, &page)
		}
	}
}

func TestExpectationsNameExistingChecks(t *testing.T) {
	checks, err := clients.Checks()
	if err != nil {
		t.Fatal(err)
	}
	var results []reports.CheckResult
	for _, c := range checks {
		results = append(results, reports.CheckResult{ID: c.ID})
	}
	files, _ := filepath.Glob("../expectations/*.yaml")
	if len(files) == 0 {
		t.Fatal("expected expectations files, found none")
	}
	for _, file := range files {
		known, err := fixtures.LoadExpectations(file)
		if err != nil {
			t.Fatal(err)
		}
		if unmatched := decision.Apply(known.Reports(), results); len(unmatched) > 0 {
			t.Errorf("%s: no check matches %v", file, unmatched)
		}
	}
}
