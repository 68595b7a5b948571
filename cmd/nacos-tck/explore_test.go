package main

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestExploreRefusesWrongUsageBeforeItConnects(t *testing.T) {
	server := "http://" + testenv.ClosedAddress(t)
	for says, args := range map[string][]string{
		"--select: expected some of the areas": {"--select", "heartbeat"},
		"--budget: expected a time":            {"--budget", "0s"},
		"--tier: expected":                     {"--tier", "exact"},
		"--history-rows: expected":             {"--history-rows", "-1"},
		"expected another server":              {"--against", server},
		"--against: expected a release line":   {"--against", "9.9"},
		"expected an operation":                {writeFile(t, "steps: [{do: restart, api: v1}]")},
	} {
		run(t, append([]string{"conformance", "explore", "--target", server}, args...)...).check(t, reports.ExitUsage, says)
	}
}

func TestExploreReportsWhatDiffersBetweenTwoLines(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	out := t.TempDir()
	// Line 1.4 raises the weight to 0.01.
	steps := writeFile(t, `steps: [{do: register, api: v1, with: {weight: "0.001"}}]`)
	explored := run(t, "conformance", "explore", "--line", "2.5", "--against", "1.4", "--out", out, steps)
	g.Expect(explored.code).To(Equal(reports.ExitFailed), explored.stderr)
	g.Expect(explored.stdout).To(ContainSubstring("nacos-tck conformance explore --line 2.5 --against 1.4 " + filepath.Join(out, "sequences")))
	g.Expect(os.ReadFile(filepath.Join(out, reports.JUnitFile))).To(ContainSubstring("explore.list-instances.v1.weight"))

	judged := run(t, "report", "judge", out)
	g.Expect(judged.code).To(Equal(reports.ExitFailed), judged.stderr)
	g.Expect(judged.stdout).To(Equal(explored.stdout))
}
