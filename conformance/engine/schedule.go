package engine

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// phases schedules scenarios: first the shared ones in parallel, then the quiet ones in parallel, then each exclusive one alone, then
// those that restart the target in parallel, then each destructive one alone. So no exclusive scenario meets a target that has just
// started, and no restart meets one that is damaged. With Options.OneTargetEach, the last three run together with the shared ones.
// Within a phase, the longest starts first.
func phases[E any](scenarios []Scenario[E], o Options) [][]Scenario[E] {
	var together, quiet, restarting []Scenario[E]
	var exclusive, destructive [][]Scenario[E]
	for _, class := range []Class{Shared, Quiet, Exclusive, Destructive} {
		for _, t := range scenarios {
			switch {
			case t.Class != class:
			case class == Quiet:
				quiet = append(quiet, t)
			case class == Shared || o.OneTargetEach:
				together = append(together, t)
			case sharesRestart(t, o):
				restarting = append(restarting, t)
			case class == Exclusive:
				exclusive = append(exclusive, []Scenario[E]{t})
			default:
				destructive = append(destructive, []Scenario[E]{t})
			}
		}
	}
	var all [][]Scenario[E]
	for _, phase := range slices.Concat([][]Scenario[E]{together, quiet}, exclusive, restartPhases(restarting, o.maxLive()), destructive) {
		if len(phase) > 0 {
			slices.SortStableFunc(phase, func(a, b Scenario[E]) int { return cmp.Compare(b.Duration, a.Duration) })
			all = append(all, phase)
		}
	}
	return all
}

// sharesRestart reports whether a scenario runs in a phase of scenarios that restart the same target.
func sharesRestart[E any](t Scenario[E], o Options) bool {
	return t.Class == Exclusive && t.RestartsAfter > 0 && !o.OneTargetEach
}

// restartPhases returns as few phases as possible whose scenarios can all run at once. Each scenario lasts longer by the time for
// which it waits until the others are ready for the restart.
func restartPhases[E any](scenarios []Scenario[E], maxLive int) (all [][]Scenario[E]) {
	for phase := range slices.Chunk(scenarios, maxLive) {
		last := slices.MaxFunc(phase, func(a, b Scenario[E]) int { return cmp.Compare(a.RestartsAfter, b.RestartsAfter) })
		for i := range phase {
			phase[i].Duration += last.RestartsAfter - phase[i].RestartsAfter
		}
		all = append(all, phase)
	}
	return all
}

// length returns the length of all phases when at most maxLive scenarios run at once.
func length[E any](phases [][]Scenario[E], maxLive int) time.Duration {
	var total time.Duration
	for _, phase := range phases {
		total += phaseLength(phase, maxLive)
	}
	return total
}

// phaseLength returns the length of one phase: each scenario, in order, starts in the slot that is free first.
func phaseLength[E any](phase []Scenario[E], maxLive int) time.Duration {
	if len(phase) == 0 {
		return 0
	}
	slots := make([]time.Duration, min(len(phase), maxLive))
	for _, t := range phase {
		first := slices.Index(slots, slices.Min(slots))
		slots[first] += t.Duration
	}
	return slices.Max(slots)
}

// fitBudget drops the scenarios that do not fit into the budget, and their checks. It fills the phases in order, and each phase
// with the shortest scenarios first, which keeps the most scenarios.
func (p *Plan[E]) fitBudget() {
	budget := p.options.Budget
	if budget <= 0 {
		return
	}
	dropped := map[string]bool{}
	left := budget
	for i, phase := range p.phases {
		var kept []Scenario[E]
		for _, t := range slices.Backward(phase) {
			with := slices.Insert(slices.Clone(kept), 0, t) // the longest stays first
			if phaseLength(with, p.options.maxLive()) <= left {
				kept = with
			} else {
				dropped[t.ID] = true
			}
		}
		p.phases[i] = kept
		left -= phaseLength(kept, p.options.maxLive())
	}
	p.dropChecks(dropped)
}

// dropChecks marks the checks whose scenarios were dropped, and drops the scenarios that only those checks read.
func (p *Plan[E]) dropChecks(dropped map[string]bool) {
	read := map[string]bool{}
	for i := range p.checks {
		c := &p.checks[i]
		if !c.runs() {
			continue
		}
		if slices.ContainsFunc(c.Scenarios, func(id string) bool { return dropped[id] }) {
			c.skip(NotInBudget, fmt.Sprintf("does not fit into the budget of %s", reports.Duration(p.options.Budget)))
			continue
		}
		for _, id := range c.Scenarios {
			read[id] = true
		}
	}
	for i := range p.phases {
		p.phases[i] = slices.DeleteFunc(p.phases[i], func(t Scenario[E]) bool { return !read[t.ID] })
	}
	p.phases = slices.DeleteFunc(p.phases, func(phase []Scenario[E]) bool { return len(phase) == 0 })
}
