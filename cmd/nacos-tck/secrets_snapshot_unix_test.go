//go:build unix

package main

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/test/marked"
	"github.com/nacos-tck/nacos-tck/internal/test/marked/markedseed"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/rehearsal"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

// markedSnapshot is the snapshot of a protected server, with a secret in each field that can hold one.
type markedSnapshot struct {
	*WithT
	t    *testing.T
	data seed.Seed
	// out is a folder that everybody can enter.
	out string
}

// TestASnapshotNeverBecomesEasierToRead searches the servers that get a snapshot, the files that others can read, and the output.
func TestASnapshotNeverBecomesEasierToRead(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]func(*markedSnapshot){
		"rehearsal":     (*markedSnapshot).inRehearsal,
		"upgrade check": (*markedSnapshot).inPlan,
		"serve":         (*markedSnapshot).inEachLine,
		"later starts":  (*markedSnapshot).inLaterStarts,
		"open copies":   (*markedSnapshot).inOpenCopies,
		"kube pack":     (*markedSnapshot).inLogOfPod,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := &markedSnapshot{WithT: NewWithT(t), t: t, out: t.TempDir()}
			var err error
			m.data, err = markedseed.New(rand.New(rand.NewPCG(1, 2)))
			m.Expect(err).To(Succeed())

			test(m)
			m.Expect(marked.Find(m.publicFiles())).To(BeEmpty())
		})
	}
}

func (m *markedSnapshot) file() string {
	var text strings.Builder
	m.Expect(m.data.Write(&text)).To(Succeed())
	return writeFile(m.t, text.String())
}

func (m *markedSnapshot) output(name string) string { return filepath.Join(m.out, name) }

// publicFiles returns the paths and contents of the files that other users can read.
func (m *markedSnapshot) publicFiles() string {
	var all strings.Builder
	m.Expect(filepath.Walk(m.out, func(path string, info fs.FileInfo, err error) error {
		switch {
		case err != nil || path == m.out:
			return err
		case info.IsDir() && info.Mode()&0o011 == 0:
			return filepath.SkipDir
		case info.IsDir() || info.Mode()&0o044 == 0:
			return nil
		}

		content, err := os.ReadFile(path)
		all.WriteString(path + ":\n" + string(content))
		return err
	})).To(Succeed())
	return all.String()
}

// read returns all that a server shows to an account, or without a login.
func (m *markedSnapshot) read(address, user, password string) string {
	file := filepath.Join(m.t.TempDir(), "read.yaml")
	run(m.t, "snapshot", "--target", address, "--user", user, "--password", password, "--contents", "--out", file)

	content, _ := os.ReadFile(file) // there is none after a refusal
	return string(content)
}

// serve calls use while the server runs, and searches its output.
func (m *markedSnapshot) serve(use func(address string), args ...string) {
	ctx, stop := context.WithCancel(m.t.Context())
	defer stop()
	ready := filepath.Join(m.t.TempDir(), "ready")
	ended := make(chan result, 1)
	go func() {
		ended <- runIn(ctx, m.t, append([]string{"serve", "--port", "0", "--ready-file", ready, "--log-level", "debug"}, args...)...)
	}()

	m.Eventually(func() ([]byte, error) {
		if len(ended) > 0 {
			return nil, StopTrying((<-ended).stderr)
		}
		return os.ReadFile(ready)
	}, "1m").ShouldNot(BeEmpty())
	addresses, _ := os.ReadFile(ready)
	use(strings.TrimPrefix(strings.Fields(string(addresses))[0], "http="))

	stop()
	r := <-ended
	r.check(m.t, reports.ExitExpected)
	m.Expect(marked.Find(r.stdout + r.stderr)).To(BeEmpty())
}

// expectClosed tries all that works on a server as shipped: no login, the published password, and a new administrator.
func (m *markedSnapshot) expectClosed(address string) {
	for _, path := range []string{"/v1/auth/users/admin", "/v3/auth/user/admin", "/v1/auth/users", "/v3/auth/user"} {
		answer, err := http.Post("http://"+address+"/nacos"+path+"?username=nacos&password=nacos", "", nil)
		m.Expect(err).To(Succeed())
		answer.Body.Close()
	}
	m.Expect(marked.Find(m.read(address, "", "") + m.read(address, "nacos", "nacos"))).To(BeEmpty())

	for _, path := range []string{"/status", "/nacos/v1/cs/configs", "/nacos/v3/client/cs/config"} {
		answer, err := http.Get("http://" + address + path + "?dataId=app&group=DEFAULT_GROUP&groupName=DEFAULT_GROUP")
		m.Expect(err).To(Succeed())
		body, _ := io.ReadAll(answer.Body)
		answer.Body.Close()
		m.Expect(marked.Find(string(body))).To(BeEmpty())
	}
}

func (m *markedSnapshot) inRehearsal() {
	var progress bytes.Buffer
	m.data.Snapshot.Anonymous = nil // a server without a login shows all that it has
	r, err := rehearsal.New(target.Spec{Nodes: 1}, rehearsal.Options{
		Versions: []string{"2.5", "3.0"}, Snapshot: m.file(), Notify: func(line string) { progress.WriteString(line + "\n") },
	})
	m.Expect(err).To(Succeed())
	servers, err := target.Open(m.t.Context(), r.Spec, target.Options{Use: target.Faults})
	m.Expect(err).To(Succeed())
	defer servers.Close()

	r.SayDifferences()
	m.Expect(r.Prepare(m.t.Context(), servers)).To(Succeed())
	m.Expect(r.SaveRunbook(m.out, &reports.Run{})).To(Succeed())
	m.Expect(r.Unwritten()).To(BeEmpty(), progress.String())

	stored, err := capture.Take(m.t.Context(), servers.Cluster.Nodes(), capture.Options{Contents: true})
	m.Expect(err).To(Succeed())
	m.Expect(stored.Configs).To(HaveLen(4))
	m.Expect(stored.Write(&progress)).To(Succeed())
	m.Expect(marked.Find(progress.String())).To(BeEmpty())
}

func (m *markedSnapshot) inPlan() {
	r := run(m.t, "upgrade", "check", "--snapshot", m.file(), "--from", "1.4.8", "--to", "3.2.2", "--verbose", "--runbook", m.out)

	m.Expect(m.output(reports.RunbookFile)).To(BeAnExistingFile(), r.stderr)
	m.Expect(marked.Find(r.stdout + r.stderr)).To(BeEmpty())
}

func (m *markedSnapshot) inEachLine() {
	m.data.Services[0].InstanceMetadata = nil // line 1.4 has none
	for _, line := range testenv.Some(m.t, fixtures.Lines(), 2) {
		m.serve(m.expectClosed, "--snapshot", m.file(), "--line", line, "--auth-cache=false")
	}
	m.serve(m.expectClosed, "--snapshot", m.file(), "--line", "1.4", "--auth-admin", "boss:own")
}

func (m *markedSnapshot) inLaterStarts() {
	m.data.Users = append(m.data.Users, seed.User{Name: "nacos", Password: "own"})
	m.data.Roles = []seed.Role{{Role: "ROLE_ADMIN", User: "nacos"}}
	keepsItsLogin := func(address string) {
		m.expectClosed(address)
		m.Expect(marked.Find(m.read(address, "nacos", "own"))).NotTo(BeEmpty())
	}

	m.serve(keepsItsLogin, "--snapshot", m.file(), "--data", m.output("data"), "--access-log", m.output("access.log"))
	m.Expect(m.publicFiles()).NotTo(ContainSubstring("access.log"))
	m.serve(keepsItsLogin, "--data", m.output("data"), "--dump", m.output("dump.yaml"))
	m.serve(keepsItsLogin, "--snapshot", m.output("dump.yaml"), "--nodes", "3", "--data", m.output("cluster"))
}

// inOpenCopies also shows that the search finds the secrets at a server.
func (m *markedSnapshot) inOpenCopies() {
	isOpen := func(address string) { m.Expect(marked.Find(m.read(address, "", ""))).NotTo(BeEmpty()) }
	m.serve(isOpen, "--snapshot", m.file(), "--auth", "off")

	m.data.Snapshot.Anonymous = nil
	m.serve(m.expectClosed, "--snapshot", m.file())

	m.data.Snapshot.Anonymous = map[string]string{"read configurations": "allowed", "list users": "allowed"}
	m.serve(isOpen, "--snapshot", m.file())
}

func (m *markedSnapshot) inLogOfPod() {
	inPod := m.t.TempDir()
	m.Expect(os.Rename(m.file(), filepath.Join(inPod, "before.yaml"))).To(Succeed())
	m.Expect(os.Chmod(filepath.Join(inPod, "before.yaml"), 0o600)).To(Succeed())
	refused := run(m.t, "kube", "pack", inPod, "--", "version")
	m.Expect(refused.code).To(Equal(reports.ExitUsage))
	m.Expect(refused.stderr).To(ContainSubstring("only private files: before.yaml"))

	m.Expect(os.WriteFile(filepath.Join(inPod, "report.html"), []byte("page"), 0o644)).To(Succeed())
	packed := run(m.t, "kube", "pack", inPod, "--", "version")
	m.Expect(packed.stderr).To(ContainSubstring("only their owner may read them: before.yaml"))

	run(m.t, "kube", "unpack", writeFile(m.t, packed.stdout), "--out", m.out).check(m.t, reports.ExitExpected)
	m.Expect(os.ReadDir(m.out)).To(ConsistOf(HaveField("Name()", "report.html")))
}
