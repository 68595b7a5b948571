// Package launch has what is alike in starting nodes as processes and as containers.
package launch

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// MaxNodes is the size of the largest cluster.
const MaxNodes = 9

// DefaultWait is enough for a cluster of Java servers on a busy machine.
const DefaultWait = 5 * time.Minute

// Check returns an error for wrong usage.
func Check(nodes int, wait time.Duration, address fixtures.Address) error {
	switch {
	case nodes < 1 || nodes > MaxNodes:
		return fmt.Errorf("--nodes: expected 1 to %d nodes, found %d", MaxNodes, nodes)
	case wait < 0:
		return fmt.Errorf("--wait: expected a time such as 2m, found %s", wait)
	case address.GRPC != "":
		return fmt.Errorf("--grpc: nacos-tck chooses the ports of the nodes that it starts, found %s", address.GRPC)
	}
	address.URL = "127.0.0.1"
	_, err := address.Target()
	return err
}

// Options describe the nodes to start. A single server is a cluster of one.
type Options struct {
	Nodes int
	// Address has the context path, the login, TLS and the release line.
	Address fixtures.Address
	// Dial reaches the nodes. It may be nil.
	Dial fixtures.DialFunc
	// Unsupported names the features that the servers are known to lack.
	Unsupported []string
	// Wait is the time limit for the start of a node, by default DefaultWait.
	Wait time.Duration
	// Official is true for servers that this package configures. They must store writes to be ready.
	Official bool
	// ForFaults prepares the nodes for all faults, which can make them slower.
	ForFaults bool
	// Database is nil for servers with their own storage.
	Database Database
	// LogDir, if set, keeps the output of the nodes, without the Secrets.
	LogDir  string
	Secrets redact.Secrets
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

// Database is a schema that the nodes share.
type Database interface {
	// Direct returns it at the address of its server, false if that is not one for TCP.
	Direct() (process.Database, bool)
	// Through returns it at the address of a listener, whose connections are forwarded.
	Through(net.Listener) process.Database
	// Inject starts a fault of the database for the connections of Through.
	Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error)
	// Upgrade adds the tables and columns of a later version, counted from 0. Further calls for it do nothing.
	Upgrade(ctx context.Context, step int) error
}

// Say sends a message to Notify.
func (o Options) Say(format string, args ...any) {
	if o.Notify != nil {
		o.Notify(fmt.Sprintf(format, args...))
	}
}

// LogFile makes a directory, and returns the file in it for the output of a node.
func (o Options) LogFile(dir string, node int) (string, error) {
	name := fmt.Sprintf("node-%d.log", node)
	if o.Nodes == 1 && !o.ForFaults {
		name = "target.log"
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", fmt.Errorf("keep the output of node %d: %w", node, err)
	}
	return filepath.Join(dir, name), nil
}

// CanInterruptDatabase returns why the nodes cannot have faults of the database, or nil.
func (o Options) CanInterruptDatabase() error {
	if o.Database == nil || !o.ForFaults {
		return faults.ErrNoDatabase
	}
	return nil
}

// Prepare does what must come before a fault reaches the nodes: the manuals of Nacos change the schema before an upgrade. step is the
// number of upgrades that the nodes have had.
func (o Options) Prepare(ctx context.Context, f cluster.Fault, step int) error {
	if f.Kind != cluster.Upgrade || o.Database == nil {
		return nil
	}
	return o.Database.Upgrade(ctx, step)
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
