package selftest

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"google.golang.org/grpc"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// stub is a server that implements nothing, on both ports.
type stub struct {
	name string
	// serve serves a port until the listener closes.
	serve func(l net.Listener)
	// grpc serves the gRPC port. When it is nil, serve does.
	grpc func(l net.Listener)
	// only are the areas that the stub is for, nil for all.
	only []string
}

var stubs = []stub{
	{name: "closed port"},
	{name: "accept and close", serve: eachConnection(func(c net.Conn) { c.Close() })},
	{name: "hang", serve: eachConnection(func(c net.Conn) {
		defer c.Close()
		io.Copy(io.Discard, c)
	})},
	{name: "empty 200", serve: httpServer(http.StatusOK, "")},
	{name: "ok", serve: httpServer(http.StatusOK, "ok")},
	{name: "login page", serve: httpServer(http.StatusOK, "<!DOCTYPE html><html><body><form action=login></form></body></html>")},
	{name: "asks for credentials", serve: httpServer(http.StatusForbidden, "user not found!")},
	{name: "404", serve: httpServer(http.StatusNotFound, "")},
	{name: "500", serve: httpServer(http.StatusInternalServerError, "")},
	{name: "refuses all but logins", only: []string{"auth"}, serve: withLogin(always(http.StatusForbidden, "authorization failed!"))},
	{name: "empty 200 for any token", only: []string{"auth"}, serve: withLogin(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") == "" && r.FormValue("accessToken") == "" {
			w.WriteHeader(http.StatusForbidden)
		}
	})},
	{name: "gRPC success without content", serve: httpServer(http.StatusOK, "{}"), grpc: emptyGRPC},
}

// TestNoMustPassesOnStubServers proves that no MUST check passes when the server does not respond, returns nothing or
// returns only errors.
func TestNoMustPassesOnStubServers(t *testing.T) {
	testenv.Long(t)
	lines := fixtures.Lines()
	if testing.Short() {
		lines = []string{lineWithV3} // it has all APIs
	}
	for _, s := range testenv.Some(t, stubs, 1) {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				chosen := engine.Options{All: true, Destructive: true, Select: s.only}
				log := record(t, conformance.Options{Source: s.start(t), Options: chosen})
				if !slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.Area == "auth" && c.Applies }) {
					t.Error("expected the checks of authentication in the plan, found none")
				}
				for _, line := range lines {
					checkStub(t, log, line)
				}
			})
		})
	}
}

// checkStub evaluates a recording as one of the line. Scenarios are the same for all lines, so one recording is enough.
func checkStub(t *testing.T, log *reports.Log, line string) {
	suites, err := conformance.Suites(line)
	if err != nil {
		t.Fatal(err)
	}
	var checks []engine.Check // all at once, because each evaluation reads the whole log
	for _, suite := range suites {
		checks = append(checks, suite.Checks...)
	}
	for i, r := range engine.Evaluate(checks, log, conformance.Trust()) {
		switch {
		case r.Verdict == reports.Pass && checks[i].Rule.Level == reports.Must:
			t.Errorf("line %s: %s passes on a server that implements nothing", line, r.Check)
		case r.Verdict == reports.HarnessError:
			t.Errorf("line %s: %s: %s", line, r.Check, r.Reason)
		}
	}
}

var (
	stubHTTP = netip.MustParseAddrPort("127.0.0.1:8848")
	stubGRPC = netip.MustParseAddrPort("127.0.0.1:9848")
)

// start opens the ports of the stub server until the end of the test.
func (s stub) start(t *testing.T) fixtures.Source {
	var network memnet.Network
	if s.serve != nil {
		overGRPC := s.grpc
		if overGRPC == nil {
			overGRPC = s.serve
		}
		for address, serve := range map[netip.AddrPort]func(net.Listener){stubHTTP: s.serve, stubGRPC: overGRPC} {
			l, err := network.Listen(address)
			if err != nil {
				t.Fatal(err)
			}
			go serve(l)
			t.Cleanup(func() { l.Close() })
		}
	}
	target := &fixtures.Target{
		HTTP: stubHTTP.String(), GRPC: stubGRPC.String(), ContextPath: "/nacos", Line: "2.5", Dial: network.Dial, Listen: network.Listen,
		User: "nacos", Password: adminPassword, Credentials: wire.Token(stubToken),
	}
	target.Nodes = []*fixtures.Target{new(*target), new(*target)}
	return stubSource{target}
}

// eachConnection serves every connection in its own goroutine.
func eachConnection(serve func(net.Conn)) func(net.Listener) {
	return func(l net.Listener) {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go serve(c)
		}
	}
}

// httpServer sends the same response to every request.
func httpServer(status int, body string) func(net.Listener) {
	return func(l net.Listener) { _ = http.Serve(l, always(status, body)) }
}

func always(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		io.WriteString(w, body)
	}
}

const stubToken = "header.claims.signature"

// withLogin gives each login a token without a lifetime. So the scenarios of authentication get as far as their requests.
func withLogin(other http.HandlerFunc) func(net.Listener) {
	return func(l net.Listener) {
		_ = http.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/login") {
				io.WriteString(w, `{"accessToken":"`+stubToken+`"}`)
				return
			}
			other(w, r)
		}))
	}
}

// emptyGRPC returns an empty response to every call and sends nothing on the stream.
func emptyGRPC(l net.Listener) {
	server := grpc.NewServer()
	grpcpb.RegisterRequestServer(server, emptyRequests{})
	grpcpb.RegisterBiRequestStreamServer(server, emptyStreams{})
	_ = server.Serve(l)
	server.Stop()
}

type emptyRequests struct {
	grpcpb.UnimplementedRequestServer
}

func (emptyRequests) Request(_ context.Context, in *grpcpb.Payload) (*grpcpb.Payload, error) {
	answer := strings.TrimSuffix(in.GetMetadata().GetType(), "Request") + "Response"
	return wire.Raw(answer, []byte("{}"), "", nil), nil
}

type emptyStreams struct {
	grpcpb.UnimplementedBiRequestStreamServer
}

func (emptyStreams) RequestBiStream(stream grpc.BidiStreamingServer[grpcpb.Payload, grpcpb.Payload]) error {
	for {
		if _, err := stream.Recv(); err != nil {
			return nil
		}
	}
}

// stubSource reports every feature as available, so that every scenario runs.
type stubSource struct{ target *fixtures.Target }

func (s stubSource) Target() *fixtures.Target        { return s.target }
func (s stubSource) CanStartNew() bool               { return false }
func (s stubSource) IsDisposable() bool              { return false }
func (s stubSource) Feature(string) fixtures.Support { return fixtures.Answered }
func (s stubSource) Alive(context.Context) error     { return nil }
func (s stubSource) Close() error                    { return nil }
func (s stubSource) StartNew(context.Context) (*fixtures.Target, func(), error) {
	return nil, nil, errors.New("stub servers cannot be started again")
}
