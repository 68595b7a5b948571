package readback

import (
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Recorder writes the event log.
type Recorder interface {
	Record(kind reports.Kind, name string, sent, received time.Time, data any)
}

// The names of the events.
const (
	eventPlan  = "plan of the read-back"
	eventItem  = "item of the read-back"
	eventEnd   = "end of an item"
	eventWrite = "described write"
	eventRead  = "described read"
)

// IsOwn reports whether an event belongs to this package.
func IsOwn(e *reports.Event) bool {
	switch e.Name {
	case eventPlan, eventItem, eventEnd, eventWrite, eventRead:
		return true
	}
	return false
}

// planned is the data of eventPlan.
type planned struct {
	Nodes int `json:"nodes"`
	// Writes and Reads are the operations that the run tries.
	Writes []string `json:"writes"`
	Reads  []string `json:"reads"`
	// HasCopies is true if all items are copies of one item.
	HasCopies bool `json:"copies,omitempty"`
	// Omitted has the reason for each other operation.
	Omitted map[string]string `json:"omitted,omitempty"`
}

// Item is some data with its own names.
type Item struct {
	Number int `json:"item"`
	// Name says which writes make the item.
	Name string `json:"name"`
	Area string `json:"area"`
	// Recipe makes the item again. A shared state has none, and neither have the items of a release up to 0.9.0.
	Recipe reports.Recipe `json:"recipe,omitzero"`
	// Writes are the operations of those writes, in their order.
	Writes []string `json:"writes,omitempty"`
	// IsEphemeral is true if the item lives only as long as its client. IsPersistent is true if it has a persistent instance.
	IsEphemeral  bool `json:"ephemeral,omitempty"`
	IsPersistent bool `json:"persistent,omitempty"`
	// HasNewConnection is true if its client reconnects before a write.
	HasNewConnection bool `json:"newConnection,omitempty"`
	// IsUnwritten is true for data that exists without a write of the run.
	IsUnwritten bool `json:"unwritten,omitempty"`
	// Delay is how much longer than usual its writes may take to show.
	Delay time.Duration `json:"delay,omitempty"`
	// OfServices are the reads whose answers change when an empty service expires.
	OfServices []string `json:"ofServices,omitempty"`
	// FollowOthers are the reads that have no expected answer, because writes to other items can change their answers.
	FollowOthers []string `json:"followOthers,omitempty"`
	// OfOneNode are the reads that only the node of the last write can answer.
	OfOneNode []string `json:"ofOneNode,omitempty"`
}

// ended is the data of eventEnd. The time of the event is the last moment at which the client of the item was certainly alive.
type ended struct {
	Item int `json:"item"`
}

// operation is the data of eventWrite and eventRead.
type operation struct {
	Item int `json:"item"`
	Node int `json:"node"`
	// Step is the id of the route. For a read, the fields that are not ordinary follow it.
	Step string `json:"step"`

	// Digest stands for the answer to a read. It is empty if there was no answer.
	Digest string `json:"digest,omitempty"`
	// Facts are those of the digest. A read has them, and its exchange, only if the node has given another answer before.
	Facts map[string]string `json:"facts,omitempty"`

	IsAcknowledged bool `json:"acknowledged,omitempty"`
	MustShow       bool `json:"mustShow,omitempty"`
	// IsRefresh is true for the registration with which the run changes a service at its end.
	IsRefresh bool `json:"refresh,omitempty"`
	// KeepsItem is true for a write that is no deletion.
	KeepsItem bool `json:"keepsItem,omitempty"`
	// Lifetime, unless 0, is how long after the first write of the item its service is certain to exist, if no write follows this write.
	Lifetime time.Duration `json:"lifetime,omitempty"`
	// Before has the digests that the read-back of a write has given just before it, at the same node.
	Before map[string]string `json:"before,omitempty"`

	exchange
}

// refused is the digest of all errors, because their texts depend on what a node has had before.
const refused = "refused"

// exchange is a request with its response, as reports show them.
type exchange struct {
	Method      string `json:"method,omitempty"`
	URL         string `json:"url,omitempty"`
	Type        string `json:"type,omitempty"`
	RequestBody string `json:"requestBody,omitempty"`
	Status      int    `json:"status,omitempty"`
	Body        string `json:"body,omitempty"`
	Err         string `json:"err,omitempty"`
}
