package existing_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/existing"
	"github.com/nacos-tck/nacos-tck/wire"
)

// deployment starts servers. Commands run in a temporary directory.
func deployment(t *testing.T, size int, faults ...string) existing.Options {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Chdir(t.TempDir())
	o := existing.Options{Faults: faults, Disposable: true}
	for range size {
		server, err := embedded.Start(embedded.Options{Line: fixtures.DefaultLine})
		NewWithT(t).Expect(err).To(Succeed())
		t.Cleanup(func() { server.Close() })
		o.Nodes = append(o.Nodes, fixtures.Address{URL: server.Target().HTTP, GRPC: server.Target().GRPC})
	}
	return o
}

func connect(t *testing.T, o existing.Options) cluster.Cluster {
	c, err := existing.Connect(t.Context(), o)
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(func() { c.Close() })
	return c
}

// logged returns the words that commands have written since the last call.
func logged() []string {
	content, _ := os.ReadFile("log")
	os.Remove("log")
	return strings.Fields(string(content))
}

func TestWrongUsage(t *testing.T) {
	g, o := NewWithT(t), deployment(t, 2)
	for faults, want := range map[string]string{
		"kill":                             "expected NAME=COMMAND",
		"kil=: {node}":                     `found "kil"`,
		"start=: {node}":                   `found "start"`,
		"kill=:":                           "select one of the 2 nodes",
		"kill=: {node}|kill=: {node}":      "found two",
		"stop=: {node}|restart=: {node}":   "found both",
		"pause=: {node}":                   "resume=COMMAND",
		"partition=: {node}":               "heal=COMMAND",
		"kill=: {node} {peer}":             "only in faults of the network",
		"partition=: {node}|heal=: {peer}": "only if the fault has it",
	} {
		o.Faults = strings.Split(faults, "|")
		g.Expect(o.Check()).To(MatchError(ContainSubstring(want)), faults)
	}
	o.Faults, o.Disposable = []string{"kill=: {node}"}, false
	g.Expect(existing.Connect(t.Context(), o)).Error().To(MatchError(ContainSubstring("add --disposable")))
}

func TestCommands(t *testing.T) {
	g := NewWithT(t)
	c := connect(t, deployment(t, 3, "kill=echo kill-{host}:{port} >>log", "start=echo start-{node} >>log", "restart=echo restart-{node} >>log",
		"partition=echo {node}-{peer}:{peer-port} >>log", "heal=echo heal-{peer} >>log", "delay=echo {node}+{ms} >>log", "undo-delay=echo fast >>log"))
	raft := func(node int) string {
		return fmt.Sprintf("0-%d:%d", node, netip.MustParseAddrPort(c.Nodes()[node].HTTP).Port()-1000)
	}
	for _, test := range []struct {
		fault        cluster.Fault
		inject, undo []string
	}{
		{cluster.Fault{Kind: cluster.Kill, Nodes: []int{1}}, []string{"kill-" + c.Nodes()[1].HTTP}, []string{"start-1"}},
		{cluster.Fault{Kind: cluster.Stop, Nodes: []int{0, 2}}, []string{"restart-0", "restart-2"}, nil},
		{cluster.Fault{Kind: cluster.Delay, Nodes: []int{2}, By: time.Second}, []string{"2+1000"}, []string{"fast"}},
		{cluster.Fault{Kind: cluster.Partition, Nodes: []int{0}, OneWay: true, Port: cluster.RaftPort}, []string{raft(1), raft(2)}, []string{"heal-1", "heal-2"}},
	} {
		end, err := c.Inject(t.Context(), test.fault)
		g.Expect(logged(), err).To(ConsistOf(test.inject))
		g.Expect(end(t.Context())).To(BeEmpty())
		g.Expect(end(t.Context())).To(BeEmpty())
		g.Expect(logged()).To(ConsistOf(test.undo))
	}
	g.Expect(c.CanInject(cluster.Fault{Kind: cluster.Pause, Nodes: []int{0}})).To(MatchError(ContainSubstring("pause=COMMAND")))
	g.Expect(c.CanInject(cluster.Fault{Kind: cluster.Delay, Nodes: []int{0}, OneWay: true})).To(MatchError(ContainSubstring("{peer}")))
	g.Expect(c.CanInject(cluster.Fault{Kind: cluster.Kill, Nodes: []int{3}})).To(MatchError(ContainSubstring("from 0 to 2")))
}

func TestUndoIsOnDiskFirstAndFollowsAFailure(t *testing.T) {
	g := NewWithT(t)
	c := connect(t, deployment(t, 2, `pause=grep -rq resume-{node} "$HOME" "$XDG_CACHE_HOME" && echo found; exit {node}`, "resume=echo resume-{node} >>log"))
	g.Expect(c.Inject(t.Context(), cluster.Fault{Kind: cluster.Pause, Nodes: []int{0, 1}})).Error().To(MatchError(HaveSuffix("ends with: found")))
	g.Expect(logged()).To(ConsistOf("resume-0", "resume-1"))
}

func TestCloseAndTheNextRunUndoFaultsAndData(t *testing.T) {
	g, o := NewWithT(t), deployment(t, 1, "pause=:", "resume=test -f allowed && echo resume >>log")
	c := connect(t, o)
	client := wire.NewHTTPClient(c.Nodes()[0].HTTPOptions())
	defer client.Close()
	service := func(method string) wire.HTTPRequest {
		return wire.HTTPRequest{Method: method, Path: "/v1/ns/service", Query: url.Values{"serviceName": {"a"}}}
	}
	create := func(log *undo.Log) { // fails if the service exists
		log.Add(undo.Change{Description: "delete a", Undo: service(http.MethodDelete)})
		g.Expect(client.Do(t.Context(), service(http.MethodPost)).Status).To(Equal(http.StatusOK))
	}
	create(c.Nodes()[0].Undo)
	g.Expect(c.Inject(t.Context(), cluster.Fault{Kind: cluster.Pause, Nodes: []int{0}})).NotTo(BeNil())
	g.Expect(c.Close()).To(MatchError(ContainSubstring("undo pause of node 0")))

	earlier := undo.NewLog(c.Nodes()[0].Name)
	create(earlier)
	earlier.Finish(func(wire.HTTPRequest) wire.HTTPExchange { return wire.HTTPExchange{} })
	os.WriteFile("allowed", nil, 0o600)
	var messages []string
	o.Notify = func(m string) { messages = append(messages, m) }
	create(connect(t, o).Nodes()[0].Undo)
	g.Expect(logged()).To(ConsistOf("resume"))
	g.Expect(messages).To(HaveExactElements(ContainSubstring("undo pause"), HavePrefix("waiting"), HaveSuffix("delete a")))
}

func TestCloseWaitsForALeader(t *testing.T) {
	var deletes atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodDelete && deletes.Add(1) < 4 {
			http.Error(w, "The Raft Group [nacos_config] did not find the Leader node", http.StatusInternalServerError)
			return
		}
		fmt.Fprint(w, `{"version":"1.4.8","name":"a","hosts":[]}`)
	}))
	defer server.Close()
	g, o := NewWithT(t), deployment(t, 0)
	o.Nodes = []fixtures.Address{{URL: server.URL, GRPC: server.Listener.Addr().String()}}
	c, err := existing.Connect(t.Context(), o)
	g.Expect(err).To(Succeed())
	c.Nodes()[0].Undo.Add(undo.Change{Description: "delete a", Undo: wire.HTTPRequest{Method: http.MethodDelete, Path: "/a"}})
	g.Expect(c.Close()).To(Succeed())
	g.Expect(deletes.Load()).To(BeEquivalentTo(4))
}
