package report_test

import (
	"encoding/xml"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// sample returns a short test of a reference server.
func sample(t *testing.T) *report.Result {
	t.Helper()
	r, err := report.Read("testdata/run")
	if err != nil || len(r[0].Histograms) == 0 {
		t.Fatalf("expected a result with latencies, found %v", err)
	}
	return r[0]
}

func render(t *testing.T, write func(io.Writer, ...*report.Result) error, results ...*report.Result) string {
	t.Helper()
	var b strings.Builder
	if err := write(&b, results...); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// hostile is a text of a server or user that must stay text.
const hostile = "<script>alert(1)</script> `x` | @someone \x1b[31m\u202e"

func TestTextsStayText(t *testing.T) {
	r := sample(t)
	r.Scenario.Description = hostile
	r.Scenario.Name = hostile
	r.Target.Name = hostile
	r.Target.Version = hostile
	r.Total.Errors = map[string]int64{hostile: 1}
	r.Stop = &result.Stop{Message: hostile}
	r.Verdict.Reasons = []string{hostile}
	r.Problems = []string{hostile}
	r.Operations[0].Name = hostile
	r.Steps = []result.Step{{Rate: 100, Verdict: result.Valid}}
	page := render(t, report.WriteHTML, r)
	if strings.Contains(page, "<script>alert") || strings.ContainsAny(page, "\x1b\u202e") || !strings.Contains(page, "&lt;script&gt;alert(1)") {
		t.Error("expected escaped texts")
	}
	if strings.Contains(page, "ZgotmplZ") {
		t.Error("expected no value that the template refuses")
	}
	cases := render(t, func(w io.Writer, results ...*report.Result) error {
		return report.Summary{Results: results}.WriteJUnit(w)
	}, r)
	if err := xml.Unmarshal([]byte(cases), new(struct{})); err != nil || !strings.Contains(cases, "<error") {
		t.Errorf("expected XML with an error for the early end, found %v in %s", err, cases)
	}
	summary := render(t, report.WriteMarkdown, r)
	for line := range strings.SplitSeq(summary, "\n") {
		outside := regexp.MustCompile("`[^`]*`").ReplaceAllString(line, "")
		if strings.Contains(outside, "script") || strings.Contains(outside, "@") {
			t.Errorf("expected texts within code, found %s", line)
		}
	}
}

// TestVerdictIsBesideFigures: so that tables are not copied without it.
func TestVerdictIsBesideFigures(t *testing.T) {
	r := sample(t)
	r.Verdict = result.Verdict{Value: result.GeneratorLimit, Reasons: []string{"other programs used 50 % of all processors"}}
	for name, text := range map[string]string{"HTML": render(t, report.WriteHTML, r), "Markdown": render(t, report.WriteMarkdown, r)} {
		if !strings.Contains(text, string(result.GeneratorLimit)) || !strings.Contains(text, r.Verdict.Reasons[0]) {
			t.Errorf("%s: expected the verdict and its reason", name)
		}
	}
}

func TestAFailedThresholdIsInTheHeading(t *testing.T) {
	for _, met := range []bool{true, false} {
		r := sample(t)
		r.Verdict.Value, r.Thresholds = result.Valid, []result.Threshold{{Rule: "p99<1ms", Met: met}}
		page, summary := render(t, report.WriteHTML, r), render(t, report.WriteMarkdown, r)
		const heading = ": valid, and a threshold failed"
		if strings.Contains(page, "<h1>Failed: a threshold failed") == met || strings.Contains(summary, heading) == met ||
			strings.Contains(page, `<header class="passed">`) != met {
			t.Errorf("met=%t: expected a green page only if the threshold is met, and otherwise %q", met, heading)
		}
	}
}

// TestAFailedThresholdIsInTheHeadingOfAComparison: only those of the new result count.
func TestAFailedThresholdIsInTheHeadingOfAComparison(t *testing.T) {
	heading := regexp.MustCompile(`<h1>Failed: a threshold failed|^### .*, and a threshold failed`)
	for _, met := range []bool{true, false} {
		before, after := sample(t), sample(t)
		before.Thresholds = []result.Threshold{{Rule: "p99<1ms", Met: !met}}
		after.Thresholds = []result.Threshold{{Rule: "p99<1ms", Met: met}}
		for _, text := range []string{render(t, report.WriteHTML, before, after), render(t, report.WriteMarkdown, before, after)} {
			if heading.MatchString(text) == met {
				t.Errorf("met=%t: expected a remark in the heading only for a threshold that failed, found %.300s", met, text)
			}
		}
	}
}

// TestEventsAreMarkedAtTheirTime: the axis of a test of 32 s ends at 35 s.
func TestEventsAreMarkedAtTheirTime(t *testing.T) {
	r := &report.Result{Run: &result.Run{}}
	for second := range 32 {
		r.Seconds = append(r.Seconds, result.Second{Start: float64(second), End: float64(second + 1), Counts: result.Counts{OK: 1}})
	}
	r.Seconds[20].Failed = 1
	page := render(t, report.WriteHTML, r)
	tick := regexp.MustCompile(`<text x="([\d.]+)"[^>]*>20 s<`).FindStringSubmatch(page)
	if tick == nil || !strings.Contains(page, `class="mark" d="M`+tick[1]+" ") {
		t.Errorf("expected a mark at the tick %q, found %q", tick, regexp.MustCompile(`class="mark"[^>]*`).FindString(page))
	}
}

// TestIncompleteResults: a run that ended at once, or whose file of latencies is missing or damaged, still has a page.
func TestIncompleteResults(t *testing.T) {
	empty := &report.Result{Run: &result.Run{Stop: &result.Stop{Message: "interrupted by the user"}}}
	render(t, report.WriteMarkdown, empty)
	if page := render(t, report.WriteHTML, empty); strings.Contains(page, "NaN") || strings.Contains(page, "Inf") {
		t.Error("expected coordinates that are numbers")
	}
	for count := range 25 { // too few requests for some percentiles
		h := hdrhistogram.New(1e3, 3600e9, 3)
		for range count {
			_ = h.RecordValue(1e6)
		}
		few := sample(t)
		few.Histograms = map[string]*hdrhistogram.Histogram{"beat/http/response": h}
		render(t, report.WriteHTML, few)
	}
	directory := t.TempDir()
	for name, missing := range map[string]int{"result.json": 0, "latency.hlog": 50} {
		content, err := os.ReadFile(filepath.Join("testdata/run", name))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(directory, name), content[:len(content)-missing], 0o600); err != nil {
			t.Fatal(err)
		}
	}
	damaged, err := report.Read(directory)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(render(t, report.WriteHTML, damaged...), "latency.hlog cannot be read") {
		t.Error("expected the problem on the page")
	}
}

// measure runs in the browser. It writes what it sees to the title of the page.
const measure = `<script>
addEventListener("load", () => {
	const problems = [];
	if (document.documentElement.scrollWidth > innerWidth) problems.push("wider than the window");
	for (const element of document.querySelectorAll(".chart .line, .chart text")) {
		const box = element.getBBox();
		if (!(box.width > 0) || box.x < 0 || box.y < 0 || box.x + box.width > 480 || box.y + box.height > 240) {
			problems.push("line or text outside of its chart");
		}
	}
	for (const bar of document.querySelectorAll(".interval i:not(.estimate)")) {
		if (bar.getBoundingClientRect().right > bar.parentElement.getBoundingClientRect().right + 1) problems.push("bar outside of its scale");
	}
	const cells = [...document.querySelectorAll("table")].filter(t => t.checkVisibility()).flatMap(t => [...t.querySelectorAll("td")]);
	if (cells.some(c => c.textContent.trim() === "")) problems.push("empty cell");
	document.title = "measured: " + document.querySelectorAll(".chart").length + " charts; problems: " + problems.join(", ") + ".";
});
</script>`

// profile returns a directory for the browser. Its helper processes may still write there at the end, which t.TempDir reports.
func profile(t *testing.T) string {
	directory, err := os.MkdirTemp("", "nacos-tck-browser-") //nolint:usetesting // see above
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(directory) })
	return directory
}

// TestInBrowser opens the page in Chromium on a small and a large screen.
func TestInBrowser(t *testing.T) {
	browser := testenv.Program(t, "chromium", "chromium-browser", "google-chrome", "chrome")
	both, err := report.Read("testdata/run", "testdata/run")
	if err != nil {
		t.Fatal(err)
	}
	page := render(t, report.WriteHTML, both...)
	policy := regexp.MustCompile(`<meta http-equiv="Content-Security-Policy"[^>]*>`)
	if !policy.MatchString(page) {
		t.Error("expected a policy that forbids other scripts and requests")
	}
	path := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(path, []byte(policy.ReplaceAllString(page, "")+measure), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, size := range []string{"500,800", "1400,1000"} {
		c := exec.CommandContext(t.Context(), browser, "--headless", "--disable-gpu", "--user-data-dir="+profile(t),
			"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
			"--disable-extensions", "--disable-component-extensions-with-background-pages", "--disable-dev-shm-usage",
			"--enable-logging=stderr", "--window-size="+size, "--dump-dom", "file://"+path)
		if os.Geteuid() == 0 { // Chromium refuses to run its sandbox as root
			c.Args = append(c.Args, "--no-sandbox")
		}
		var log strings.Builder
		c.Stderr = &log
		dom, err := c.Output()
		if err != nil {
			t.Fatalf("%v: %s", err, log.String())
		}
		title := regexp.MustCompile("<title>.*</title>").FindString(string(dom))
		if !strings.Contains(title, "measured: ") || !strings.Contains(title, "problems: .") || strings.Contains(log.String(), "CONSOLE") {
			t.Errorf("%s: found %s %s", size, title, regexp.MustCompile(".*CONSOLE.*").FindString(log.String()))
		}
	}
}
