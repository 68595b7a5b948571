// Package trace is what checks of clients read: the traffic that the servers saw, the faults, and the calls and callbacks of the
// library. It says what the traffic means over HTTP and gRPC alike.
package trace

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Trace is the recording of one scenario. Each list is in the order of time.
type Trace struct {
	Wire      []*Event
	Faults    []*Fault
	Calls     []*Call
	Callbacks []*Callback
	Marks     []*Mark
	// End is the time up to which the recording is complete.
	End time.Duration
	// Limit is the end of the window of the requirement that is being checked. It is 0 while the scenario runs.
	Limit time.Duration
}

// Entry is what all parts of a trace have.
type Entry struct {
	// At is the time since the start of the run or, while the scenario runs, since its own start.
	At time.Duration `json:"-"`
	// logged is the same entry in the event log.
	logged reports.Event
}

func (e *Entry) entry() *Entry { return e }

// Evidence is a part of a trace.
type Evidence interface{ entry() *Entry }

// FaultKind is what a scenario has done to a client.
type FaultKind string

// The kinds of faults. After each, a client has to restore what it had on the server.
const (
	// Cut closes all connections, and refuses new ones for a few seconds at most.
	Cut FaultKind = "cut"
	// Flapping is a series of cuts, some of which come while clients still set up their connections.
	Flapping FaultKind = "flapping"
	// Outage is a long Cut, after which the server has lost its instances, subscribers and listeners.
	Outage FaultKind = "outage"
	// Starting is a restart after which the server answers for a while that it is starting.
	Starting FaultKind = "starting"
	// Stop is an outage of one server for good, while another one works.
	Stop FaultKind = "stop"
	// StreamEnd ends the streams of gRPC with the status OK.
	StreamEnd FaultKind = "stream-end"
	// Silence drops all data of the gRPC connections.
	Silence FaultKind = "silence"
	// Forgotten makes the server answer 301 on the gRPC connections, which stay open.
	Forgotten FaultKind = "forgotten"
	// Reset is a ConnectResetRequest without an address.
	Reset FaultKind = "reset"
	// Redirect is a ConnectResetRequest that names Fault.Target.
	Redirect FaultKind = "redirect"
	// DeadRedirect is a Redirect to a server that refuses connections, followed by the end of the old connections.
	DeadRedirect FaultKind = "dead-redirect"
	// Unlisted removes the server from the list of the address server.
	Unlisted FaultKind = "unlisted"
	// Refusal answers requests with errors. It can begin with a restart.
	Refusal FaultKind = "refusal"
	// Eviction removes the instances of a client over HTTP, so that their beats get the code 20404.
	Eviction FaultKind = "eviction"
)

// Fault is a disturbance of all clients of one server, from At until Until.
type Fault struct {
	Entry
	Kind FaultKind `json:"kind"`
	// Server is the address of its HTTP port. It is empty for all servers.
	Server string `json:"server,omitempty"`
	// Target is the server that the client should move to, if any.
	Target string `json:"target,omitempty"`
	// Lasts is 0 for a fault after which the client can recover at once.
	Lasts time.Duration `json:"lasts,omitempty"`
	// Changed are the configurations that were published while the fault lasted, as items of the kind Listener.
	Changed []Item `json:"changed,omitempty"`
}

// Until returns the time from which the client can recover.
func (f *Fault) Until() time.Duration { return f.At + f.Lasts }

// Affects reports whether an event is one of the disturbed server.
func (f *Fault) Affects(e *Event) bool { return f.Server == "" || f.Server == e.Server }

// Call is a command to an adapter.
type Call struct {
	Entry
	// Name is the step of the scenario.
	Name    string
	Command adapter.Command
	// Answer has no type if the call has not returned. Took is then how long the scenario has waited.
	Answer adapter.Message
	Took   time.Duration
}

// Returned reports whether the adapter has answered.
func (c *Call) Returned() bool { return c.Answer.Type != "" }

// Succeeded reports whether the call has returned without an error.
func (c *Call) Succeeded() bool { return c.Problem() == "" }

// Problem says why the call has not succeeded, in words that follow "the call".
func (c *Call) Problem() string {
	switch {
	case !c.Returned():
		return "had not returned after " + reports.Duration(c.Took)
	case c.Answer.Unsupported:
		return "is not supported by the adapter"
	case c.Answer.Error != "":
		return "failed: " + c.Answer.Error
	}
	return ""
}

// Callback is a message of a listener.
type Callback struct {
	Entry
	adapter.Message
}

// Mark is a moment that a scenario has named, such as that of a change on the server.
type Mark struct {
	Entry
	Name, Value string
}

// Mark returns the first mark of a name, nil if the scenario did not get so far.
func (t *Trace) Mark(name string) *Mark {
	return First(t.Marks, func(m *Mark) bool { return m.Name == name })
}

// Call returns the first call of a name, nil if the scenario did not get so far.
func (t *Trace) Call(name string) *Call {
	return First(t.Calls, func(c *Call) bool { return c.Name == name })
}

// Heard returns the events of a listener from a time on.
func (t *Trace) Heard(listener string, from time.Duration) []*Callback {
	return Filter(t.Callbacks, func(c *Callback) bool { return c.Type == adapter.TypeEvent && c.Listener == listener && c.At >= from })
}

// FaultsOf returns the faults of some kinds.
func (t *Trace) FaultsOf(kinds ...FaultKind) []*Fault {
	return Filter(t.Faults, func(f *Fault) bool { return slices.Contains(kinds, f.Kind) })
}

// ObservedUntil returns the time up to which the recovery from a fault was observed: the start of the next fault, or the end.
func (t *Trace) ObservedUntil(f *Fault) time.Duration {
	if next := First(t.Faults, func(other *Fault) bool { return other.At > f.At }); next != nil {
		return next.At
	}
	return t.End
}

// First returns the first entry that matches, or nil.
func First[T any](all []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}

// Last returns the last entry, or nil.
func Last[T any](all []*T) *T {
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

// Filter returns the entries that match.
func Filter[T any](all []*T, matches func(*T) bool) []*T {
	var kept []*T
	for _, entry := range all {
		if matches(entry) {
			kept = append(kept, entry)
		}
	}
	return kept
}
