package readback

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestTheRecipeOfEachItemMakesTheSameWrites(t *testing.T) {
	eachPlan(t, testcase.Deployment{MayLeaveData: true}, func(g Gomega, p *planner, items []*item) {
		for _, it := range items {
			copies := Copies{Count: 1, Item: it.recipe}
			g.Expect(copies.Validate()).To(Succeed(), it.name)

			made := p.copies(copies)
			g.Expect(made).To(HaveLen(1), it.name)
			g.Expect(made[0].name).To(Equal(it.name))
			g.Expect(made[0].operations()).To(Equal(it.operations()), it.name)
			g.Expect(slices.EqualFunc(made[0].writes, it.writes, func(a, b write) bool { return a.phase == b.phase })).To(BeTrue(), it.name)
		}
	})
}

func TestCopiesHaveNoWriteThatTheClusterMayNotGet(t *testing.T) {
	eachPlan(t, testcase.Deployment{}, func(g Gomega, p *planner, _ []*item) {
		g.Expect(p.copies(Copies{Count: 2, Item: reports.Recipe{Write: "set-switch.v1", When: "before"}})).To(BeEmpty())
	})
}

func TestWrongCopies(t *testing.T) {
	for says, c := range map[string]Copies{
		"a count from 1": {Count: MostCopies + 1, Item: reports.Recipe{Write: "register.grpc", When: "before"}},
		"id of a route":  {Count: 1, Item: reports.Recipe{Write: "register", When: "before"}},
		"either a write": {Count: 1, Item: reports.Recipe{When: "before"}},
		"when out of":    {Count: 1, Item: reports.Recipe{Write: "register.grpc"}},
	} {
		NewWithT(t).Expect(c.Validate()).To(MatchError(ContainSubstring(says)))
	}
}
