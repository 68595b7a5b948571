package bench

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// searchWith runs a search. breaks gets the size and the number of a step, and reports whether that step breaks.
func searchWith(breaks func(size, number int, isShort bool) bool) *sizeSearch {
	s := &sizeSearch{first: 537, smallest: 10, largest: 9946}
	for s.next() > 0 && len(s.steps) < mostSteps {
		step := result.FleetStep{Applications: s.next(), Short: s.isFarFromLimit(s.next())}
		step.Promises = map[result.Promise]result.Checks{result.Calls: {Broken: breaks(step.Applications, len(s.steps), step.Short)}}
		s.steps = append(s.steps, step)
	}
	return s
}

// TestTheRangeHasTheLimit gives each step of each search the wrong outcome once. Some limits show only in full steps.
func TestTheRangeHasTheLimit(t *testing.T) {
	for limit := 20; limit < 9000; limit += 1 + limit/7 {
		for wrong := -1; wrong < 15; wrong++ {
			for _, needsFullStep := range []bool{false, true} {
				s := searchWith(func(size, number int, isShort bool) bool {
					return (size > limit && !(needsFullStep && isShort)) != (number == wrong)
				})

				good, bad := s.bounds()
				isNarrow := good >= limit*9/10 && bad <= limit*11/10
				if s.next() > 0 || good > limit || (bad <= limit && bad != 0) || (wrong < 1 && limit > 600 && !isNarrow) {
					t.Errorf("limit %d with step %d wrong: found %d to %d after %d steps", limit, wrong, good, bad, len(s.steps))
				}
			}
		}
	}
}

func TestTheRangeCoversALimitThatMoves(t *testing.T) {
	limits := []int{720, 1200, 900}
	s := searchWith(func(size, number int, _ bool) bool { return size > limits[number%len(limits)] })

	good, bad := s.bounds()
	for _, step := range s.steps {
		if (step.Held() && !step.Short && step.Applications >= bad) || (!step.Held() && step.Applications <= good) {
			t.Errorf("expected no step that contradicts the range %d to %d, found %+v", good, bad, step)
		}
	}
	if s.next() > 0 || good > 900 || bad <= 900 {
		t.Errorf("expected a range around 900, found %d to %d", good, bad)
	}
}

func TestTheSearchStaysNearASizeThatHoldsSometimes(t *testing.T) {
	const limit = 800 // the size of the second step
	s := searchWith(func(size, number int, _ bool) bool { return size > limit || number == 1 })

	largest := slices.MaxFunc(s.steps, func(a, b result.FleetStep) int { return a.Applications - b.Applications })
	if largest.Applications != limit*11/10 {
		t.Errorf("expected a largest step of a tenth above %d, found %d", limit, largest.Applications)
	}
}

func TestStepsFarFromTheLimitAreShort(t *testing.T) {
	s := searchWith(func(size, _ int, _ bool) bool { return size > 5000 })

	full := slices.DeleteFunc(slices.Clone(s.steps), func(step result.FleetStep) bool { return step.Short })
	if len(full) > 7 || len(full) == len(s.steps) {
		t.Errorf("expected at most 7 full steps, and short steps, found %d of %d", len(full), len(s.steps))
	}
}

// TestFleetOnARealNetworkIsAudited uses a target with a dialer, as clusters with faults have.
func TestFleetOnARealNetworkIsAudited(t *testing.T) {
	server := &fixtures.Target{HTTP: refserver.RunT(t).Addr()}
	server.UseSystemNetwork()
	if isInMemory(t.Context(), server) {
		t.Error("expected a server behind a socket not to count as in memory")
	}
}
