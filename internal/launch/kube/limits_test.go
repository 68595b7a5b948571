package kube

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// fitted returns a pod with the resources that fit, as it comes back from the API server.
func fitted(g *WithT, l limits, count int) (pod kubectl.Pod) {
	resources, err := json.Marshal(l.fit(runnerCPU, count))
	g.Expect(err).To(Succeed())
	g.Expect(json.Unmarshal(fmt.Appendf(nil, `{"spec":{"containers":[{"resources":%s}]}}`, resources), &pod)).To(Succeed())
	return pod
}

func TestPodsHaveNoLimitsByDefault(t *testing.T) {
	NewWithT(t).Expect(json.Marshal(limits{}.fit(runnerCPU, 1))).To(MatchJSON(`{"requests":{"cpu":"250m","memory":"128Mi"},"limits":{}}`))
}

func TestPodsFitAllLimitsThatLeaveRoom(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 1))
	above := func(least quantity) quantity { return least + quantity(random.IntN(1<<random.IntN(13)))/1000 }
	const roundingError = 1e-9

	for range 1000 {
		count := 1 + random.IntN(5)
		least := above(0.01)
		most := above(least)
		ratio := above(1)
		var quota kubectl.ResourceQuota
		quota.Status.Hard = kubectl.Quantities{"cpu": above(least * quantity(count)), "limits.cpu": above(least * quantity(count))}
		l := limits{quotas: []kubectl.ResourceQuota{quota}, ranges: []kubectl.Range{{
			Min: kubectl.Quantities{"cpu": least}, Max: kubectl.Quantities{"cpu": most}, MaxLimitRequestRatio: kubectl.Quantities{"cpu": ratio},
		}}}

		pod := fitted(g, l, count)

		request := pod.Spec.Containers[0].Resources.Requests["cpu"]
		limit := pod.Spec.Containers[0].Resources.Limits["cpu"]
		if request < least-roundingError || limit < request || limit > min(most, request*ratio)+roundingError {
			t.Fatalf("expected resources that fit %v, found the request %s and the limit %s", l, request, limit)
		}
		g.Expect(l.checkRoom(pod, count)).To(Succeed(), "%v", l)
		g.Expect(l.checkRoom(pod, 10_000)).NotTo(Succeed())
	}
}

func TestQuantitiesKeepTheirValue(t *testing.T) {
	for text, want := range map[string]string{"0": "0", "1500m": "1500m", "2Gi": "2048Mi", "1k": "1000", "12e3": "12000", "3Ki": "3072"} {
		var q quantity
		err := q.UnmarshalText([]byte(text))
		NewWithT(t).Expect(q.String(), err).To(Equal(want))
	}
}
