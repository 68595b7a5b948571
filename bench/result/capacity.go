package result

import (
	"slices"
	"time"
)

// Capacity is the result of the search for the largest fleet that a server holds. Sizes are numbers of applications.
type Capacity struct {
	// FleetVersion says how the applications behaved. Results of different versions are not comparable. It is 0 for version 1.
	FleetVersion int   `json:"fleetVersion,omitempty"`
	Shape        Shape `json:"shape"`
	// From is the first size. UpTo is the largest size that the user has allowed, 0 for any.
	From int `json:"from"`
	UpTo int `json:"upTo,omitempty"`
	// Applications and Instances describe the largest fleet for which the server always kept all promises. They are 0 if there was none.
	Applications int `json:"applications"`
	Instances    int `json:"instances"`
	// BrokenAt is the smallest size at which the server always broke promises, those of Causes. The capacity lies between both sizes.
	// It is 0 if the server was not shown to be the limit: it then holds at least Applications.
	BrokenAt int       `json:"brokenAt,omitempty"`
	Causes   []Promise `json:"causes,omitempty"`
	// Steps are in the order in which they ran.
	Steps []FleetStep `json:"steps"`
}

// Version returns the version of the fleet, from 1.
func (c *Capacity) Version() int { return max(1, c.FleetVersion) }

// FleetStep is the test of one size.
type FleetStep struct {
	Applications int `json:"applications"`
	Instances    int `json:"instances"`
	// Short is true for a step that was too short to show that its size holds.
	Short bool `json:"short,omitempty"`
	// Promises lacks the promises that were not checked.
	Promises map[Promise]Checks `json:"promises"`
	// Disturbance says why the load generator or its machine may have broken a promise.
	Disturbance string `json:"disturbance,omitempty"`
	// Server and Generator are absent if they are not known. Of several load generators, the busiest counts.
	Server    Resources `json:"server,omitzero"`
	Generator Resources `json:"generator,omitzero"`
}

// Resources are the mean number of busy processor cores during a step, and the bytes of memory at its end.
type Resources struct {
	Cores  float64 `json:"cores"`
	Memory int64   `json:"memory"`
}

// Checks counts how often a promise was checked in a step.
type Checks struct {
	Total    int64 `json:"total"`
	Violated int64 `json:"violated"`
	// Longest is the longest wait in seconds.
	Longest float64 `json:"longest,omitempty"`
	// Broken is true if the violations are more than the promise allows. Example describes a violation.
	Broken  bool   `json:"broken,omitempty"`
	Example string `json:"example,omitempty"`
}

// Promise is something that clients rely on.
type Promise string

// The promises of a server to a fleet.
const (
	LiveInstances Promise = "live"     // no live instance is unhealthy or missing
	DeadInstances Promise = "dead"     // the instances of a crashed application are removed
	PushedChanges Promise = "pushes"   // changes reach listeners, and subscribers of 2.x
	PolledChanges Promise = "polls"    // changes reach subscribers of 1.x, which poll in case a datagram is lost
	Calls         Promise = "calls"    // calls succeed
	NodeLoss      Promise = "recovery" // the fleet is whole again after the loss of a node
)

// ToleratedCalls is the fraction of the calls that may fail. The other promises allow no violation.
const ToleratedCalls = 0.01

// Promises returns all promises.
func Promises() []Promise {
	return []Promise{LiveInstances, DeadInstances, PushedChanges, PolledChanges, Calls, NodeLoss}
}

var promises = map[Promise]struct {
	limit          time.Duration
	figure, breach string
}{
	LiveInstances: {0, "Checks that found a live instance unhealthy or missing, in %", "live instances became unhealthy or went missing"},
	// Nacos removes an instance 30 s after its last heartbeat, and looks for such instances every 5 s.
	DeadInstances: {45 * time.Second, "Longest time until a dead instance was gone, in s", "dead instances stayed too long"},
	PushedChanges: {5 * time.Second, "Longest time until a change was pushed, in s", "changes reached clients late or never"},
	// These subscribers poll every 10 s.
	PolledChanges: {15 * time.Second, "Longest time until a subscriber of 1.x knew a change, in s", "subscribers of 1.x kept old lists"},
	// This is the default timeout of the Java client for all calls over gRPC, and for reading a configuration over HTTP.
	Calls:    {3 * time.Second, "Calls that failed or took too long, in %", "calls failed or took too long"},
	NodeLoss: {time.Minute, "Time until the fleet was whole after the loss of a node, in s", "the fleet did not recover from the loss of a node"},
}

// Limit returns the longest wait that keeps the promise.
func (p Promise) Limit() time.Duration { return promises[p].limit }

// Title describes the figure of the promise.
func (p Promise) Title() string { return promises[p].figure }

// Figure returns the value that shows best how well the promise was kept, and its unit.
func (p Promise) Figure(c Checks) (value float64, unit string) {
	if p == LiveInstances || p == Calls {
		return 100 * float64(c.Violated) / float64(max(1, c.Total)), "%"
	}
	return c.Longest, "s"
}

// Broken returns the broken promises.
func (s FleetStep) Broken() []Promise {
	return slices.DeleteFunc(Promises(), func(p Promise) bool { return !s.Promises[p].Broken })
}

// Held reports whether no promise was broken.
func (s FleetStep) Held() bool { return len(s.Broken()) == 0 }

// HeldEasily reports whether the step held without any violation, and with at most half of the time for pushes and calls.
func (s FleetStep) HeldEasily() bool {
	isStrained := func(p Promise) bool {
		return s.Promises[p].Violated > 0 || s.Promises[p].Longest > p.Limit().Seconds()/2
	}
	return s.Held() && !isStrained(PushedChanges) && !isStrained(Calls)
}
