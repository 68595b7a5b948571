package workload_test

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/refserver/config"
)

// A known defect of a cache may excuse a failed write that only some nodes show. It must not do so if the databases of the nodes differ.
func TestTheDatabaseIsAskedForAFailedWriteThatANodeHasShown(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.Sets = true
		r.Expect(r.start()).To(Succeed())
		r.fail("POST /nacos/v1/cs/configs", 500)

		var failed []history.Entry
		r.Eventually(func() int {
			failed = r.failedAdditionsOfConfigurations()
			return len(failed)
		}, time.Minute, time.Second).Should(BeNumerically(">", 1))

		shown := r.server.ConfigKey(failed[0].Key)
		shown.Group = "TCK_CHAOS"
		r.Expect(r.server.PutConfig(config.Publication{Key: shown, Content: failed[0].Value})).To(Succeed())
		r.workload.ReadSets(r.t.Context(), time.Second)

		r.Expect(r.server.RemoveConfig(shown)).To(Succeed())
		r.workload.FindLostConfigs(r.t.Context())

		r.Expect(r.finish().NotStored).To(Equal([]history.NotStored{{Node: 0, Key: failed[0].Key}}))
	})
}

func (r *virtualRun) failedAdditionsOfConfigurations() []history.Entry {
	r.mu.Lock()
	defer r.mu.Unlock()

	h, err := history.Decode(r.events)
	r.Expect(err).To(Succeed())

	return slices.DeleteFunc(h.Writes, func(w history.Entry) bool {
		return w.Kind != history.Configurations || !w.InSet || w.Value == history.Absent || w.Outcome == history.OK
	})
}
