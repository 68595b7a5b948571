// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package snapshot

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

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// The ways in which a request fails.
const (
	serverError = "500"
	forbidden   = "403"
	closed      = "404"
	timeout     = "timeout"
	garbage     = "empty object"
	shortList   = "short list"
	// emptyList also has the total 0.
	emptyList = "empty list"
	// without is followed by the path of the property that the answer leaves out.
	without = "without "
)

// failure is one request that fails each time, on all its pages. The zero value is no failure.
type failure struct{ request, how string }

// proxy stands before the nodes of one run.
type proxy struct {
	failure failure

	mu sync.Mutex
	// possible has the failures of all requests that the proxy has passed on.
	possible map[failure]bool
}

// onEachFailure makes a run without a failure, and then a run for each way in which each request of that run can fail.
func onEachFailure(t *testing.T, sampleSize int, run func(*testing.T, *proxy)) {
	healthy := &proxy{possible: map[failure]bool{}}
	synctest.Test(t, func(t *testing.T) { run(t, healthy) })

	failures := slices.SortedFunc(maps.Keys(healthy.possible), func(a, b failure) int {
		return slices.Compare([]string{a.request, a.how}, []string{b.request, b.how})
	})
	if testing.Short() {
		testenv.Sample(t).Shuffle(len(failures), func(i, j int) { failures[i], failures[j] = failures[j], failures[i] })
		failures = failures[:sampleSize]
	}

	for _, f := range failures {
		t.Run(f.how+" "+url.PathEscape(f.request), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { run(t, &proxy{failure: f, possible: map[failure]bool{}}) })
		})
	}
}

func (p *proxy) isHealthy() bool { return p.failure == failure{} }

// before returns a node whose requests over HTTP go through the proxy.
func (p *proxy) before(t *testing.T, name string, node *fixtures.Target) *fixtures.Target {
	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return node.Dial(ctx, address) }}
	next := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: node.HTTP})
	next.Transport = transport
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { p.serve(w, r, name, next) })}

	front := &memnet.Network{}
	listener, err := front.Listen(netip.MustParseAddrPort(node.HTTP))
	NewWithT(t).Expect(err).To(Succeed())
	go server.Serve(listener)
	t.Cleanup(func() {
		server.Close()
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

func (p *proxy) serve(w http.ResponseWriter, r *http.Request, node string, next http.Handler) {
	query := r.URL.Query()
	query.Del("pageNo")
	request := fmt.Sprint(node, " ", r.Method, " ", r.URL.Path, "?", query.Encode())

	switch p.failure {
	case failure{request, serverError}:
		http.Error(w, "caused: query timed out", http.StatusInternalServerError)
	case failure{request, forbidden}:
		http.Error(w, "authorization failed!", http.StatusForbidden)
	case failure{request, closed}:
		http.Error(w, "<html>404 Not Found</html>", http.StatusNotFound)
	case failure{request, garbage}:
		fmt.Fprint(w, "{}")
	case failure{request, timeout}: // a write takes effect
		next.ServeHTTP(httptest.NewRecorder(), r)
		<-r.Context().Done()
	default:
		answer := httptest.NewRecorder()
		next.ServeHTTP(answer, r)
		maps.Copy(w.Header(), answer.Header())
		w.Header().Del("Content-Length")
		w.WriteHeader(answer.Code)
		w.Write(p.pass(request, answer.Body.Bytes()))
	}
}

// pass records how a request can fail, and returns its answer, which is shortened if that is the failure.
func (p *proxy) pass(request string, body []byte) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.failure.request == request {
		if path, isOmission := strings.CutPrefix(p.failure.how, without); isOmission {
			body, _ = omit(body, path)
		} else {
			body, _ = shorten(body, p.failure.how)
		}
	}
	if !p.isHealthy() {
		return body
	}

	ways := []string{serverError, forbidden, closed, timeout, garbage}
	if _, isList := shorten(body, shortList); isList {
		ways = append(ways, shortList)
		if !withoutSecondCount.MatchString(request) {
			ways = append(ways, emptyList)
		}
	}
	_, paths := omit(body, "")
	for _, path := range paths {
		ways = append(ways, without+path)
	}

	for _, how := range ways {
		p.possible[failure{request, how}] = true
	}

	return body
}

// omit takes the property with a path such as "data.hosts.ip" out of an answer, in all rows. It also returns the paths of all properties.
func omit(body []byte, omitted string) (shortened []byte, paths []string) {
	var whole any
	if err := json.Unmarshal(body, &whole); err != nil {
		return body, nil
	}

	var visit func(value any, prefix string)
	visit = func(value any, prefix string) {
		switch value := value.(type) {
		case []any:
			for _, row := range value {
				visit(row, prefix)
			}
		case map[string]any:
			for name, child := range value {
				paths = append(paths, prefix+name)
				if prefix+name == omitted {
					delete(value, name)
				} else if name != "metadata" { // its keys are those of the user
					visit(child, prefix+name+".")
				}
			}
		}
	}
	visit(whole, "")
	shortened, _ = json.Marshal(whole)

	return shortened, paths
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
			if how == emptyList {
				page[name] = rows[:0]
			}
		case map[string]any:
			delete(rows, slices.Max(slices.Collect(maps.Keys(rows))))
			if how == emptyList {
				clear(rows)
			}
		}
	}
	if how == emptyList {
		page[total] = 0
	}
	shortened, _ = json.Marshal(whole)

	return shortened, true
}
