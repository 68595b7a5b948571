package reports

import (
	"io"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

// The runs of this file have what the sample of render_test.go lacks: a baseline, or time lines.

// sampleGate returns a run with changes that fail, changes that do not, and cases that were not compared.
func sampleGate() *Run {
	status := newStatus("publish", success, errorSide(500, AnswerServerError, "the database is closed"))
	status.HasSetup = true
	status.Setup = []string{"curl create"}
	status.Requests = []string{"curl publish"}

	const longPath = "hosts[10.0.0.1 8080 of a cluster with a name that is far too long].weight"
	effect := changed("Put", "List", longPath, "a weight of 2 and many further words", "a weight of 3 and many further words")
	effect.Answer.Property = "weight"

	accepted := changed("Get", "Get", "desc", "1", "2")
	log := gateLog(status, effect, accepted, changed("Count", "Count", "trace", "", "1"))
	log.Header.Command = "nacos-tck conformance"
	log.Header.Tool = Tool{Name: "nacos-tck", Version: "0.9.0", Revision: "abc1234"}
	log.Header.Target = Target{Name: "new.zip"}
	log.Header.Line = "2.5"
	log.Plan.Checks[0].Area = "sweep"

	old := log.Header.Baseline
	old.Run = BaselineRun{Target: Target{Name: "old.zip"}, Start: time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC), Cases: 20, ToolVersion: "0.8.0"}
	old.Accepted = []Acceptance{{Case: accepted.Case, Cause: accepted.Cause, Reason: "intended"}}

	add := func(before Verdict, r Result) {
		old.Verdicts[r.Check] = before
		log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: r.Check, Area: "other", Requirement: r.Check, Sentence: "It works.", Level: Must})
		log.Results = append(log.Results, r)
	}
	add(Pass, Result{Check: "failed", Verdict: Fail, Code: "never", Reason: "no push has come"})
	add(Pass, Result{Check: "cleared", Verdict: Fail, Code: "too-late"})
	add(Pass, Result{Check: "unsent", Verdict: Pass, Baseline: &BaselineComparison{NotSent: 2, Route: "Clone"}})
	add(Pass, Result{Check: "partly-sent", Verdict: Pass, Baseline: &BaselineComparison{NotSent: 1, Compared: 3, NotInBaseline: 2, Route: "Export"}})
	add(Pass, Result{Check: "gone", Verdict: NotRun, Reason: "it is slow"})
	add("", Result{Check: "new", Verdict: Pass})

	cleared := Suspect{Check: "cleared", Detail: "it was late", Decision: DecisionFlaky, New: Frequency{Of: 8}, Old: Frequency{Of: 8}}
	log.End.Confirmation = &Confirmation{Suspects: []Suspect{cleared}, Lasted: time.Minute}
	return Assemble(log)
}

// sampleChaos returns a run with a quiet scenario, and a scenario with a violation and a long table.
func sampleChaos() *Run {
	run := Assemble(&Log{
		Header:  Header{Kind: ChaosRun, Command: "nacos-tck chaos", Tool: Tool{Name: "nacos-tck"}, Target: Target{Name: "cluster"}, Line: "2.5"},
		Plan:    Plan{Checks: []PlannedCheck{{ID: "kill.data", Area: "kill", Level: Must, Violation: "A node loses data."}, {ID: "pause.data", Area: "pause"}}},
		Results: []Result{{Check: "kill.data", Verdict: Fail, Code: "lost", Reason: "a is lost"}, {Check: "pause.data", Verdict: Pass}},
		End:     &End{},
	})

	violated := &Overview{
		Summary: "Data was lost.", Start: time.Date(2026, 1, 2, 3, 0, 0, 0, time.UTC), Seconds: 80, Violation: 50, Notes: []string{"No client used gRPC."},
		Faults: []Span{{From: 10, To: 20, Severity: SpanFault}},
		Lanes:  []Lane{{Name: "node 1", Spans: []Span{{From: 20, To: 60, Severity: SpanWrong}, {From: 50, To: 60, Severity: SpanViolation}}}},
		Tables: []Table{{Title: "Reads", Columns: []string{"node"}, Rows: slices.Repeat([][]string{{"1"}}, 27)}},
	}
	run.Timelines = []TimelineResult{{Area: "pause", Overview: &Overview{Summary: "Nothing was lost."}}, {Area: "kill", About: "A node is killed.", Overview: violated}}
	return run
}

func TestTheScreensOfAGateAndOfAChaosRun(t *testing.T) {
	verbose := func(w io.Writer, run *Run) error { return WriteConsole(w, run, ConsoleOptions{Verbose: true}) }

	for file, text := range map[string]string{
		"gate-console.txt":         written(t, sampleGate(), plainConsole),
		"gate-console-verbose.txt": written(t, sampleGate(), verbose),
		"gate-summary.md":          written(t, sampleGate(), WriteMarkdown),
		"gate-annotations.txt":     written(t, sampleGate(), WriteAnnotations),
		"chaos-console.txt":        written(t, sampleChaos(), plainConsole),
	} {
		golden.Check(t, filepath.Join("testdata", file), []byte(text))
	}
}
