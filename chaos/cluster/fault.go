package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Kind is a kind of fault.
type Kind string

// Faults of nodes.
const (
	Kill           Kind = "kill"            // the nodes end at once, as with SIGKILL
	Stop           Kind = "stop"            // the nodes shut down, as with SIGTERM
	Erase          Kind = "erase"           // the nodes are killed and lose their data
	Pause          Kind = "pause"           // the nodes do nothing, as with SIGSTOP
	FullDisk       Kind = "full-disk"       // the nodes cannot write to their data directories
	FileLimit      Kind = "file-limit"      // the nodes can open no more files or connections
	DatabaseOutage Kind = "database-outage" // the database that the nodes share is down
	ClockJump      Kind = "clock-jump"      // the clocks of the nodes are ahead by Fault.By
	Upgrade        Kind = "upgrade"         // the nodes shut down, and start again with their data and the new version
)

// Faults of the network, on Fault.Links.
const (
	Partition Kind = "partition" // all packets are lost
	Loss      Kind = "loss"      // Fault.Share of the packets are lost
	Delay     Kind = "delay"     // packets arrive later, by Fault.By
	Throttle  Kind = "throttle"  // each link carries Fault.Rate bytes per second
)

// Faults of the connections between clients and the nodes. The clients cause them, so every cluster can have them.
const (
	Reset    Kind = "reset"     // the connections close
	HalfOpen Kind = "half-open" // the connections stay open, but carry nothing any more
)

// OfNetwork reports whether the fault affects links between nodes.
func (k Kind) OfNetwork() bool { return k == Partition || k == Loss || k == Delay || k == Throttle }

// OfClients reports whether the fault affects only connections of clients.
func (k Kind) OfClients() bool { return k == Reset || k == HalfOpen }

// OfNodes reports whether the fault affects the nodes themselves.
func (k Kind) OfNodes() bool { return !k.OfNetwork() && !k.OfClients() }

// EndsNodes reports whether the processes of the nodes end.
func (k Kind) EndsNodes() bool { return k == Kill || k == Stop || k == Erase || k == Upgrade }

// Fault is something that goes wrong until it is undone.
type Fault struct {
	Kind Kind `json:"kind"`
	// Nodes are indexes into Cluster.Nodes.
	Nodes []int `json:"nodes"`
	// OneWay limits a fault of the network to what the nodes send.
	OneWay bool `json:"oneWay,omitempty"`
	// Port limits a fault of the network to the connections to one port.
	Port  Port          `json:"port,omitempty"`
	By    time.Duration `json:"by,omitempty"`
	Share float64       `json:"share,omitempty"`
	Rate  int           `json:"rate,omitempty"`
}

// Port names a port at which nodes reach each other.
type Port string

const (
	HTTPPort Port = "http" // the main port, for forwarded requests
	GRPCPort Port = "grpc" // 1001 above it, for Distro and member reports
	RaftPort Port = "raft" // 1000 below it
)

// Link is the direction from one node to another.
type Link struct{ From, To int }

// Links returns the links between the nodes of the fault and the others, in a cluster of the given size.
func (f Fault) Links(size int) []Link {
	var links []Link
	for _, node := range f.Nodes {
		for other := range size {
			if slices.Contains(f.Nodes, other) {
				continue
			}
			links = append(links, Link{node, other})
			if !f.OneWay {
				links = append(links, Link{other, node})
			}
		}
	}
	return links
}

// String describes the fault: "partition of nodes 0, 1 (one way)".
func (f Fault) String() string {
	nouns := map[Kind]string{
		Erase: "data loss", FullDisk: "full disk", ClockJump: "clock jump", Loss: "packet loss", Throttle: "slow network",
		FileLimit: "file limit", DatabaseOutage: "database outage", Reset: "connection reset", HalfOpen: "half-open connections",
	}
	text := cmp.Or(nouns[f.Kind], string(f.Kind)) + " of node"
	if len(f.Nodes) > 1 {
		text += "s"
	}
	text += " " + strings.ReplaceAll(strings.Trim(fmt.Sprint(f.Nodes), "[]"), " ", ", ")
	if f.OneWay {
		text += " (one way)"
	}
	if f.Port != "" {
		text += " (" + string(f.Port) + " port)"
	}
	return text
}
