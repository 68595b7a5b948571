package chaos_test

import (
	"context"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/reports"
)

// eventList is a sink that keeps the events of a run. It has no lock, so that the race detector notices if writes overlap.
type eventList struct{ events []reports.Event }

func (l *eventList) Write(record reports.Record) error {
	if event, isEvent := record.(reports.Event); isEvent {
		l.events = append(l.events, event)
	}
	return nil
}

// TestInRealTimeARunRecordsItsFaults is for the race detector, which "make check" runs on the tests named TestInRealTime. It covers
// the runner, and package workload has such tests for the clients. It is interrupted after the last fault, because the wait for a
// recovery is long and the verdicts would depend on the speed of the machine.
func TestInRealTimeARunRecordsItsFaults(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	servers, err := inprocess.Start(t.Context(), inprocess.Options{Nodes: 1, Line: "2.5"})
	g.Expect(err).To(Succeed())
	defer servers.Close()
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()

	var sink eventList
	steps := []scenario.Step{{Fault: cluster.Reset, Nodes: "all"}, {Fault: cluster.Pause, Nodes: "all", For: "1s"}}
	o := chaos.Options{Scenarios: []scenario.Scenario{{Name: "brief", Steps: steps}}, Cluster: servers, Sink: &sink}
	o.All = true
	o.Header.Kind = reports.ChaosRun
	o.Notify = func(line string) {
		if strings.Contains(line, "watching for") {
			interrupt()
		}
	}
	run, err := chaos.Run(ctx, o)
	g.Expect(err).To(Succeed())
	g.Expect(run.Exit).To(Equal(reports.ExitInterrupted))

	h, err := history.Decode(sink.events)
	g.Expect(err).To(Succeed())
	g.Expect(h.Faults).To(HaveExactElements(HaveField("Kind", cluster.Reset), HaveField("Kind", cluster.Pause)))
	g.Expect(h.Faults).To(HaveEach(HaveField("Err", "")))
	g.Expect(h.Reads).To(ContainElement(HaveField("Outcome", history.OK)))
	g.Expect(servers.Servers().Node(0).Configs()).To(BeEmpty())
}
