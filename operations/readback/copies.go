package readback

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Copies asks for one item several times, in place of all other items. Each copy has its own names, nodes and moments.
type Copies struct {
	Count int            `yaml:"count"`
	Item  reports.Recipe `yaml:"item"`
}

// MostCopies keeps a run within MostHistoryRows.
const MostCopies = 24

// phaseNames are the values of reports.Recipe.When.
var phaseNames = []string{Before: "before", During: "during", After: "after"}

// DependsOnMoment reports whether an item is written during or after the faults. Its copies then meet the cluster in different
// states, and some of their writes fail.
func DependsOnMoment(r reports.Recipe) bool {
	return r.When == phaseNames[During] || r.When == phaseNames[After]
}

// Validate returns an error if no release of Nacos could get the copies.
func (c Copies) Validate() error {
	write, _, _ := strings.Cut(c.Item.Write, " ")
	for _, id := range []string{write, c.Item.Read, c.Item.Then} {
		isRoute := func(r *operations.Route) bool { return r.ID() == id }
		if id != "" && !slices.ContainsFunc(operations.Load().Routes, isRoute) {
			return fmt.Errorf("the id of a route, such as register.grpc, found %.80q", id)
		}
	}

	switch {
	case c.Count < 1 || c.Count > MostCopies:
		return fmt.Errorf("a count from 1 to %d, found %d", MostCopies, c.Count)
	case (c.Item.Write == "") == (c.Item.State == ""):
		return fmt.Errorf("an item with either a write or a state, found %+v", c.Item)
	case !slices.Contains(phaseNames, c.Item.When):
		return fmt.Errorf("when out of %v, found %.80q", phaseNames, c.Item.When)
	}
	return nil
}

// copies returns none if the cluster may not get the item. So a file cannot ask for a write that a default run would leave out.
func (p *planner) copies(c Copies) (all []*item) {
	const mostCostly = 6

	for range c.Count {
		it := p.itemOfRecipe(c.Item)
		if it == nil {
			return nil
		}
		all = append(all, it)

		steps := it.steps()
		isOfServer := len(steps) == 0 || slices.ContainsFunc(steps, func(s testcase.Step) bool { return s.IsWrite() && s.Route.ChangesServer })
		if isOfServer || (len(all) == mostCostly && slices.ContainsFunc(steps, isCostly)) {
			break
		}
	}
	return all
}

func (p *planner) itemOfRecipe(r reports.Recipe) *item {
	phase := Phase(slices.Index(phaseNames, r.When))

	it := p.itemOfState(r)
	if at := slices.IndexFunc(p.writes, func(c *testcase.Case) bool { return nameOf(c) == r.Write }); at >= 0 {
		first := p.writes[at]
		if first.Route.ChangesServer {
			return p.changeOfServer(slices.DeleteFunc(slices.Clone(p.writes), func(c *testcase.Case) bool { return c.Route.ID() != first.Route.ID() }))
		}

		it = p.itemOf(first, phase)
		it.isForSnapshot = p.snapshot != nil && p.snapshot.Phase == phase && first.Route.Given != ""
	}

	switch {
	case it == nil, len(it.writes) > 0 && !it.fits(phase):
		return nil
	case r.Then == "":
		return it
	}

	if isAdded := p.addNextWrite(it, phase, func(c *testcase.Case) bool { return c.Route.ID() == r.Then }); !isAdded {
		return nil
	}
	return it
}

// itemOfState returns nil unless the recipe has a state. The item gets only one of the reads of that state, besides the reads of its writes.
func (p *planner) itemOfState(r reports.Recipe) *item {
	cases := slices.DeleteFunc(p.withLastingStates(p.reads), func(c *testcase.Case) bool { return stateOf(c) != r.State })
	if len(cases) == 0 {
		return nil
	}

	chosen := slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return c.Route.ID() != r.Read })
	if len(chosen) == 0 {
		chosen = cases[:1]
	}
	return p.itemToRead(chosen)
}
