package plan

import (
	"cmp"
	"math"
	"slices"
)

// need is a value, or a pair of values, that some chosen cell must have.
type need [2]string

// cover returns candidates of a low total cost that have all needs that any candidate has.
//
// That is the weighted set cover problem, and this is a local search for it. Each step adds a cell for a need that is not met, and
// then removes cells until the choice is cheaper than the best one so far. Needs gain weight while they are not met, which leads
// the search out of dead ends. It uses no random numbers.
func cover(candidates []Cell, needsOf func(Cell) []need) []Cell {
	const steps = 4000
	s := newSearch(candidates, needsOf)
	var best []*candidate
	bestCost := math.MaxInt
	for s.step = 1; s.step <= steps; s.step++ {
		if unmet := s.heaviestUnmet(); unmet != nil {
			s.add(s.bestFor(unmet))
		}
		if s.cost < bestCost && s.heaviestUnmet() == nil {
			best = slices.Clone(s.chosen)
			bestCost = s.cost
		}
		for s.cost >= bestCost && len(s.chosen) > 0 {
			s.remove(s.leastUseful())
		}
		s.raiseWeights()
	}
	return slices.DeleteFunc(slices.Clone(candidates), func(c Cell) bool {
		return !slices.ContainsFunc(best, func(chosen *candidate) bool { return chosen.Cell == c })
	})
}

type search struct {
	goals  []*goal
	chosen []*candidate
	// cost is that of the chosen cells.
	cost, step int
}

// goal is a need during a search.
type goal struct {
	candidates []*candidate
	// met counts the chosen cells that have the need.
	met, weight int
}

type candidate struct {
	Cell
	goals []*goal
	// changed is the step in which the cell was last added or removed.
	changed int
}

func newSearch(cells []Cell, needsOf func(Cell) []need) *search {
	s := &search{}
	goals := map[need]*goal{}
	for _, cell := range cells {
		c := &candidate{Cell: cell}
		for _, n := range needsOf(cell) {
			if goals[n] == nil {
				goals[n] = &goal{weight: 1}
				s.goals = append(s.goals, goals[n])
			}
			goals[n].candidates = append(goals[n].candidates, c)
			c.goals = append(c.goals, goals[n])
		}
	}
	return s
}

// heaviestUnmet returns nil if all goals are met.
func (s *search) heaviestUnmet() (heaviest *goal) {
	for _, g := range s.goals {
		if g.met == 0 && (heaviest == nil || g.weight > heaviest.weight) {
			heaviest = g
		}
	}
	return heaviest
}

// bestFor returns the cell for a goal that gains most for its cost. Among equals, that is the one that has waited longest.
func (s *search) bestFor(g *goal) *candidate {
	return slices.MaxFunc(g.candidates, func(a, b *candidate) int {
		return cmp.Or(compareUse(a, b, 0), b.changed-a.changed)
	})
}

// leastUseful returns the chosen cell whose removal loses least for its cost. It spares the one that this step has added.
func (s *search) leastUseful() *candidate {
	older := s.chosen[:max(1, len(s.chosen)-1)]
	return slices.MinFunc(older, func(a, b *candidate) int {
		return cmp.Or(compareUse(a, b, 1), a.changed-b.changed)
	})
}

// compareUse compares the weight per cost of the goals that are met a number of times.
func compareUse(a, b *candidate, met int) int {
	return cmp.Compare(a.weight(met)*b.cost(), b.weight(met)*a.cost())
}

func (c *candidate) weight(met int) (sum int) {
	for _, g := range c.goals {
		if g.met == met {
			sum += g.weight
		}
	}
	return sum
}

func (s *search) add(c *candidate) {
	s.chosen = append(s.chosen, c)
	s.count(c, +1)
}

func (s *search) remove(c *candidate) {
	s.chosen = slices.DeleteFunc(s.chosen, func(other *candidate) bool { return other == c })
	s.count(c, -1)
}

func (s *search) count(c *candidate, change int) {
	c.changed = s.step
	s.cost += change * c.cost()
	for _, g := range c.goals {
		g.met += change
	}
}

func (s *search) raiseWeights() {
	for _, g := range s.goals {
		if g.met == 0 {
			g.weight++
		}
	}
}
