package engine_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestRecordingGivesTheSameReport: a log on disk is evaluated in parts, with the same result as in memory.
func TestRecordingGivesTheSameReport(t *testing.T) {
	g := gomega.NewWithT(t)
	log := oneScenario()
	log.Header = reports.Header{Schema: reports.LogSchema}
	log.Plan = reports.Plan{Timelines: []reports.PlannedTimeline{{ID: "a.one", Area: "a"}, {ID: "a.two", Area: "a"}}}
	log.Events = append(log.Events, event("a.two", 1, "other"))
	log.Ends = append(log.Ends, recorded("a.two"))
	log.End = &reports.End{Lasted: time.Minute}
	dir := t.TempDir()
	w, err := reports.CreateLog(dir)
	g.Expect(err).NotTo(gomega.HaveOccurred())
	for _, record := range []reports.Record{log.Header, log.Plan, log.Events[0], log.Events[3], log.Events[1], log.Events[2], log.Ends[0], log.Ends[1], *log.End} {
		g.Expect(w.Write(record)).To(gomega.Succeed())
	}
	g.Expect(w.Close()).To(gomega.Succeed())

	fails := checking(func(g gomega.Gomega, h engine.History) { g.Expect(h).To(coded{"too-late: after 21 s", true}) })
	both := ends("both", "a.one", "a.two")
	checks := []engine.Check{fails, both}
	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	g.Expect(err).NotTo(gomega.HaveOccurred())
	defer recording.Close()
	again, err := engine.EvaluateRecording(checks, recording, engine.LatenessPolicy{})
	g.Expect(err).NotTo(gomega.HaveOccurred())
	g.Expect(decision.Assemble(again)).To(gomega.Equal(decision.Assemble(engine.EvaluateLog(checks, log, engine.LatenessPolicy{}))))
}
