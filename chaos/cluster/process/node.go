//go:build unix

package process

import (
	"context"
	"fmt"
	"net/netip"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/cluster/internal/startup"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/process/internal/supervisor"
	"github.com/nacos-tck/nacos-tck/chaos/internal/shell"
)

// node implements startup.Node. Its supervisor, and with it the network and the data, outlasts each process of the server.
type node struct {
	index            int
	address          netip.AddrPort
	data             string
	command, upgrade string
	env              []string
	clock            clock
	output           *os.File
	supervisor       *supervisor.Supervisor

	upgraded atomic.Bool
	job      atomic.Pointer[supervisor.Job]
}

func (n *node) Address() string                   { return n.address.String() }
func (n *node) Ended(context.Context) string      { return n.job.Load().Status() }
func (n *node) LastOutput(context.Context) string { return shell.Tail(n.output) }

func (n *node) start() error {
	command := n.command
	if n.upgraded.Load() {
		command = n.upgrade
	}
	job, err := n.supervisor.Run(command, n.env)
	if err != nil {
		return fmt.Errorf("start node %d: %w", n.index, err)
	}
	n.job.Store(job)
	return nil
}

func (n *node) Restart(context.Context) error {
	if _, err := n.kill(); err != nil {
		return err
	}
	return n.start()
}

// kill and stop return what has happened to the node.
func (n *node) kill() (string, error) {
	if err := n.supervisor.Signal(syscall.SIGKILL); err != nil {
		return "", err
	}
	<-n.job.Load().Done
	return "was killed", nil
}

func (n *node) stop(ctx context.Context) (string, error) {
	if err := n.supervisor.Signal(syscall.SIGTERM); err != nil {
		return "", err
	}
	select {
	case <-n.job.Load().Done:
		return "shut down", nil
	case <-ctx.Done():
	case <-time.After(startup.StopTime):
	}
	_, err := n.kill()
	return "did not shut down in time and was killed", err
}
