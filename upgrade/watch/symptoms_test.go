package watch

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestTheFirstLossOfAnUpgradeHidesNoLaterLoss(t *testing.T) {
	losing := func(kind snapshot.Kind, how snapshot.How, count int) Stop {
		changes := slices.Repeat([]compare.Change{{Key: snapshot.Key{Kind: kind}, How: how, Count: 1}}, count)
		return Stop{Data: compare.Diff{Changes: changes, Compared: map[snapshot.Kind]int{kind: 20}}}
	}
	r := &Record{History: &history.History{}, Start: &Start{}}
	r.Stops = []Stop{losing(snapshot.Instance, snapshot.Changed, 1), losing(snapshot.Config, snapshot.Missing, 20)}

	ownData := slices.IndexFunc(Checks(), func(c Check) bool { return c.Name == "own-data" })
	NewWithT(t).Expect(Checks()[ownData].Evaluate(r).Observed()).To(Equal([]reports.Symptom{
		{Code: "changed", Case: "persistent instance", Count: 1, Total: 20},
		{Code: "lost", Case: "configuration", Count: 20, Total: 20},
	}))
}

func TestACheckThatFailsInANewWayCountsAgainstTheUpgrade(t *testing.T) {
	failing := func(code string) []reports.CheckResult {
		return []reports.CheckResult{{ID: "a", Verdict: reports.Fail, Code: code}}
	}
	before := baseline{}.with(failing("too-late"))

	NewWithT(t).Expect(new(Conformance).add(failing("too-late"), before)).To(BeEmpty())
	NewWithT(t).Expect(new(Conformance).add(failing("never"), before)).To(HaveLen(1))
}
