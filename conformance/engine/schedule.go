package engine

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// stage is a part of the schedule of a target. In this order, no exclusive scenario meets a target that has just restarted, and no
// restart meets one that is damaged.
type stage int

const (
	waitingStage     stage = iota // in parallel, and beside the next three stages
	sharedStage                   // in parallel
	quietStage                    // in parallel
	loadStage                     // in parallel
	exclusiveStage                // each scenario alone
	restartStage                  // in parallel, with shared restarts
	destructiveStage              // each scenario alone
)

func stageOf[E any](t Scenario[E], o Options) stage {
	isParallel := t.Class == Shared || (o.OneTargetEach && t.Server == nil)
	followsNeeds := o.Waits && o.Budget == 0 // a budget keeps more scenarios if they all start together

	switch {
	case t.Class == Quiet:
		return quietStage
	case isParallel && followsNeeds && t.Need == NeedsTime:
		return waitingStage
	case isParallel && followsNeeds && t.Need == NeedsCPU:
		return loadStage
	case isParallel:
		return sharedStage
	case t.Class == Destructive:
		return destructiveStage
	case t.RestartsAfter > 0:
		return restartStage
	}
	return exclusiveStage
}

// phases returns the phases of the first target, and then those of each further one in the order of their starts.
func phases[E any](scenarios []Scenario[E], o Options) [][]Scenario[E] {
	byName := map[string][]Scenario[E]{}
	for _, t := range scenarios {
		byName[t.Server.name()] = append(byName[t.Server.name()], t)
	}
	first := byName[""]
	delete(byName, "")

	var further [][]Scenario[E]
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		further = append(further, byName[name])
	}
	slices.SortStableFunc(further, func(a, b []Scenario[E]) int { return cmp.Compare(workOf(b), workOf(a)) })

	// A first target without scenarios saves the start of a further one.
	plain := slices.IndexFunc(further, func(group []Scenario[E]) bool { return !group[0].Server.HasSettings() })
	if len(first) == 0 && plain >= 0 && !o.OneTargetEach {
		first = further[plain]
		further = slices.Delete(further, plain, plain+1)
		for i := range first {
			first[i].Server = nil
		}
	}

	all := phasesOfTarget(first, o)
	for _, group := range further {
		all = append(all, phasesOfTarget(group, o)...)
	}
	return all
}

// workOf ranks the scenarios of a target. Those that need CPU time count twice, because they share the cores.
func workOf[E any](scenarios []Scenario[E]) (work time.Duration) {
	for _, t := range scenarios {
		work += t.Duration
		if t.Need == NeedsCPU {
			work += t.Duration
		}
	}
	return work
}

// phasesOfTarget schedules the scenarios of one target by their stages. Within a phase, the longest starts first.
func phasesOfTarget[E any](scenarios []Scenario[E], o Options) (all [][]Scenario[E]) {
	byStage := map[stage][]Scenario[E]{}
	for _, class := range []Class{Shared, Quiet, Exclusive, Destructive} {
		for _, t := range scenarios {
			if s := stageOf(t, o); t.Class == class {
				byStage[s] = append(byStage[s], t)
			}
		}
	}

	for _, s := range slices.Sorted(maps.Keys(byStage)) {
		switch s {
		case exclusiveStage, destructiveStage:
			all = slices.AppendSeq(all, slices.Chunk(byStage[s], 1))
		case restartStage:
			all = append(all, restartPhases(byStage[s], o.maxLive())...)
		default:
			all = append(all, byStage[s])
		}
	}

	for _, phase := range all {
		slices.SortStableFunc(phase, func(a, b Scenario[E]) int { return cmp.Compare(b.Duration, a.Duration) })
	}
	return all
}

// byServer splits the phases of a plan by target. The first target comes first, even if it has no phases.
func byServer[E any](phases [][]Scenario[E]) [][][]Scenario[E] {
	all := make([][][]Scenario[E], 1)
	name := ""
	for _, phase := range phases {
		if phase[0].Server.name() != name {
			name = phase[0].Server.name()
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], phase)
	}
	return all
}

func needsCPU[E any](phase []Scenario[E]) bool {
	return slices.ContainsFunc(phase, func(t Scenario[E]) bool { return t.Need == NeedsCPU })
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
