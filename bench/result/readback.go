package result

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Times after the acknowledgement of a write from which reads must show it.
const (
	LateAfter = 2500 * time.Millisecond
	LostAfter = 5 * time.Second
)

// Names of ReadBack for the requests that write no data.
const (
	Heartbeats    = "heartbeats/http"    // visible as the health of an instance
	Subscriptions = "subscriptions/grpc" // visible as the push of a change
)

// ReadBack counts writes beside the load by when a read showed them.
type ReadBack struct {
	// Name is the kind of data and the API: "instances/http".
	Name string `json:"name"`
	// Visible writes were shown within LateAfter, Late ones within LostAfter, Lost ones not even then.
	Visible int64 `json:"visible"`
	Late    int64 `json:"late"`
	Lost    int64 `json:"lost"`
	// LostMetadata counts those lost writes of instances of which the weight was shown, but not the metadata.
	LostMetadata int64 `json:"lostMetadata,omitempty"`
	// Unknown is the number of writes that failed or could not be read, Error the first reason.
	Unknown int64  `json:"unknown,omitempty"`
	Error   string `json:"error,omitempty"`
}

// Checked returns the number of writes whose outcome is known.
func (b ReadBack) Checked() int64 { return b.Visible + b.Late + b.Lost }

// AddReadBack adds counts to those with the same name in a list that is sorted by name, and returns a new list.
func AddReadBack(all []ReadBack, more ...ReadBack) []ReadBack {
	all = slices.Clone(all)
	for _, b := range more {
		at, found := slices.BinarySearchFunc(all, b.Name, func(other ReadBack, name string) int { return cmp.Compare(other.Name, name) })
		if !found {
			all = slices.Insert(all, at, ReadBack{Name: b.Name})
		}
		sum := &all[at]
		sum.Visible += b.Visible
		sum.Late += b.Late
		sum.Lost += b.Lost
		sum.LostMetadata += b.LostMetadata
		sum.Unknown += b.Unknown
		sum.Error = cmp.Or(sum.Error, b.Error)
	}
	return all
}

func (b ReadBack) String() string {
	text := fmt.Sprintf("%s: %d of %d writes were visible within %g s", b.Name, b.Visible, b.Checked(), LateAfter.Seconds())
	if b.Lost > 0 {
		text += fmt.Sprintf(", %d not even after %g s", b.Lost, LostAfter.Seconds())
	}
	if b.LostMetadata > 0 {
		text += fmt.Sprintf(" (%d lacked only their new metadata)", b.LostMetadata)
	}
	if b.Unknown > 0 {
		text += fmt.Sprintf("; %d could not be checked: %s", b.Unknown, b.Error)
	}
	return text
}

// Observations returns sentences about what the table of requests does not show.
func (r *Run) Observations() (lines []string) {
	for _, b := range r.ReadBack {
		lines = append(lines, fmt.Sprintf("Read back %s.", b))
	}
	if r.Unanswered > 0 {
		lines = append(lines, fmt.Sprintf("The server closed connections without an answer: %d requests were sent again.", r.Unanswered))
	}
	if r.Reconnections > 0 {
		lines = append(lines, fmt.Sprintf("Clients lost their gRPC connections and opened them again: %d times.", r.Reconnections))
	}
	if r.Environment.Sidecars != "" {
		lines = append(lines, "The pod of the load generator also had "+r.Environment.Sidecars+". A proxy adds to the measured latency.")
	}
	return lines
}
