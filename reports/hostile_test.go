package reports_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/reports"
)

// hostile is a text of a server or user that every report must show as text.
const hostile = "<script>alert(1)</script><img src=x onerror=alert(1)> `x` | @someone [a](javascript:alert(1)) ]]> &amp; \x1b[31m\u202e\x00\xff\n::error::x\n::set-output name=a::b ##[add-mask]y %0A::error::z {{.}} ${x}"

// hostileLog has the text in all places that servers, users and damaged files can fill.
func hostileLog(t *testing.T) *reports.Log {
	t.Helper()
	log := sample()
	data, err := json.Marshal(map[string]any{"method": hostile, "url": hostile, "header": map[string]string{hostile: hostile}, "requestBody": hostile, "status": 200, "body": hostile, "err": hostile})
	if err != nil {
		t.Fatal(err)
	}
	for i := range log.Events {
		log.Events[i].Name, log.Events[i].Data = hostile, data
	}
	log.Results[1].Allowed = &reports.Allowed{Since: log.Results[1].Evidence[0], Window: log.Plan.Checks[1].Window}
	for i := range log.Results {
		log.Results[i].Reason, log.Results[i].Code = hostile, hostile
	}
	for i := range log.Plan.Checks {
		c := &log.Plan.Checks[i]
		c.Sentence, c.Expected, c.Area, c.Requirement, c.Level = hostile, hostile, hostile, hostile, hostile
	}
	log.Plan.Requirements = []reports.Requirement{{ID: hostile, Tier: hostile, Sources: []reports.Source{{Text: hostile, URL: "javascript:alert(1)"}}}}
	log.Plan.Timelines[0].About = hostile
	log.Header.Target = reports.Target{Name: hostile, Version: hostile, Notes: []string{hostile}, Addresses: map[string]string{hostile: hostile}}
	log.Header.Line, log.Header.Command, log.Header.Tool.Version = hostile, hostile, hostile
	log.Expectations = append(log.Expectations, reports.Expectation{Check: hostile, Reason: hostile, Link: hostile})
	log.Statements = []reports.Statement{{Topic: hostile, Kind: reports.StatementSummary, Text: hostile, Details: []string{hostile}}}
	log.Stop = &reports.Stop{Cause: reports.CauseInterrupted, Reason: hostile}
	return log
}

func TestTextsStayText(t *testing.T) {
	code := regexp.MustCompile("`[^`]*`")
	for form, unwanted := range map[string]*regexp.Regexp{
		"console.txt":         regexp.MustCompile(`(?m)^\s*::|##\[`),
		"console-verbose.txt": regexp.MustCompile(`(?m)^\s*::|##\[`),
		"report.html":         regexp.MustCompile(`<script>alert|<img|href="javascript`),
		"comparison.html":     regexp.MustCompile(`<script>alert|<img|href="javascript`),
		"summary.md":          regexp.MustCompile(`script|@|javascript|&amp;`),
		"comparison.md":       regexp.MustCompile(`script|@|javascript|&amp;`),
		"annotations.txt":     regexp.MustCompile(`(?m)^([^:]|::[^ew])|^$.|^::\w+ title=[^:]*::.*%0A::error::z`),
		"badge.svg":           regexp.MustCompile(`<script|<img`),
		"junit.xml":           regexp.MustCompile(`^\b$`), // its schema is tested
	} {
		text := rendered(t, form, hostileLog(t))
		if strings.HasSuffix(form, ".md") {
			text = code.ReplaceAllString(text, "")
		}
		if found := unwanted.FindString(text); found != "" {
			t.Errorf("%s: expected only text, found %q", form, found)
		}
		visible := strings.NewReplacer("\x1b[31m", "", "\x1b[32m", "", "\x1b[33m", "", "\x1b[35m", "", "\x1b[0m", "").Replace(text)
		if form == "console-verbose.txt" { // the only one with colours
			text = visible
		}
		if strings.ContainsAny(text, "\x1b\u202e\x00") || !utf8.ValidString(text) {
			t.Errorf("%s: expected visible characters", form)
		}
	}
}

func TestNoTextStartsALine(t *testing.T) {
	const text = "refused\nOWN-LINE"
	log := sample()
	log.Header.Target.Version = text
	log.Header.Target.Notes = []string{text}
	for i := range log.Results {
		log.Results[i].Reason = text
	}
	log.Stop = &reports.Stop{Cause: reports.CauseTargetLost, Reason: text}

	startsLine := regexp.MustCompile(`(?m).*(^|&#xA;|%0A)\s*OWN-LINE`)
	for _, form := range []string{"console.txt", "console-verbose.txt", "summary.md", "annotations.txt", "junit.xml"} {
		output := rendered(t, form, log)
		if at := startsLine.FindStringIndex(output); at != nil {
			t.Errorf("%s: the text starts a line: %q", form, output[max(0, at[0]-100):at[1]])
		}
	}
}

// TestSummaryFitsIntoComments: GitHub refuses comments above 65,536 characters.
func TestSummaryFitsIntoComments(t *testing.T) {
	log := &reports.Log{End: &reports.End{}}
	for i := range 2000 {
		reason := strings.Repeat("x", i)
		add(log, "a", reports.Must, reports.Result{Check: "a." + reason + ".v1", Verdict: reports.Fail, Reason: reason})
	}
	text := rendered(t, "summary.md", log)
	if len(text) > 65536 || !strings.Contains(text, "more findings are in report.html") {
		t.Errorf("expected a summary that names the rest, found %d bytes", len(text))
	}
	if count := strings.Count(rendered(t, "annotations.txt", log), "::error "); count != 10 {
		t.Errorf("expected 10 annotations, found %d", count)
	}
}
