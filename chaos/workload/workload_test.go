package workload_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/reports"
)

// record runs a workload on one server while during does, and expects it to remove its data. Unlike the tests of package chaos,
// these are short enough for the race detector.
func record(t *testing.T, line string, o workload.Options, during func(*testing.T, *workload.Workload)) (h *history.History) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		c, err := inprocess.Start(t.Context(), inprocess.Options{Nodes: 1, Line: line})
		g.Expect(err).To(Succeed())
		defer c.Close()
		var events []reports.Event
		o.Nodes, o.Period = c.Nodes(), 2*time.Second
		w, err := workload.Start(t.Context(), o, engine.NewRecorder("test", time.Now(), func(e reports.Event) { events = append(events, e) }))
		g.Expect(err).To(Succeed())
		during(t, w)
		w.Close()
		server := c.Servers().Node(0)
		g.Expect(fmt.Sprint(server.Services(), server.Configs(), server.Namespaces(), server.Users())).NotTo(ContainSubstring("tck-chaos"))
		h, err = history.Decode(events)
		g.Expect(err).To(Succeed())
	})
	return h
}

func TestAllClientsAgreeWithAHealthyServer(t *testing.T) {
	o := workload.Options{Extras: []workload.Extra{workload.AllData, workload.Locks, workload.UnusualContent}}
	h := record(t, "3.0", o, func(t *testing.T, w *workload.Workload) {
		time.Sleep(12 * time.Second)
		if _, err := w.Inject(t.Context(), cluster.Fault{Kind: cluster.Reset, Nodes: []int{0}}); err != nil {
			t.Error(err)
		}
		w.Disturbed()
		time.Sleep(12 * time.Second)
	})
	g := NewWithT(t)
	var kinds []history.Kind
	for _, read := range h.Reads {
		kinds = append(kinds, read.Kind)
	}
	g.Expect(kinds).To(ContainElements(
		history.HTTPInstances, history.GRPCInstances, history.PersistentInstances, history.Metadata, history.Configurations,
		history.Namespaces, history.Accounts, history.APIs,
	))
	g.Expect(h.Disconnects).NotTo(BeEmpty())
	for _, a := range h.Anomalies {
		g.Expect(a.Length()).To(BeNumerically("<", 5*time.Second), "%s of %s at %s", a.Symptom, a.First().Name, a.First().Actor())
	}
}

func TestNothingComesOrGoesWhileAClusterLeaves1x(t *testing.T) {
	const resumed = time.Minute
	h := record(t, "1.4", workload.Options{Leaves1x: true}, func(_ *testing.T, w *workload.Workload) {
		w.Disturbed()
		time.Sleep(resumed)
		w.Resume()
		time.Sleep(20 * time.Second)
	})
	changesInstances := func(from, to time.Duration) bool {
		return slices.ContainsFunc(h.Writes, func(w history.Entry) bool {
			return w.Kind != history.Configurations && h.Ready+from < w.Start && w.Start < h.Ready+to
		})
	}
	if changesInstances(time.Second, resumed) || !changesInstances(resumed, resumed+15*time.Second) {
		t.Error("expected changes of instances only after Resume")
	}
}

func TestSetsAndHealthChecksAreRecorded(t *testing.T) {
	h := record(t, "2.5", workload.Options{Sets: true, Probes: true}, func(t *testing.T, w *workload.Workload) {
		time.Sleep(12 * time.Second)
		w.Disturbed()
		time.Sleep(30 * time.Second)
		w.ReadSets(t.Context(), 15*time.Second)
	})
	g := NewWithT(t)

	sets := invariant.LimitsOf("2.5").Sets(h)
	g.Expect(sets).To(HaveLen(5))
	g.Expect(sets).To(HaveEach(And(HaveField("Deleted", Not(BeZero())), HaveField("Wrong", HaveEach(BeEmpty())))))

	var health []string
	for _, w := range h.Writes {
		if w.Kind == history.Health && w.End < h.Ready+20*time.Second {
			health = append(health, w.Value)
		}
	}
	g.Expect(health).To(ConsistOf(history.Unchecked, history.Healthy, history.Healthy, history.Absent))
}
