package scenario

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// RandomName is the name of all random scenarios, so that they have the same checks.
const RandomName = "random"

// Random returns a scenario with up to three faults, each of which can have another one inside. It has only steps that possible
// accepts, and is the same for the same arguments.
func Random(seed uint64, size int, possible func(Step) bool) Scenario {
	random := rand.New(rand.NewPCG(seed, seed))
	pick := func(kinds ...cluster.Kind) []Step {
		for range 20 {
			if s := randomStep(random, kinds[random.IntN(len(kinds))], size); possible(s) {
				return []Step{s}
			}
		}
		return nil
	}
	s := Scenario{Name: RandomName, Description: fmt.Sprintf("Random faults of seed %d.", seed)}
	for range 1 + random.IntN(3) {
		for _, step := range pick(
			cluster.Kill, cluster.Kill, cluster.Stop, cluster.Pause, cluster.Partition, cluster.Partition,
			cluster.Loss, cluster.Delay, cluster.Reset, cluster.HalfOpen,
		) {
			// Only the links between two running nodes show a second fault.
			if step.Fault.OfNodes() && indexes(step.Nodes) != nil && size > 2 && random.IntN(2) == 0 {
				step.During = slices.DeleteFunc(pick(cluster.Partition), func(inner Step) bool { return inner.Nodes == step.Nodes })
			}
			s.Steps = append(s.Steps, step)
		}
	}
	return s
}

func randomStep(random *rand.Rand, kind cluster.Kind, size int) Step {
	s := Step{Fault: kind, Nodes: strconv.Itoa(random.IntN(size)), For: seconds(12 + random.IntN(30)), Then: seconds(random.IntN(10))}
	switch kind {
	case cluster.Kill, cluster.Stop:
		s.Nodes = []string{s.Nodes, s.Nodes, "leader", "majority", "all"}[random.IntN(5)]
	case cluster.Partition:
		s.OneWay = random.IntN(3) == 0
	case cluster.Loss:
		s.Share = float64(2+random.IntN(3)) / 10
	case cluster.Delay:
		s.By = Duration(fmt.Sprint(200+100*random.IntN(20), "ms"))
	case cluster.Reset, cluster.HalfOpen:
		s.Nodes = "all"
		s.For = seconds(10)
	}
	return s
}

func seconds(n int) Duration { return Duration(fmt.Sprint(n, "s")) }

// Shrink returns a scenario that still fails, and in which no fault can be removed or made half as long.
func Shrink(s Scenario, fails func(Scenario) bool) Scenario {
	for _, steps := range simpler(s.Steps) {
		smaller := s
		if smaller.Steps = steps; fails(smaller) {
			return Shrink(smaller, fails)
		}
	}
	return s
}

// simpler returns the sequences that one simplification makes, the largest simplifications first.
func simpler(steps []Step) (all [][]Step) {
	replace := func(i int, with ...Step) { all = append(all, slices.Concat(steps[:i], with, steps[i+1:])) }
	for i, s := range steps {
		replace(i, s.During...)
	}
	for i, s := range steps {
		for _, during := range simpler(s.During) {
			changed := s
			changed.During = during
			replace(i, changed)
		}
		if changed := s; s.Then != "" {
			changed.Then = ""
			replace(i, changed)
		}
		if changed := s; s.For.Value() >= 2*time.Second {
			changed.For = seconds(int(s.For.Value().Seconds()) / 2)
			replace(i, changed)
		}
	}
	return all
}
