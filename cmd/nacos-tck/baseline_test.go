package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// storedBaseline is what a run on the reference server has written with withStoredSelection. Never renew the file.
var storedBaseline = filepath.Join("testdata", "baselines", "format1.json.gz")

func withStoredSelection(args ...string) []string {
	return slices.Concat([]string{"conformance", "--select", "naming.sweep.get-service.v1,config.details", "--tier", "core,complete"}, args)
}

func TestAnUnusableBaselineIsRefusedBeforeTheRunConnects(t *testing.T) {
	t.Parallel()
	server := "http://" + testenv.ClosedAddress(t)
	for says, baseline := range map[string]string{
		"found an empty name":                    "",
		"--out DIRECTORY":                        filepath.Join(t.TempDir(), "missing"),
		"expected the selection of the baseline": storedBaseline,
	} {
		run(t, "conformance", "--target", server, "--baseline", baseline).check(t, reports.ExitUsage, says)
	}
}

func TestAStoredBaselineGatesARun(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	same := run(t, "conformance", "--baseline", storedBaseline, "--select", "naming.sweep.get-service.v1")
	g.Expect(same.code).To(Equal(reports.ExitExpected), same.stdout)
	g.Expect(same.stdout).To(MatchRegexp(`(?s)Compared with the baseline.*--select leaves out`))

	out := t.TempDir()
	older := run(t, withStoredSelection("--baseline", storedBaseline, "--line", "1.4", "--out", out)...)
	g.Expect(older.code).To(Equal(reports.ExitFailed), older.stdout)
	g.Expect(older.stdout).To(ContainSubstring("CHANGED: "))

	judged := run(t, "report", "judge", out)
	g.Expect(judged.code).To(Equal(reports.ExitFailed), judged.stderr)
	g.Expect(judged.stdout).To(ContainSubstring("CHANGED: "))
}

func TestABaselineInAnotherPlaceGetsAdvice(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "baseline.json.gz")
	os.WriteFile(file, []byte("\x1f\x8b\x08\x00"), 0o600)

	for advice, args := range map[string][]string{
		"conformance --baseline\n":  {"conformance", "--select=naming.discovery", "--expectations", file},
		"unpack an archive first\n": {"upgrade", "check", "--from=2.0.4", "--to=2.5.1", "--home", file},
		"name a file in UTF-8\n":    {"snapshot", "diff", file, file},
	} {
		r := run(t, args...)
		if r.code != reports.ExitUsage || !strings.Contains(r.stderr, advice) {
			t.Errorf("%v: expected the advice %q, found exit code %d and %s", args, advice, r.code, r.stderr)
		}
	}
}

func TestOneCommandGatesABuildAgainstTheOldBuild(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	out := t.TempDir()
	changed := run(t, "conformance", "--select", "ops.sweep.get-state.v1", "--line", "2.2", "--base", "2.5", "--out", out)
	g.Expect(changed.code).To(Equal(reports.ExitFailed), changed.stdout+changed.stderr)
	g.Expect(changed.stdout).To(MatchRegexp(`(?s)CHANGED: .*old build 0 of.*--base 2\.5 --baseline `))

	same := run(t, "conformance", "--select", "ops.sweep.get-state.v1", "--line", "2.5", "--base", "2.5", "--baseline", filepath.Join(out, "base"))
	g.Expect(same.code).To(Equal(reports.ExitExpected), same.stdout+same.stderr)
	g.Expect(same.stderr).NotTo(ContainSubstring("old build"))

	g.Expect(os.Remove(filepath.Join(out, reports.LogFile))).To(Succeed())
	run(t, "conformance", "--select", "ops.sweep.get-state.v1", "--base", "2.2", "--out", out).check(t, reports.ExitUsage, "no earlier run in")
}

func TestABuildGetsASecondStartBeforeItIsBlamed(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "sh")

	starts := filepath.Join(t.TempDir(), "starts")
	crashed := run(t, "conformance", "--line", "2.5", "--base", "echo start >> "+starts+"; exit 1 # {port}")

	g := NewWithT(t)
	g.Expect(crashed.code).To(Equal(reports.ExitTarget), crashed.stderr)
	g.Expect(crashed.stderr).To(ContainSubstring("starting the server once more"))
	g.Expect(os.ReadFile(starts)).To(BeEquivalentTo("start\nstart\n"))
}

func TestAWrongBaseIsRefusedBeforeTheRunConnects(t *testing.T) {
	t.Parallel()
	server := "http://" + testenv.ClosedAddress(t)
	results := t.TempDir()
	os.WriteFile(filepath.Join(results, reports.LogFile), nil, 0o600)

	for says, base := range map[string]string{
		"found an empty name": "", "found no file": "missing.zip", "with --baseline": results, "for both": server, "9.9": "9.9",
	} {
		run(t, "conformance", "--target", server, "--base", base).check(t, reports.ExitUsage, says)
	}
	run(t, "conformance", "--target", server, "--base", "2.5", "--console", "127.0.0.1:1").check(t, reports.ExitUsage, "only one build")
}

func TestAMissingNewBuildIsRefusedBeforeTheOldBuildIsTested(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	run(t, "conformance", "--dist", filepath.Join(out, "missing.zip"), "--base", "3.2", "--out", out).check(t, reports.ExitUsage, "missing.zip")

	if written, _ := filepath.Glob(filepath.Join(out, "base")); len(written) > 0 {
		t.Errorf("expected no run on the old build, found %v", written)
	}
}

func TestAWrongAcceptIsRefusedBeforeTheRun(t *testing.T) {
	write := "--write-expectations=" + filepath.Join(t.TempDir(), "known.yaml")
	for _, flags := range [][]string{
		{"--accept=", "--base=2.2", write}, {"--accept=1", "--base=2.2", write}, {"--accept=3fa9c07e", "--base=2.2"}, {"--accept=3fa9c07e", write},
	} {
		r := run(t, append([]string{"conformance"}, flags...)...)

		g := NewWithT(t)
		g.Expect(r.code).To(Equal(reports.ExitUsage))
		g.Expect(r.stderr).To(ContainSubstring("--accept"))
	}
}
