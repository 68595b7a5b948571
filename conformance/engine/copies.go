package engine

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Copies says how often a run records each repeatable scenario, to count its failures. The zero value is for an ordinary run.
type Copies struct {
	// Parallel is for the scenarios that can run beside their copies, and Sequential for the others.
	Parallel, Sequential int
}

// copyDelay separates the starts of copies, so that they meet the periodic jobs of a target at different moments.
const copyDelay = 1300 * time.Millisecond

// longestCopyDelay is the time within which all copies start, however many they are.
const longestCopyDelay = 20 * time.Second

// copySuffix ends the id of a copy. The first copy has the number 0, and the id of its scenario.
func copySuffix(number int) string {
	if number == 0 {
		return ""
	}
	return fmt.Sprint("#copy-", number)
}

// withCopies adds the copies to the phases of a plan.
func withCopies[E any](phases [][]Scenario[E], o Options) (all [][]Scenario[E]) {
	if o.Copies == (Copies{}) {
		return phases
	}

	for _, phase := range phases {
		if stage := stageOf(phase[0], o); stage == quietStage || stage >= exclusiveStage {
			all = append(all, copiesOf(phase, o.Copies.Sequential)...)
		} else {
			all = append(all, slices.Concat(copiesOf(phase, o.Copies.Parallel)...))
		}
	}
	return all
}

// copiesOf returns copies of a phase. Only the first has the scenarios that are not repeatable.
func copiesOf[E any](phase []Scenario[E], count int) (all [][]Scenario[E]) {
	for number := range max(1, count) {
		var copied []Scenario[E]
		for _, t := range phase {
			if number > 0 && !t.Repeatable {
				continue
			}

			t.ID += copySuffix(number)
			t.delay = time.Duration(number) * min(copyDelay, longestCopyDelay/time.Duration(max(1, count)))
			t.Repeatable = false // a copy gets no second recording
			copied = append(copied, t)
		}

		if len(copied) > 0 {
			all = append(all, copied)
		}
	}
	return all
}

// ResultsOfCopies returns the results of each copy in the complete log of the plan. The first copy has the results of the log, and
// the others have only the checks whose scenarios were copied.
func (p *Plan[E]) ResultsOfCopies(log *reports.Log) [][]reports.Result {
	all := [][]reports.Result{log.Results}
	for number := 1; number < max(p.options.Copies.Parallel, p.options.Copies.Sequential); number++ {
		var checks []Check
		for _, c := range p.Checks() {
			if copied, isRecorded := again(c, log, copySuffix(number)); isRecorded {
				checks = append(checks, copied)
			}
		}
		all = append(all, Evaluate(checks, log, p.options.LatenessPolicy))
	}
	return all
}
