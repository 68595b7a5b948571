//go:build unix

package main

import (
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestSnapshotsKeepNamesThatLookLikeTestData(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	ofTest := "tck-chaos-" + redact.TestID(1)
	seed := writeFile(t, "configs: [{dataId: tck-billing-20250101.yaml, content: mine}, {dataId: "+ofTest+", content: x}]")
	state, err := refserver.ReadSeed(seed)
	g.Expect(err).To(Succeed())
	server := refserver.RunT(t, refserver.WithSeed(state)).Addr()
	file := filepath.Join(t.TempDir(), "before.yaml")

	saved := run(t, "snapshot", "--target", server, "--out", file)
	expectOutput(t, saved, 0, "1 configuration")
	g.Expect(saved.stderr).To(ContainSubstring(ofTest))
	g.Expect(saved.stderr).NotTo(ContainSubstring("chaos undo"), "no journal has it")

	expectOutput(t, run(t, "snapshot", "diff", seed, server), 0, "Nothing is missing or changed")
	expectOutput(t, run(t, "snapshot", "diff", file, refserver.RunT(t).Addr()), reports.ExitFailed, "missing configuration tck-billing-20250101.yaml")
}

func TestARestoreThatLosesAFieldFails(t *testing.T) {
	t.Parallel()
	state, err := refserver.ReadSeed(writeFile(t, "configs: [{dataId: a, content: x}]"))
	NewWithT(t).Expect(err).To(Succeed())
	server := refserver.RunT(t, refserver.WithSeed(state)).Addr()
	restore := []string{"snapshot", "restore", writeFile(t, "configs: [{dataId: a, content: x, tags: [t]}]"), "--target", server, "--apply"}

	expectOutput(t, run(t, restore...), reports.ExitFailed, "lost configuration a: the server has it without its tags")
	run(t, append(restore, "--update")...).check(t, reports.ExitExpected)
}

func TestAMissingSnapshotIsNamed(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"missing.yaml", "./missing"} {
		run(t, "snapshot", "diff", name, name).check(t, reports.ExitUsage, "expected a snapshot that can be read")
	}
}
