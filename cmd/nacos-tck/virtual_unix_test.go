// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build unix && !race

package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestWholeRunsInVirtualTime begins on line 1.4, whose clients do not include the SDK, which needs real time.
func TestWholeRunsInVirtualTime(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	data := writeFile(t, "services: [{name: mine, instances: [{ip: 192.0.2.1, port: 80}]}]\nconfigs: [{dataId: a, contentHash: 'sha256:0'}]")
	chinese := writeFile(t, "configs: [{dataId: 订单, content: x}]")
	protected := writeFile(t, `
snapshot: {time: "2025-01-01T00:00:00Z", nodes: [{address: "db:8848", version: 1.4.8}], anonymous: {read configurations: refused}}
configs: [{dataId: a, content: x}, {dataId: "a b", content: x}]`)

	type wholeRun struct {
		args string
		code int
		says []string
		// runbook is in that file.
		runbook string
	}
	chaos := []wholeRun{
		{args: "chaos run restart --line 1.4", says: []string{"PASSED"}},
		{args: "chaos run partition --line 1.4 --select chaos.no-gaps --base 1.4", says: []string{"PASSED", "1 cleared by the old build"}},
	}
	passing := []wholeRun{
		{args: "upgrade --from 1.4 --to 2.0", says: []string{"1.4.8 → 2.0.4, 3 of 3 nodes. Kept: 3 persistent instances", "Runbook: runbook.md"}},
		{
			args: "upgrade --from 1.4 --to 1.4 --nodes 1 --snapshot " + protected, runbook: "ADMIN=nacos",
			says: []string{"Kept: 1 configuration, 1 user", "did not get them: 1 configuration.", "Not written: configuration a b: the server answers"},
		},
	}
	failing := []wholeRun{
		{
			args: "upgrade --from 1.4 --via 2.0 --to 2.5 --nodes 1 --rollback --snapshot " + data, code: reports.ExitFailed,
			says:    []string{"1.4.8 → 2.0.4 → 2.5.1 → back to 2.0.4", "Lost: 1 of 1 persistent instance.", "127.32.0.1:9 of mine"},
			runbook: "It then puts back the persistent instances",
		},
		{
			args: "upgrade --from 1.4 --to 2.5 --nodes 1 --snapshot " + chinese, code: reports.ExitFailed,
			runbook: "configuration 订单: Param 'dataId' is illegal",
		},
	}

	for _, c := range slices.Concat(chaos, testenv.Some(t, passing, 1), testenv.Some(t, failing, 1)) {
		t.Run(c.args, func(t *testing.T) {
			out := t.TempDir()
			synctest.Test(t, func(t *testing.T) {
				expectOutput(t, run(t, append(strings.Fields(c.args), "--out", out)...), c.code, c.says...)
			})
			expectOutput(t, run(t, "report", "judge", out), c.code, c.says...)
			if text, _ := os.ReadFile(filepath.Join(out, reports.RunbookFile)); !strings.Contains(string(text), c.runbook) {
				t.Errorf("expected %q in the runbook, found:\n%s", c.runbook, text)
			}
		})
	}
}

// TestChaosExplore is here because the command itself uses virtual time.
func TestChaosExplore(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	expectOutput(t, run(t, "chaos", "explore", "--seeds", "1"), reports.ExitExpected, "1 of 1 sequences of faults passed")
}
