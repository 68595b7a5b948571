package suspect

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// race is a case of the sweep with two requests at the same moment. Chance decides whether it fails, so it needs many repetitions.
type race struct {
	name         string
	onNew, onOld reports.Frequency
}

// racesIn returns the races that have newly failed a check, or nil if the whole check must be repeated.
//
// In a run with a baseline, most cases are compared with that baseline. Only races and the cases for the wording are still compared
// with the recording of Nacos, so only they can fail the check in this way. Both kinds are repeated as races.
func racesIn(c reports.CheckResult, baseline *reports.Baseline) (all []*race) {
	if c.Code != reports.CaseDiffers || isEmpty(baseline) {
		return nil
	}

	for _, symptom := range decision.Unexcused(c, decision.Expecting(c.ID, baseline.Symptoms[c.ID])) {
		if symptom.Case == "" { // a lost write
			return nil
		}
		all = append(all, &race{name: symptom.Case})
	}
	return all
}

// countRaces counts each race separately, and gives the suspect the counts of the race in which the new build is worse by the most.
// With a sum, a race that both builds fail could hide a race that only the new build fails.
func (s *suspect) countRaces(onNew, onOld []reports.CheckResult) {
	for _, r := range s.races {
		r.onNew = r.onNew.Plus(r.frequencyIn(onNew, s.Check))
		r.onOld = r.onOld.Plus(r.frequencyIn(onOld, s.Check))
	}

	clearest := slices.MaxFunc(s.races, func(a, b *race) int { return cmp.Compare(a.excess(), b.excess()) })
	s.New = clearest.onNew
	s.Old = clearest.onOld
}

// excess returns how much more often the new build fails a race than the old build. A race that could not be repeated gets the highest
// value, so that the results of other races cannot clear the suspect.
func (r *race) excess() float64 {
	if r.onNew.Of == 0 {
		return 1
	}
	return r.onNew.Share() - r.onOld.Share()
}

func (r *race) frequencyIn(results []reports.CheckResult, check string) (total reports.Frequency) {
	for _, c := range results {
		if c.ID == check && c.Baseline != nil {
			total = total.Plus(c.Baseline.Races[r.name])
		}
	}
	return total
}
