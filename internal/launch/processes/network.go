package processes

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/netswitch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

const (
	mainPort     = 8848
	subnetBits   = 24
	captureLimit = 256 << 20
)

// The addresses are reserved for documentation (RFC 5737), so a client that does not use Target.Dial reaches nobody.
var clientHost = netip.AddrFrom4([4]byte{198, 51, 100, 254})

func nodeHost(index int) netip.Addr { return netip.AddrFrom4([4]byte{198, 51, 100, byte(index + 1)}) }

// network has a namespace for each node, and one for the sockets of this program.
type network struct {
	clients *supervisor.Supervisor
	nodes   []netswitch.Host
	links   *netswitch.Switch // nil before connect
	capture *netswitch.Capture
}

func newNetwork(dir string) (*network, error) {
	clients, err := supervisor.Start(supervisor.Config{Namespaces: true, Address: netip.PrefixFrom(clientHost, subnetBits)})
	if err != nil {
		return nil, err
	}
	return &network{clients: clients, capture: netswitch.NewCapture(dir, captureLimit)}, nil
}

// next completes the configuration of the next node's supervisor, which the caller then passes to add.
func (n *network) next(config supervisor.Config) supervisor.Config {
	config.Namespaces = true
	config.Address = netip.PrefixFrom(nodeHost(len(n.nodes)), subnetBits)
	return config
}

func (n *network) add(s *supervisor.Supervisor) {
	n.nodes = append(n.nodes, netswitch.Host{Address: nodeHost(len(n.nodes)), Device: s.Device, Captured: true})
}

func (n *network) connect(seed uint64) {
	n.links = netswitch.New(append(n.nodes, netswitch.Host{Address: clientHost, Device: n.clients.Device}), seed, n.capture)
}

func (n *network) dial(ctx context.Context, address string) (net.Conn, error) {
	return (&net.Dialer{Control: n.clients.Control}).DialContext(ctx, "tcp4", address)
}

func (n *network) listenFor(t *fixtures.Target) {
	launch.ListenAt(t, clientHost, net.ListenConfig{Control: n.clients.Control})
}

func (n *network) inject(f cluster.Fault) cluster.Undo {
	rule := map[cluster.Kind]netswitch.Rule{
		cluster.Partition: {Loss: 1}, cluster.Loss: {Loss: f.Share}, cluster.Delay: {Delay: f.By}, cluster.Throttle: {Rate: f.Rate},
	}[f.Kind]
	if f.Port != "" {
		rule.Port = mainPort + faults.PortOffsets[f.Port]
	}
	var rules []netswitch.Rule
	for _, link := range f.Links(len(n.nodes)) {
		rule.From = link.From
		rule.To = link.To
		rules = append(rules, rule)
	}
	remove := n.links.Add(rules...)
	return func(context.Context) (cluster.Effect, error) { return describe(remove()), nil }
}

func describe(c netswitch.Counters) cluster.Effect {
	switch {
	case c.Delayed > 0 && c.Dropped > 0:
		return faults.Effectf("%s delayed and %d dropped", packetsWere(c.Delayed), c.Dropped)
	case c.Delayed > 0:
		return faults.Effectf("%s delayed", packetsWere(c.Delayed))
	case c.Dropped > 0:
		return faults.Effectf("%s dropped", packetsWere(c.Dropped))
	}
	return ""
}

func packetsWere(n int) string {
	if n == 1 {
		return "1 packet was"
	}
	return fmt.Sprint(n, " packets were")
}

func (n *network) close() error {
	if n.links == nil {
		n.connect(0) // the switch closes the devices
	}
	defer n.capture.Close()
	return errors.Join(n.links.Close(), n.clients.Close())
}
