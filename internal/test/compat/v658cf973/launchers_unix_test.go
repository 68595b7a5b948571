//go:build unix

package v658cf973

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/containers"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/existing"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/process"
	"github.com/nacos-tck/nacos-tck/chaos/journal"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// TestMain lets the test binary be a server.
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "serve" {
		serve(os.Args[2])
	}
	os.Exit(m.Run())
}

// serve runs until a signal ends the process.
func serve(port string) {
	number, err := strconv.Atoi(port)
	if err != nil {
		panic(err)
	}
	if _, err := fixtures.StartEmbedded(fixtures.Embedding{Line: "2.5", Port: number}); err != nil {
		panic(err)
	}
	select {}
}

func serverCommand(g *WithT) string {
	self, err := os.Executable()
	g.Expect(err).To(Succeed())
	return fmt.Sprintf("exec '%s' serve {port}", self)
}

// withOwnCache keeps the journals of a test apart from those of the user.
func withOwnCache(t *testing.T) *WithT {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	g := NewWithT(t)
	g.SetDefaultEventuallyTimeout(time.Minute)
	return g
}

// readiness returns a function that asks a server whether it is ready.
func readiness(node *fixtures.Target) func() (string, error) {
	return func() (string, error) {
		response, err := http.Get("http://" + node.HTTP + "/nacos/v1/console/health/readiness")
		if err != nil {
			return "", err
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		return string(body), err
	}
}

func TestOneProcess(t *testing.T) {
	g := withOwnCache(t)
	server, err := fixtures.Start(t.Context(), fixtures.Command{Shell: serverCommand(g), Output: filepath.Join(t.TempDir(), "log")})
	g.Expect(err).To(Succeed())
	g.Expect(server.Target().Version).To(Equal("2.5.1"))
	g.Expect(server.Alive(t.Context())).To(Succeed())
	g.Expect(server.Close()).To(Succeed())
	g.Expect(readiness(server.Target())()).Error().To(HaveOccurred())
}

func TestClusterOfProcesses(t *testing.T) {
	g := withOwnCache(t)
	c, err := process.Start(t.Context(), process.Options{Command: serverCommand(g), Nodes: 1})
	g.Expect(err).To(Succeed())
	defer c.Close()
	monitor, isMonitor := c.(cluster.Monitor)
	g.Expect(isMonitor).To(BeTrue())
	g.Expect(monitor.Ended(t.Context(), 0)).To(BeEmpty())

	undo, err := c.Inject(t.Context(), cluster.Fault{Kind: cluster.Kill, Nodes: []int{0}})
	g.Expect(err).To(Succeed())
	g.Expect(monitor.Ended(t.Context(), 0)).NotTo(BeEmpty())
	g.Expect(undo(t.Context())).To(Equal(cluster.Effect("node 0 was killed")))
	g.Eventually(readiness(c.Nodes()[0])).Should(Equal("OK"))
}

func TestExistingDeployment(t *testing.T) {
	g := withOwnCache(t)
	log := filepath.Join(t.TempDir(), "log")
	c, err := existing.Connect(t.Context(), existing.Options{
		Nodes:      []fixtures.Address{{URL: refserver.RunT(t).Addr()}},
		Faults:     []string{"pause=echo pause {node} >> " + log, "resume=echo resume {node} >> " + log},
		Disposable: true,
	})
	g.Expect(err).To(Succeed())
	g.Expect(c.Inject(t.Context(), cluster.Fault{Kind: cluster.Pause, Nodes: []int{0}})).NotTo(BeNil())
	g.Expect(c.Close()).To(Succeed())
	g.Expect(os.ReadFile(log)).To(BeEquivalentTo("pause 0\nresume 0\n"))
}

// Containers need an engine, so the program only gets as far as the check of its options.
func TestOptionsOfContainers(t *testing.T) {
	g := withOwnCache(t)
	g.Expect(containers.Options{Image: "nacos/nacos-server:v2.5.1", Nodes: 3}.Check()).To(Succeed())
	g.Expect(containers.Options{Image: "no image", Nodes: 3}.Check()).To(MatchError(ContainSubstring("expected an image")))
	g.Expect(journal.Recover(t.Context(), containers.Actions())).To(BeZero())
}

func TestJournal(t *testing.T) {
	g := withOwnCache(t)
	failing := journal.Actions{"release": func(context.Context, journal.Step) error { return os.ErrPermission }}
	var released []string
	working := journal.Actions{"release": func(_ context.Context, s journal.Step) error {
		released = append(released, s.Object)
		return nil
	}}
	marker := filepath.Join(t.TempDir(), "marker")

	j := journal.New("staging", failing)
	g.Expect(j.Add(journal.Step{Description: "release the lock", Action: "release", Object: "lock"})).NotTo(BeNil())
	g.Expect(j.Add(journal.Command("leave a marker", "touch "+marker))).NotTo(BeNil())
	g.Expect(j.Close()).To(MatchError(os.ErrPermission))
	g.Expect(marker).To(BeAnExistingFile())

	g.Expect(journal.RecoverOf(t.Context(), "production", working)).To(BeZero())
	g.Expect(journal.RecoverOf(t.Context(), "staging", working)).To(Equal(journal.Report{Done: []string{"release the lock"}}))
	g.Expect(released).To(Equal([]string{"lock"}))
}
