package compare_test

import (
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// sample returns the result of a server that needs the CPU time per request, on a machine with the speed. Single seconds vary by
// up to a tenth.
func sample(random *rand.Rand, cpu, speed float64) *result.Run {
	r := &result.Run{Verdict: result.Verdict{Value: result.Valid}}
	for range 60 {
		vary := func(v float64) float64 { return v * (0.9 + 0.2*random.Float64()) / speed }
		r.Seconds = append(r.Seconds, result.Second{ServerCPU: vary(cpu), GeneratorCPU: vary(50), Service: result.Latency{P50: vary(1)}})
	}
	return r
}

// TestSensitivity: a server that needs 10 % more never passes, and one that needs 15 % more is worse, also when the machine is
// 10 % faster. Equal servers give no alarm.
func TestSensitivity(t *testing.T) {
	const rounds, most = 200, 0.05
	random := rand.New(rand.NewPCG(1, 2))
	found, alarms := 0, 0
	for range rounds {
		before := sample(random, 60, 1)
		slower, equal := compare.Results(before, sample(random, 66, 1.1)), compare.Results(before, sample(random, 60, 1.1))
		if slower.Outcome() == compare.Same {
			t.Fatalf("expected the slower server not to pass, found %q", slower.Reasons())
		}
		if compare.Results(before, sample(random, 69, 1.1)).Outcome() == compare.Worse {
			found++
		}
		if equal.Figures[0].Outcome(most) != compare.Same {
			alarms++
		}
	}
	if found < rounds*95/100 || alarms > 0 {
		t.Errorf("found %d of %d slower servers, and %d alarms for equal ones", found, rounds, alarms)
	}
}

func TestDoubts(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		change func(*result.Run)
		says   string
	}{
		{func(r *result.Run) { r.Scenario.Name = "x" }, "the scenarios differ"},
		{func(r *result.Run) { r.Load.Rate = 5 }, "the loads differ"},
		{func(r *result.Run) { r.Load.Part.Of = 2 }, "differ in --part"},
		{func(r *result.Run) { r.Load.Connections = 5 }, "connections 0 and 5"},
		{func(r *result.Run) { r.Target.Own = true }, "the targets differ"},
		{func(r *result.Run) { r.Load.Seed = 5 }, ""},
		{func(r *result.Run) { r.Environment.CPU = "x" }, "the machines"},
		{func(r *result.Run) { r.Verdict.Value = result.GeneratorLimit }, "the new result is generator-limited"},
		{func(r *result.Run) { r.Seconds = r.Seconds[:3] }, "too short"},
		{func(r *result.Run) { r.Seconds = nil }, "too short"},
		{func(r *result.Run) { *r = *sample(random, 60, 2) }, "the machine was not equally fast"},
	} {
		after := sample(random, 60, 1)
		c.change(after)
		doubts := strings.Join(compare.Results(sample(random, 60, 1), after).Doubts, "\n")
		if !strings.Contains(doubts, c.says) || c.says == "" && doubts != "" {
			t.Errorf("expected %q, found %q", c.says, doubts)
		}
	}
}

// turn returns the result of one turn. The speed of the machine changes from turn to turn.
func turn(random *rand.Rand, cpu, speed float64) *result.Run {
	vary := func(v float64) float64 { return v * (0.95 + 0.1*random.Float64()) / speed }
	return &result.Run{Server: &result.Server{CPU: vary(cpu)}, Generator: result.Generator{CPU: vary(50)}}
}

// TestPairs: at most one in 200 pairs of equal servers differs, and a server that needs 5 % more is found nearly always.
func TestPairs(t *testing.T) {
	const rounds, turns = 400, 40
	random := rand.New(rand.NewPCG(1, 2))
	found, alarms := 0, 0
	for range rounds {
		var first, equal, slower []*result.Run
		for range turns {
			speed := 0.7 + 0.6*random.Float64()
			first = append(first, turn(random, 60, speed))
			equal = append(equal, turn(random, 60, speed))
			slower = append(slower, turn(random, 63, speed))
		}
		if p := compare.InTurns(first, equal); p.Ratios[0].Outcome() != compare.Same {
			alarms++
		}
		if p := compare.InTurns(first, slower); p.Ratios[0].Outcome() == compare.Worse {
			found++
		}
	}
	if alarms > rounds/200 || found < rounds*95/100 {
		t.Errorf("found %d of %d slower servers, and %d alarms for equal ones", found, rounds, alarms)
	}
}

func TestPairWithErrors(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	good, refusing := turn(random, 60, 1), turn(random, 30, 1)
	refusing.Total.Counts = result.Counts{OK: 50, Failed: 50}
	p := compare.InTurns([]*result.Run{good}, []*result.Run{refusing})
	if len(p.Doubts) == 0 || !strings.Contains(p.Doubts[0], "50 of 100 requests to the second server failed") {
		t.Errorf("expected a doubt about the cheap errors, found %q", p.Doubts)
	}
}

// TestServersThatCrowdTheMachine: while the first server needs 45 % of all processors, the second seems to be 70 % slower.
func TestServersThatCrowdTheMachine(t *testing.T) {
	const turns = 200
	for _, c := range []struct {
		crowded int
		laterBy float64
		want    compare.Outcome
		says    string
	}{
		{crowded: 100, laterBy: 1, want: compare.Same, says: "turns, in which the servers were warming up"},
		{crowded: 100, laterBy: 1.3, want: compare.Worse, says: "+30.0 %"},
		{crowded: turns, want: compare.Unresolved, says: "lower --rate"},
	} {
		var a, b []*result.Run
		for i := range turns {
			share, factor := 0.2, c.laterBy
			if i < c.crowded {
				share, factor = 0.45, 1.7
			}
			load := result.Load{Rate: 1000}
			a = append(a, &result.Run{Load: load, Server: &result.Server{CPU: 400, CPUShare: share}})
			b = append(b, &result.Run{Load: load, Server: &result.Server{CPU: 400 * factor, CPUShare: share * factor}})
			if i < c.crowded && compare.Enough(a, b) {
				t.Fatalf("expected the test to go on after %d crowded turns", len(a))
			}
		}
		found := compare.InTurns(a, b).Comparison
		if reasons := strings.Join(found.Reasons(), "\n"); found.Outcome() != c.want || !strings.Contains(reasons, c.says) {
			t.Errorf("%+v: found %s: %s", c, found.Outcome(), reasons)
		}
	}
}

// TestEnough: more noise makes a test longer, not wrong. If it must end early, it does not call the servers equal.
func TestEnough(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for cpu, want := range []compare.Outcome{compare.Better, compare.Same, compare.Worse} {
		turns := 0
		for _, noise := range []float64{0.01, 0.2} {
			var a, b []*result.Run
			for !compare.Enough(a, b) {
				a = append(a, &result.Run{Server: &result.Server{CPU: 20}})
				factor := math.Exp(noise*random.NormFloat64() - noise*noise/2) // its mean is 1
				b = append(b, &result.Run{Server: &result.Server{CPU: float64(19+cpu) * factor}})
			}
			if p := compare.InTurns(a, b); p.Ratios[0].Outcome() != want || len(p.Doubts) > 0 || p.Turns <= turns {
				t.Errorf("noise %v: expected %s after more than %d turns, found %+v", noise, want, turns, p)
			}
			if early := compare.InTurns(a[:10], b[:10]); want != compare.Better && (len(early.Doubts) > 0) != (noise > 0.1) {
				t.Errorf("noise %v: found %+v after 10 turns", noise, early)
			}
			turns = len(a)
		}
	}
}

func TestClusters(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	one, three := sample(random, 60, 1), sample(random, 60, 1)
	one.Total.Rate = 1000
	three.Total.Rate = 1500
	three.Load.Nodes = 3
	if s := compare.Clusters(one, three); s.Efficiency != 0.5 || len(s.Doubts) > 0 {
		t.Errorf("expected half the rate per node, found %+v", s)
	}
	if three.Load.Rate = 1500; compare.Clusters(one, three) != nil || compare.Clusters(one, one) != nil {
		t.Error("expected no efficiency for a planned rate or equal sizes")
	}
}

func TestCheaperLoadGeneratorOfAnotherVersionDoesNotMakeAServerWorse(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	ofNextVersion := func(cpu float64) *result.Run {
		r := sample(random, cpu, 1)
		r.Tool.Version = "next"
		for i := range r.Seconds {
			r.Seconds[i].GeneratorCPU *= 0.88
		}
		return r
	}
	before := sample(random, 60, 1)
	for cpu, expected := range map[float64]compare.Outcome{60: compare.Same, 69: compare.Unresolved, 100: compare.Worse} {
		if c := compare.Results(before, ofNextVersion(cpu)); c.Outcome() != expected {
			t.Errorf("%g µs in place of 60: expected %s, found %s: %q", cpu, expected, c.Outcome(), c.Reasons())
		}
	}
}

func TestOnlyAuthenticationMayDifferAcrossSettings(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	off := sample(random, 60, 1)
	off.Scenario.Content = "query=100% authentication=false"
	on := sample(random, 90, 1)
	on.Scenario.Content = "query=100% authentication=true"
	other := sample(random, 90, 1)
	other.Scenario.Content = "beat=100% authentication=true"

	for i, c := range []struct {
		found    compare.Comparison
		expected compare.Outcome
	}{
		{compare.AcrossSettings(off, on, compare.DefaultMax), compare.Worse},
		{compare.AcrossSettings(on, off, compare.DefaultMax), compare.Better},
		{compare.AcrossSettings(off, other, compare.DefaultMax), compare.Unresolved},
		{compare.Results(on, off), compare.Unresolved},
	} {
		if c.found.Outcome() != c.expected {
			t.Errorf("case %d: expected %s, found %s: %q", i, c.expected, c.found.Outcome(), c.found.Reasons())
		}
	}
}
