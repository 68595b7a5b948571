// Package startup has what is alike in starting nodes as processes and as containers.
package startup

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// MaxNodes is the size of the largest cluster.
const MaxNodes = 9

// StopTime is the time after which a node that does not shut down is killed. Nacos may never end when it is cut off from its peers.
const StopTime = 15 * time.Second

// defaultWait is enough for a cluster of Java servers on a busy machine.
const defaultWait = 5 * time.Minute

// Check returns an error for wrong usage.
func Check(nodes int, wait time.Duration, address fixtures.Address) error {
	switch {
	case nodes < 1 || nodes > MaxNodes:
		return fmt.Errorf("--nodes: expected 1 to %d nodes, found %d", MaxNodes, nodes)
	case wait < 0:
		return fmt.Errorf("--wait: expected a time such as 2m, found %s", wait)
	case address.GRPC != "":
		return fmt.Errorf("--grpc: nodes that the tool starts get their ports from the tool, found %s", address.GRPC)
	}
	address.URL = "127.0.0.1"
	_, err := address.Target()
	return err
}

// Node is a server that has been started.
type Node interface {
	// Address returns host:port of the main port.
	Address() string
	// Ended returns how the server has ended, or "" while it runs.
	Ended(ctx context.Context) string
	// LastOutput returns the end of its output as one line.
	LastOutput(ctx context.Context) string
}

// Detection says how to detect nodes; see fixtures.Await.
type Detection struct {
	Address     fixtures.Address // without URL
	Dial        fixtures.DialFunc
	Wait        time.Duration
	Unsupported []string
}

// Await waits until all nodes answer, or one of them has ended.
func Await[N Node](ctx context.Context, nodes []N, d Detection) ([]*fixtures.Target, error) {
	var watcher sync.WaitGroup
	defer watcher.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watcher.Go(func() { cancel(firstEnd(ctx, nodes)) })
	targets := make([]*fixtures.Target, len(nodes))
	for range 2 { // the first nodes were detected before their peers were there
		for i, n := range nodes {
			d.Address.URL = n.Address()
			remote, err := fixtures.Await(ctx, cmp.Or(d.Wait, defaultWait), d.Address, d.Dial, d.Unsupported...)
			if ctx.Err() != nil {
				return nil, context.Cause(ctx)
			} else if err != nil {
				return nil, fmt.Errorf("expected node %d to be a server that can be tested: %w; its output ends with: %s", i, err, n.LastOutput(ctx))
			}
			targets[i] = remote.Target()
		}
	}
	return targets, nil
}

func firstEnd[N Node](ctx context.Context, nodes []N) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(200 * time.Millisecond):
		}
		for i, n := range nodes {
			if status := n.Ended(ctx); status != "" {
				return fmt.Errorf("expected node %d to run a server, it ended (%s); its output ends with: %s", i, status, n.LastOutput(ctx))
			}
		}
	}
}

// CreateLog makes the file for the output of a node.
func CreateLog(dir string, node int) (file *os.File, err error) {
	if err = os.MkdirAll(dir, 0o755); err == nil {
		file, err = os.OpenFile(filepath.Join(dir, fmt.Sprintf("node-%d.log", node)), os.O_CREATE|os.O_TRUNC|os.O_RDWR|os.O_APPEND, 0o644)
	}
	if err != nil {
		return nil, fmt.Errorf("keep the output of node %d: %w", node, err)
	}
	return file, nil
}

// ListenAt makes Listen and ListenPacket of a target use the only host at which nodes reach this program.
func ListenAt(t *fixtures.Target, host netip.Addr, config net.ListenConfig) {
	t.Listen = func(a netip.AddrPort) (net.Listener, error) {
		return config.Listen(context.Background(), "tcp4", netip.AddrPortFrom(host, a.Port()).String())
	}
	t.ListenPacket = func(a netip.AddrPort) (net.PacketConn, error) {
		return config.ListenPacket(context.Background(), "udp4", netip.AddrPortFrom(host, a.Port()).String())
	}
}
