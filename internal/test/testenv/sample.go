package testenv

import (
	"cmp"
	"hash/fnv"
	"math/rand/v2"
	"os"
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

// FixedSample is Sample for a table that is not known to pass as a whole. Every commit gets the same sample.
func FixedSample() *rand.Rand { return randomFor("1") }

func randomFor(seed string) *rand.Rand {
	hash := fnv.New64a()
	hash.Write([]byte(seed))
	return rand.New(rand.NewPCG(hash.Sum64(), 0))
}
