package compare_test

import (
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// sharedMachine simulates tests on a virtual machine whose speed changes within seconds. Its figures follow that speed as those of the
// reference server do.
type sharedMachine struct {
	*rand.Rand
	// cpuSlope is how much of a change of the load generator's CPU time the server's has too.
	cpuSlope float64
}

// run returns a test in which the load generator needs a factor more CPU time than usual. change alters each second.
func (m sharedMachine) run(slower float64, change func(*result.Second)) *result.Run {
	const seconds = 60
	r := &result.Run{Verdict: result.Verdict{Value: result.Valid}, Server: &result.Server{}, Load: result.Load{Rate: 1000, Duration: seconds}}
	var swing float64
	for range seconds {
		swing = 0.7*swing + 0.08*m.NormFloat64()
		vary := func(usual, slope, noise float64) float64 {
			return usual * math.Exp(slope*(math.Log(slower)+swing)+noise*m.NormFloat64())
		}
		late := vary(0.2, 3.3, 0.05)
		s := result.Second{GeneratorCPU: vary(280, 1, 0.02), ServerCPU: vary(260, m.cpuSlope, 0.03)}
		s.Service.P50 = vary(0.3, 1.25, 0.05)
		s.Service.Mean, s.Response.Mean = s.Service.P50, s.Service.P50+late
		change(&s)
		r.Seconds = append(r.Seconds, s)
		r.Server.CPU += s.ServerCPU / seconds
		r.Generator.Lateness.Mean += late / seconds
	}
	return r
}

func asBefore(*result.Second) {}

const comparisons = 20

// outcomes counts those of comparisons with a server that has changed, on a machine that is slower by a factor.
func (m sharedMachine) outcomes(slower float64, change func(*result.Second)) map[compare.Outcome]int {
	counts := map[compare.Outcome]int{}
	for range comparisons {
		counts[compare.Results(m.run(1, asBefore), m.run(slower, change)).Outcome()]++
	}
	return counts
}

func TestEqualServersPassOnAMachineThatChanges(t *testing.T) {
	for _, cpuSlope := range []float64{0.7, 1} {
		for _, slower := range []float64{0.85, 1, 1.18} {
			found := sharedMachine{rand.New(rand.NewPCG(1, 2)), cpuSlope}.outcomes(slower, asBefore)
			if found[compare.Same] < comparisons*9/10 || found[compare.Worse]+found[compare.Better] > 0 {
				t.Errorf("slope %g, machine %g times as slow: expected 90 %% same and the rest unresolved, found %v", cpuSlope, slower, found)
			}
		}
	}
}

func TestAMachineThatChangesHidesNoSlowerServer(t *testing.T) {
	for name, change := range map[string]func(*result.Second){
		"8 % more CPU time": func(s *result.Second) { s.ServerCPU *= 1.08 },
		"0.2 ms of delay":   func(s *result.Second) { s.Service.P50 += 0.2 },
		"so slow that requests wait for a worker": func(s *result.Second) {
			s.Service.P50 *= 1.8
			s.Response.Mean += 4 * (s.Response.Mean - s.Service.Mean)
		},
		"answers that cost both sides more": func(s *result.Second) { s.ServerCPU, s.GeneratorCPU = 1.15*s.ServerCPU, 1.22*s.GeneratorCPU },
	} {
		for _, cpuSlope := range []float64{0.7, 1} {
			for _, slower := range []float64{0.85, 1, 1.18} {
				found := sharedMachine{rand.New(rand.NewPCG(1, 2)), cpuSlope}.outcomes(slower, change)
				if found[compare.Same]+found[compare.Better] > 0 {
					t.Errorf("%s, slope %g, machine %g times as slow: expected none to pass, found %v", name, cpuSlope, slower, found)
				}
			}
		}
	}
}

// TestMachineIsOnlyAllowedForBesideAMeasuredServer: any other server may itself have slowed the load generator down.
func TestMachineIsOnlyAllowedForBesideAMeasuredServer(t *testing.T) {
	m := sharedMachine{rand.New(rand.NewPCG(1, 2)), 0.7}
	before, after := m.run(1, asBefore), m.run(1.25, asBefore)
	c := compare.Results(before, after)
	if reasons := strings.Join(c.Reasons(), "\n"); c.Outcome() != compare.Same || !strings.Contains(reasons, "on an equally fast machine") {
		t.Errorf("expected the same, with the measured and the adjusted change, found %s: %s", c.Outcome(), reasons)
	}
	before.Server, after.Server = nil, nil
	if c := compare.Results(before, after); c.Outcome() != compare.Unresolved {
		t.Errorf("expected no verdict without the CPU time of the server, found %s: %q", c.Outcome(), c.Reasons())
	}
}
