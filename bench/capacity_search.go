package bench

import (
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// sizeSearch chooses the sizes of a fleet. It is a limitSearch that tests both sides of the limit twice, and goes on if the second test
// of a size contradicts the first.
type sizeSearch struct {
	first, smallest, largest int
	steps                    []result.FleetStep
}

// confirmations is how often a size must have had its outcome.
const confirmations = 2

// bounds returns the smallest size whose latest step broke a promise, and the largest size below that held. Each is 0 if there is none.
func (s *sizeSearch) bounds() (good, bad int) {
	held := map[int]bool{}
	for _, step := range s.steps {
		held[step.Applications] = step.Held()
	}

	for _, size := range slices.Sorted(maps.Keys(held)) {
		if !held[size] {
			return good, size
		}
		good = size
	}
	return good, 0
}

// stepsWith returns the steps with a size and an outcome.
func (s *sizeSearch) stepsWith(size int, held bool) []result.FleetStep {
	return slices.DeleteFunc(slices.Clone(s.steps), func(step result.FleetStep) bool {
		return step.Applications != size || step.Held() != held
	})
}

// next returns the size to test, or 0 when the limit is confirmed.
func (s *sizeSearch) next() int {
	// A cold server may fail its first step only because it has to load and compile its code.
	if len(s.steps) == 0 || (len(s.steps) == 1 && !s.steps[0].Held()) {
		return min(max(s.first, s.smallest), s.largest)
	}

	good, bad := s.bounds()
	search := limitSearch{good: good, bad: bad}
	search.choose()
	if round := twoDigits(search.next); round > good {
		search.next = round
	}

	switch {
	case !search.ended() && good != s.largest && bad != s.smallest:
		return min(max(search.next, s.smallest), s.largest)
	case bad > 0 && len(s.stepsWith(bad, false)) < confirmations:
		return bad
	case good > 0 && len(s.stepsWith(good, true)) < confirmations:
		return good
	}
	return 0
}

// twoDigits rounds a number down to two significant digits.
func twoDigits(n int) int {
	if n < 100 {
		return n
	}
	return 10 * twoDigits(n/10)
}

// conclude fills the outcome of the search in, and returns its verdict. ceiling says why the load generators can carry no larger
// fleet than the largest. unfinished is why the search has ended early, or nil.
func (s *sizeSearch) conclude(c *result.Capacity, ceiling string, unfinished error) result.Verdict {
	good, bad := s.bounds()
	c.Steps = s.steps
	c.Applications = good
	if good > 0 {
		c.Instances = s.stepsWith(good, true)[0].Instances
	}

	v := result.Verdict{Value: result.Valid, Reasons: []string{}}
	switch {
	case bad > 0:
		v = explainBreak(c, s.stepsWith(bad, false))
	case good != s.largest:
	case good == c.UpTo:
		v.Reasons = append(v.Reasons, "the fleet has reached the size of --up-to")
	default:
		v = result.Verdict{Value: result.GeneratorLimit, Reasons: []string{ceiling}}
	}

	switch {
	case unfinished != nil:
		v.Value = result.Unstable
		v.Reasons = append(v.Reasons, "the limit is not confirmed: "+unfinished.Error())
	case good == 0 && c.BrokenAt > 0:
		v.Value = result.NotExercised
	}
	return v
}

// explainBreak blames the server for the broken steps of one size, unless all of them were disturbed.
func explainBreak(c *result.Capacity, steps []result.FleetStep) result.Verdict {
	undisturbed := slices.IndexFunc(steps, func(step result.FleetStep) bool { return step.Disturbance == "" })
	if undisturbed < 0 {
		reason := fmt.Sprintf("a promise broke at %d applications, but %s", steps[0].Applications, steps[0].Disturbance)
		return result.Verdict{Value: result.GeneratorLimit, Reasons: []string{reason}}
	}

	step := steps[undisturbed]
	c.BrokenAt = step.Applications
	c.Causes = step.Broken()

	v := result.Verdict{Value: result.Valid}
	for _, p := range c.Causes {
		checks := step.Promises[p]
		v.Reasons = append(v.Reasons, fmt.Sprintf("%s: %d of %d checks failed: %s", p, checks.Violated, checks.Total, checks.Example))
	}
	return v
}
