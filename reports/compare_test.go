package reports_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// runOf returns a run on a day in which the checks a, b, … have the verdicts.
func runOf(day int, version string, verdicts ...reports.Verdict) *reports.Run {
	log := &reports.Log{Header: reports.Header{Tool: reports.Tool{Name: "nacos-tck"}, Line: "2.5", Target: reports.Target{Name: "ours", Version: version},
		Start: time.Date(2026, 1, day, 0, 0, 0, 0, time.UTC)}, End: &reports.End{}}
	for i, v := range verdicts {
		add(log, "area", reports.Must, reports.Result{Check: "area." + string(rune('a'+i)) + ".v1", Verdict: v, Reason: "found " + string(v)})
	}
	return decision.Assemble(log)
}

func TestCompareServersAndDays(t *testing.T) {
	g := NewWithT(t)
	c := reports.Compare([]reports.Named{
		{Run: runOf(2, "1", reports.Fail, reports.Pass, reports.NotRun, reports.Fail)},
		{Run: runOf(1, "1", reports.Pass, reports.Fail, reports.Pass)},
		{Run: runOf(2, "2", reports.Pass)},
	})
	g.Expect(c.Servers).To(HaveLen(2))
	g.Expect(c.Servers[0].Changes).To(Equal([]reports.Change{
		{Check: "area.a.v1", Before: reports.Pass, After: reports.Fail},
		{Check: "area.b.v1", Before: reports.Fail, After: reports.Pass},
		{Check: "area.d.v1", After: reports.Fail},
	}))
	var text, page bytes.Buffer
	g.Expect(c.WriteMarkdown(&text)).To(Succeed())
	g.Expect(text.String()).To(ContainSubstring("| checks passed | `ours 1` | `ours 2` |\n"))
	g.Expect(text.String()).To(ContainSubstring("| `area` | 1 of 3 | 1 of 1 |\n"))
	g.Expect(text.String()).To(ContainSubstring("#### `ours 1` since 2026-01-01: 3 changes\n\n- `area.a.v1`: `fail, was pass`\n"))
	g.Expect(c.WriteHTML(&page)).To(Succeed())
	g.Expect(page.String()).To(ContainSubstring("ours 1: found fail"))
}

// TestReadOldReports reads the reports that the first release wrote, damaged ones, and other files.
func TestReadOldReports(t *testing.T) {
	g := NewWithT(t)
	run, err := reports.ReadRun(unpacked(t, "testdata/first-release-report.json.gz"), decision.Assemble)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(run.Summary.Verdicts[reports.Pass]).To(Equal(122))
	for form := range renderings {
		g.Expect(renderings[form](&bytes.Buffer{}, run)).To(Succeed(), form)
	}
	dir := t.TempDir()
	path := filepath.Join(dir, reports.JSONFile)
	for text, want := range map[string]string{
		"":                       "expected a report.json, found something else",
		`{"schema":1,"checks":[`: "expected a report.json, found something else",
		`{"schema":9,"tool":{"name":"nacos-tck"}}`: "expected a report of schema 1, found schema 9",
		`{}`: "expected a report of schema 1",
	} {
		g.Expect(os.WriteFile(path, []byte(text), 0o600)).To(Succeed())
		_, err := reports.ReadRun(dir, decision.Assemble)
		g.Expect(err).To(MatchError(ContainSubstring(want)))
	}
	_, err = reports.ReadRun(filepath.Join(dir, "none"), decision.Assemble)
	g.Expect(err).To(MatchError(ContainSubstring("expected the directory or the report.json of a run")))
}

// unpacked returns the path of a temporary report with the content of a gzip file.
func unpacked(t *testing.T, packed string) string {
	t.Helper()
	g := NewWithT(t)
	content, err := os.ReadFile(packed)
	g.Expect(err).NotTo(HaveOccurred())
	reader, err := gzip.NewReader(bytes.NewReader(content))
	g.Expect(err).NotTo(HaveOccurred())
	content, err = io.ReadAll(reader)
	g.Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(t.TempDir(), reports.JSONFile)
	g.Expect(os.WriteFile(path, content, 0o600)).To(Succeed())
	return path
}
