package containers

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"strings"

	"github.com/moby/moby/api/types/network"
	"github.com/moby/moby/client"

	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
)

// link is a network of two nodes. With one for each pair, the engine alone can make any partition: that needs no program in the
// image and no rights on the machine. Clients use the default network.
type link struct {
	name          string
	subnet        netip.Prefix
	first, second *node
	cuts          int // of faults; while there are any, first is not in the network. The lock of first guards it.
}

// newLink chooses the subnet itself, because only then can nodes keep their addresses. It is reserved for tests (RFC 2544).
func (c *Cluster) newLink(ctx context.Context, first, second *node) (*link, error) {
	ctx, cancel := docker.Uninterrupted(ctx)
	defer cancel()
	l := &link{name: fmt.Sprintf("%s-%d", first.name(), second.index), first: first, second: second}
	for attempt := 1; ; attempt++ {
		l.subnet = netip.PrefixFrom(netip.AddrFrom4([4]byte{198, 19, rand.N[byte](128), 8 * rand.N[byte](32)}), 29)
		_, err := c.engine.NetworkCreate(ctx, l.name, client.NetworkCreateOptions{
			Internal: true, Labels: c.engine.Labels(), IPAM: &network.IPAM{Config: []network.IPAMConfig{{Subnet: l.subnet}}},
		})
		if err == nil {
			return l, nil
		}
		if attempt == maxAttempts || !strings.Contains(err.Error(), "overlap") {
			return nil, fmt.Errorf("make a network for the nodes %d and %d: %w", first.index, second.index, err)
		}
	}
}

// peerOf returns nil for a node of other links.
func (l *link) peerOf(n *node) *node {
	switch n {
	case l.first:
		return l.second
	case l.second:
		return l.first
	}
	return nil
}

func (l *link) addressOf(n *node) netip.Addr {
	gateway := l.subnet.Addr().Next()
	if n == l.first {
		return gateway.Next()
	}
	return gateway.Next().Next()
}

func (l *link) connect(ctx context.Context, n *node) error {
	_, err := n.cluster.engine.NetworkConnect(ctx, l.name, client.NetworkConnectOptions{
		Container: n.name(), EndpointConfig: &network.EndpointSettings{IPAMConfig: &network.EndpointIPAMConfig{IPv4Address: l.addressOf(n)}},
	})
	return err
}

// addCuts adds 1 for a fault that starts, or -1 for one that ends.
func (l *link) addCuts(ctx context.Context, change int) error {
	n := l.first
	return n.change(ctx, func(ctx context.Context) (err error) {
		switch {
		case n.container == nil: // its start reads the number
		case l.cuts == 0:
			_, err = n.cluster.engine.NetworkDisconnect(ctx, l.name, client.NetworkDisconnectOptions{Container: n.name()})
		case l.cuts+change == 0:
			err = l.connect(ctx, n)
		}
		if err == nil {
			l.cuts += change
		}
		return err
	})
}
