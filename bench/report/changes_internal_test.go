package report

import (
	"math"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

func TestWorseIsToTheRightAndComesFirst(t *testing.T) {
	chart := newChangeChart("", []compare.Row{
		{Name: "never", High: math.Inf(1), Verdict: compare.Same},
		{Name: "p99", Old: 1, New: 4, Low: -0.5, High: 20, Verdict: compare.Unresolved},
		{Name: "CPU", Old: 8, New: 9, Low: 0.1, High: 0.15, Verdict: compare.Worse},
		{Name: "rate", Old: 8, New: 6, Low: -0.3, High: -0.2, Verdict: compare.Worse, MoreIsBetter: true},
	})

	bar := func(name string, estimate, from, width float64) OmegaMatcher {
		return And(HaveField("Name", name), HaveField("Estimate", BeNumerically("~", estimate)),
			HaveField("From", BeNumerically("~", from)), HaveField("Width", BeNumerically("~", width)))
	}
	g := NewWithT(t)
	g.Expect(chart.Limit).To(Equal(50.0))
	g.Expect(chart.Changes).To(HaveExactElements(bar("rate", 75, 70, 10), bar("CPU", 62.5, 60, 5), bar("p99", 100, 0, 100), bar("never", 50, 0, 0)))
}
