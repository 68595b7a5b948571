package testenv

import (
	"cmp"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
)

// SampleSeed is the environment variable with any text that chooses the samples of large tables. The Makefile sets it to the commit.
const SampleSeed = "NACOS_TCK_SAMPLE"

// Sample returns the random numbers for a sample of a large table, and logs how to get the same ones again. Every row of the
// table must pass, because any commit can draw it.
func Sample(t testing.TB) *rand.Rand {
	t.Helper()
	seed := cmp.Or(os.Getenv(SampleSeed), "1")
	t.Logf("the sample is that of %s=%s", SampleSeed, seed)
	return randomFor(seed)
}

// Some returns a sample of the rows of a large table in their order, or all rows without -short. See Sample for the seed.
func Some[T any](t testing.TB, rows []T, size int) []T {
	t.Helper()
	if !testing.Short() || len(rows) <= size {
		return rows
	}

	chosen := Sample(t).Perm(len(rows))[:size]
	slices.Sort(chosen)

	var some []T
	for _, i := range chosen {
		some = append(some, rows[i])
	}
	return some
}

// SomeNamed is Some for a table whose rows have names.
func SomeNamed[T any](t testing.TB, rows map[string]T, size int) map[string]T {
	t.Helper()
	some := map[string]T{}
	for _, name := range Some(t, slices.Sorted(maps.Keys(rows)), size) {
		some[name] = rows[name]
	}
	return some
}

// FixedSample is Sample for a table that is not known to pass as a whole. Every commit gets the same sample.
func FixedSample() *rand.Rand { return randomFor("1") }

func randomFor(seed string) *rand.Rand {
	hash := fnv.New64a()
	hash.Write([]byte(seed))
	return rand.New(rand.NewPCG(hash.Sum64(), 0))
}
