package bench

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// sizeSearch chooses the sizes of a fleet. It looks for both ends of a range: the largest size that always holds, and the smallest size
// that always breaks. Between them lie the sizes at which a server holds only sometimes.
type sizeSearch struct {
	first, smallest, largest int
	steps                    []result.FleetStep
}

// confirmations is how often each end of the range must have had its outcome.
const confirmations = 2

// outcomes are the sizes of the steps that count, in ascending order.
type outcomes struct{ held, broken []int }

func (s *sizeSearch) outcomes() (o outcomes) {
	for _, step := range s.steps {
		if step.Held() && !step.Short {
			o.held = append(o.held, step.Applications)
		}
	}
	slices.Sort(o.held)

	// A cold server may fail its first step only because it has to load and compile its code. Such a step and a disturbed step say
	// nothing against a size that has also held.
	for i, step := range s.steps {
		isExcused := (i == 0 || step.Disturbance != "") && step.Applications <= last(o.held)
		if !step.Held() && !isExcused {
			o.broken = append(o.broken, step.Applications)
		}
	}
	slices.Sort(o.broken)

	// A single break far below the limit was an accident, which no size would have avoided.
	if len(below(o.broken, last(o.held)/2+1)) == 1 {
		o.broken = o.broken[1:]
	}
	return o
}

// below returns the start of ascending sizes, up to a limit that it leaves out. With the limit 0, it returns all sizes.
func below(sizes []int, limit int) []int {
	if limit == 0 {
		return sizes
	}
	end, _ := slices.BinarySearch(sizes, limit)
	return sizes[:end]
}

func last(sizes []int) int {
	if len(sizes) == 0 {
		return 0
	}
	return sizes[len(sizes)-1]
}

// firstAbove returns 0 if there is no larger size.
func firstAbove(sizes []int, size int) int {
	at, _ := slices.BinarySearch(sizes, size+1)
	if at == len(sizes) {
		return 0
	}
	return sizes[at]
}

// lowerEnd lies between the largest size that always held and the smallest size that ever broke.
func (o outcomes) lowerEnd() limitSearch {
	bad := firstAbove(o.broken, 0)
	return limitSearch{good: last(below(o.held, bad)), bad: bad}
}

// upperEnd lies between the largest size that ever held and the smallest size that always broke.
func (o outcomes) upperEnd() limitSearch {
	good := last(o.held)
	return limitSearch{good: good, bad: firstAbove(o.broken, good)}
}

// bounds returns the largest size that always held, and the smallest size that always broke. Each is 0 if there is none.
func (s *sizeSearch) bounds() (good, bad int) {
	o := s.outcomes()
	return o.lowerEnd().good, o.upperEnd().bad
}

// stepsWith returns the full steps with a size and an outcome.
func (s *sizeSearch) stepsWith(size int, held bool) []result.FleetStep {
	return slices.DeleteFunc(slices.Clone(s.steps), func(step result.FleetStep) bool {
		return step.Applications != size || step.Held() != held || (held && step.Short)
	})
}

// largestShortStep returns the largest size that held in a short step. It is 0 once a size up to that has broken, because the server then
// fails in a way that short steps do not show.
func (s *sizeSearch) largestShortStep() (size int) {
	for _, step := range s.steps {
		if step.Held() && step.Short {
			size = max(size, step.Applications)
		}
	}

	if bad := s.outcomes().lowerEnd().bad; bad > 0 && bad <= size {
		return 0
	}
	return size
}

// isFarFromLimit reports whether a short step is enough for a size. The first step is never short: it warms the server up, and shows
// promises that break at any size.
func (s *sizeSearch) isFarFromLimit(size int) bool {
	isStrained := slices.ContainsFunc(s.steps, func(step result.FleetStep) bool { return !step.HeldEasily() })
	return len(s.steps) > 0 && !isStrained && size < s.largest
}

// next returns the size to test, or 0 when the range is confirmed.
func (s *sizeSearch) next() int {
	if len(s.steps) == 0 || (len(s.steps) == 1 && !s.steps[0].Held()) {
		return min(max(s.first, s.smallest), s.largest)
	}

	// The upper end comes first, because each size that holds on the way there also moves the lower end.
	o := s.outcomes()
	for _, end := range []limitSearch{o.upperEnd(), o.lowerEnd()} {
		end.good = max(end.good, s.largestShortStep())
		end.choose()
		if end.bad == 0 && slices.Contains(o.broken, end.good) { // a size that has both held and broken is near the limit
			end.next = end.good + max(end.good/10, 1)
		}
		if round := twoDigits(end.next); round > end.good {
			end.next = round
		}
		if !end.ended() && end.good != s.largest && end.bad != s.smallest {
			return min(max(end.next, s.smallest), s.largest)
		}
	}

	good, bad := s.bounds()
	good = max(good, s.largestShortStep())
	switch {
	case good > 0 && len(s.stepsWith(good, true)) < confirmations: // before another overload, from which the server may not recover
		return good
	case bad > 0 && len(s.stepsWith(bad, false)) < confirmations:
		return bad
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
	sometimesBad := s.outcomes().lowerEnd().bad
	switch {
	case bad > 0:
		v = explainBreak(c, s.stepsWith(bad, false))
	case sometimesBad > 0:
		reason := fmt.Sprintf("a promise broke at %d applications, but no size always broke", sometimesBad)
		v = result.Verdict{Value: result.Unstable, Reasons: []string{reason}}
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
		if short := s.largestShortStep(); short > good {
			v.Reasons = append(v.Reasons, fmt.Sprintf("%d applications held in a short step: go on with --from %[1]d", short))
		}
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
