// Package history is what the clients of a chaos run have done and seen, and when the faults were. It compares each read with the
// writes before it.
//
// All data has the same shape here: a subject, such as a service, has keys with values, such as addresses with weights.
//
// So one comparison finds what was missing, outdated or changed, for instances, configurations and accounts alike.
//
// A Raft snapshot is a step, but no fault, so no limit and no promise depends on it. A report names a recovery from a snapshot only if
// the cluster has seen the load (cluster.SnapshotObserver).
package history

import (
	"cmp"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Kind is a kind of data.
type Kind string

const (
	HTTPInstances       Kind = "http-instances"     // ephemeral, kept alive by beats
	GRPCInstances       Kind = "grpc-instances"     // ephemeral, kept alive by a connection
	SDKInstances        Kind = "sdk-instances"      // the same, of a real client library
	AnyNodeInstances    Kind = "any-node-instances" // ephemeral, sent over v2 or v3 to one node, which need not own them
	PersistentInstances Kind = "persistent-instances"
	Health              Kind = "health"   // of persistent instances, with their kind
	Metadata            Kind = "metadata" // what operators have set for services and instances
	Configurations      Kind = "configurations"
	CompareAndSet       Kind = "compare-and-set"
	Notifications       Kind = "notifications" // the answers to listeners of configurations that never change
	Locks               Kind = "locks"         // attempts to acquire one; Value is Present if it was granted
	Namespaces          Kind = "namespaces"
	Accounts            Kind = "accounts"
	Requests            Kind = "requests" // reads of nothing, which only show whether a node answers
	Members             Kind = "members"  // those that are UP
	Leaders             Kind = "leaders"  // by Raft group and term
	APIs                Kind = "apis"     // those that are open
)

// LockExpiry is the time for which clients ask to hold a lock.
const LockExpiry = 10 * time.Second

// Subject is what one request reads.
type Subject struct {
	Kind Kind   `json:"kind,omitempty"`
	Name string `json:"subject"`
}

// Values with a meaning of their own.
const (
	Absent    = ""
	Present   = "present"
	Unhealthy = "unhealthy"

	// The values of the kind Health, besides Unhealthy.
	Healthy   = "healthy"
	Unchecked = "healthy without a check"
	Ephemeral = "ephemeral"
)

// Outcome is how an operation ended.
type Outcome string

const (
	OK Outcome = ""
	// Failed is an error or no answer. A write that failed can still take effect, at any later time.
	Failed Outcome = "failed"
	// Refused means that the server does not have the API, or does not allow the request.
	Refused Outcome = "refused"
)

// NoNode is the node of an operation without a request, or of one that has failed at all nodes.
const NoNode = -1

// Operation is a read or a write. It is the data of an event.
type Operation struct {
	Subject
	// Client is empty for the reads that watch a node. The reads of a subscriber are what it knows at that time.
	Client  string  `json:"client,omitempty"`
	Node    int     `json:"node"`
	Outcome Outcome `json:"outcome,omitempty"`
	// Delay is how much longer than usual a write may take to show, or a client to learn of a change.
	Delay time.Duration `json:"delay,omitempty"`

	// A write sets Key to Value. A compare-and-set does so if the value is Old.
	Key   string `json:"key,omitempty"`
	Value string `json:"value,omitempty"`
	Old   string `json:"old,omitempty"`
	// InSet is true for a write that adds a key which nobody overwrites, or that removes such a key.
	InSet bool `json:"inSet,omitempty"`

	// FromDatabase is true for a read that nodes do not answer from their own memory or disk.
	FromDatabase bool `json:"fromDatabase,omitempty"`

	// Items are the result of a read. With Same, all is as in the read before, and is not recorded again.
	Items map[string]string `json:"items,omitempty"`
	Same  bool              `json:"same,omitempty"`
}

// Actor names who has read or written: "node 1", "grpc subscriber 0".
func (o *Operation) Actor() string { return cmp.Or(o.Client, NodeName(o.Node)) }

// NodeName names a node in reports.
func NodeName(node int) string { return "node " + strconv.Itoa(node) }

// Entry is an operation in a history. Its times count from the start of the scenario.
type Entry struct {
	*Operation
	Start, End time.Duration
	// Done is the time by which a write has taken effect for certain. A write that failed stays open until a read shows its value;
	// without such a read, the time is Never.
	Done  time.Duration
	Event *reports.Event
	// Answer is the event with the request and the response: for a repeated read, the first one with this result.
	Answer *reports.Event
}

// IsWrite reports whether the operation is a write.
func (e Entry) IsWrite() bool { return e.Event.Kind == reports.KindRequest }
