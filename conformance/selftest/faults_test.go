package selftest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
)

type dialer = func(ctx context.Context, address string) (net.Conn, error)

// faults return how to connect to a correct server so that it has the fault.
var faults = map[string]func(t *testing.T, target fixtures.Target) dialer{
	"closes every tenth connection": func(_ *testing.T, target fixtures.Target) dialer {
		var count atomic.Int64
		return func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := target.Dial(ctx, address)
			if err == nil && count.Add(1)%10 == 0 {
				conn.Close()
			}
			return conn, err
		}
	},
	"closes gRPC connections after a moment": func(_ *testing.T, target fixtures.Target) dialer {
		return func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := target.Dial(ctx, address)
			if err == nil && address == target.GRPC {
				time.AfterFunc(50*time.Millisecond, func() { conn.Close() })
			}
			return conn, err
		}
	},
	"is behind a proxy that sends gRPC to the HTTP port": func(_ *testing.T, target fixtures.Target) dialer {
		return func(ctx context.Context, _ string) (net.Conn, error) { return target.Dial(ctx, target.HTTP) }
	},
	"restarts without its data": func(t *testing.T, target fixtures.Target) dialer {
		restarted := startInMemory(t, target.Line).Target()
		begun := time.Now()
		return func(ctx context.Context, address string) (net.Conn, error) {
			const stops, starts = 20 * time.Second, 21 * time.Second
			now := time.Since(begun)
			if now > starts {
				return restarted.Dial(ctx, address)
			}
			conn, err := target.Dial(ctx, address)
			if err == nil {
				time.AfterFunc(stops-now, func() { conn.Close() })
			}
			return conn, err
		}
	},
}

// TestFaultyServersGetVerdicts runs the checks against a correct server with a fault. Those that the fault does not concern
// pass. No other verdict may be a defect of the tool.
func TestFaultyServersGetVerdicts(t *testing.T) {
	testenv.Long(t)
	for name, fault := range testenv.SomeNamed(t, faults, 1) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				target := *startInMemory(t, line).Target()
				target.Dial = fault(t, target)
				verdicts := map[reports.Verdict]int{}
				for _, r := range record(t, conformance.Options{Source: fixtures.NewRemote(&target)}).Results {
					verdicts[r.Verdict]++
					if r.Verdict == reports.HarnessError {
						t.Errorf("%s: %s", r.Check, r.Reason)
					}
				}
				if t.Log(verdicts); verdicts[reports.Pass] < 100 || verdicts[reports.Fail]+verdicts[reports.Undeclared]+verdicts[reports.NotRun] < 50 {
					t.Errorf("expected checks that pass and others that do not, found %v", verdicts)
				}
			})
		})
	}
}

// TestManyServicesChangeNoVerdict runs the checks on a server whose lists of services have several pages. No request may
// read more than one page of them, so that a million services cost a run no more memory than a thousand.
func TestManyServicesChangeNoVerdict(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		source := startInMemory(t, line)
		for i := range 1200 {
			name := fmt.Sprintf("%c-foreign-%d", 'a'+i%26, i)
			if x := ask(t, source, "POST", "/v1/ns/service", url.Values{"serviceName": {name}}); x.Status != 200 {
				t.Fatalf("create %s: %d %s", name, x.Status, x.Body)
			}
		}
		log := record(t, conformance.Options{Source: source})
		checkAllPass(t, log)
		for _, e := range log.Events {
			if n := strings.Count(string(e.Data), "-foreign-"); n > 500 {
				t.Errorf("%s of %s: expected at most one page of services, found %d", e.Name, e.Timeline, n)
			}
		}
	})
}

// TestAServerOnMySQLPasses refuses characters of four bytes, as the official schema does.
func TestAServerOnMySQLPasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var refused atomic.Int32
		target := behindFilter(t, *startInMemory(t, "1.4").Target(), func(w http.ResponseWriter, r *http.Request) bool {
			body, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			if !strings.Contains(r.URL.Path, "/cs/") || !bytes.Contains(body, []byte("%F0")) {
				return false
			}
			refused.Add(1)
			http.Error(w, "Data truncation: Incorrect string value", http.StatusInternalServerError)
			return true
		})
		checkAllPass(t, record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: engine.Options{Select: []string{"config"}}}))
		if refused.Load() == 0 {
			t.Error("expected a publication with an emoji, found none")
		}
	})
}

// ask sends one request to the server.
func ask(t *testing.T, source fixtures.Source, method, path string, query url.Values) wire.HTTPExchange {
	client := wire.NewHTTPClient(source.Target().HTTPOptions())
	defer client.Close()
	return client.Do(t.Context(), wire.HTTPRequest{Method: method, Path: path, Query: query})
}

// TestServerWithV1Alone: what needs another API is undeclared, everything else passes.
func TestServerWithV1Alone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := behindProxy(t, *startInMemory(t, line).Target(), "/v2/", "/v3/")
		target.GRPC = ""
		for _, r := range record(t, conformance.Options{Source: fixtures.NewRemote(&target)}).Results {
			needsMore := strings.Contains(r.Check, "grpc") || strings.Contains(r.Check, "v2")
			switch r.Verdict {
			case reports.Undeclared, reports.Inapplicable, reports.NotRun:
			case reports.Pass:
				if needsMore {
					t.Errorf("%s passes", r.Check)
				}
			default:
				t.Errorf("%s gives %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
			}
		}
	})
}

// TestTwoRunsAtOnce tests one server twice at the same time. Both runs leave nothing behind.
func TestTwoRunsAtOnce(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		source := startInMemory(t, line)
		var runs sync.WaitGroup
		for range 2 {
			runs.Go(func() {
				target := *source.Target()
				checkAllPass(t, record(t, conformance.Options{Source: fixtures.NewRemote(&target)}))
			})
		}
		runs.Wait()
		time.Sleep(3 * time.Minute) // until the server has removed empty services
		const services = "/v1/ns/catalog/services"
		x := ask(t, source, "GET", services, url.Values{"pageNo": {"1"}, "pageSize": {"10"}})
		if !strings.Contains(x.Body, `"count":0`) {
			t.Errorf("expected no services, %s answered %d %s", services, x.Status, x.Body)
		}
	})
}
