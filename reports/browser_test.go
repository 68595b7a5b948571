//go:build browser

package reports_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// openPage opens the HTML report in Chromium.
func openPage(t testing.TB, log *reports.Log, hash string) context.Context {
	t.Helper()
	return openHTML(t, rendered(t, "report.html", log), hash)
}

func openHTML(t testing.TB, page, hash string) context.Context {
	t.Helper()
	browser := testenv.Program(t, "chromium", "chromium-browser", "google-chrome", "chrome")
	path := filepath.Join(t.TempDir(), "report.html")
	if err := os.WriteFile(path, []byte(page), 0o600); err != nil {
		t.Fatal(err)
	}
	const timeout = 3 * time.Minute // several browsers start at once, maybe from a cold disk
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(browser), chromedp.StartTimeout(timeout))
	if os.Geteuid() == 0 { // Chromium refuses to run its sandbox as root
		options = append(options, chromedp.NoSandbox)
	}
	ctx, stop := context.WithTimeout(t.Context(), timeout)
	t.Cleanup(stop)
	ctx, stop = chromedp.NewExecAllocator(ctx, options...)
	t.Cleanup(stop)
	ctx, stop = chromedp.NewContext(ctx)
	t.Cleanup(stop)
	if _, err := chromedp.Call(ctx, performance.Enable, performance.EnableParams{TimeDomain: performance.EnableTimeDomainThreadTicks}); err != nil {
		t.Fatal(err)
	}
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(400, 800), chromedp.Navigate("file://"+path+hash)); err != nil {
		t.Fatal(err)
	}
	return ctx
}

// evaluate returns the value of an expression in the page.
func evaluate[T any](t *testing.T, ctx context.Context, expression string) T {
	t.Helper()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		t.Fatalf("%s: %v", expression, err)
	}
	return value
}

func click(t *testing.T, ctx context.Context, selector string) {
	t.Helper()
	evaluate[bool](t, ctx, `!document.querySelector("`+selector+`").click()`)
}

func TestPageInBrowser(t *testing.T) {
	t.Parallel()
	log := sample()
	log.Results[1].Allowed = &reports.Allowed{Since: log.Results[1].Evidence[0], Window: log.Plan.Checks[1].Window}
	ctx := openPage(t, log, "")
	const finding = `document.getElementById("finding-1")`
	if !evaluate[bool](t, ctx, finding+`.querySelector(".found").checkVisibility()`) {
		t.Error("expected an unfolded finding")
	}

	click(t, ctx, `#finding-1 .evidence summary`)
	if !evaluate[bool](t, ctx, finding+`.querySelector("rect.band").getBoundingClientRect().width > 10`) {
		t.Error("expected the allowed time in the chart of the finding")
	}

	// The clipboard of a test has no permission to be read.
	evaluate[bool](t, ctx, `!!(navigator.clipboard.writeText = text => window.copied = text)`)
	click(t, ctx, `#finding-1 .command button`)
	if copied := evaluate[string](t, ctx, `window.copied`); !strings.HasPrefix(copied, "nacos-tck ") || !strings.Contains(copied, "--select heartbeat.unhealthy.v1") {
		t.Errorf("expected the command on the clipboard, found %q", copied)
	}

	click(t, ctx, `.counts .passed`)
	const outcomes = `[...new Set([...document.querySelectorAll("[data-outcome]:not([hidden])")].map(item => item.dataset.outcome))].join()`
	if found := evaluate[string](t, ctx, outcomes); found != "passed" {
		t.Errorf("expected the count to leave only what has passed, found %s", found)
	}

	evaluate[bool](t, ctx, `!reveal("#heartbeat.unhealthy.v1")`)
	if !evaluate[bool](t, ctx, `document.getElementById("heartbeat.unhealthy.v1").checkVisibility()`) {
		t.Error("expected a link to end the filter, and to unfold its check")
	}
	if wide := evaluate[int](t, ctx, `document.documentElement.scrollWidth`); wide > 400 {
		t.Errorf("expected a page that fits a phone, found a width of %d", wide)
	}
	if err := chromedp.Do(ctx, chromedp.SendKeys(`input[type=search]`, "lifecycle.user")); err != nil {
		t.Fatal(err)
	}
	if found := evaluate[string](t, ctx, `document.querySelector("output").value`); !strings.HasPrefix(found, "1 of ") {
		t.Errorf("expected the search to find 1 check, found %s", found)
	}
}

func TestHostileTextsInBrowser(t *testing.T) {
	t.Parallel()
	ctx := openPage(t, hostileLog(t), "")
	if count := evaluate[int](t, ctx, `document.querySelectorAll("script, img, main [onerror], a[href^=javascript]").length`); count != 1 {
		t.Errorf("expected the script of the page alone, found %d elements", count)
	}
}

// largeLog has 5,000 checks, of which every tenth fails.
func largeLog() *reports.Log {
	log := &reports.Log{End: &reports.End{}}
	for i := range 5000 {
		result := reports.Result{Check: fmt.Sprintf("area%d.requirement%d.v%d", i/500, i/4, i%4), Verdict: reports.Pass}
		if i%10 == 0 {
			result.Verdict, result.Reason = reports.Fail, fmt.Sprintf("found %d", i)
		}
		add(log, fmt.Sprintf("area%d", i/500), reports.Must, result)
	}
	return log
}

func TestLargePageInBrowser(t *testing.T) {
	t.Parallel()
	log := largeLog()
	if size := len(rendered(t, "report.html", log)); size > 2<<20 {
		t.Errorf("expected at most 2 MiB, found %d bytes", size)
	}
	ctx := openPage(t, log, "#area5.requirement640.v0")
	if count := evaluate[int](t, ctx, `document.querySelectorAll("#list [data-outcome]:not([hidden])").length`); count != 5000 {
		t.Errorf("expected 5000 checks, found %d", count)
	}
}

// BenchmarkLargePage reports the processor time in which Chromium opens the page.
func BenchmarkLargePage(b *testing.B) {
	var seconds float64
	for b.Loop() {
		ctx := openPage(b, largeLog(), "")
		result, err := chromedp.Call(ctx, performance.GetMetrics, struct{}{})
		if err != nil {
			b.Fatal(err)
		}
		for _, m := range result.Metrics {
			if m.Name == "TaskDuration" {
				seconds += m.Value
			}
		}
	}
	b.ReportMetric(seconds/float64(b.N), "browser-s/op")
}

// TestMatrixInBrowser: each server has a named column, whose cells are below its name in all tables and differ in colour.
func TestMatrixInBrowser(t *testing.T) {
	t.Parallel()
	var page strings.Builder
	runs := []reports.Named{{Run: runOf(1, "1", reports.Pass, reports.Fail)}, {Run: runOf(1, "2", reports.Pass, reports.Pass)}}
	if err := reports.Compare(runs).WriteHTML(&page); err != nil {
		t.Fatal(err)
	}
	ctx := openHTML(t, page.String(), "")
	const cells = `[...document.getElementById("area.b").cells].slice(1)`
	const header = `cell.closest("table").tHead.rows[0].cells[cell.cellIndex]`
	found := evaluate[string](t, ctx, cells+`.map(cell => `+header+`.firstChild.data + ": " + cell.textContent).join(", ")`)
	if found != "ours 1: 0 of 1, ours 2: 1 of 1" {
		t.Errorf("expected the results below the names of the servers, found %s", found)
	}
	if evaluate[int](t, ctx, `new Set(`+cells+`.map(cell => getComputedStyle(cell).backgroundColor)).size`) != 2 {
		t.Error("expected different colours for a failure and a pass")
	}
}

func TestOverviewInBrowser(t *testing.T) {
	t.Parallel()
	var page strings.Builder
	if err := reports.WriteHTML(&page, chaosRun(hostile)); err != nil {
		t.Fatal(err)
	}
	ctx := openHTML(t, page.String(), "")
	const box = `document.querySelector(".lane.client %s").getBoundingClientRect()`
	picture, violation := strings.ReplaceAll(box, "%s", ".track"), strings.ReplaceAll(box, "%s", ".violation")
	if at := evaluate[int](t, ctx, `Math.round(100 * (`+violation+`.x - `+picture+`.x) / `+picture+`.width)`); at != 30 {
		t.Errorf("expected the violation after 300 of 1000 seconds, found it at %d %%", at)
	}
	if !evaluate[bool](t, ctx, `document.querySelectorAll("script, img").length === 1 && document.documentElement.scrollWidth <= 400`) {
		t.Error("expected a page that shows texts as text, and fits a phone")
	}
}

// crowdedUpgrade has more items than the top of its page shows. Each text has the length, unless it is shorter in every run.
func crowdedUpgrade(length int) *reports.Run {
	text := strings.Repeat("12 of 300 configurations, ", 100)[:length]

	run := upgradeRun(text)
	run.Upgrade.Shown = ""
	run.Upgrade.Next = slices.Repeat([]reports.NextStep{{Text: text[:min(length, 130)], Command: text[:min(length, 160)]}}, 5)
	run.Cleanup = &reports.Cleanup{Damage: []string{text}}
	for i := range run.Checks {
		run.Checks[i].Reason = text
	}

	for _, topic := range append(make([]string, 20), "upgrade-restart", "upgrade-not-compared") {
		run.Statements = append(run.Statements, reports.Statement{Topic: topic, Kind: reports.StatementWarning, Text: text})
	}
	return run
}

// TestTheTopOfAnUpgradeFitsOneSheetInBrowser has a sheet with the width of A4 and the height of Letter, without margins of 1 cm.
func TestTheTopOfAnUpgradeFitsOneSheetInBrowser(t *testing.T) {
	t.Parallel()
	const width, height = 718, 980

	ctx := openHTML(t, written(t, reports.WriteHTML, upgradeRun("words")), "")
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(width, height)); err != nil {
		t.Fatal(err)
	}

	const measure = `for (const rule of document.styleSheets[0].cssRules) if (rule.conditionText === "print") rule.media.mediaText = "all";
		document.body.innerHTML = new DOMParser().parseFromString(%s, "text/html").body.innerHTML;
		Math.ceil(document.querySelector("header").getBoundingClientRect().bottom)`
	for _, length := range []int{60, 75, 90, 105, 120, 2000} {
		page, _ := json.Marshal(written(t, reports.WriteHTML, crowdedUpgrade(length)))
		if found := evaluate[int](t, ctx, fmt.Sprintf(measure, page)); found > height {
			t.Errorf("texts of %d characters: expected at most %d pixels, found %d", length, height, found)
		}
	}
}
