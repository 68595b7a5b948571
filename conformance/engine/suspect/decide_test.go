package suspect

import (
	"math"
	"testing"

	"github.com/aclements/go-moremath/mathx"

	"github.com/nacos-tck/nacos-tck/reports"
)

func in(shown, of int) reports.Frequency { return reports.Frequency{Shown: shown, Of: of} }

func TestWhatTheCountsProve(t *testing.T) {
	const changed, varies, notReproduced = reports.DecisionChanged, reports.DecisionVaries, reports.DecisionNotReproduced

	for name, test := range map[string]struct {
		evidence    Evidence
		first, last reports.Decision
	}{
		"only the new build, always":  {Evidence{New: in(8, 8), Old: in(0, 8)}, changed, changed},
		"one repetition":              {Evidence{New: in(1, 1), Old: in(0, 1)}, Open, changed},
		"only the new build, often":   {Evidence{New: in(12, 24), Old: in(0, 24)}, Open, changed},
		"only the new build, seldom":  {Evidence{New: in(2, 24), Old: in(0, 24)}, Open, notReproduced},
		"one of many suspects":        {Evidence{New: in(8, 24), Old: in(0, 24), Suspects: 100}, Open, notReproduced},
		"seldom in many cases":        {Evidence{New: in(6, 24), Old: in(0, 24), AllNew: in(72, 288), AllOld: in(0, 288)}, Open, changed},
		"once in many cases":          {Evidence{New: in(1, 24), Old: in(0, 24), AllNew: in(12, 288), AllOld: in(0, 288)}, Open, notReproduced},
		"far more often":              {Evidence{New: in(24, 24), Old: in(3, 24)}, Open, changed},
		"equally often":               {Evidence{New: in(5, 8), Old: in(4, 8)}, varies, varies},
		"always in both":              {Evidence{New: in(8, 8), Old: in(8, 8)}, varies, varies},
		"only the old build":          {Evidence{New: in(0, 8), Old: in(1, 8)}, varies, varies},
		"never":                       {Evidence{New: in(0, 8), Old: in(0, 8)}, notReproduced, notReproduced},
		"open access, never":          {Evidence{New: in(0, 8), Old: in(0, 8), IsOpenAccess: true}, Open, notReproduced},
		"the new build has not run":   {Evidence{Old: in(8, 8)}, Open, reports.DecisionNotRepeated},
		"the old build has not run":   {Evidence{New: in(8, 8)}, Open, reports.DecisionNotRepeated},
		"stored, always":              {Evidence{New: in(8, 8), Old: in(0, 2), IsOldStored: true}, changed, changed},
		"stored, half":                {Evidence{New: in(12, 24), Old: in(0, 2), IsOldStored: true}, Open, notReproduced},
		"stored and unsteady, always": {Evidence{New: in(8, 8), Old: in(0, 2), IsOldStored: true, MayVary: true}, Open, changed},
		"stored and unsteady, random": {Evidence{New: in(8, 8), Old: in(0, 2), IsOldStored: true, MayVary: true, IsRandom: true}, varies, varies},
	} {
		first := Decide(test.evidence)
		test.evidence.IsLast = true
		if last := Decide(test.evidence); first != test.first || last != test.last {
			t.Errorf("%s: expected %q and in the last round %q, found %q and %q", name, test.first, test.last, first, last)
		}
	}
}

// chanceOfChanged returns the probability that some rounds confirm a suspect which the two builds show at some rates.
func chanceOfChanged(e Evidence, sizes []int, newRate, oldRate float64) (chance float64) {
	size := sizes[0]
	chanceOf := func(shown int, rate float64) float64 {
		return math.Exp(mathx.Lchoose(size, shown)) * math.Pow(rate, float64(shown)) * math.Pow(1-rate, float64(size-shown))
	}

	for onNew := range size + 1 {
		for onOld := range size + 1 {
			next := e
			next.IsLast = len(sizes) == 1
			next.New = sum(e.New, in(onNew, size))
			if !e.IsOldStored {
				next.Old = sum(e.Old, in(onOld, size))
			}

			weight := chanceOf(onNew, newRate) * chanceOf(onOld, oldRate)
			switch Decide(next) {
			case reports.DecisionChanged:
				chance += weight
			case Open:
				chance += weight * chanceOfChanged(next, sizes[1:], newRate, oldRate)
			}
		}
	}
	return chance
}

// docs/reference/baseline.md has these figures.
func TestProbabilitiesOfWrongDecisions(t *testing.T) {
	parallel := []int{rounds[0].Times, rounds[1].Times}
	sequential := []int{rounds[0].SequentialTimes, rounds[1].SequentialTimes}
	withBase := Evidence{Suspects: 10}
	stored := Evidence{Suspects: 10, IsOldStored: true, Old: in(0, 2)}

	for name, test := range map[string]struct {
		evidence Evidence
		sizes    []int
		// percents are for equal builds that show a suspect in half of the attempts, and for misses at the rates 100, 90, 50 and 25 %.
		percents [5]float64
	}{
		"with the old build":        {withBase, parallel, [5]float64{0.03, 0, 0, 7.74, 87.94}},
		"without it":                {stored, parallel, [5]float64{1.43, 0, 0.72, 98.57, 100}},
		"sequential, with it":       {withBase, sequential, [5]float64{1.57, 0, 4.14, 82.81, 98.36}},
		"sequential, without it":    {stored, sequential, [5]float64{17.19, 0, 4.14, 82.81, 98.36}},
		"once a server, with it":    {withBase, []int{1, 1}, [5]float64{6.25, 0, 19, 75, 93.75}},
		"once a server, without it": {stored, []int{1, 1}, [5]float64{25, 0, 19, 75, 93.75}},
	} {
		percent := func(chance float64) float64 { return math.Round(10000*chance) / 100 }
		found := [5]float64{percent(chanceOfChanged(test.evidence, test.sizes, 0.5, 0.5))}
		for i, rate := range []float64{1, 0.9, 0.5, 0.25} {
			found[i+1] = percent(1 - chanceOfChanged(test.evidence, test.sizes, rate, 0))
		}

		if found != test.percents {
			t.Errorf("%s: expected %v, found %v", name, test.percents, found)
		}
	}
}

func TestTwoRepetitionsOfAFailureConfirmNothing(t *testing.T) {
	failure := &suspect{kind: newFailure, rounds: 2, Suspect: reports.Suspect{New: in(2, 2), Old: in(0, 2)}}
	list := NewList(nil, true)
	if found := Decide(list.evidenceOf(failure)); found != Open {
		t.Errorf("expected a third round, found %q", found)
	}

	failure.rounds++
	failure.New = in(2, 3)
	failure.Old = in(0, 3)
	if found := Decide(list.evidenceOf(failure)); found != reports.DecisionNotReproduced {
		t.Errorf("expected a cleared suspect, found %q", found)
	}
}
