package workload_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// writeBeforePause ends before the first regular addition.
func (r *virtualRun) writeBeforePause() *history.History {
	r.options.Sets = true
	r.Expect(r.start()).To(Succeed())

	r.workload.WriteBeforeFault(r.t.Context(), cluster.Fault{Kind: cluster.Pause, Nodes: []int{0}})
	time.Sleep(time.Second)
	return r.finish()
}

func TestStartedServersGetEachKindOfItemBeforeAFault(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.Nodes[0].Undo = nil

		h := r.writeBeforePause()

		for _, kind := range []history.Kind{history.Configurations, history.Namespaces, history.Accounts, history.Metadata, history.PersistentInstances} {
			r.Expect(h.Writes).To(ContainElement(And(HaveField("InSet", true), HaveField("Kind", kind))))
		}
	})
}

func TestOtherServersGetANoteInPlaceOfTheseItems(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		h := r.writeBeforePause()

		r.Expect(h.Writes).NotTo(ContainElement(HaveField("Key", ContainSubstring("burst"))))
		r.Expect(h.Notes).To(ContainElement(HavePrefix("Not tested: writes in progress at the pause of node 0")))
	})
}
