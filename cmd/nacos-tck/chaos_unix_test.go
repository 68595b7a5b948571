//go:build unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// expectOutput fails the test unless a command has the exit code, and prints the texts, wherever it breaks its lines.
func expectOutput(t *testing.T, r result, code int, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if r.code != code || !strings.Contains(strings.Join(strings.Fields(r.stdout), " "), text) {
			t.Fatalf("expected the exit code %d and %q, found %d:\n%s%s", code, text, r.code, r.stdout, r.stderr)
		}
	}
}

func TestAnUpgradeCommandThatDoesNothingFails(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	r := run(t, "upgrade", "--target", refserver.RunT(t).Addr(), "--read-only", "--", testenv.Program(t, "true"))
	expectOutput(t, r, reports.ExitFailed, "2.5.1 → 2.5.1, 0 of 1 node.", "No node has a new version.")
}

func TestChaosUndoRemovesTheDataOfAKilledRun(t *testing.T) {
	t.Parallel()
	g, server := NewWithT(t), refserver.RunT(t)
	self, _ := os.Executable()
	killed := exec.Command(self, "upgrade", "--target", server.Addr(), "--no-conformance")
	g.Expect(killed.Start()).To(Succeed())
	defer killed.Process.Kill()
	g.Eventually(server.Permissions, time.Minute).ShouldNot(BeEmpty())
	killed.Process.Kill()
	killed.Wait()

	expectOutput(t, run(t, "chaos", "undo", "--target", server.Addr()), reports.ExitExpected, "delete")
	g.Expect(fmt.Sprint(server.Configs(), server.Namespaces(), server.Users(), server.Permissions())).NotTo(ContainSubstring("tck-chaos"))
}

func TestSnapshotCommands(t *testing.T) {
	t.Parallel()
	state, err := refserver.ReadSeed(writeFile(t, "configs: [{dataId: app.yaml, content: mine}]"))
	NewWithT(t).Expect(err).To(Succeed())
	old := refserver.RunT(t, refserver.WithLine("1.4"), refserver.WithSeed(state)).Addr()
	next, file := refserver.RunT(t, refserver.WithLine("3.0")).Addr(), filepath.Join(t.TempDir(), "before.yaml")

	expectOutput(t, run(t, "snapshot", "--target", old, "--contents", "--out", file), 0, "1 configuration")
	run(t, "snapshot", "--target", next, "--out", file).check(t, reports.ExitUsage, "does not exist")
	expectOutput(t, run(t, "snapshot", "restore", file, "--target", next), 0, "create configuration app.yaml", "Nothing was written.")
	expectOutput(t, run(t, "snapshot", "diff", file, next), reports.ExitFailed, "missing configuration app.yaml")
	expectOutput(t, run(t, "snapshot", "restore", file, "--target", next, "--apply"), 0, "Created")
	expectOutput(t, run(t, "snapshot", "diff", old, next), 0, "Nothing is missing or changed")
	run(t, "snapshot", "diff", "missing.yaml", next).check(t, reports.ExitUsage, "missing.yaml")
}
