// Package cluster defines the clusters that chaos runs test, and their faults. The packages below it implement them: in this
// process, as processes, as containers, and for an existing deployment.
package cluster

import (
	"context"
	"io"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Cluster is a number of running Nacos servers. Its methods are safe for concurrent use.
type Cluster interface {
	// Nodes returns the servers as they were detected at the start. Their addresses never change, and faults of the network do
	// not affect the connections between them and this program.
	Nodes() []*fixtures.Target
	// CanInject returns an error that tells the user why the cluster cannot have the fault, or nil.
	CanInject(f Fault) error
	// Inject starts a fault and returns when it is in place. If it fails, nothing is left to undo. Faults can overlap, but a node
	// has only one at a time that is not of the network.
	Inject(ctx context.Context, f Fault) (Undo, error)
	// Close undoes the remaining faults, and removes all that was made for the cluster.
	Close() error
}

// Undo ends a fault. It starts the nodes that the fault has ended, but need not wait until they answer.
type Undo func(ctx context.Context) (Effect, error)

// Effect is what a cluster has measured of a fault: "214 packets were dropped". It is empty if nothing was measured; then only
// the clients can show that the fault had an effect.
type Effect string

// OptionsToLeave1x are the Java options that nodes of 2.x need to join nodes of 1.x. The official images lack them. With the warm-up on,
// the first new node waits for data that only 2.x can send. Without UTF-8, it turns non-ASCII text into question marks.
const OptionsToLeave1x = "-Dnacos.naming.data.warmup=false -Dfile.encoding=UTF-8"

// UpgradeStep describes what the fault Upgrade does to a node. Each time that a node has this fault, it takes the next step.
type UpgradeStep struct {
	// Version is the new one, or its release line. It is empty if it is not known beforehand.
	Version string
	// Schema has the statements that change the database before the first node takes the step.
	Schema []string
	// Rollback is true for a step back to the version before.
	Rollback bool
}

// Capturer is a cluster that keeps the packets between its nodes.
type Capturer interface {
	// WriteCapture writes the packets of a period in the pcap format.
	WriteCapture(w io.Writer, from, to time.Time) error
}

// Monitor is a cluster that sees the processes of its nodes.
type Monitor interface {
	// Ended returns how a node has ended, with its last output, or "" while it runs.
	Ended(ctx context.Context, node int) string
	Usage(ctx context.Context, node int) Usage
}

// Usage is what a node uses. Sizes are bytes, and what cannot be read is 0.
type Usage struct {
	Memory  int64 `json:"memory"`
	Disk    int64 `json:"disk"`
	Files   int64 `json:"files"`
	Threads int64 `json:"threads"`
}
