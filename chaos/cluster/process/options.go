// Package process is a cluster of processes on this machine. On Linux each node can have a network namespace, and a netswitch joins
// them. However the program ends, the nodes end with it.
package process

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/internal/startup"
	"github.com/nacos-tck/nacos-tck/chaos/internal/shell"
	"github.com/nacos-tck/nacos-tck/fixtures"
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
	if err := o.checkCommand(o.Command); err != nil {
		return fmt.Errorf("--process: %w", err)
	}
	if o.Upgrade != "" {
		if err := o.checkCommand(o.Upgrade); err != nil {
			return fmt.Errorf("the new version: %w", err)
		}
		if shell.Uses(o.Command, "{host}") != shell.Uses(o.Upgrade, "{host}") {
			return errors.New("expected {host} in the commands of both versions or of neither, found it in one")
		}
	}
	return startup.Check(o.Nodes, o.Wait, o.Address)
}

func (o Options) checkCommand(command string) error {
	switch {
	case !shell.Uses(command, "{port}"):
		return fmt.Errorf("expected a command with {port} where the port belongs, found %q", command)
	case o.Nodes > 1 && !shell.Uses(command, "{members}"):
		return fmt.Errorf("expected a command with {members} where the addresses of all %d nodes belong, found %q", o.Nodes, command)
	}
	return nil
}

// Start runs the nodes and waits until they answer. After an error only their output is left. A cluster with network namespaces is
// also a cluster.Capturer, and only Target.Dial reaches its nodes.
func Start(ctx context.Context, o Options) (cluster.Cluster, error) {
	if err := o.Check(); err != nil {
		return nil, err
	}
	return start(ctx, o)
}
