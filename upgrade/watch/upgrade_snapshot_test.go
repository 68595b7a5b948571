package watch_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// logText is an event log in memory.
type logText struct {
	mu sync.Mutex
	strings.Builder
}

func (l *logText) Write(r reports.Record) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return json.NewEncoder(&l.Builder).Encode(r)
}

func TestAWatchedUpgradeSavesTheDataAndShowsNoneOfIt(t *testing.T) {
	const secrets = `
configs:
  - {dataId: lost, content: SECRET-lost}
  - {dataId: changed, content: SECRET-changed}
  - {dataId: changed, content: SECRET-beta, beta: 127.9.9.9}
  - {dataId: cipher-aes-db, content: SECRET-cipher, encryptedDataKey: SECRET-key}
`
	for name, writes := range map[string]bool{"read-only": false, "writing": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			dir := filepath.Join(t.TempDir(), "my backups")
			var log logText
			var files []string

			c := upgradeCase{from: "2.2", data: secrets, writes: writes}
			c.options = func(o *chaos.Options) {
				o.Watcher = watch.Watcher{SnapshotDir: dir}
				o.Sink = &log
			}
			c.script = func(s *site) {
				files, _ = filepath.Glob(filepath.Join(dir, "*")) // the pattern is valid
				upgradeAnd("DELETE /v1/cs/configs?dataId=lost&group=DEFAULT_GROUP", publishEncrypted+"&content=SECRET-cipher")(s)
			}
			run, seen := c.runWithProgress(t)

			g.Expect(files).To(HaveExactElements(ContainSubstring("before-upgrade-")))
			saved, err := snapshot.Read(files[0])
			g.Expect(err).To(Succeed())
			g.Expect(saved.Configs).To(ContainElement(HaveField("Content", "SECRET-lost")))
			g.Expect(saved.Configs).NotTo(ContainElement(HaveField("DataID", ContainSubstring("tck-"))))
			if runtime.GOOS != "windows" {
				g.Expect(os.Stat(files[0])).To(HaveField("Mode()", os.FileMode(0o600)))
			}

			restore := "nacos-tck snapshot restore '" + files[0] + "'"
			g.Expect(seen.lines).To(ContainElement(ContainSubstring(restore)))
			g.Expect(run.Upgrade.Next).To(ContainElement(HaveField("Command", HavePrefix(restore))))
			g.Expect(run.Upgrade.Data).To(ContainSubstring("Lost: 1 of 5 configurations"))

			report, err := json.Marshal(run)
			g.Expect(err).To(Succeed())
			for _, output := range []string{log.String(), string(report), console(run), strings.Join(seen.lines, "\n")} {
				g.Expect(strings.Contains(output, "SECRET") || strings.Contains(output, "$2a$04$")).To(BeFalse())
			}
		})
	}
}

func TestSavingTheDataChangesNoVerdict(t *testing.T) {
	t.Parallel()
	const withPassword = `services: [{name: db, clusters: [{name: DEFAULT, checker: {type: MYSQL, user: u, password: p, command: c}}], ` +
		`instances: [{ip: 127.9.0.7, port: 9}]}]`
	c := upgradeCase{from: "2.2", login: true, data: encryptedConfig + "\n" + withPassword, script: upgradeAnd()}
	c.options = func(o *chaos.Options) { o.Watcher = watch.Watcher{SnapshotDir: t.TempDir()} }

	run := c.run(t)
	NewWithT(t).Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
}

func TestNoUpgradeBeginsWithoutItsSnapshot(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	file := filepath.Join(t.TempDir(), "file")
	g.Expect(os.WriteFile(file, nil, 0o600)).To(Succeed())

	c := upgradeCase{script: func(*site) { t.Error("the upgrade has begun") }}
	c.options = func(o *chaos.Options) { o.Watcher = watch.Watcher{SnapshotDir: filepath.Join(file, "backups")} }

	run := c.run(t)
	g.Expect(run.Exit).To(Equal(reports.ExitFailed), console(run))
	g.Expect(inOneLine(run)).To(ContainSubstring("your data could not be saved"))
}

func TestNoUpgradeBeginsWithoutTheConfigurations(t *testing.T) {
	t.Parallel()
	for _, isDisposable := range []bool{false, true} {
		hasBegun := false
		c := upgradeCase{from: "2.2", script: func(*site) { hasBegun = true }}
		c.before = func(s *site) {
			s.behindGateway(func(r *http.Request, a *reply) {
				if r.URL.Query().Has("search") && strings.HasSuffix(r.URL.Path, "/cs/configs") {
					*a = reply{status: http.StatusInternalServerError}
				}
			})
		}
		c.options = func(o *chaos.Options) {
			o.Watcher = watch.Watcher{SnapshotDir: t.TempDir()}
			o.Disposable = isDisposable
		}

		run := c.run(t)
		NewWithT(t).Expect(hasBegun).To(Equal(isDisposable), console(run))
	}
}
