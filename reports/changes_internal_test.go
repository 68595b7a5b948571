package reports

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

var success = AnswerSide{Value: "200", Status: 200, Class: AnswerSuccess}

func errorSide(status int, class AnswerClass, message string) AnswerSide {
	return AnswerSide{Value: fmt.Sprint(status), Status: status, Class: class, Message: message}
}

func newStatus(operation string, before, after AnswerSide) Difference {
	return Difference{
		Case: operation, Route: "GET /" + operation, Kind: ChangedBehaviour, Cause: before.Value + " became " + after.Value,
		Answer: &AnswerChange{Operation: operation, Route: "GET /" + operation, Part: PartStatus, Before: before, After: after},
	}
}

// lostProperty has a route of its own.
func lostProperty(name string) Difference {
	d := newStatus(name, success, AnswerSide{Status: 200, Class: AnswerSuccess})
	d.Cause = name + " is gone"
	d.Answer.Part = PartProperty
	d.Answer.Path = name
	d.Answer.Property = name
	return d
}

// gateLog returns a log with one check, which has passed in the baseline.
func gateLog(differences ...Difference) *Log {
	return &Log{
		Header:  Header{Command: "nacos-tck conformance --baseline old", Baseline: &Baseline{Verdicts: map[string]Verdict{"cases": Pass}}},
		Plan:    Plan{Checks: []PlannedCheck{{ID: "cases"}}},
		Results: []Result{{Check: "cases", Verdict: Pass, Baseline: &BaselineComparison{Compared: 1, Differences: differences}}},
		End:     &End{},
	}
}

func addFailure(log *Log, id string, x exchange) {
	data, _ := json.Marshal(x)
	event := Event{Timeline: id, Data: data}
	log.Events = append(log.Events, event)
	log.Header.Baseline.Verdicts[id] = Pass
	log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: id, Requirement: id, Violation: id})
	log.Results = append(log.Results, Result{Check: id, Verdict: Fail, Code: "wrong-body", Evidence: []EventRef{event.Ref()}})
}

func TestChangesAreGroupedAndTheWorstComeFirst(t *testing.T) {
	forbidden := errorSide(403, AnswerForbidden, "no token")
	crash := errorSide(500, AnswerServerError, "disk is full")

	closed := newStatus("closed", success, forbidden)
	closed.Answer.IsOfCaller = true
	blocked := newStatus("publish", success, crash)
	blocked.Case = "x"
	blocked.Answer.IsBlocked = true

	log := gateLog(
		blocked,
		newStatus("mild", crash, errorSide(400, AnswerRefusal, "ip is missing")),
		newStatus("a", success, errorSide(400, AnswerRefusal, "caused: Param 'group' is illegal, too long;")),
		newStatus("b", crash, errorSide(400, AnswerRefusal, "Param check invalid:Param 'ip' is illegal")),
		newStatus("publish", success, crash),
		lostProperty("weight"),
		closed,
		newStatus("open", forbidden, success))
	addFailure(log, "same-answer", exchange{Method: "GET", URL: "http://a/nacos/publish?b", Status: 500, Body: "caused: disk is full;"})
	addFailure(log, "other-answer", exchange{Method: "GET", URL: "http://a/nacos/publish?b", Status: 500, Body: "no leader"})

	var lines []string
	for _, e := range Assemble(log).changes() {
		lines = append(lines, e.Title+": "+e.Extent())
	}
	NewWithT(t).Expect(lines).To(Equal([]string{
		"GET /open is now allowed in some cases (before: `no token`): 1 request to 1 endpoint",
		"GET /closed is now forbidden for some callers: 1 request to 1 endpoint",
		"GET /weight no longer returns weight in some cases: 1 request to 1 endpoint",
		"GET /publish answers 500 instead of 200 in some cases (`disk is full`): 2 requests to 1 endpoint, and 1 check",
		"GET /a answers 400 instead of 200 in some cases (`Param is illegal`): 2 requests to 2 endpoints",
		"other-answer: 1 check, code wrong-body",
		"GET /mild answers 400 instead of 500 in some cases (`ip is missing`): 1 request to 1 endpoint",
	}))
}

func TestAgedItemHasOnlyTheChangesThatFreshDataLacks(t *testing.T) {
	all := []Difference{lostProperty("port")}
	for _, name := range []string{"port", "selector", "metadata"} {
		d := lostProperty(name)
		d.Answer.AgedItem = "service"
		all = append(all, d)
	}

	NewWithT(t).Expect(Assemble(gateLog(all...)).Findings).To(ConsistOf(
		HaveField("Title", "GET /port no longer returns port in some cases"),
		HaveField("Title", "GET /selector no longer returns selector over time (service)")))
}

func TestEachReportHasEveryFailingChangeAsText(t *testing.T) {
	const count = 300
	var all []Difference
	for i := range count {
		all = append(all, lostProperty(fmt.Sprintf("p%03d\nPASSED\n", i)))
	}
	run := Assemble(gateLog(all...))

	for name, write := range map[string]func(io.Writer, *Run) error{
		"console": func(w io.Writer, r *Run) error { return WriteConsole(w, r, ConsoleOptions{}) },
		"verbose": func(w io.Writer, r *Run) error { return WriteConsole(w, r, ConsoleOptions{Verbose: true}) },
		"summary": WriteMarkdown, "annotations": WriteAnnotations, "page": WriteHTML, "junit": WriteJUnit,
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var b strings.Builder
			g.Expect(write(&b, run)).To(Succeed())

			rest := b.String()
			g.Expect(name == "junit" || strings.Contains(rest, "--write-expectations known.yaml")).To(BeTrue(), "how to accept a change")
			isMarkup := name == "page" || name == "junit"
			g.Expect(isMarkup || !strings.Contains(rest, "PASSED\n")).To(BeTrue(), "a line of the server")
			g.Expect(name != "summary" || len(rest) <= mostMarkdown).To(BeTrue(), "%d bytes", len(rest))

			listed := count
			if name == "console" {
				listed = layouts[0].findings
				g.Expect(rest).To(ContainSubstring("and %d more changes", count-listed))
			}
			for i := range listed {
				_, rest, _ = strings.Cut(rest, fmt.Sprintf("p%03d", i))
				g.Expect(rest).NotTo(BeEmpty(), "change %d", i)
			}
		})
	}
}

func TestVerdictNamesWhatAnOlderBaselineLacks(t *testing.T) {
	log := gateLog()
	log.Header.Baseline.Run.ToolVersion = "0.6.0"
	log.Results[0].Baseline.NotInBaseline = 7
	log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: "passes"}, PlannedCheck{ID: "fails"})
	log.Results = append(log.Results, Result{Check: "passes", Verdict: Pass}, Result{Check: "fails", Verdict: Fail})

	g := NewWithT(t)
	run := Assemble(log)
	g.Expect(run.Exit).To(Equal(ExitExpected))
	g.Expect(run.Statements).To(ContainElement(And(
		HaveField("Text", HavePrefix("Not compared: 7 new requests and 2 new checks. The baseline is from nacos-tck 0.6.0")),
		HaveField("Details", ConsistOf(HavePrefix("fails"))))))
}

func TestShortenedValueShowsItsDifference(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	text := func() string {
		return strings.Repeat([]string{"a", "服 ", `"b":1,`}[random.IntN(3)], random.IntN(100))
	}

	for range 1000 {
		start, end := text(), text()
		width := 12 + random.IntN(100)
		m := markDifference([]rune(start+"X"+end), []rune(start+"Y"+end), width)
		if !strings.Contains(m.Changed, "X") || len([]rune(m.String())) > width {
			t.Fatalf("expected X within %d characters, found %+v", width, m)
		}
	}
}

func TestExitOfACheckThatOnlyComparesAnswers(t *testing.T) {
	kept := Result{Verdict: Inapplicable, Code: AnswersKept, Baseline: &BaselineComparison{NotInBaseline: 1}}
	for name, row := range map[string]struct {
		before Verdict
		now    Result
		exit   int
	}{
		"its server does not start":  {Inapplicable, Result{Verdict: Untestable}, ExitFailed},
		"its scenario does not end":  {Inapplicable, Result{Verdict: Inconclusive}, ExitInconclusive},
		"it has other cases":         {Pass, kept, ExitExpected},
		"the flags forbid its start": {Pass, Result{Verdict: Inapplicable, Obstacle: ObstacleSetting}, ExitExpected},
		"the server excludes it":     {Pass, Result{Verdict: Inapplicable}, ExitFailed},
	} {
		t.Run(name, func(t *testing.T) {
			log := gateLog()
			row.now.Check = "aged"
			log.Header.Baseline.Verdicts["aged"] = row.before
			log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: "aged", Area: "sweep"})
			log.Results = append(log.Results, row.now)

			g := NewWithT(t)
			run := Assemble(log)
			g.Expect(run.Exit).To(Equal(row.exit))
			g.Expect(run.hasStatement("not-compared")).To(Equal(row.exit == ExitExpected))
		})
	}
}

func TestKeepingAnswersIsEnoughOnlyWithoutABaseline(t *testing.T) {
	g := NewWithT(t)
	log := gateLog()
	log.Results = []Result{{Check: "cases", Verdict: Inapplicable, Code: AnswersKept}}
	log.Header.Baseline.Verdicts = nil
	g.Expect(Assemble(log).Exit).To(Equal(ExitUsage))

	log.Header.Baseline = nil
	g.Expect(Assemble(log).Exit).To(Equal(ExitExpected))
}

func TestSummaryHasNoMisleadingCommands(t *testing.T) {
	long := lostProperty("port")
	long.Requests = []string{"curl '" + strings.Repeat("a", 1000) + "'"}

	g := NewWithT(t)
	g.Expect(gateMarkdown(Assemble(gateLog(long)))).NotTo(Or(ContainSubstring("curl '"), ContainSubstring("--accept")))
	g.Expect(gateMarkdown(Assemble(gateLog(long, lostProperty("weight"))))).To(ContainSubstring("--accept"))
}

func TestChangesOfSeveralAgedItemsAreOneEntry(t *testing.T) {
	var all []Difference
	for _, row := range [][2]string{{"a", "type"}, {"b", "type"}, {"b", "metadata"}, {"c", "weight"}} {
		d := lostProperty(row[1])
		d.Answer.AgedItem = row[0]
		all = append(all, d)
	}
	NewWithT(t).Expect(Assemble(gateLog(all...)).Findings).To(HaveLen(2))
}

func TestTheEffectOfAForbiddenWriteIsAboutAccess(t *testing.T) {
	open := newStatus("publish", errorSide(403, AnswerForbidden, ""), success)
	open.Answer.IsWrite = true
	log := gateLog(open, lostProperty("port"))
	for i, id := range []string{"v1", "grpc"} {
		addFailure(log, id, exchange{})
		log.Plan.Checks[i+1].Requirement = forbiddenEffect
	}

	NewWithT(t).Expect(Assemble(log).Findings[:2]).To(HaveExactElements(
		HaveField("Checks", ConsistOf("cases", "v1")), HaveField("Checks", ConsistOf("grpc"))))
}
