package bench_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// capacityBetween returns a result with the size that held and the size that broke, which is 0 if the load generator was the limit.
func capacityBetween(held, broken int) *result.Run {
	r := &result.Run{
		Verdict: result.Verdict{Value: result.Valid},
		Capacity: &result.Capacity{
			FleetVersion: operation.FleetVersion, Shape: result.Shape{Deployment: 1900}, Applications: held, Instances: 3 * held,
			BrokenAt: broken, Causes: []result.Promise{result.LiveInstances},
			Steps: []result.FleetStep{{Applications: held, Promises: map[result.Promise]result.Checks{result.Calls: {Total: 1}}}},
		},
	}
	if broken == 0 {
		r.Verdict.Value = result.GeneratorLimit
	}
	return r
}

func TestCapacitiesAreCompared(t *testing.T) {
	g := NewWithT(t)
	old := capacityBetween(1000, 1100)
	for sizes, want := range map[[2]int]compare.Outcome{
		{1000, 1100}: compare.Same, {900, 990}: compare.Same, {800, 880}: compare.Worse, {700, 1200}: compare.Unresolved,
		{0, 10}: compare.Worse, {1400, 1500}: compare.Better, {500, 0}: compare.Unresolved, {2000, 0}: compare.Better,
	} {
		g.Expect(compare.Results(old, capacityBetween(sizes[0], sizes[1])).Outcome()).To(Equal(want), "%v", sizes)
	}

	g.Expect(compare.Results(capacityBetween(500, 0), old).Outcome()).To(Equal(compare.Unresolved))
	g.Expect(compare.Results(capacityBetween(2000, 0), old).Outcome()).To(Equal(compare.Worse))
	g.Expect(compare.ResultsWithin(old, capacityBetween(700, 770), 0.5).Outcome()).To(Equal(compare.Same))
}

func TestAWideRangeIsNoBaseline(t *testing.T) {
	for _, sizes := range [][2]int{{720, 790}, {720, 1300}, {1100, 1200}} {
		NewWithT(t).Expect(compare.Results(capacityBetween(720, 1300), capacityBetween(sizes[0], sizes[1])).Outcome()).To(Equal(compare.Unresolved))
	}
}

func TestFleetsOfDifferentVersionsAreNotCompared(t *testing.T) {
	g := NewWithT(t)
	var runs []*result.Run
	for day := range 30 {
		r := capacityBetween(500, 550)
		if day < 20 {
			r = capacityBetween(1000, 1100)
			r.Capacity.FleetVersion = 0
		}
		r.Start = time.Date(2026, 1, 1+day, 0, 0, 0, 0, time.UTC)
		runs = append(runs, r)
	}
	const remedy = "measure the old server again"

	g.Expect(compare.Results(runs[0], runs[1]).Outcome()).To(Equal(compare.Same))
	g.Expect(compare.Results(runs[0], runs[29])).To(And(HaveField("Outcome()", compare.Unresolved), HaveField("Doubts", ConsistOf(ContainSubstring(remedy)))))

	series := history.Group(runs)
	g.Expect(series[0].IsCurrent(series)).To(BeFalse())
	g.Expect(series[1].Summary(time.Time{})).To(And(HaveField("Outcome", compare.Unresolved), HaveField("Doubt", ContainSubstring(remedy))))
}

func TestThresholdsOfACapacity(t *testing.T) {
	g := NewWithT(t)
	for rule, want := range map[string]string{
		"capacity>=6000": "met", "capacity>6000": "undecided", "capacity>=6500": "FAILED", "capacity > 3x": "met", "capacity>=4x": "FAILED",
	} {
		g.Expect(threshold.JudgeCapacity([]string{rule}, capacityBetween(6000, 6500))[0].String()).To(HavePrefix(want))
		g.Expect(threshold.JudgeCapacity([]string{rule}, capacityBetween(6000, 0))[0].Failed()).To(BeFalse())
	}
}

func TestHistoryOfCapacities(t *testing.T) {
	for sizes, want := range map[[3]int]compare.Outcome{
		{1000, 700, 700}: compare.Worse, {1000, 1500, 1500}: compare.Same, {1000, 700, 1000}: compare.Same,
	} {
		var runs []*result.Run
		for _, size := range sizes {
			for i := range 10 {
				runs = append(runs, capacityBetween(size+10*(i%3), size+70))
			}
		}
		NewWithT(t).Expect(history.Group(runs)[0].Summary(time.Time{}).Outcome).To(Equal(want), "%v", sizes)
	}
}

func TestReportsOfACapacity(t *testing.T) {
	g := NewWithT(t)
	r := &report.Result{Run: capacityBetween(6000, 6500)}
	r.Verdict.Reasons = []string{"<img>"}
	const headline = "Holds 6,000 applications with 18,000 instances, 3.1 times your deployment. At 6,500, live instances became unhealthy"

	var text, html, markdown strings.Builder
	g.Expect(errors.Join(r.WriteText(&text), report.WriteHTML(&html, r, r), report.WriteMarkdown(&markdown, r))).To(Succeed())

	g.Expect(text.String()).To(And(HavePrefix(headline), ContainSubstring("6,000–6,500 applications (± 4 %)")))
	g.Expect(html.String()).To(And(ContainSubstring(headline), ContainSubstring(result.Calls.Title()), Not(ContainSubstring("<img>"))))
	g.Expect(markdown.String()).To(And(ContainSubstring(headline), ContainSubstring("| 6,000 | 0.0 % |")))
}
