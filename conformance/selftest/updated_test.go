package selftest

import (
	"context"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// TestServersWithoutV1GetVerdicts tests two servers without v1 and v2 against line 3.2: one of this line, and one of line 3.0
// behind a proxy that knows v3 alone. Every check that applies must get a verdict, although the second server fails some.
func TestServersWithoutV1GetVerdicts(t *testing.T) {
	testenv.Long(t)
	const lineWithoutV1 = "3.2"
	servers := map[string]func(t *testing.T) fixtures.Source{
		"line 3.2": func(t *testing.T) fixtures.Source { return startInMemory(t, lineWithoutV1) },
		"line 3.0 behind a proxy": func(t *testing.T) fixtures.Source {
			target := behindProxy(t, *startInMemory(t, lineWithV3).Target(), "/v1/", "/v2/")
			target.Line = lineWithoutV1
			return fixtures.NewRemote(&target)
		},
	}
	for name, start := range testenv.SomeNamed(t, servers, 1) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				verdicts := map[reports.Verdict]int{}
				for _, r := range record(t, conformance.Options{Source: start(t), Options: everything}).Results {
					verdicts[r.Verdict]++
					switch r.Verdict {
					case reports.Pass, reports.Fail, reports.Inapplicable:
					default:
						t.Errorf("%s gives %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
					}
				}
				t.Log(verdicts)
			})
		})
	}
}

func startInMemory(t *testing.T, line string) fixtures.Source {
	source, err := embedded.StartInMemory(embedded.Options{Line: line})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { source.Close() })
	return source
}

// behindProxy returns the target with its HTTP port behind a proxy that answers 404 to requests with the hidden prefixes.
func behindProxy(t *testing.T, target fixtures.Target, hidden ...string) fixtures.Target {
	return behindFilter(t, target, func(w http.ResponseWriter, r *http.Request) bool {
		path := strings.TrimPrefix(r.URL.Path, target.ContextPath)
		hides := slices.ContainsFunc(hidden, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
		if hides {
			http.NotFound(w, r)
		}
		return hides
	})
}

// behindFilter returns the target behind a proxy that forwards the requests that the filter has not answered.
func behindFilter(t *testing.T, target fixtures.Target, answered func(http.ResponseWriter, *http.Request) bool) fixtures.Target {
	var network memnet.Network
	port := netip.MustParseAddrPort("127.0.0.1:80")
	listener, err := network.Listen(port)
	if err != nil {
		t.Fatal(err)
	}
	server, direct := target.HTTP, target.Dial
	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return direct(ctx, address) }}
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server})
	forward.Transport = transport
	proxy := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !answered(w, r) {
			forward.ServeHTTP(w, r)
		}
	})}
	go proxy.Serve(listener)
	t.Cleanup(func() { proxy.Close(); transport.CloseIdleConnections() })
	target.HTTP = port.String()
	target.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address == target.HTTP {
			return network.Dial(ctx, address)
		}
		return direct(ctx, address)
	}
	return target
}
