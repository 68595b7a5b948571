package processes

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
)

// otherHosts is the distance between the two addresses that a node can have.
const otherHosts = 100

// obstacleToMove returns why the nodes of a fault cannot get new addresses, or nil.
func (c *processes) obstacleToMove(f cluster.Fault) error {
	switch {
	case c.options.Program.SetMembers == nil && len(f.Nodes) < len(c.nodes):
		return errors.New("a command gets {members} only at its start, so its nodes can get new addresses only all at once")
	case len(c.nodes) > otherHosts:
		return fmt.Errorf("the fault is for at most %d nodes", otherHosts)
	}
	return c.noNetwork
}

// move kills the nodes. Its Undo changes their addresses before it starts any, so that each starts with the whole new member list.
func (c *processes) move(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	start, err := faults.OnEach(ctx, f.Nodes, func(i int) (cluster.Undo, error) {
		n := c.nodes[i]
		return func(context.Context) (cluster.Effect, error) {
			return faults.Effectf("node %d was killed, and got the address %s", i, n.Present().Address.Addr()), n.Start()
		}, n.Kill()
	})
	if err != nil {
		return nil, err
	}

	return func(ctx context.Context) (cluster.Effect, error) {
		notMoved := c.changeAddresses(f.Nodes)
		effect, err := start(ctx)
		return effect, errors.Join(notMoved, err)
	}, nil
}

// changeAddresses gives each of some stopped nodes its other address, and all nodes the new member list.
func (c *processes) changeAddresses(moved []int) (err error) {
	c.moving.Lock()
	defer c.moving.Unlock()

	addresses := make([]netip.AddrPort, len(c.nodes))
	members := make([]string, len(c.nodes))
	for i, n := range c.nodes {
		addresses[i] = n.Present().Address
		if slices.Contains(moved, i) {
			addresses[i] = n.otherAddress()
			c.network.links.Move(i, addresses[i].Addr())
			err = errors.Join(err, n.Supervisor.SetAddress(netip.PrefixFrom(addresses[i].Addr(), subnetBits)))
		}
		members[i] = addresses[i].String()
	}

	for i, n := range c.nodes {
		n.Move(addresses[i], members)
		if !slices.Contains(moved, i) {
			err = errors.Join(err, c.options.Program.SetMembers(n.Present(), members))
		}
	}
	return err
}

// otherAddress returns the one of its two addresses that the node does not have now.
func (n *node) otherAddress() netip.AddrPort {
	if n.Present().Address != n.Place.Address {
		return n.Place.Address
	}
	return netip.AddrPortFrom(nodeHost(n.Place.Node+otherHosts), mainPort)
}

// dial connects to the node that had an address at the start, as a name in the DNS would.
func (c *processes) dial(ctx context.Context, address string) (net.Conn, error) {
	first, _ := netip.ParseAddrPort(address) // a name belongs to no node
	for _, n := range c.nodes {
		if n.Place.Address.Addr() == first.Addr() {
			address = netip.AddrPortFrom(n.Present().Address.Addr(), first.Port()).String()
		}
	}
	return c.network.dial(ctx, address)
}

// FirstAddress implements cluster.Mover.
func (c *processes) FirstAddress(address string) string {
	for _, n := range c.nodes {
		switch address {
		case n.Address():
			return n.Place.Address.String()
		case n.otherAddress().String():
			return ""
		}
	}
	return address
}
