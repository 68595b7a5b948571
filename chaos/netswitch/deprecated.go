// Package netswitch joins network namespaces, and loses or delays packets between them.
//
// Deprecated: use target.Open of package fixtures/target, whose clusters of processes have such a switch.
package netswitch

import "github.com/nacos-tck/nacos-tck/internal/launch/netswitch"

// Capture keeps the latest packets on disk as they were sent, lost ones included.
type Capture = netswitch.Capture

// Rule is a fault of the packets from one host to another. The rules of a link add up.
type Rule = netswitch.Rule

// Counters count the packets that rules have affected.
type Counters = netswitch.Counters

// Host is connected to the switch.
type Host = netswitch.Host

// Switch connects hosts. Its methods are safe for concurrent use.
type Switch = netswitch.Switch

// NewCapture returns a capture of at most limit bytes in a directory, which the caller removes after Close.
func NewCapture(dir string, limit int64) *Capture {
	return netswitch.NewCapture(dir, limit)
}

// New starts a switch. With the same seed and sequence of rules, it loses the same packets of each link. The capture may be nil.
func New(hosts []Host, seed uint64, capture *Capture) *Switch {
	return netswitch.New(hosts, seed, capture)
}
