// Package process is a cluster of processes on this machine. On Linux each node can have a network namespace, and a netswitch joins
// them. However the program ends, the nodes end with it.
//
// Deprecated: use target.Open of package fixtures/target, with a Process.
package process

import (
	"cmp"
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/processes"
)

// Options describe a cluster.
type Options struct {
	// Command is a shell command that runs a node, with {node}, {host}, {port}, {grpc-port}, {members} and {data} to be filled in.
	// Faults of the network need {host}. See docs/chaos-targets.md.
	Command string
	// Upgrade, if set, is the command of a node after the fault cluster.Upgrade.
	Upgrade string
	Nodes   int
	// Address has the context path, the login and the release line.
	Address fixtures.Address
	// Unsupported names the features that the servers are known to lack.
	Unsupported []string
	// Wait is the time limit for the start of a node, by default five minutes.
	Wait time.Duration
	// LogDir, if set, keeps the output of the nodes: node-0.log and so on.
	LogDir string
	// Seed selects the packets that cluster.Loss loses.
	Seed uint64
	// ClockJumps loads libfaketime into the nodes, which cluster.ClockJump needs and which slows them down.
	ClockJumps bool
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

// Check returns an error for wrong usage. It starts nothing.
func (o Options) Check() error {
	return cmp.Or(process.CheckCommands(o.Nodes, o.Command, o.Upgrade), launch.Check(o.Nodes, o.Wait, o.Address))
}

// Start runs the nodes and waits until they answer. After an error only their output is left. A cluster with network namespaces is
// also a cluster.Capturer, and only Target.Dial reaches its nodes.
func Start(ctx context.Context, o Options) (cluster.Cluster, error) {
	if err := o.Check(); err != nil {
		return nil, err
	}
	all := processes.Options{
		Options: launch.Options{
			Nodes: o.Nodes, Address: o.Address, Unsupported: o.Unsupported, Wait: o.Wait, LogDir: o.LogDir, Notify: o.Notify, ForFaults: true,
		},
		Program: process.Shell(o.Command, o.Address.Password, o.Address.SecretKey), Seed: o.Seed, ClockJumps: o.ClockJumps,
	}
	if o.Upgrade != "" {
		all.Upgrades = []*process.Program{process.Shell(o.Upgrade)}
	}
	return processes.Start(ctx, all)
}
