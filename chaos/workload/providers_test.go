package workload_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestManyProvidersRegisterAgainAtDifferentTimes(t *testing.T) {
	const fault = 6 * time.Second

	withServer(t, func(r *virtualRun) {
		r.options.Extras = []workload.Extra{workload.ManyProviders}
		r.Expect(r.start()).To(Succeed())
		time.Sleep(fault)

		r.Expect(r.workload.Inject(r.t.Context(), cluster.Fault{Kind: cluster.HalfOpen, Nodes: []int{0}})).Error().To(Succeed())
		time.Sleep(10 * time.Second)
		h := r.finish()

		times := map[time.Duration]bool{}
		for _, w := range writesOf(h, "grpc further provider 0") {
			if w.Start > h.Ready+fault && w.Value != history.Absent {
				times[w.Start.Round(100*time.Millisecond)] = true
			}
		}
		r.Expect(times).To(HaveLen(24))
	})
}
