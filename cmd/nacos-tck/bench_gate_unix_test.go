//go:build unix

package main

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestBenchThresholdsAndKinds(t *testing.T) {
	t.Parallel()
	small, out := smallScenario(t, "query/http"), t.TempDir()
	run(t, "bench", "run", small, "--threshold", "beat:max<1s").check(t, reports.ExitUsage, "expected an operation of the scenario")
	if r := run(t, "bench", "run", small, "--threshold", "query:p99<1h", "--out", out); r.code != reports.ExitExpected {
		t.Errorf("expected the threshold to be met, found %+v", r)
	}
	if r := run(t, "bench", "gate", "--baseline", out, "--threshold", "failed<0%"); r.code != reports.ExitFailed {
		t.Errorf("expected the threshold to fail, found %+v", r)
	}
	run(t, "bench", "gate", "--baseline", out, "--process", "false {port}").check(t, reports.ExitInconclusive, "expected the built-in")
}
