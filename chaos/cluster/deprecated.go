// Package cluster has the earlier names of package fixtures/cluster.
//
// Deprecated: import fixtures/cluster.
package cluster

import (
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// Cluster is a number of running Nacos servers.
type Cluster = cluster.Cluster

// Undo ends a fault.
type Undo = cluster.Undo

// Effect is what a cluster has measured of a fault.
type Effect = cluster.Effect

// UpgradeStep describes what the fault Upgrade does to a node.
type UpgradeStep = cluster.UpgradeStep

// Capturer is a cluster that keeps the packets between its nodes.
type Capturer = cluster.Capturer

// Monitor is a cluster that sees the processes of its nodes.
type Monitor = cluster.Monitor

// Usage is what a node uses.
type Usage = cluster.Usage

// Kind is a kind of fault.
type Kind = cluster.Kind

// Fault is something that goes wrong until it is undone.
type Fault = cluster.Fault

// Port names a port at which nodes reach each other.
type Port = cluster.Port

// Link is the direction from one node to another.
type Link = cluster.Link

// The constants of fixtures/cluster.
const (
	OptionsToLeave1x = upgrade.OptionsToLeave1x
	Kill             = cluster.Kill
	Stop             = cluster.Stop
	Erase            = cluster.Erase
	Pause            = cluster.Pause
	FullDisk         = cluster.FullDisk
	FileLimit        = cluster.FileLimit
	DatabaseOutage   = cluster.DatabaseOutage
	ClockJump        = cluster.ClockJump
	Upgrade          = cluster.Upgrade
	Partition        = cluster.Partition
	Loss             = cluster.Loss
	Delay            = cluster.Delay
	Throttle         = cluster.Throttle
	Reset            = cluster.Reset
	HalfOpen         = cluster.HalfOpen
	HTTPPort         = cluster.HTTPPort
	GRPCPort         = cluster.GRPCPort
	RaftPort         = cluster.RaftPort
)
