package workload_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The tests in this file are for the race detector, which "make check" runs on the tests named TestInRealTime. They use no
// virtual clock, so they can have several threads. They wait for conditions, and assert only what holds on a machine of any speed.
// They leave out the official Go client, which has a data race of its own.

// patience is reached only if something hangs.
const patience = 3 * time.Minute

// liveRun is a workload that runs in real time.
type liveRun struct {
	*WithT
	t        *testing.T
	servers  *inprocess.Cluster
	workload *workload.Workload
	// stop closes the workload. It may be called twice.
	stop func()

	// mu guards the outcomes that the clients have recorded since the set-up.
	mu      sync.Mutex
	isReady bool
	seen    map[sighting]bool
}

// sighting is a kind of operation with its outcome.
type sighting struct {
	event   reports.Kind
	data    history.Kind
	outcome history.Outcome
}

func startLive(t *testing.T, nodes int, extras ...workload.Extra) *liveRun {
	r := &liveRun{WithT: NewWithT(t), t: t, seen: map[sighting]bool{}}
	r.SetDefaultEventuallyTimeout(patience)
	r.SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	electsSooner := func() []refserver.Option { return []refserver.Option{refserver.WithElectionTimeout(time.Second)} }

	var err error
	r.servers, err = inprocess.Start(t.Context(), inprocess.Options{Nodes: nodes, Line: "3.0", Servers: electsSooner})
	r.Expect(err).To(Succeed())
	t.Cleanup(func() { r.servers.Close() })

	options := workload.Options{Nodes: r.servers.Nodes(), Extras: extras, Period: time.Second}
	r.workload, err = workload.Start(t.Context(), options, engine.NewRecorder("test", time.Now(), r.add))
	r.Expect(err).To(Succeed())
	r.stop = sync.OnceFunc(r.workload.Close)
	t.Cleanup(r.stop)
	return r
}

func (r *liveRun) add(e reports.Event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if e.Name == history.EventReady {
		r.isReady = true
	}
	var o history.Operation
	isOperation := e.Kind == reports.KindRequest || e.Kind == reports.KindSample
	if r.isReady && isOperation && json.Unmarshal(e.Data, &o) == nil {
		r.seen[sighting{e.Kind, o.Kind, o.Outcome}] = true
	}
}

// await waits until each kind of data has had an operation with the outcome. Writes are events of the kind reports.KindRequest,
// and reads of the kind reports.KindSample.
func (r *liveRun) await(event reports.Kind, outcome history.Outcome, kinds ...history.Kind) {
	r.t.Helper()
	r.Eventually(func() []history.Kind {
		r.mu.Lock()
		defer r.mu.Unlock()
		return slices.DeleteFunc(slices.Clone(kinds), func(data history.Kind) bool { return r.seen[sighting{event, data, outcome}] })
	}).Should(BeEmpty(), "these kinds of data have had no %s with the outcome %q", event, outcome)
}

// breakConnections injects a fault of the gRPC connections to a node, as soon as there are some.
func (r *liveRun) breakConnections(kind cluster.Kind, node int) {
	r.Eventually(func() (cluster.Effect, error) {
		undo, err := r.workload.Inject(r.t.Context(), cluster.Fault{Kind: kind, Nodes: []int{node}})
		if err != nil {
			return "", err
		}
		return undo(r.t.Context())
	}).ShouldNot(BeEmpty(), "some connections must break")
	r.workload.Disturbed()
}

// killAndRestart kills a node until a read has failed, and waits until the node answers again.
func (r *liveRun) killAndRestart(node int) {
	undo, err := r.servers.Inject(r.t.Context(), cluster.Fault{Kind: cluster.Kill, Nodes: []int{node}})
	r.Expect(err).To(Succeed())
	r.workload.Disturbed()
	r.await(reports.KindSample, history.Failed, history.HTTPInstances)
	_, err = undo(r.t.Context())
	r.Expect(err).To(Succeed())
	r.Eventually(func() bool { return r.workload.Answers(r.t.Context(), node) }).Should(BeTrue(), "the node must come back")
}

// durableData describes the durable data of a node. Ephemeral data can outlive a run, and expires by itself.
func durableData(server *refserver.Server) string {
	data := fmt.Sprint(server.Configs(), server.GrayConfigs(), server.Namespaces(), server.Users(), server.Roles(), server.Permissions())
	for _, service := range server.Services() {
		if !service.Ephemeral && service.Publishers > 0 {
			data += fmt.Sprint(service.Key)
		}
	}
	return data
}

func TestInRealTimeAllClientsWorkThroughFaults(t *testing.T) {
	t.Parallel()
	const nodes = 3
	// Under the race detector, a busy machine cannot send a batch of ManyInstances within the time limit of a request. That extra
	// has a test in virtual time.
	extras := slices.DeleteFunc(workload.Extras(), func(e workload.Extra) bool { return e == workload.ManyInstances })
	r := startLive(t, nodes, extras...)

	r.breakConnections(cluster.Reset, 0)
	r.breakConnections(cluster.HalfOpen, 1)
	r.killAndRestart(2)
	// The set-up leaves optional data out if the machine is very slow, so only the other kinds are required here.
	written := []history.Kind{
		history.HTTPInstances, history.GRPCInstances, history.AnyNodeInstances, history.PersistentInstances, history.Configurations,
	}
	r.await(reports.KindRequest, history.OK, written...)
	r.await(reports.KindSample, history.OK, append(written, history.Notifications, history.Locks)...)

	r.stop()
	for node := range nodes {
		r.Eventually(durableData).WithArguments(r.servers.Servers().Node(node)).ShouldNot(ContainSubstring("tck-chaos"))
	}
}

// TestInRealTimeClientsCompareAndSet has a workload of its own, because the extra AllData leaves these clients out.
func TestInRealTimeClientsCompareAndSet(t *testing.T) {
	t.Parallel()
	r := startLive(t, 1)
	r.await(reports.KindRequest, history.OK, history.CompareAndSet)
	r.stop()
	r.Expect(durableData(r.servers.Servers().Node(0))).NotTo(ContainSubstring("tck-chaos"))
}
