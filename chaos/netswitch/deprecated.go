// Package netswitch joins network namespaces, and loses or delays packets between them.
//
// Deprecated: use target.Open of package fixtures/target, whose clusters of processes have such a switch.
package netswitch

import (
	"github.com/nacos-tck/nacos-tck/internal/launch/netswitch"
)

// The types have moved, and are the same.
type (
	Capture  = netswitch.Capture
	Rule     = netswitch.Rule
	Counters = netswitch.Counters
	Host     = netswitch.Host
	Switch   = netswitch.Switch
)

// NewCapture returns a capture of at most limit bytes in a directory, which the caller removes after Close.
func NewCapture(dir string, limit int64) *Capture {
	return netswitch.NewCapture(dir, limit)
}

// New starts a switch.
func New(hosts []Host, seed uint64, capture *Capture) *Switch {
	return netswitch.New(hosts, seed, capture)
}
