package merge

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

func TestOnlyTheWorkOfClientsAddsUp(t *testing.T) {
	g := NewWithT(t)
	amount := result.Amount{Total: 100, Requests: 10, Seconds: 1}
	part := Part{Run: &result.Run{Work: result.Work{result.Pushes: amount, result.LogBytes: amount}}}

	found := work([]Part{part, part}, 20)

	g.Expect(found[result.Pushes].PerRequest()).To(Equal(10.0))
	g.Expect(found[result.LogBytes].PerRequest()).To(Equal(5.0))
	g.Expect(work([]Part{part, {Run: &result.Run{}}}, 20)).To(BeNil())
}
