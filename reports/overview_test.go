package reports_test

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chaosRun has a violation in the middle of a long scenario, and a text in all places.
func chaosRun(text string) *reports.Run {
	run := decision.Assemble(sample())
	run.Kind, run.Timelines = reports.ChaosRun, []reports.TimelineResult{{Area: "kill", About: text, Overview: &reports.Overview{
		Summary: text, Seconds: 1000, Violation: 300, Notes: []string{text},
		Faults: []reports.Span{{From: 240, To: 269, Severity: reports.SpanFault, Text: text}},
		Lanes: []reports.Lane{{Name: text, Spans: []reports.Span{
			{From: 300, To: 314, Severity: reports.SpanViolation, Text: text}, {From: 255, To: 314, Severity: reports.SpanWrong}, {From: 900, To: 910, Severity: reports.SpanWrong},
		}}},
		Tables: []reports.Table{{Title: text, Columns: []string{text}, Rows: [][]string{{text}}}},
	}}}
	return run
}

func TestOverviewAsText(t *testing.T) {
	var text strings.Builder
	reports.WriteConsole(&text, chaosRun("node 0"), reports.ConsoleOptions{Verbose: true})
	const expected = `
  faults                         ====================............................................................
  node 0                         ..........ooooooooooooooooooooooooooooooXXXXXXXXXX..............................
  first violation                                                        ^
  seconds                              |250             |275             |300            |325             |350
`
	if !strings.Contains(text.String(), expected) {
		t.Errorf("expected%s\nfound\n%s", expected, &text)
	}
	reports.WriteConsole(&text, chaosRun(hostile), reports.ConsoleOptions{Verbose: true})
	if strings.ContainsAny(text.String(), "\x1b\x00\u202e") || strings.Contains(text.String(), "\n::") {
		t.Errorf("expected escaped texts, found %q", &text)
	}
}

func TestTheTimeLineOfANewFailureComesFirst(t *testing.T) {
	run := chaosRun("node 0")
	run.Timelines = append(run.Timelines, reports.TimelineResult{Area: "pause", Overview: run.Timelines[0].Overview})
	failure := reports.CheckResult{ID: "chaos.metadata.pause", Area: "pause", Verdict: reports.Fail}
	failure.Expectation.Status = reports.Unexpected
	run.Checks = append(run.Checks, failure)

	var page strings.Builder
	if err := reports.WriteHTML(&page, run); err != nil {
		t.Fatal(err)
	}

	_, afterPause, _ := strings.Cut(page.String(), `id="timeline-pause"`)
	if !strings.Contains(afterPause, `id="timeline-kill"`) {
		t.Error("expected the time line of pause before that of kill")
	}
}
