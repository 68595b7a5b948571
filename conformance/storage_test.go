package conformance

import (
	"bytes"
	"context"
	"net"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestStoredDataNeedsADataDirectory(t *testing.T) {
	const check = "naming.lifecycle.persistent-survives.restart"
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		with, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		g.Expect(err).NotTo(gomega.HaveOccurred())
		defer with.Close()
		without := struct{ fixtures.Source }{with}
		for want, source := range map[reports.Verdict]fixtures.Source{reports.Pass: with, reports.Inapplicable: without} {
			log, err := Run(t.Context(), Options{Source: source, Options: engine.Options{Select: []string{check, "naming.redo.batch-restored"}}})
			g.Expect(err).NotTo(gomega.HaveOccurred())
			g.Expect(log.Results).To(gomega.ContainElement(gomega.And(gomega.HaveField("Check", check), gomega.HaveField("Verdict", want))))
			g.Expect(hadStorage(log)).To(gomega.Equal(want == reports.Pass))
		}
		g.Expect(os.ReadDir(temporary)).To(gomega.BeEmpty())
	})
}

// loadingConn makes reads miss the data of the scenarios while a server is loading.
type loadingConn struct {
	net.Conn
	isLoading *atomic.Bool
}

func (c loadingConn) Write(request []byte) (int, error) {
	if c.isLoading.Load() && bytes.HasPrefix(request, []byte("GET ")) {
		request = bytes.ReplaceAll(request, []byte("=tck-"), []byte("=not-"))
	}
	return c.Conn.Write(request)
}

func TestAServerMayLoadItsDataAfterItAnswers(t *testing.T) {
	checks := []string{"naming.lifecycle.persistent-survives.restart", "config.stored.restart"}
	for loading, verdict := range map[time.Duration]reports.Verdict{40 * time.Second: reports.Pass, time.Hour: reports.Fail} {
		synctest.Test(t, func(t *testing.T) {
			g := gomega.NewWithT(t)
			server, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
			g.Expect(err).NotTo(gomega.HaveOccurred())
			defer server.Close()

			var isLoading atomic.Bool
			slow := *server.Target()
			slow.StoresData = true
			slow.Dial = func(ctx context.Context, address string) (net.Conn, error) {
				conn, err := server.Target().Dial(ctx, address)
				return loadingConn{conn, &isLoading}, err
			}
			slow.Restart = func(context.Context) error {
				isLoading.Store(true)
				time.AfterFunc(loading, func() { isLoading.Store(false) })
				return nil
			}

			log, err := Run(t.Context(), Options{Source: fixtures.NewRemote(&slow), Options: engine.Options{Select: checks, Destructive: true}})
			g.Expect(err).NotTo(gomega.HaveOccurred())

			results := slices.DeleteFunc(log.Results, func(r reports.Result) bool { return !slices.Contains(checks, r.Check) })
			g.Expect(results).To(gomega.And(gomega.HaveLen(len(checks)), gomega.HaveEach(gomega.HaveField("Verdict", verdict))))
		})
	}
}
