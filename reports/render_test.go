package reports_test

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/reports"
)

// renderings are all forms of a report.
var renderings = map[string]func(io.Writer, *reports.Run) error{
	"console.txt": func(w io.Writer, run *reports.Run) error {
		return reports.WriteConsole(w, run, reports.ConsoleOptions{})
	},
	"console-verbose.txt": func(w io.Writer, run *reports.Run) error {
		return reports.WriteConsole(w, run, reports.ConsoleOptions{Color: true, Verbose: true})
	},
	"report.json":     reports.WriteJSON,
	"junit.xml":       reports.WriteJUnit,
	"report.html":     reports.WriteHTML,
	"summary.md":      reports.WriteMarkdown,
	"annotations.txt": reports.WriteAnnotations,
	"badge.svg":       reports.WriteBadge,
	"comparison.md": func(w io.Writer, run *reports.Run) error {
		return reports.Compare([]reports.Named{{Run: run}}).WriteMarkdown(w)
	},
	"comparison.html": func(w io.Writer, run *reports.Run) error {
		return reports.Compare([]reports.Named{{Run: run}}).WriteHTML(w)
	},
}

func rendered(t testing.TB, form string, log *reports.Log) string {
	t.Helper()
	var b bytes.Buffer
	if err := renderings[form](&b, decision.Assemble(log)); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestRenderings(t *testing.T) {
	for form := range renderings {
		if filepath.Ext(form) == ".html" { // tests in a browser see more
			continue
		}
		t.Run(form, func(t *testing.T) {
			golden.Check(t, filepath.Join("testdata", form), []byte(rendered(t, form, sample())))
		})
	}
}

func TestStoredLogRendersAsTheOneInMemory(t *testing.T) {
	g := NewWithT(t)
	var stored bytes.Buffer
	w := reports.NewWriter(&stored, "log")
	for _, r := range records(sample()) {
		g.Expect(w.Write(r)).To(Succeed())
	}
	log, err := reports.Read(&stored, "log")
	g.Expect(err).NotTo(HaveOccurred())
	for form := range renderings {
		g.Expect(rendered(t, form, log)).To(Equal(rendered(t, form, sample())), form)
	}
}

func TestConsoleLinesFitTheTerminal(t *testing.T) {
	log := sample()
	log.Results[1].Reason = strings.Repeat("long ", 100) + "\n\tand " + strings.Repeat("ü ", 300)
	for i, line := range strings.Split(rendered(t, "console.txt", log), "\n") {
		if n := utf8.RuneCountInString(line); n >= 120 && !strings.Contains(line, " --select ") {
			t.Errorf("line %d has %d columns, expected fewer than 120: %s", i+1, n, line)
		}
	}
}

func TestConsoleSaysWhatMakesARunDoubtful(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	log.Canaries[0].Got = reports.Pass
	log.Stop = &reports.Stop{Cause: reports.CauseTargetLost, At: time.Second, Reason: "the target was lost"}
	text := rendered(t, "console.txt", log)
	g.Expect(text).To(ContainSubstring("self-check canary.calm: expected fail, found pass: nacos-tck has a defect"))
	g.Expect(text).To(ContainSubstring(`known failure "heartbeat.gone" matches no check: correct or remove it`))
	g.Expect(text).To(ContainSubstring("not complete: the target was lost"))

	log.Results = nil
	g.Expect(rendered(t, "console.txt", log)).To(ContainSubstring("no check ran: nothing was tested"))
}

func TestChecksThatNobodyExaminedAreCountedApart(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	for i, r := range log.Results {
		if r.Verdict == reports.Inapplicable {
			log.Results[i].Code, log.Results[i].Reason = reports.NotExamined, "no server was at hand"
		}
	}
	g.Expect(rendered(t, "console-verbose.txt", log)).To(And(
		ContainSubstring("  1 not examined: no server was at hand"),
		ContainSubstring("1 not examined on line 2.5")))
	g.Expect(rendered(t, "report.json", log)).To(And(ContainSubstring(`"notExamined": 1`), ContainSubstring(`"inapplicable": 1`)))
	g.Expect(rendered(t, "junit.xml", log)).To(And(
		ContainSubstring(`<property name="notExamined" value="1">`),
		ContainSubstring(`<skipped message="not examined: no server was at hand" type="not-examined">`)))
}

func TestConsoleShowsTheFirstAndLastOfManyEvents(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	log.Results[1].Evidence = nil
	for seq := range 20 {
		log.Events = append(log.Events, happened(seq+10, reports.KindSample, "many", 1, 1, `{"url":"/x"}`))
		log.Results[1].Evidence = append(log.Results[1].Evidence, reports.EventRef{Timeline: "heartbeat.silent", Seq: seq + 10})
	}
	text := rendered(t, "console-verbose.txt", log)
	g.Expect(text).To(ContainSubstring("(14 more events in the JSON report)"))
	g.Expect(strings.Count(text, "many /x")).To(Equal(6))
}

func TestConsoleKeepsCommandsAndAddressesWhole(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	url := "http://registry.example.org/" + strings.Repeat("a-long-path/", 14)
	log.Header.Command = "nacos-tck conformance --process 'run --port {port}' --target " + url
	log.Results[1].Reason = "no answer from " + url
	text := rendered(t, "console.txt", log)
	g.Expect(text).To(ContainSubstring(log.Header.Command + " --select heartbeat.unhealthy.v1\n"))
	g.Expect(text).To(ContainSubstring(" " + url + "\n"))
}

// TestConsoleGroupsFailures: the checks of a requirement stand together, and so do errors with the wrong status. Larger and more
// important findings come first.
func TestConsoleGroupsFailures(t *testing.T) {
	g := NewWithT(t)
	log := &reports.Log{End: &reports.End{}}
	fail := func(level reports.Level, check, violation, reason string) {
		add(log, "a", level, reports.Result{Check: check, Verdict: reports.Fail, Reason: reason})
		log.Plan.Checks[len(log.Plan.Checks)-1].Violation = violation
		if strings.Contains(reason, "HTTP 500") {
			log.Results[len(log.Results)-1].Deviation = &reports.Deviation{Kind: reports.WrongError, Text: "Errors have HTTP status 500 instead of 400"}
		}
	}
	fail(reports.Should, "a.text.v1", "An error does not name the port.", "other text")
	fail(reports.Must, "a.create.v1", "A service can be created twice.", `"create" got HTTP 500 "a", expected status 400`)
	fail(reports.Must, "a.delete.v1", "A service can be deleted twice.", `"delete" got HTTP 500 "b \"c\"", expected status 400`)
	fail(reports.Must, "a.stays.v1", "Instances do not stay.", "absent")
	fail(reports.Must, "a.stays.v2", "Instances do not stay.", "not listed")
	for i := range 9 {
		fail(reports.May, fmt.Sprintf("a.may%d.v1", i), "It does not.", "it does not")
	}
	text := rendered(t, "console.txt", log)
	g.Expect(text).To(MatchRegexp(`(?s)FAILED: 12 findings; 0 of 14 checks passed, 14 failed
.* 1  FAIL  MUST  Errors have HTTP status 500 instead of 400 \(2 checks of 2 requirements\)
.* 2  FAIL  MUST  Instances do not stay \(2 checks\)
.* 3  FAIL  SHOULD  An error does not name the port
`))
	g.Expect(text).To(ContainSubstring("  checks    a.stays.v1\n            a.stays.v2\n"))
	g.Expect(strings.Count(text, "--select")).To(Equal(1))
	g.Expect(strings.Count(rendered(t, "console-verbose.txt", log), "  again  ")).To(Equal(12))
}

// TestNumbersAddUp: the rows of the table add up to the one total, and with what was left out to all checks.
func TestNumbersAddUp(t *testing.T) {
	NewWithT(t).Expect(rendered(t, "summary.md", sample())).To(And(
		ContainSubstring("2 of 8 checks passed, 3 failed, 1 known failure, 2 inconclusive"),
		ContainSubstring("| `heartbeat` | 6 | 2 | 1 |  | 1 | 1 | 1 |\n| `lifecycle` | 2 |  |  | 2 |  |  |  |\n| `total` | 8 | 2 | 1 | 2 | 1 | 1 | 1 |\n"),
		ContainSubstring("Skipped checks: 2 without `--all`, 1 declared as unsupported, 1 not applicable.")))
}

func TestPageLeavesOutWhatWasNotSelected(t *testing.T) {
	log := sample()
	add(log, "unchosen", reports.Must, reports.Result{Check: "unchosen.a.v1", Verdict: reports.NotRun, Code: "selection"})
	add(log, "unchosen", reports.Must, reports.Result{Check: "unchosen.b.v3", Verdict: reports.Inapplicable})
	add(log, "heartbeat", reports.Must, reports.Result{Check: "heartbeat.unchosen.v3", Verdict: reports.Inapplicable})
	for i, c := range log.Plan.Checks {
		if strings.Contains(c.ID, "unchosen") {
			log.Plan.Checks[i].NotRun = "selection"
		}
	}
	NewWithT(t).Expect(rendered(t, "report.html", log)).To(And(ContainSubstring("3 not selected"), Not(ContainSubstring("unchosen"))))
}

// TestConsoleGivesNoCommands: CI systems run some texts in the output of a job as commands.
func TestConsoleGivesNoCommands(t *testing.T) {
	log := sample()
	log.Results[1].Reason = "\n::set-output name=a::b\n ::error::c ##[add-mask]d ##vso[task.complete]e"
	for _, form := range []string{"console.txt", "console-verbose.txt"} {
		if found := regexp.MustCompile(`(?m)^\s*::.*|##\w*\[.*`).FindString(rendered(t, form, log)); found != "" {
			t.Errorf("%s: a CI system would run %q", form, found)
		}
	}
}

// TestEvidenceShowsWhatDecides: of a long answer, what the reason is about comes first, and headers never.
func TestEvidenceShowsWhatDecides(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	host := func(ip string, healthy bool) string {
		return fmt.Sprintf(`{"instanceId":"%s","ip":"%s","weight":1.0,"metadata":{"note":"%s"},"healthy":%t}`, ip, ip, strings.Repeat("n", 200), healthy)
	}
	body, err := json.Marshal(`{"name":"DEFAULT_GROUP@@tck","checksum":"` + strings.Repeat("0", 400) + `", "hosts" : [` + host("127.0.0.1", true) + "," + host("127.0.0.2", false) + `]}`)
	g.Expect(err).NotTo(HaveOccurred())
	log.Events = append(log.Events, happened(9, reports.KindSample, "list", 1, 1,
		`{"method":"GET","url":"http://127.0.0.1:8848/list","status":200,"responseHeader":{"Content-Security-Policy":"script-src"},"body":`+string(body)+`}`))
	log.Results[1].Reason = "127.0.0.2 is still unhealthy"
	log.Results[1].Evidence = []reports.EventRef{{Timeline: "heartbeat.silent", Seq: 9}}
	text := rendered(t, "console.txt", log)
	g.Expect(text).To(ContainSubstring(`GET /list`))
	g.Expect(text).To(ContainSubstring(`→ 200 {"hosts":[{"instanceId":"127.0.0.2","ip":"127.0.0.2","healthy":false,`))
	g.Expect(text).NotTo(ContainSubstring("script-src"))
}

func TestEvidenceOfRequestsAndTexts(t *testing.T) {
	g := NewWithT(t)
	log := sample()
	log.Events = append(log.Events, happened(9, reports.KindRequest, "a.register", 1, 1,
		`{"type":"InstanceRequest","requestBody":"{\"headers\":{},\"namespace\":\"public\",\"instance\":{\"port\":70000}}","body":"`+strings.Repeat("refused ", 20)+`"}`))
	log.Results[1].Reason = "expected an error for the port"
	log.Results[1].Evidence = []reports.EventRef{{Timeline: "heartbeat.silent", Seq: 9}}
	text := rendered(t, "console.txt", log)
	g.Expect(text).To(ContainSubstring(`a.register InstanceRequest {"instance":{"port":70000},"headers":{},`))
	g.Expect(text).To(MatchRegexp(`→ (refused )+refused\n +refused`), "lines end between words")
}

func TestJUnitNamesAreUniqueAndAreTheIds(t *testing.T) {
	g := NewWithT(t)
	var doc struct {
		Suites []struct {
			Cases []struct {
				Name string `xml:"name,attr"`
			} `xml:"testcase"`
		} `xml:"testsuite"`
	}
	g.Expect(xml.Unmarshal([]byte(rendered(t, "junit.xml", sample())), &doc)).To(Succeed())
	ids := map[string]bool{}
	for _, s := range doc.Suites {
		for _, c := range s.Cases {
			ids[c.Name] = true
		}
	}
	g.Expect(ids).To(HaveLen(len(sample().Plan.Checks)))
	g.Expect(ids).To(HaveKey("heartbeat.unhealthy.v1"))
}

func TestReportHasTheAgreedShape(t *testing.T) {
	g := NewWithT(t)
	var report map[string]json.RawMessage
	g.Expect(json.Unmarshal([]byte(rendered(t, "report.json", sample())), &report)).To(Succeed())
	for _, key := range []string{"tool", "target", "line", "selection", "summary", "checks"} {
		g.Expect(report).To(HaveKey(key))
	}
	var summary struct {
		Checks   int
		Seconds  float64
		Verdicts map[string]int
	}
	g.Expect(json.Unmarshal(report["summary"], &summary)).To(Succeed())
	g.Expect(summary.Checks).To(Equal(12))
	g.Expect(summary.Seconds).To(Equal(41.234567))
	g.Expect(summary.Verdicts).To(HaveLen(9))
	var checks []map[string]any
	g.Expect(json.Unmarshal(report["checks"], &checks)).To(Succeed())
	for _, key := range []string{"id", "requirement", "level", "verdict", "expected", "reason", "evidence"} {
		g.Expect(checks).To(HaveEach(HaveKey(key)))
	}
}

// TestDocumentationHasTheMeanings: a user finds the same words in the report, in the help text and in the guide.
func TestDocumentationHasTheMeanings(t *testing.T) {
	g := NewWithT(t)
	guide, err := os.ReadFile("../docs/reference/reports.md")
	g.Expect(err).NotTo(HaveOccurred())
	for _, v := range reports.Verdicts() {
		g.Expect(string(guide)).To(ContainSubstring("| `%s` | %s |\n", v, v.Meaning()))
	}
	for _, code := range reports.ExitCodes() {
		g.Expect(string(guide)).To(ContainSubstring("| %d | %s |\n", code, reports.ExitMeaning(code)))
	}
}
