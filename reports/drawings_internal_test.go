package reports

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/page"
)

func TestTheChartOfACheck(t *testing.T) {
	g := NewWithT(t)
	c := CheckResult{
		Evidence: []Evidence{
			{Timeline: "a", Name: "beat", Kind: KindRequest, Received: 2}, {Timeline: "b", Name: "beat"}, {Timeline: "a", Name: "list", Kind: KindSample, Received: 10},
		},
		Allowed: &AllowedTime{Timeline: "a", Since: "beat", From: 12, Until: 20},
	}
	steps := []Step{{Kind: KindRequest, Received: 2}, {Kind: KindSend, Received: 2}, {Kind: KindFact}, {Kind: KindPush, Received: 10.5}, {Kind: KindPush, Received: 30}}

	// The chart is 21 s long.
	g.Expect(chartsOf(c, map[string]TimelineResult{"a": {Steps: steps}})).To(ConsistOf(chart{
		Timeline: "a",
		Lanes:    []lane{{"sent", 0, "M95 0v10"}, {"read", 24, ""}, {"received", 48, "M500 0v10"}},
		Marks:    []mark{{1, 9.5, 12, "beat after 2.000 s"}, {3, 47.6, 36, "list after 10.000 s"}},
		Band:     &band{57.1, 95.2 - 57.1, "10 to 18 s after beat"},
		Ticks:    []tick{{0, "0 s"}, {23.8, "5 s"}, {47.6, "10 s"}, {71.4, "15 s"}, {95.2, "20 s"}},
	}))
	g.Expect(chartsOf(c, map[string]TimelineResult{"a": {Overview: &Overview{}}})).To(BeEmpty(), "the overview shows that timeline")

	for length, step := range map[float64]float64{19: 2.5, 20: 5, 39: 5, 40: 10} {
		g.Expect(tickStep(length)).To(Equal(step), "%g s", length)
	}
}

func TestTheDrawingOfAnOverview(t *testing.T) {
	g := NewWithT(t)
	lost := Span{From: 140, To: 170, Severity: SpanWrong, Text: "lost"}
	late := Span{From: 190, To: 200, Severity: SpanViolation, Text: "late"}
	o := &Overview{
		Start: time.Date(2026, 1, 2, 3, 0, 0, 0, time.UTC), Seconds: 200, Violation: 190,
		Faults: []Span{{From: 20, To: 40, Severity: SpanFault, Text: "kill"}, {From: 60, To: 70, Severity: SpanFault, Text: "kill"}},
		Lanes:  []Lane{{Name: "node 0"}, {"node 1", []Span{lost}}, {"reader", []Span{lost}}, {Name: "quiet"}, {"subscriber", []Span{late}}},
	}

	kills := []box{{10, 10, SpanFault, "20.0 to 40.0 s: kill"}, {30, 5, SpanFault, "60.0 to 70.0 s: kill"}}
	loss := []box{{70, 15, SpanWrong, "140.0 to 170.0 s: lost"}}
	g.Expect(drawingOf(o)).To(Equal(&drawing{
		Bands: kills, Violation: 95, Legend: severities(),
		Lanes: []drawnLane{
			{"fault", "kill", kills}, {"node", "node 0", nil}, {"node", "node 1", loss},
			{"client", "subscriber", []box{{95, 5, SpanViolation, "190.0 to 200.0 s: late"}}},
		},
		Folded:  []drawnLane{{"client", "reader", loss}},
		Ticks:   []timeTick{{tick{0, "0 s"}, "03:00:00"}, {tick{25, "50 s"}, "03:00:50"}, {tick{50, "100 s"}, "03:01:40"}, {tick{75, "150 s"}, "03:02:30"}},
		Caption: "The dashed line is the first violation, at 190.0 s. Nothing was wrong at 1 other client. Times of day are in UTC.",
	}))
	g.Expect(drawingOf(&Overview{})).To(BeNil())
}

func TestWholeResponsesMarkTheLinesThatDiffer(t *testing.T) {
	g := NewWithT(t)
	oldLines, newLines := compareResponses(`200 {"a":1,"b":2}`, `200 {"a":1}`)

	g.Expect(oldLines).To(Equal([]responseLine{{"200\n", false}, {"{\n", false}, {"  \"a\": 1,\n", false}, {"  \"b\": 2\n", true}, {"}", false}}))
	g.Expect(newLines).To(HaveEach(HaveField("Differs", false)))
}

func TestAnExchangeOnThePage(t *testing.T) {
	put := `{"method":"PUT","url":"http://a/b","requestBody":"c=d","status":200,"body":"{\"e\":1}"}`
	get := `{"method":"GET","url":"http://a/b"}`
	c := CheckResult{Evidence: []Evidence{{Name: "put", Sent: 1, Received: 1.5, Data: []byte(put)}, {Name: "get", Data: []byte(get)}, {Name: "name", Data: []byte(`"x"`)}}}

	NewWithT(t).Expect(exchangesOf(c)).To(HaveExactElements(
		shownExchange{1, "put after 1.000 s, answered in 500 ms", "PUT http://a/b\nc=d", "200\n{\n  \"e\": 1\n}", "curl -i -g -X PUT --data-raw c=d http://a/b"},
		shownExchange{2, "get after 0.000 s", "GET http://a/b", "", "curl -i -g http://a/b"},
		shownExchange{3, "name after 0.000 s", "", "x", ""}))
}

func TestThePageCountsTheChecksOfARequirementByTheirOutcomes(t *testing.T) {
	g := NewWithT(t)
	of := func(v Verdict, s Status) CheckResult {
		return CheckResult{Verdict: v, Expectation: Standing{Status: s}}
	}
	stepFailed := of(Fail, Unexpected)
	stepFailed.Blocked = true

	run := &Run{Kind: ChaosRun, Checks: []CheckResult{
		{Unselected: true}, of(Fail, Unexpected), of(Pass, Expected), of(Fail, Expected), stepFailed, of(Pass, Stale), of(Undeclared, Unexpected),
		of(HarnessError, Unexpected), of(Inapplicable, Expected),
	}}
	q := newCheckView(run).sections()[0].Requirements[0]

	g.Expect(q.Counts).To(Equal(page.Counts{page.Failed: 3, page.Known: 1, page.Passed: 2, page.Inconclusive: 1, page.Skipped: 1}))
	g.Expect(q.Others).To(HaveExactElements(HaveField("Verdict", Pass), HaveField("Verdict", Inapplicable)))
}

func TestTheChangedWordsOfAValue(t *testing.T) {
	for _, row := range []struct {
		text, other string
		width       int
		expected    marked
	}{
		{"a 1.25 b", "a 1.35 b", 40, marked{"a ", "1.25", " b"}},
		{"one word more", "one ward more", 40, marked{"one ", "word", " more"}},
		{"a a", "a a a", 40, marked{"a ", "a", ""}},
		{"a long start of it 1 and a long end", "a long start of it 2 and a long end", 18, marked{"…f it ", "1", " and a lon…"}},
	} {
		NewWithT(t).Expect(markDifference([]rune(row.text), []rune(row.other), row.width)).To(Equal(row.expected))
	}
}

func TestTheCoverOfAnUpgrade(t *testing.T) {
	g := NewWithT(t)
	text := strings.Repeat("x", 400)
	c := &cover{Findings: []string{text}, Warnings: []string{text}, Facts: []page.Fact{{Text: text}, {Text: text}}, Next: []NextStep{{text, text}}}
	g.Expect(c.IsDense()).To(BeFalse())

	c.Findings = append(c.Findings, "x")
	g.Expect(c.IsDense()).To(BeTrue())

	g.Expect(firstItems([]string{"a", "b"}, 2)).To(HaveExactElements("a", "b"))
	g.Expect(firstItems([]string{"a", "b"}, 1)).To(HaveExactElements("a", "1 further item: see the details."))

	run := &Run{Upgrade: &UpgradeResult{}, Summary: Summary{Seconds: 90}, Stop: &RunStop{Cause: CauseLogCut}}
	g.Expect(run.coverFacts()).To(HaveExactElements(
		HaveField("Label", "What"), HaveField("Text", HaveSuffix("the run took 90 s.")), HaveField("Text", HavePrefix("Not known"))))
}

func TestTheFlagThatRunsALeftOutCheck(t *testing.T) {
	labels := []string{"time:slow", "class:exclusive", LabelDefect, "tier:strict"}
	NewWithT(t).Expect(selectOnly(PlannedCheck{ID: "a", Labels: labels})).To(Equal("--select a --all --destructive --defects"))

	for code, flag := range map[string]string{"defects": "--defects", "destructive": "--destructive", "harm": "--destructive", "tier": "--tier strict", "other": ""} {
		NewWithT(t).Expect(new(Run).flagToRun(CheckResult{Code: code, Labels: labels})).To(Equal(flag), code)
	}
	NewWithT(t).Expect((&Run{Selection: Selection{Destructive: true}}).flagToRun(CheckResult{Code: "harm"})).To(BeEmpty())
}

func TestARecordingReadsItsEventsFromTheFile(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	events := []Event{{Timeline: "a", Seq: 1}, {Timeline: "b", Seq: 1}, {Timeline: "c", Seq: 1}, {Timeline: "a", Seq: 2}}

	w, err := CreateLog(dir)
	g.Expect(err).To(Succeed())
	for _, record := range (&Log{Header: Header{Schema: LogSchema}, Events: events, End: &End{}}).Records() {
		g.Expect(w.Write(record)).To(Succeed())
	}
	g.Expect(w.Close()).To(Succeed())

	recording, err := OpenRecording(filepath.Join(dir, LogFile))
	g.Expect(err).To(Succeed())
	defer recording.Close()

	g.Expect(recording.Events("b", "a")).To(Equal([]Event{events[0], events[1], events[3]}))
}
