package invariant

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// Call is a kind of call that can be promised to work during a fault.
type Call string

const (
	Reads             Call = "reads of instances and configurations"
	GRPCRegistrations Call = "registrations over gRPC"
	HTTPRegistrations Call = "registrations and beats over HTTP"
	GRPCLists         Call = "lists with the instances of gRPC clients"
	HTTPLists         Call = "lists with the instances of HTTP clients"
	RaftWrites        Call = "writes of persistent instances and metadata"
	DatabaseWrites    Call = "writes of configurations, namespaces and accounts"
	HealthChecks      Call = "health checks of persistent instances"
)

// Side names the nodes at which a call must work.
type Side string

const (
	AllNodes   Side = "all nodes"
	OtherNodes Side = "the other nodes"
	Majority   Side = "the majority"
)

// Promise says that some calls work during a fault.
type Promise struct {
	Calls []Call
	Side  Side
	// After counts from the start of the fault. With 0, the calls also get no time to recover after the fault.
	After time.Duration
}

// FaultClass is a group of faults with the same promises.
type FaultClass struct {
	Name     string
	Kinds    []cluster.Kind
	Promises []Promise
}

// takeover is how long the majority may take to elect a leader, and to take over from the nodes that it has lost. On real clusters, the
// last write failed 12 s after a kill and 22 s after a cut.
const takeover = 30 * time.Second

// During is the table of what must keep working during each fault.
var During = []FaultClass{
	{
		Name:     "kill, stop, erase, new-address, pause",
		Kinds:    []cluster.Kind{cluster.Kill, cluster.Stop, cluster.Erase, cluster.NewAddress, cluster.Pause},
		Promises: []Promise{{Calls: local, Side: OtherNodes}, replicated, checked},
	},
	{
		Name: "partition", Kinds: []cluster.Kind{cluster.Partition},
		Promises: []Promise{{Calls: local, Side: AllNodes}, replicated, checked},
	},
	{
		Name: "loss, delay, throttle; partition of one direction, port or link", Kinds: []cluster.Kind{cluster.Loss, cluster.Delay, cluster.Throttle},
		Promises: []Promise{{Calls: local, Side: AllNodes}},
	},
	{
		Name: "faults of the database", Kinds: []cluster.Kind{cluster.DatabaseOutage, cluster.SlowDatabase, cluster.ReadOnlyDatabase},
		Promises: []Promise{
			{Calls: []Call{Reads, GRPCRegistrations, HTTPRegistrations, GRPCLists, HTTPLists, RaftWrites, HealthChecks}, Side: AllNodes},
		},
	},
	{
		Name: "full-disk, file-limit, clock-jump, remove", Kinds: []cluster.Kind{cluster.FullDisk, cluster.FileLimit, cluster.ClockJump, cluster.Remove},
		Promises: []Promise{{Calls: local, Side: OtherNodes}},
	},
	{
		Name: "reset, half-open", Kinds: []cluster.Kind{cluster.Reset, cluster.HalfOpen},
		Promises: []Promise{{Calls: []Call{Reads, HTTPRegistrations, HTTPLists, RaftWrites, DatabaseWrites, HealthChecks}, Side: AllNodes}},
	},
}

var (
	// local are the calls that a node answers without its peers.
	local = []Call{Reads, GRPCRegistrations}
	// replicated lacks HTTPLists, because real nodes drop live instances for some seconds while they take them over.
	replicated = Promise{Calls: []Call{HTTPRegistrations, GRPCLists, RaftWrites, DatabaseWrites}, Side: Majority, After: takeover}
	// checked leaves time for a check and for a second attempt, because the result of a check is a write through Raft.
	checked = Promise{Calls: []Call{HealthChecks}, Side: Majority, After: takeover + 10*time.Second}
)

// PromisesOf returns the promises during a fault.
func PromisesOf(f cluster.Fault) []Promise {
	kind := f.Kind
	if kind == cluster.Partition && (f.OneWay || f.Port != "" || len(f.Peers) > 0) {
		kind = cluster.Loss // the nodes do not agree on who is gone
	}

	for _, class := range During {
		if slices.Contains(class.Kinds, kind) {
			return class.Promises
		}
	}
	return nil
}

// promisedAfter returns from when on an operation of an anomaly had to be right in spite of a fault, or Never.
func promisedAfter(h *history.History, f history.Fault, a history.Anomaly, o history.Wrong) time.Duration {
	if h.IsUpgrade || f.Err != "" {
		return history.Never
	}

	call := callOf(a, o)
	for _, p := range PromisesOf(f.Fault) {
		if !slices.Contains(p.Calls, call) || isCombined(h, f, call, o.Node) {
			continue
		}
		if p.Side.has(h, f, o.Node) && p.Side.has(h, f, sourceOf(h, a, o, call)) {
			return p.After
		}
	}
	return history.Never
}

// callOf returns the call that an operation of an anomaly shows not to work, or "".
func callOf(a history.Anomaly, o history.Wrong) Call {
	isWrongData := o.Outcome == history.OK
	isEphemeral := slices.Contains(ephemeral, o.Kind)
	isServedLocally := slices.Contains(ofClients, o.Kind) || o.Kind == history.Requests || o.Kind == history.Health
	switch {
	case o.IsWrite():
		return writesOf[o.Kind]
	case !isOfNode(o.Entry), o.FromDatabase:
		return ""
	case !isWrongData && isServedLocally:
		return Reads
	case !isWrongData, isEphemeral && a.Symptom == history.NotRemoved:
		return ""
	case isEphemeral:
		return listsOf[o.Kind]
	case o.Kind == history.Health:
		return HealthChecks
	case a.Symptom == history.Missing && isServedLocally:
		return Reads // a node keeps serving the durable data that it had
	}
	return writesOf[o.Kind]
}

var (
	listsOf  = map[history.Kind]Call{history.GRPCInstances: GRPCLists, history.HTTPInstances: HTTPLists}
	writesOf = map[history.Kind]Call{
		history.GRPCInstances: GRPCRegistrations, history.HTTPInstances: HTTPRegistrations,
		history.PersistentInstances: RaftWrites, history.Metadata: RaftWrites,
		history.Configurations: DatabaseWrites, history.Namespaces: DatabaseWrites, history.Accounts: DatabaseWrites,
	}
)

// sourceOf returns the node from which a read should have got its data. For other operations it is their own node.
func sourceOf(h *history.History, a history.Anomaly, o history.Wrong, call Call) int {
	if call == Reads || call == HealthChecks || o.Write == nil {
		return o.Node
	}
	if call != GRPCLists {
		return o.Write.Node
	}

	// The client may have moved since the write that the read lacks.
	for _, w := range slices.Backward(h.Writes) {
		if w.Key == a.Key && w.Name == o.Name && w.Start < o.End {
			return w.Node
		}
	}
	return o.Write.Node
}

// has takes history.NoNode for a client that has tried every node.
func (s Side) has(h *history.History, f history.Fault, node int) bool {
	if node == history.NoNode {
		for each := range h.Nodes {
			if s.has(h, f, each) {
				return true
			}
		}
		return false
	}

	switch s {
	case OtherNodes:
		return !f.Has(node)
	case Majority:
		return isMajority(len(history.Reachable(h.Nodes, node, []history.Fault{f})), h.Nodes)
	default:
		return true
	}
}

// isCombined reports whether another fault at the same time takes a promise away. Only local calls keep it, and only at nodes that
// have kept running: a node may be unable to start during a fault.
func isCombined(h *history.History, f history.Fault, call Call, node int) bool {
	return slices.ContainsFunc(h.Faults, func(other history.Fault) bool {
		overlaps := other.Event != f.Event && other.Start < f.End && f.Start < other.End
		keepsPromise := slices.Contains(local, call) && !(other.StopsNodes() && other.Has(node))
		return overlaps && !other.Kind.OfClients() && !f.Kind.OfClients() && !keepsPromise
	})
}
