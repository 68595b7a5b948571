// Package cluster has the earlier names of package fixtures/cluster.
//
// Deprecated: import fixtures/cluster.
package cluster

import (
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// Aliases of the types in fixtures/cluster, which documents them.
type (
	Cluster     = cluster.Cluster
	Undo        = cluster.Undo
	Effect      = cluster.Effect
	UpgradeStep = cluster.UpgradeStep
	Capturer    = cluster.Capturer
	Monitor     = cluster.Monitor
	Usage       = cluster.Usage
	Kind        = cluster.Kind
	Fault       = cluster.Fault
	Port        = cluster.Port
	Link        = cluster.Link
)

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
