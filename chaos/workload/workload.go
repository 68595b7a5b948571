// Package workload runs clients of every generation against a cluster, and records what they write and see as a history. All
// names begin with a random prefix, and all instances have addresses of this machine.
//
// These clients are for what needs a model or a rate: availability, subscribers, health checks, sets without a lost item, and upgrades,
// across which no answer stays the same. Any other write or read needs only its description for operations/readback.
package workload

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options describe a workload.
type Options struct {
	Nodes []*fixtures.Target
	// Mover is nil if the nodes keep their addresses.
	Mover cluster.Mover
	// Unsupported are features that the clients do not use. With MayLeaveOut, they can also name parts of the workload.
	Unsupported []string
	// Ways gives the form of the HTTP requests, and names the registrations that the server has refused.
	Ways api.Ways
	// MayLeaveOut makes a few trial writes, and goes on without the parts that the server cannot do. The history names those parts.
	MayLeaveOut bool
	// PartsOfBaseline are the parts that the server of a baseline could do.
	PartsOfBaseline []string
	// ToleratesOptional is for the expectations of a release up to 0.8.0. Only the parts that its workload has needed change a verdict.
	ToleratesOptional bool
	Extras            []Extra
	// SDK is a real client library, or nil. It needs real time.
	SDK fixtures.SDK
	// Leaves1x stops the writes of persistent instances after the set-up, until all nodes have left the mode of Nacos 1.x. Until
	// Resume, no ephemeral instance comes or goes either: a node switches only while both its models have the same numbers.
	Leaves1x bool
	// PersistentWrites starts the clients even where their writes can stop Raft.
	PersistentWrites bool
	// ReasonAgainstConfigs, unless it is empty, leaves out all changes of configurations, and says why they would harm the cluster.
	ReasonAgainstConfigs string
	// ReadOnly writes nothing. The history then shows only whether the nodes answer, and what they say about themselves.
	ReadOnly bool
	// Sets adds items of each kind of durable data that nobody overwrites. ReadSets reads them.
	Sets bool
	// Probes registers an instance at each node again and again, and starts persistent instances that answer their health checks.
	Probes bool
	// ReadBack, unless nil, adds the described writes and reads.
	ReadBack *ReadBack
	// EndsCluster, if not nil, reports at the end whether the nodes end with the workload. Removing the data would then only cost time.
	EndsCluster func() bool
	// LeavesExpiring is for nodes that end with the run. A service cannot be deleted while the nodes list its dead instances.
	LeavesExpiring bool
	// ShortSetUp waits less for the first writes. It is for a cluster that has crashed in its start, and can be replaced.
	ShortSetUp bool
	// Period is the time between two reads of ephemeral instances. Other data is read less often.
	Period time.Duration
	// Seed and the time choose names and addresses. So runs in virtual time repeat, and others never share data.
	Seed uint64
}

// Workload is a set of running clients.
type Workload struct {
	Options
	recorder
	prefix string
	server *fixtures.Remote
	nodes  []*node
	// missingParts are the parts that were left out. They change only during the set-up.
	missingParts []string
	// closedParts have data that the server does not let this user write.
	closedParts []string

	// readBack is nil without Options.ReadBack.
	readBack *readback.Run

	// readAtEnd are the services of startRegistrations.
	readAtEnd []item

	configsOfSetUp []config

	sets []*set
	// adding are the writers of the sets.
	adding     sync.WaitGroup
	stopAdding context.CancelFunc
	// burstItems counts the items of WriteBeforeFault.
	burstItems atomic.Int64
	// spares are the instances of AddSpareInstances that are still registered.
	spares []api.Instance

	running sync.WaitGroup
	stop    context.CancelFunc
	// closing is set while polled reads are not recorded.
	closing atomic.Bool
	// steady is set while no instance may come or go.
	steady atomic.Bool
	// persistentStopped is set by StopPersistentWrites.
	persistentStopped atomic.Bool
	// gotDatagram is set by the first push over UDP.
	gotDatagram atomic.Bool
	// tries counts the calls of TryWrites.
	tries atomic.Int64
	// alive ends with Close, for the clients that start later.
	alive context.Context
	// doomed is the context of the clients that die in the first fault.
	doomed context.Context
	crash  context.CancelCauseFunc

	// listsOverGRPC is true for a server without HTTP for clients. Its lists use the idle connections.
	listsOverGRPC bool
	idle          idleConnections

	mu          sync.Mutex
	address     uint32 // the number of the last one
	disturbed   time.Time
	changes     []*undo.Entry // in the order in which the data was made
	journalErr  error
	connections map[*connection]bool // false for those that are half-open
}

// Start writes the durable data, waits until every node shows it, and starts the clients. They run until Close or the end of ctx.
func Start(ctx context.Context, o Options, rec *engine.Recorder) (*Workload, error) {
	random := rand.New(rand.NewPCG(o.Seed, uint64(time.Now().UnixNano())))
	w := &Workload{
		Options: o, recorder: recorder{rec}, prefix: "tck-chaos-" + redact.TestID(random.Uint32()), address: random.Uint32(),
		server: fixtures.NewRemote(o.Nodes[0], o.Unsupported...), connections: map[*connection]bool{},
	}
	for i, given := range o.Nodes {
		t := new(*given)
		t.Ways = o.Ways
		w.nodes = append(w.nodes, &node{
			Target: t, index: i, log: o.Nodes[0].Undo, http: wire.NewHTTPClient(t.HTTPOptions()), accepted: new(sync.Map), readTime: requestTime,
		})
	}
	ctx, w.stop = context.WithCancel(ctx)
	w.doomed, w.crash = context.WithCancelCause(ctx)
	w.alive = ctx
	w.steady.Store(o.Leaves1x)
	rec.Fact(history.EventNodes, len(o.Nodes))
	if o.ReadOnly {
		w.watchRequests(ctx)
		w.watchCluster(ctx)
		rec.Mark(history.EventReady)
		return w, nil
	}
	for _, prepare := range []func(context.Context) error{w.leaveOutDeclared, w.leaveOutHarmful, w.writeData, w.prepareSets, w.startHealthChecks, w.startExtras} {
		if err := prepare(ctx); err != nil {
			w.Close()
			return nil, err
		}
	}
	w.watchCluster(ctx)
	rec.Mark(history.EventReady)
	w.disturbed = time.Now()
	if o.ReadBack == nil || o.ReadBack.Copies == nil {
		w.startProviders(ctx)
	}
	w.startWriters(ctx)
	w.startSets(ctx)
	w.startRegistrations(ctx)
	w.startReadBack(ctx)
	return w, nil
}

// Disturbed tells the workload that a fault has begun or ended. The first call makes some clients die.
func (w *Workload) Disturbed() {
	if !w.steady.Load() {
		w.crash(errCrashed)
	}
	if w.readBack != nil {
		w.readBack.FaultHasBegun()
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.disturbed = time.Now()
}

// Resume is Disturbed for the end of the last fault. After an upgrade from 1.x, it lets instances come and go again.
func (w *Workload) Resume() {
	w.steady.Store(false)
	w.Disturbed()

	if w.readBack != nil {
		w.readBack.FaultsHaveEnded(w.ReadBack.Recovery, !w.ReadBack.MovesNodes)
	}
}

// EndReads ends the recording of polled reads as soon as needsMore returns false, or after a limit. None of them is recorded while
// needsMore runs, so its last call has seen them all.
func (w *Workload) EndReads(ctx context.Context, needsMore func() bool, limit time.Duration) {
	deadline := time.Now().Add(limit)

	w.stopRecordingReads()
	for ctx.Err() == nil && time.Now().Before(deadline) && needsMore() {
		w.closing.Store(false)
		Sleep(ctx, min(w.durablePeriod(), time.Until(deadline)))
		w.stopRecordingReads()
	}
}

func (w *Workload) stopRecordingReads() {
	w.closing.Store(true)
	time.Sleep(time.Millisecond) // at the same time as the last reads, the deregistrations would excuse instances that are lost
}

// Close stops the clients and removes their data. What it cannot remove stays in the undo log of the first node.
func (w *Workload) Close() {
	w.stopRecordingReads()
	w.stop()
	w.adding.Wait()
	w.running.Wait()
	w.closeReadBack()
	for c := range w.connections {
		c.Close()
	}
	w.removeData()
	for _, n := range w.nodes {
		n.http.Close()
	}
}

func (w *Workload) has(feature string) bool {
	return w.server.Feature(feature) == fixtures.Answered && !w.lacks(feature)
}

func (w *Workload) with(extra Extra) bool { return slices.Contains(w.Extras, extra) }

// node returns a node by a number that clients increase when they move on.
func (w *Workload) node(number int) *node { return w.nodes[number%len(w.nodes)] }

func (w *Workload) service(name string) api.Service {
	return api.Service{Name: w.prefix + "-" + name}
}

// newInstance returns an instance with an address that no other one has, and that the given one of the sorted members owns. Its
// port is that of the discard service, because servers connect to persistent instances.
func (w *Workload) newInstance(s api.Service, owner int) api.Instance {
	w.mu.Lock()
	defer w.mu.Unlock()
	weight, _ := w.weights()
	i := api.Instance{Service: s, Port: 9, Params: map[string]string{"weight": fmt.Sprint(weight), "metadata": `{"zone":"华东"}`}}
	for i.IP == "" || javahash.Owner(i.Address(), len(w.nodes)) != owner%len(w.nodes) {
		w.address++
		i.IP = fmt.Sprintf("127.%d.%d.%d", 64+w.address/254/256%64, w.address/254%256, 1+w.address%254)
	}
	return i
}

// writePeriod is the time between two changes of a client.
const writePeriod = 5 * time.Second

// pace waits for the next change. Changes become rarer while nothing happens, so that an upgrade of hours leaves little data.
func (w *Workload) pace(ctx context.Context) bool {
	for since := time.Now(); Sleep(ctx, writePeriod); {
		w.mu.Lock()
		quiet := time.Since(w.disturbed)
		w.mu.Unlock()
		if time.Since(since) >= quiet/30 {
			return true
		}
	}
	return false
}

// Sleep waits for d. It returns false if ctx ends first.
func Sleep(ctx context.Context, d time.Duration) bool {
	return poll.Sleep(ctx, d)
}
