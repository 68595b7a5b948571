// Package startup has what is alike in starting nodes as processes and as containers.
package startup

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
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
