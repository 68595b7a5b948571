package bench_test

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// usersServer returns a reference server in virtual time as one that the user has named. Each read of a client takes the delay.
func usersServer(t *testing.T, login fixtures.Address, delay time.Duration, options ...refserver.Option) fixtures.Source {
	g := NewWithT(t)
	server, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: options})
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { server.Close() })
	login.URL = server.Target().HTTP
	source, err := fixtures.Await(t.Context(), 0, login, func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := server.Target().Dial(ctx, address)
		return slowConn{conn, delay}, err
	})
	g.Expect(err).To(Succeed())
	source.Target().Undo = undo.NewLog("server")
	return source
}

type slowConn struct {
	net.Conn
	delay time.Duration
}

func (c slowConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err == nil {
		time.Sleep(c.delay)
	}
	return n, err
}

func TestShortTokensAndWhatStays(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	s := parse(t, "description: x\nrate: 50\nduration: 12s\nservices: 2\ninstances: 1\n"+
		"operations: [{send: query, over: http}, {send: query, over: grpc}, {send: publish-config, over: grpc}]")
	for _, life := range []time.Duration{time.Second, 5 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			g, authentication := NewWithT(t), refserver.PasswordAuthentication("right")
			authentication.TokenLife = life
			source := usersServer(t, fixtures.Address{User: "nacos", Password: "right"}, 0, refserver.WithAuthentication(authentication))
			r, err := bench.Run(t.Context(), bench.Options{Scenario: s, Source: source})
			g.Expect(err).To(Succeed())
			g.Expect(r.Total.OK).To(BeEquivalentTo(600), "%v", r.Total.Errors)
			rows := 200 + 2*2 + int(r.ReadBack[0].Checked()) + 1 // the load, creation and deletion, and what was read back
			g.Expect(r.Cleanup).To(Equal(&reports.Cleanup{Expiring: []reports.Leftover{
				undo.QuotaRows.Leftover(1), undo.ConfigHistory.Leftover(rows),
			}}))
		})
	}
}

func TestNoConfigurationIsPublishedThatCannotBeDeleted(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	s := parse(t, "description: x\nrate: 5\nduration: 2s\nservices: 2\ninstances: 1\noperations: [{send: publish-config, over: grpc}]")
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		shipped := refserver.PasswordAuthentication("right")
		shipped.Shipped = true
		server, err := embedded.StartInMemory(embedded.Options{Line: "3.0", Options: []refserver.Option{refserver.WithAuthentication(shipped)}})
		g.Expect(err).To(Succeed())
		defer server.Close()
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: server.Target().HTTP}, server.Target().Dial)
		g.Expect(err).To(Succeed())
		source.Target().Undo = undo.NewLog("server")

		_, err = bench.Run(t.Context(), bench.Options{Scenario: s, Source: source})
		g.Expect(err).To(MatchError(ContainSubstring("--user")))
		g.Expect(source.Close()).To(Succeed())
	})
}

func TestPreparationSlowsDownWithTheServer(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	s := parse(t, "description: x\nrate: 1\nduration: 1s\nservices: 640\ninstances: 4\noperations: [{send: query, over: http}]")
	synctest.Test(t, func(t *testing.T) {
		const delay, requestsOfAWorker = 200 * time.Millisecond, 40
		g, source := NewWithT(t), usersServer(t, fixtures.Address{}, delay)
		began := time.Now()
		r, err := bench.Run(t.Context(), bench.Options{Scenario: s, Source: source})
		g.Expect(err).To(Succeed())
		g.Expect(r.Start.Sub(began)).To(BeNumerically(">", 3*requestsOfAWorker*delay))
		g.Expect(r.Cleanup).To(BeNil())
	})
}

func TestPreparationRepeatsWhatABusyServerRefuses(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	s := parse(t, "description: x\nrate: 5\nduration: 2s\nservices: 4\ninstances: 1\n"+
		"operations: [{send: query, over: http}, {send: query, over: grpc}]")
	for refusals, outcome := range map[int]types.GomegaMatcher{3: Succeed(), 1_000_000: MatchError(ContainSubstring("no connection"))} {
		for _, operation := range []string{"POST /nacos/v1/ns/instance", "InstanceRequest"} {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
				g.Expect(err).To(Succeed())
				defer source.Close()
				isRegistration := func(r refserver.Request) bool { return r.Operation == operation }
				source.Server().FailNext(refusals, isRegistration, refserver.Failure{Status: 500, Message: "no connection"})
				_, err = bench.Run(t.Context(), bench.Options{Scenario: s, Source: source})
				g.Expect(err).To(outcome, operation)
			})
		}
	}
}
