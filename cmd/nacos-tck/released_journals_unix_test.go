//go:build unix

package main

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// ownJournals gives the test an empty cache, and returns the directory for its journals of a kind.
func ownJournals(t *testing.T, kind string) string {
	g := NewWithT(t)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	cache, err := os.UserCacheDir()
	g.Expect(err).To(Succeed())
	dir := filepath.Join(cache, "nacos-tck", kind)
	g.Expect(os.MkdirAll(dir, 0o700)).To(Succeed())
	return dir
}

func TestReleasedChaosJournalIsUndone(t *testing.T) {
	eachReleaseWith(t, chaosJournal, func(t *testing.T, r released) {
		g := NewWithT(t)
		work := t.TempDir()
		content := strings.ReplaceAll(strings.Join(r.lines(t, chaosJournal), "\n"), "{directory}", work)
		journal := filepath.Join(ownJournals(t, "chaos"), "0123456789abcdef@1.ndjson")
		g.Expect(os.WriteFile(journal, []byte(content+"\n"), 0o600)).To(Succeed())

		run(t, "chaos", "undo").check(t, reports.ExitExpected)
		// Of the two steps, the journal marks one as taken. The other needs its directory and its environment.
		g.Expect(os.ReadFile(filepath.Join(work, "log"))).To(BeEquivalentTo("staging\n"))
		g.Expect(journal).NotTo(BeAnExistingFile())
	})
}

func TestReleasedJournalsOfDataChangesAreUndone(t *testing.T) {
	eachReleased(t, "undo", func(t *testing.T, dir string) {
		g := NewWithT(t)
		journals := ownJournals(t, "undo")
		address := startServing(t, "--port", "0", "--snapshot", filepath.Join(dir, "leftovers.yaml")).addresses[0]
		copyJournals(g, filepath.Join(dir, "journals"), journals, address)
		before := filepath.Join(dir, "before.yaml")
		g.Expect(run(t, "snapshot", "diff", address, before).code).To(Equal(reports.ExitFailed))

		run(t, "chaos", "undo", "--target", address).check(t, reports.ExitExpected)
		// A new item is no failure, so the comparison goes both ways.
		for _, pair := range [][]string{{before, address}, {address, before}} {
			compared := run(t, "snapshot", "diff", pair[0], pair[1])
			g.Expect(compared.code).To(Equal(reports.ExitExpected), compared.stdout)
		}
		g.Expect(filepath.Glob(filepath.Join(journals, "*.ndjson"))).To(BeEmpty())
	})
}

func TestReleasedRecordOfACopyLetsItCatchUp(t *testing.T) {
	eachReleased(t, "copy", func(t *testing.T, dir string) {
		g := NewWithT(t)
		address := startServing(t, "--port", "0", "--snapshot", filepath.Join(dir, "target.yaml")).addresses[0]
		read := func(query string) func() string {
			return func() string { return get(t, "http://"+address+"/nacos/v1/cs/configs?group=DEFAULT_GROUP&"+query) }
		}
		deleted := read("dataId=cipher-aes-db")
		g.Eventually(deleted, "1m").Should(ContainSubstring("Q0lQSEVS"))

		stored, err := os.ReadFile(filepath.Join(dir, "record.json"))
		g.Expect(err).To(Succeed())
		record := strings.NewReplacer("127.0.0.1:28011", address, "127.0.0.1:22011", address).Replace(string(stored))
		g.Expect(os.WriteFile(filepath.Join(ownJournals(t, "copies"), "record.json"), []byte(record), 0o600)).To(Succeed())

		caughtUp := run(t, "snapshot", "restore", filepath.Join(dir, "later.yaml"), "--target", address, "--catch-up", "--apply")
		g.Expect(caughtUp.code).To(Equal(reports.ExitExpected), caughtUp.stdout)

		// Only the record shows that the source has changed one configuration, and deleted another.
		g.Eventually(read("tenant=shop&dataId=application.yaml"), "1m").Should(ContainSubstring("port: 9090"))
		g.Eventually(deleted, "1m").Should(ContainSubstring("not exist"))
		awaitReleasedData(t, address)
	})
}

func TestReleasedRecordOfSettingsBringsThemBack(t *testing.T) {
	eachReleased(t, "settings", func(t *testing.T, dir string) {
		g := NewWithT(t)
		const provider = "services: [{name: web, ephemeral: true, instances: [{ip: 127.0.0.8, port: 8080}]}]\n"
		const user = `users: [{name: alice, passwordHash: "$2a$10$gftB3xwE6cxa7sttXy0WFevXh/N9Svkp2mFiRpMkEYQAgXBMTZfjq"}]`
		source := startServing(t, "--port", "0").addresses[0]
		target := startServing(t, "--port", "0", "--snapshot", writeFile(t, provider+user)).addresses[0]

		stored, err := os.ReadFile(filepath.Join(dir, "record.json"))
		g.Expect(err).To(Succeed())
		record := strings.NewReplacer("127.0.0.1:22001", source, "127.0.0.1:22011", target).Replace(string(stored))
		copies := ownJournals(t, "copies")
		g.Expect(os.WriteFile(filepath.Join(copies, "record.json"), []byte(record), 0o600)).To(Succeed())

		expectOutput(t, run(t, "upgrade", "cutover", source, target), reports.ExitFailed,
			"gone from both clusters: metadata owner, protectThreshold", "user alice: still has the random password")

		run(t, "snapshot", "restore", filepath.Join(copies, "record-lost.yaml"), "--target", target, "--apply").check(t, reports.ExitExpected)
		g.Expect(get(t, "http://"+target+"/nacos/v1/ns/service?serviceName=web")).To(And(ContainSubstring("team-a"), ContainSubstring("0.6")))
	})
}

func TestReleasedBackupIsPutBack(t *testing.T) {
	eachReleased(t, "backup", func(t *testing.T, dir string) {
		g := NewWithT(t)
		ownJournals(t, "backups")
		address := startServing(t, "--port", "0", "--snapshot", filepath.Join(dir, "target.yaml")).addresses[0]
		read := func(query string) func() string {
			return func() string { return get(t, "http://"+address+"/nacos/v1/cs/configs?group=DEFAULT_GROUP&"+query) }
		}
		changed := read("tenant=shop&dataId=application.yaml")
		g.Eventually(changed, "1m").Should(ContainSubstring("port: 9090"))

		undone := run(t, "snapshot", "restore", filepath.Join(dir, "replaced.yaml"), "--target", address, "--apply")
		g.Expect(undone.code).To(Equal(reports.ExitExpected), undone.stdout)

		g.Eventually(changed, "1m").Should(ContainSubstring("port: 8080"))
		g.Eventually(read("dataId=cipher-aes-db"), "1m").Should(ContainSubstring("Q0lQSEVS"))
		awaitReleasedData(t, address)
	})
}

// copyJournals gives the copies the names that the release would have chosen for a server at the address.
func copyJournals(g *WithT, from, to, address string) {
	files, err := os.ReadDir(from)
	g.Expect(err).To(Succeed())
	for _, file := range files {
		content, err := os.ReadFile(filepath.Join(from, file.Name()))
		g.Expect(err).To(Succeed())
		_, suffix, _ := strings.Cut(file.Name(), "@")
		name := url.QueryEscape("http://"+address+"/nacos") + "@" + suffix
		g.Expect(os.WriteFile(filepath.Join(to, name), content, 0o600)).To(Succeed())
	}
}
