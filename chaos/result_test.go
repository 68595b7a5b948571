package chaos_test

import (
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestATimeLineHasOneClock has a recording whose clients start 200 s after the scenario, as they do after the conformance checks.
func TestATimeLineHasOneClock(t *testing.T) {
	g := NewWithT(t)
	const timeline = "steady.history"
	start := time.Date(2026, 3, 1, 21, 0, 0, 0, time.UTC)

	plan, err := chaos.Plan(chaos.Options{Scenarios: []scenario.Scenario{shipped(t, "steady")}})
	g.Expect(err).To(Succeed())

	dir := t.TempDir()
	log, err := reports.CreateLog(dir)
	g.Expect(err).To(Succeed())
	log.Write(reports.Header{Schema: reports.LogSchema, Kind: reports.ChaosRun, Line: "2.5", Start: start})
	log.Write(plan.Record())

	rec := engine.NewRecorder(timeline, start, func(e reports.Event) { log.Write(e) })
	record := func(second time.Duration, kind reports.Kind, name string, data any) {
		at := start.Add(second * time.Second)
		rec.Record(kind, name, at, at, data)
	}
	nobodysValue := history.Operation{
		Subject: history.Subject{Kind: history.Configurations, Name: "configuration"}, Items: map[string]string{"a": "b"},
	}
	record(200, reports.KindFact, history.EventNodes, 1)
	record(230, reports.KindSample, "node 0", nobodysValue)

	log.Write(reports.TimelineEnd{Timeline: timeline, Ended: 231 * time.Second, Outcome: reports.OutcomeRecorded})
	log.Write(reports.End{Lasted: 231 * time.Second})
	g.Expect(log.Close()).To(Succeed())

	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	g.Expect(err).To(Succeed())
	defer recording.Close()
	run, err := chaos.Judge(recording, nil)
	g.Expect(err).To(Succeed())

	overview := run.Timelines[0].Overview
	g.Expect(overview.Violation).To(Equal(30.0))
	g.Expect(overview.Start).To(BeTemporally("==", start.Add(200*time.Second)))
	g.Expect(inOneLine(run)).To(ContainSubstring("from 30 s"))
}
