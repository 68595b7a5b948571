package benchdiff_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
)

// TestOlderResult: its latencies for each operation and second come from the histograms.
func TestOlderResult(t *testing.T) {
	run, err := benchdiff.Read("../../../../../bench/report/testdata/run")
	if err != nil {
		t.Fatal(err)
	}
	if p := run.Seconds[0].Percentiles; len(p) != len(run.Operations) || p[0].Median == 0 {
		t.Errorf("expected percentiles of each operation, found %v", p)
	}
}
