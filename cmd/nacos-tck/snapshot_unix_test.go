//go:build unix

package main

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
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
	updated := run(t, append(restore, "--update")...)
	updated.check(t, reports.ExitExpected)

	_, undo, _ := strings.Cut(updated.stdout, "To put them back:\n  nacos-tck ")
	undo, _, _ = strings.Cut(undo, "\n")
	expectOutput(t, run(t, strings.Fields(undo)...), reports.ExitExpected, "configuration a: replace tags", "Put back, and read again: 1.")

	run(t, append(restore, "--healthy-instances", "keep")...).check(t, reports.ExitUsage, "expected --catch-up too")
	run(t, append(restore, "--catch-up", "--healthy-instances", "yes")...).check(t, reports.ExitUsage, "expected keep or delete")
}

func TestAMissingSnapshotIsNamed(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"missing.yaml", "./missing"} {
		run(t, "snapshot", "diff", name, name).check(t, reports.ExitUsage, "expected a snapshot that can be read")
	}
}

func TestAMoveEndsWhenTheDataIsEqualAndTheLastClientHasLeft(t *testing.T) {
	t.Parallel()
	old := refserver.RunT(t, refserver.WithLine("1.4")).Addr()
	now := refserver.RunT(t).Addr()
	send := func(r api.Request) {
		x := wire.HTTPOptions{Address: old, ContextPath: "/nacos"}.Send(t.Context(), r.HTTPRequest, time.Minute)
		NewWithT(t).Expect(api.HTTPAnswer(x).Acknowledged()).To(BeTrue(), x.Body)
	}
	copyAll := func(flags ...string) {
		file := filepath.Join(t.TempDir(), "copy.yaml")
		run(t, "snapshot", "--target", old, "--contents", "--out", file).check(t, reports.ExitExpected)
		run(t, append([]string{"snapshot", "restore", file, "--target", now, "--apply"}, flags...)...).check(t, reports.ExitExpected)
	}

	const lasting = `{"preserved.heart.beat.timeout":"900000","preserved.ip.delete.timeout":"900000"}`
	provider := api.Instance{Service: api.Service{Name: "web"}, IP: "127.0.0.11", Port: 80}.With("metadata", lasting)
	send(api.V1.Register(provider))
	send(api.V1.PublishConfig(api.Config{DataID: "a"}, "first"))
	copyAll()
	send(api.V1.PublishConfig(api.Config{DataID: "a"}, "second"))
	expectOutput(t, run(t, "upgrade", "cutover", old, now), reports.ExitFailed, "provides web at 127.0.0.11:80", "content differs")

	copyAll("--catch-up")
	send(api.V1.Deregister(provider))
	cutover := []string{"upgrade", "cutover", old, now, "--accept-loss", "tag variants", "--accept-loss", "betas without a released configuration"}
	NewWithT(t).Eventually(func() string { return run(t, cutover...).stdout }, "1m").Should(ContainSubstring("off? Yes"))
	run(t, "upgrade", "cutover", old, old).check(t, reports.ExitUsage, "expected two clusters")
}

func TestCutoverDoesWithoutALoginOnlyAtAnOpenOldCluster(t *testing.T) {
	t.Parallel()
	guarded := func(password string) string {
		return refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication(password))).Addr()
	}
	open := refserver.RunT(t).Addr()
	now := guarded("s3cret")
	cutover := func(sides ...string) []string {
		return append([]string{"upgrade", "cutover", "--user", "nacos", "--password", "s3cret"}, sides...)
	}

	expectOutput(t, run(t, cutover(open, now)...), reports.ExitFailed, "--accept-loss 'anonymous request to read configurations'")
	run(t, cutover(now, open)...).check(t, reports.ExitTarget, "to accept user")
	run(t, cutover(guarded("another"), now)...).check(t, reports.ExitTarget, "to accept user")
}
