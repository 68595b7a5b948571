package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// balancedCluster is a load balancer in front of two servers. It sends requests to them in turn, and each change to the other one
// a second later, as servers in a cluster do.
type balancedCluster struct {
	*httptest.Server
	nodes    [2]string
	requests atomic.Uint32
}

// startCluster starts the servers. They report their real addresses in the member list, or those that are given.
func startCluster(t *testing.T, addresses ...string) (cluster *balancedCluster, grpc string) {
	t.Helper()
	cluster = &balancedCluster{}
	members := make([]string, 2)
	for i := range cluster.nodes {
		show := func(r refserver.IncomingRequest) *refserver.Failure {
			switch {
			case strings.HasSuffix(r.Operation, "/cluster/node/self"):
				return &refserver.Failure{Status: http.StatusOK, Message: `{"code":0,"data":` + members[i] + `}`}
			case strings.HasSuffix(r.Operation, "/cluster/node/list"):
				return &refserver.Failure{Status: http.StatusOK, Message: `{"code":0,"data":[` + strings.Join(members, ",") + `]}`}
			}
			return nil
		}
		server, err := embedded.Start(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithRequestFilter(show)}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Close() })
		cluster.nodes[i], grpc = server.Target().HTTP, server.Target().GRPC
		members[i] = fmt.Sprintf(`{"address":%q,"state":"UP"}`, append(addresses, cluster.nodes[:]...)[i])
	}
	cluster.Server = httptest.NewServer(cluster)
	t.Cleanup(cluster.Close)
	return cluster, grpc
}

func (c *balancedCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	first := int(c.requests.Add(1) % 2)
	send := func(node int) (*http.Response, error) {
		q, err := http.NewRequest(r.Method, "http://"+c.nodes[node]+r.URL.RequestURI(), bytes.NewReader(body))
		if err != nil {
			return nil, err
		}
		q.Header = r.Header.Clone()
		return http.DefaultTransport.RoundTrip(q)
	}
	answer, err := send(first)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer answer.Body.Close()
	if r.Method != http.MethodGet {
		delay := time.Second
		if strings.HasSuffix(r.URL.Path, "/beat") {
			delay = 0
		}
		time.AfterFunc(delay, func() {
			if x, err := send(1 - first); err == nil {
				x.Body.Close()
			}
		})
	}
	w.WriteHeader(answer.StatusCode)
	_, _ = io.Copy(w, answer.Body)
}

// TestClusterBehindABalancer: all requests of a run go to one node, unless none has a private address.
func TestClusterBehindABalancer(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	for name, c := range map[string]struct {
		addresses []string // of the nodes in the member list, their real ones by default
		says      string
		doubtful  bool
	}{
		"private nodes": {nil, "all requests go to 127.0.0.1:", false},
		"public nodes":  {[]string{"203.0.113.1:8848", "203.0.113.2:8848"}, "name one of them with --target", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cluster, grpc := startCluster(t, c.addresses...)
			out := filepath.Join(t.TempDir(), "out")
			r := run(t, "conformance", "--target", cluster.URL, "--grpc", grpc, "--out", out, "--select", "naming.lifecycle.registration-visible.v1")
			r.check(t, reports.ExitExpected)
			if tried := strings.Contains(r.stderr, "trying its nodes directly: 127.0.0.1:"); tried == c.doubtful {
				t.Errorf("expected to hear of direct requests only when there are some: %s", r.stderr)
			}
			log, err := reports.ReadLog(filepath.Join(out, reports.LogFile))
			if err != nil {
				t.Fatal(err)
			}
			target := log.Header.Target
			if !strings.Contains(strings.Join(target.Notes, " "), c.says) || (target.Doubt != "") != c.doubtful {
				t.Errorf("expected a note with %q, found %+v", c.says, target)
			}
		})
	}
}

func TestTargetWithSeveralNodes(t *testing.T) {
	t.Parallel()
	nodes := refserver.RunCluster(t, 3).Addrs()
	all, out := strings.Join(nodes, ","), filepath.Join(t.TempDir(), "out")
	const members = "naming.cluster.same-members"
	run(t, "conformance", "--target", all, "--select", members, "--out", out).check(t, reports.ExitExpected)
	log, err := reports.ReadLog(filepath.Join(out, reports.LogFile))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(log.Results, func(r reports.Result) bool { return r.Check == members+".list" && r.Verdict == reports.Pass }) {
		t.Errorf("expected %s to pass", members)
	}
	for says, args := range map[string][]string{
		"expected each node once":  {"conformance", "--target", all + "," + nodes[0]},
		"expected a URL":           {"conformance", "--target", all + ",:"},
		"none for several nodes":   {"conformance", "--target", all, "--grpc", nodes[0]},
		"expected different nodes": {"conformance", "--target", all + "," + strings.Replace(nodes[0], "127.0.0.1", "localhost", 1)},
	} {
		if r := run(t, args...); !strings.Contains(r.stderr, says) {
			t.Errorf("%v: expected an error with %q, found %q", args, says, r.stderr)
		}
	}
}
