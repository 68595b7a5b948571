// Package failing generates the servers that fail one request, or that leave out a part of its answer. It works in virtual time, so its
// tests need the build tag !race: https://go.dev/issue/78156.
package failing

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/jsonpart"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// The ways in which a request fails.
const (
	serverError = "500"
	Forbidden   = "403"
	Closed      = "404"
	timeout     = "timeout"
	EmptyObject = "empty object"
	shortList   = "short list"
	// EmptyList also has the total 0.
	EmptyList = "empty list"
	// without is followed by the path of the property that the answer leaves out.
	without = "without:"
)

// Failure is one request that fails each time, on all its pages. The zero value is no failure.
type Failure struct{ Request, How string }

// IsOmission is true if the answer only lacks a property, which the reader may not need.
func (f Failure) IsOmission() bool { return strings.HasPrefix(f.How, without) }

// Proxy stands before the nodes of one run.
type Proxy struct {
	Failure Failure

	mu sync.Mutex
	// possible has the failures of all requests that the proxy has passed on.
	possible map[Failure]bool
}

// OnEach makes a run without a failure, and then a run for each way in which each request of that run can fail.
func OnEach(t *testing.T, sampleSize int, run func(*testing.T, *Proxy)) {
	healthy := &Proxy{possible: map[Failure]bool{}}
	synctest.Test(t, func(t *testing.T) { run(t, healthy) })

	failures := slices.SortedFunc(maps.Keys(healthy.possible), func(a, b Failure) int {
		return slices.Compare([]string{a.Request, a.How}, []string{b.Request, b.How})
	})
	if testing.Short() {
		testenv.Sample(t).Shuffle(len(failures), func(i, j int) { failures[i], failures[j] = failures[j], failures[i] })
		failures = failures[:sampleSize]
	}

	for _, f := range failures {
		t.Run(f.How+" "+url.PathEscape(f.Request), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { run(t, &Proxy{Failure: f, possible: map[Failure]bool{}}) })
		})
	}
}

// IsHealthy is true in the run without a failure.
func (p *Proxy) IsHealthy() bool { return p.Failure == Failure{} }

// Before returns a node whose requests over HTTP go through the proxy.
func (p *Proxy) Before(t *testing.T, name string, node *fixtures.Target) *fixtures.Target {
	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return node.Dial(ctx, address) }}
	next := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: node.HTTP})
	next.Transport = transport
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { p.serve(w, r, name, next) })}

	front := &memnet.Network{}
	listener, err := front.Listen(netip.MustParseAddrPort(node.HTTP))
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(listener) }() // it ends with the test
	t.Cleanup(func() {
		_ = server.Close()
		transport.CloseIdleConnections()
	})

	behind := *node
	behind.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address == node.HTTP {
			return front.Dial(ctx, address)
		}
		return node.Dial(ctx, address)
	}

	return &behind
}

func (p *Proxy) serve(w http.ResponseWriter, r *http.Request, node string, next http.Handler) {
	query := r.URL.Query()
	query.Del("pageNo")
	request := fmt.Sprint(node, " ", r.Method, " ", r.URL.Path, "?", query.Encode())

	switch p.Failure {
	case Failure{request, serverError}:
		http.Error(w, "caused: query timed out", http.StatusInternalServerError)
	case Failure{request, Forbidden}:
		http.Error(w, "authorization failed!", http.StatusForbidden)
	case Failure{request, Closed}:
		http.Error(w, "<html>404 Not Found</html>", http.StatusNotFound)
	case Failure{request, EmptyObject}:
		fmt.Fprint(w, "{}")
	case Failure{request, timeout}: // a write takes effect
		next.ServeHTTP(httptest.NewRecorder(), r)
		<-r.Context().Done()
	default:
		answer := httptest.NewRecorder()
		next.ServeHTTP(answer, r)
		maps.Copy(w.Header(), answer.Header())
		w.Header().Del("Content-Length")
		w.WriteHeader(answer.Code)
		_, _ = w.Write(p.pass(request, answer.Body.Bytes()))
	}
}

// pass records how a request can fail, and returns its answer, which is shortened if that is the failure.
func (p *Proxy) pass(request string, body []byte) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.Failure.Request == request {
		if path, isOmission := strings.CutPrefix(p.Failure.How, without); isOmission {
			body = []byte(jsonpart.Without(string(body), path))
		} else {
			body, _ = shorten(body, p.Failure.How)
		}
	}
	if !p.IsHealthy() {
		return body
	}

	ways := []string{serverError, Forbidden, Closed, timeout, EmptyObject}
	if _, isList := shorten(body, shortList); isList {
		ways = append(ways, shortList, EmptyList)
	}
	for _, path := range jsonpart.Properties(string(body)) {
		if !strings.Contains(path, "/metadata/") { // those names are the user's
			ways = append(ways, without+path)
		}
	}

	for _, how := range ways {
		p.possible[Failure{request, how}] = true
	}

	return body
}

// shorten takes the last row, or all rows, out of a list that has a total.
func shorten(body []byte, how string) (shortened []byte, isList bool) {
	var whole map[string]any
	if err := json.Unmarshal(body, &whole); err != nil {
		return body, false
	}

	page := whole
	if data, isEnvelope := whole["data"].(map[string]any); isEnvelope {
		page = data
	}

	total := "count"
	if page[total] == nil {
		total = "totalCount"
	}
	if count, _ := page[total].(float64); count == 0 {
		return body, false
	}

	for name, value := range page {
		switch rows := value.(type) {
		case []any:
			page[name] = rows[:max(len(rows)-1, 0)]
			if how == EmptyList {
				page[name] = rows[:0]
			}
		case map[string]any:
			delete(rows, slices.Max(slices.Collect(maps.Keys(rows))))
			if how == EmptyList {
				clear(rows)
			}
		}
	}
	if how == EmptyList {
		page[total] = 0
	}
	shortened, _ = json.Marshal(whole)

	return shortened, true
}
