package history

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// noise returns values that vary by a few percent, and some by much more.
func noise(random *rand.Rand, count int, level float64) []float64 {
	values := make([]float64, count)
	for i := range values {
		values[i] = level * (1 + 0.02*random.NormFloat64())
		if random.IntN(20) == 0 {
			values[i] *= 1.3
		}
	}
	return values
}

func TestNoAlarmWithoutChange(t *testing.T) {
	const rounds = 100
	random, alarms := rand.New(rand.NewPCG(1, 2)), 0
	for range rounds {
		alarms += len(changePoints(noise(random, 40, 1)))
	}
	if alarms > 1 {
		t.Errorf("found %d changes in %d histories without one", alarms, rounds)
	}
}

// TestSensitivity: a server that needs 10 % more is mostly found within eight results.
func TestSensitivity(t *testing.T) {
	const rounds = 50
	random, found := rand.New(rand.NewPCG(1, 2)), 0
	for range rounds {
		if len(changePoints(append(noise(random, 30, 1), noise(random, 8, 1.1)...))) == 1 {
			found++
		}
	}
	if found < rounds*8/10 {
		t.Errorf("found %d of %d changes", found, rounds)
	}
}

// TestChanges: the place of a change is found after few results, also when it was undone later.
func TestChanges(t *testing.T) {
	for _, c := range []struct {
		levels []float64 // of ten results each
		want   []int
	}{
		{[]float64{1, 1, 1.1}, []int{20}},
		{[]float64{1, 1, 1.2, 1, 1}, []int{20, 30}},
		{[]float64{1, 0.8}, []int{10}},
		{[]float64{1, 1, 1.01}, nil},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		var values []float64
		for _, level := range c.levels {
			for range 10 {
				values = append(values, level*(1+0.005*random.NormFloat64()))
			}
		}
		if got := changePoints(values); !slices.Equal(got, c.want) {
			t.Errorf("%v: expected changes at %v, found %v", c.levels, c.want, got)
		}
	}
}

// TestEnough: with fewer results, even a clear change can be chance.
func TestEnough(t *testing.T) {
	for _, c := range []struct{ count, found int }{{Enough - 1, 0}, {Enough, 1}} {
		values := make([]float64, c.count)
		for i := range values {
			values[i] = float64(i) / 1000
			if i >= c.count/2 {
				values[i]++
			}
		}
		if got := changePoints(values); len(got) != c.found {
			t.Errorf("%d results: expected %d changes, found %v", c.count, c.found, got)
		}
	}
}
