// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build unix && !race

package main

import (
	"context"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// deficientSelection is what the stored files of the deficient server were written for. Never change it, or that server.
var deficientSelection = []string{
	"config.sweep.get-config.v1-client",
	"naming.lifecycle.default-weight.v1",
	"naming.lifecycle.deregistration-visible.grpc",
	"naming.lifecycle.deregistration-visible.v1",
	"naming.lifecycle.disabled-not-listed.grpc",
	"naming.lifecycle.registration-answer.grpc",
	"naming.lifecycle.registration-answer.v1",
	"naming.lifecycle.registration-in-form.v1",
	"naming.lifecycle.registration-pushed.grpc",
	"naming.lifecycle.service-create.v1",
	"naming.lifecycle.subscriptions-add-up.grpc",
	"naming.lifecycle.unknown-service-empty.v1",
	"naming.lifecycle.weight-bounds-refused.v1",
	"naming.lifecycle.weight-bounds-text.v1",
	"naming.metadata.registration-keeps-weight.grpc",
	"naming.protection.threshold-reached",
	"naming.sweep.list-instances.v1-client",
	"naming.sweep.register.v1-client",
}

// worseBuilds have one more defect than the deficient server, at a place that the release has seen.
var worseBuilds = map[string]behaviour.Rewrite{
	"naming.lifecycle.registration-answer.grpc": {When: `^InstanceRequest`, Old: `"registerInstance"`, New: `"other"`},
	"naming.lifecycle.registration-in-form.v1":  {When: `(?s)^POST \S*/v1/ns/instance.*\r\n\r\n.*ip=`, Old: `\bip=`, New: `pi=`},
	"config.sweep.get-config.v1-client":         {When: `^GET \S*/v1/cs/configs`, InResponse: true, Old: `^HTTP/1.1 200`, New: `HTTP/1.1 500`},
}

// withDeficiencies refuses writes of naming without a Content-Type, and lacks the routes of one service.
func withDeficiencies(server http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		isWrite := r.Method != http.MethodGet && strings.Contains(r.URL.Path, "/ns/")

		switch {
		case strings.HasSuffix(r.URL.Path, "/ns/service"):
			http.NotFound(w, r)
		case isWrite && r.Header.Get("Content-Type") == "":
			http.Error(w, "expected a Content-Type", http.StatusUnsupportedMediaType)
		default:
			server.ServeHTTP(w, r)
		}
	}
}

// deficientTarget puts withDeficiencies in front of the HTTP port of a server in memory.
func deficientTarget(t *testing.T, server fixtures.Target) *fixtures.Target {
	var network memnet.Network
	port := netip.MustParseAddrPort("127.0.0.1:80")
	listener, err := network.Listen(port)
	NewWithT(t).Expect(err).To(Succeed())

	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return server.Dial(ctx, address) }}
	t.Cleanup(transport.CloseIdleConnections)

	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.HTTP})
	forward.Transport = transport
	proxy := &http.Server{Handler: withDeficiencies(forward)}
	go proxy.Serve(listener)
	t.Cleanup(func() { proxy.Close() })

	target := server
	target.HTTP = port.String()
	target.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address == port.String() {
			return network.Dial(ctx, address)
		}
		return server.Dial(ctx, address)
	}
	return &target
}

// testDeficient tests the deficient server in virtual time.
func testDeficient(t *testing.T, o conformance.Options, defects ...behaviour.Rewrite) (run *reports.Run) {
	const line = "2.5"
	build, _ := behaviour.ForLine(line)
	build.Mutation.Rewrites = defects

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: []refserver.Option{refserver.WithBehaviour(build)}})
		g.Expect(err).To(Succeed())
		defer source.Close()

		o.Source = fixtures.NewRemote(deficientTarget(t, *source.Target()))
		o.Sweep = true
		o.Header.Line = line
		if o.Select == nil {
			o.Select = deficientSelection
		}

		log, err := conformance.Run(t.Context(), o)
		g.Expect(err).To(Succeed())
		run = decision.Assemble(log)
	})
	return run
}

func expectWorseBuildsToFail(t *testing.T, o conformance.Options) {
	for check, defect := range worseBuilds {
		o.Select = []string{check}
		run := testDeficient(t, o, defect)

		g := NewWithT(t)
		g.Expect(run.Exit).To(Equal(reports.ExitFailed), check)
		g.Expect(unexpectedIn(run)).To(ContainSubstring(check))
	}
}

func TestReleasedBaselineOfADeficientServerKeepsItsMeaning(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "deficient", func(t *testing.T, dir string) {
		g := NewWithT(t)
		baseline, err := conformance.ReadBaseline(dir)
		g.Expect(err).To(Succeed())
		o := conformance.Options{Baseline: baseline}

		same := testDeficient(t, o)
		g.Expect(unexpectedIn(same)).To(BeEmpty())
		g.Expect(same.Exit).To(Equal(reports.ExitExpected))
		g.Expect(same.Findings).To(BeEmpty())
		g.Expect(same.Suspects).To(BeEmpty())

		// With other requests, the cases would be new, and the gate would pass without comparing them.
		for _, c := range same.Checks {
			if c.ID == "naming.sweep.register.v1-client" || c.ID == "config.sweep.get-config.v1-client" {
				g.Expect(c.Baseline).To(And(HaveField("Compared", BeNumerically(">", 0)), HaveField("Lacking", 0)), c.ID)
			}
		}

		expectWorseBuildsToFail(t, o)
	})
}

func TestReleasedExpectationsOfADeficientServerKeepTheirMeaning(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "deficient", func(t *testing.T, dir string) {
		g := NewWithT(t)
		known, err := fixtures.LoadExpectations(filepath.Join(dir, "known.yaml"))
		g.Expect(err).To(Succeed())
		o := conformance.Options{Expectations: known.Reports(), Catalogue: known.Catalogue}

		same := testDeficient(t, o)
		g.Expect(unexpectedIn(same)).To(BeEmpty())
		g.Expect(same.Exit).To(Equal(reports.ExitExpected))
		g.Expect(same.Statements).To(ContainElement(HaveField("Details", ContainElement("naming.lifecycle.subscriptions-add-up.grpc: passes"))))

		expectWorseBuildsToFail(t, o)

		// A failure of a check that is only now decided counts after a renewal.
		const blocked = "naming.lifecycle.default-weight.v1"
		defect := behaviour.Rewrite{When: `^GET \S*/v1/ns/instance`, InResponse: true, Old: `"weight":1\.0`, New: `"weight":2.0`}
		o.Select = []string{blocked}
		warned := testDeficient(t, o, defect)
		g.Expect(warned.Exit).To(Equal(reports.ExitExpected))
		g.Expect(warned.Statements).To(ContainElement(HaveField("Details", ConsistOf(And(HavePrefix(blocked), ContainSubstring("weight"))))))

		o.Expectations = fixtures.ExpectationsFrom(same, known).Reports()
		g.Expect(testDeficient(t, o, defect).Exit).To(Equal(reports.ExitFailed))
	})
}

func TestReleasedFilesWithWaysKeepTheirMeaning(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "ways", func(t *testing.T, dir string) {
		g := NewWithT(t)
		baseline, err := conformance.ReadBaseline(dir)
		g.Expect(err).To(Succeed())
		known, err := fixtures.LoadExpectations(filepath.Join(dir, "known.yaml"))
		g.Expect(err).To(Succeed())

		for _, o := range []conformance.Options{{Baseline: baseline}, {Expectations: known.Reports(), Catalogue: known.Catalogue}} {
			same := testDeficient(t, o)
			g.Expect(unexpectedIn(same)).To(BeEmpty())
			g.Expect(same.Exit).To(Equal(reports.ExitExpected))
			g.Expect(same.Suspects).To(BeEmpty())

			// Only another way to register lets this check run on the deficient server.
			g.Expect(passedChecks(same)).To(ContainElement("naming.lifecycle.default-weight.v1"))

			expectWorseBuildsToFail(t, o)
		}
	})
}
