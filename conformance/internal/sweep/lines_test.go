package sweep

import (
	"maps"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

func TestReferenceServerAnswersAsTheReleases(t *testing.T) {
	testenv.Repetitive(t)
	for _, line := range testenv.Some(t, recordedLines(), 3) {
		t.Run(line, func(t *testing.T) {
			s := fullSweep(line)
			var cases []*testcase.Case
			for _, check := range slices.Sorted(maps.Keys(s.standard.ByCheck)) {
				cases = append(cases, s.standard.ByCheck[check]...)
			}
			if len(cases) == 0 {
				t.Fatal("the line has no cases")
			}
			t.Logf("%d cases", len(cases))

			if testing.Short() {
				cases = everySeventh(t, cases)
			}
			synctest.Test(t, func(t *testing.T) {
				for c, a := range observe(t, s, protected.Start(t, line), cases, send.BriefWaits) {
					if d := judge.Compare(c, a.Observed, s.standard.Recorded[c.ID()]); d != nil {
						t.Errorf("%s %s: %s", c.ID(), d.Claim, d.Proof)
					}
				}
			})
		})
	}
}

func everySeventh(t *testing.T, cases []*testcase.Case) (sample []*testcase.Case) {
	random := testenv.Sample(t)
	for chunk := range slices.Chunk(cases, 7) {
		sample = append(sample, chunk[random.IntN(len(chunk))])
	}
	return sample
}
