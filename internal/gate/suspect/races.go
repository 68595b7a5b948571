package suspect

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
)

// race is a case of the sweep with two requests at the same moment. Chance decides whether it fails, so it needs many repetitions.
type race struct {
	name         string
	onNew, onOld reports.Frequency
}

// racesIn returns the races that have newly failed a check. It returns none if the check must be repeated whole.
// With a baseline, only races and the cases for the wording fail by their recordings, and both kinds are repeated alike.
func racesIn(c reports.CheckResult, baseline *reports.Baseline) (all []*race) {
	if c.Code != reports.CaseDiffers {
		return nil
	}

	for _, symptom := range reports.Unexcused(c, reports.Expecting(c.ID, baseline.Symptoms[c.ID])) {
		if symptom.Case == "" { // a lost write
			return nil
		}
		all = append(all, &race{name: symptom.Case})
	}
	return all
}

// countRaces gives the suspect the counts of the race that tells the builds apart best. So a race that both builds fail hides no other.
func (s *suspect) countRaces(onNew, onOld []reports.CheckResult) {
	for _, r := range s.races {
		r.onNew = sum(r.onNew, r.frequencyIn(onNew, s.Check))
		r.onOld = sum(r.onOld, r.frequencyIn(onOld, s.Check))
	}

	clearest := slices.MaxFunc(s.races, func(a, b *race) int { return cmp.Compare(a.excess(), b.excess()) })
	s.New = clearest.onNew
	s.Old = clearest.onOld
}

// excess is largest for a race without repetitions, because other races must not clear it.
func (r *race) excess() float64 {
	if r.onNew.Of == 0 {
		return 1
	}
	return share(r.onNew) - share(r.onOld)
}

func (r *race) frequencyIn(results []reports.CheckResult, check string) (total reports.Frequency) {
	for _, c := range results {
		if c.ID == check && c.Baseline != nil {
			total = sum(total, c.Baseline.Races[r.name])
		}
	}
	return total
}
