package report_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/HdrHistogram/hdrhistogram-go"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

func latencies(milliseconds int64) *hdrhistogram.Histogram {
	h := hdrhistogram.New(1e3, 1e9, 3)
	h.RecordValues(milliseconds*1e6, 100)
	return h
}

func TestTheFilesOfAPair(t *testing.T) {
	g := NewWithT(t)
	turns := func(cpu, pushes float64) (all []*result.Run) {
		for range 20 {
			all = append(all, &result.Run{Server: &result.Server{CPU: cpu}, Work: result.Work{result.Pushes: {Total: pushes, Requests: 50, Seconds: 1}}})
		}
		return all
	}
	set := compare.Set{Scenarios: 1}
	set.Add("reads", set.Compare(turns(100, 0), turns(108, 50)))
	comparison := set.Comparison().WithLosses("keeps <script>")
	directory := t.TempDir()

	pair := report.Pair{Summary: report.Summary{Comparison: &comparison}, Scenario: "all", Latencies: []bench.Latencies{
		{Scenario: "reads", First: latencies(7), Second: latencies(9)}, {Scenario: "reads", First: latencies(2), Second: latencies(3)},
	}}
	g.Expect(pair.Save(directory)).To(Succeed())

	g.Expect(os.ReadFile(filepath.Join(directory, report.PageFile))).To(And(
		ContainSubstring("keeps &lt;script&gt;"), ContainSubstring("reads: Pushes per request: from 0 to 1"), ContainSubstring("higher, within"),
		ContainSubstring("<h1>Failed: the server is worse than before"),
		MatchRegexp(`(?s)Main figures.*"change failed".*Pushes per request.*left: 100.0%.*"change passed".*left: 54.0%`),
		ContainSubstring(`p50</th><td>2</td><td>3</td>`), // both servers in the last measurement
	))

	var file struct {
		Outcome string
		Figures []map[string]any
	}
	content, _ := os.ReadFile(filepath.Join(directory, report.FiguresFile))
	g.Expect(json.Unmarshal(content, &file)).To(Succeed())
	g.Expect(file.Outcome).To(Equal("worse"))
	g.Expect(file.Figures).To(ContainElements(
		Equal(map[string]any{"scenario": "reads", "name": "Pushes per request", "old": 0.0, "new": 1.0, "outcome": "worse", "main": true}),
		And(HaveKeyWithValue("outcome", "same"), HaveKeyWithValue("tolerated", "higher"), HaveKeyWithValue("low", BeNumerically("~", 0.08, 0.001))),
	))
}
