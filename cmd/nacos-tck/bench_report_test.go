package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

const benchSample = "../../bench/report/testdata/run"

// printed runs a command that must succeed and print a text.
func printed(t *testing.T, text string, args ...string) {
	t.Helper()
	r := run(t, args...)
	r.check(t, reports.ExitExpected)
	if !strings.Contains(r.stdout, text) {
		t.Errorf("expected %q, found %s", text, r.stdout)
	}
}

func TestBenchReport(t *testing.T) {
	printed(t, "### Load test `everyday`: generator-limited", "bench", "report", benchSample, "--markdown")
	run(t, "bench", "report").check(t, reports.ExitUsage, "expected the directory of a result")
	run(t, "bench", "report", t.TempDir()).check(t, reports.ExitUsage, "result.json: no such file")
}

func TestBenchHistory(t *testing.T) {
	directory := filepath.Join(t.TempDir(), "benchmarks")
	run(t, "bench", "history", directory).check(t, reports.ExitUsage, "no such file")
	printed(t, "everyday.json", "bench", "history", directory, "--add", benchSample, "--commit", "abc")
	run(t, "bench", "history", directory, "--commit", "abc").check(t, reports.ExitUsage, "name that with --add")
	printed(t, "none is valid", "bench", "history", directory)
	run(t, "bench", "history", directory, "--fail-on-change").check(t, reports.ExitInconclusive, "no result is valid")
}
