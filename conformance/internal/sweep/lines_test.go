package sweep

import (
	"maps"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestReferenceServerAnswersAsTheReleases(t *testing.T) {
	testenv.Repetitive(t)
	for _, line := range testenv.Some(t, recordedLines(), 3) {
		t.Run(line, func(t *testing.T) {
			s := fullSweep(line)
			var cases []*testCase
			for _, check := range slices.Sorted(maps.Keys(s.byCheck)) {
				cases = append(cases, s.byCheck[check]...)
			}
			if len(cases) == 0 {
				t.Fatal("the line has no cases")
			}
			t.Logf("%d cases", len(cases))

			if testing.Short() {
				cases = everySeventh(t, cases)
			}
			synctest.Test(t, func(t *testing.T) {
				for c, a := range observe(t, s, protected.Start(t, line), cases, false) {
					if d := c.difference(a.observed, s.recorded[c.id()]); d != nil {
						t.Errorf("%s %s: %s", c.id(), d.claim, d.proof)
					}
				}
			})
		})
	}
}

func everySeventh(t *testing.T, cases []*testCase) (sample []*testCase) {
	random := testenv.Sample(t)
	for chunk := range slices.Chunk(cases, 7) {
		sample = append(sample, chunk[random.IntN(len(chunk))])
	}
	return sample
}
