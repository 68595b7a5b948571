package location

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ownView is what this machine and the member list show about a server.
type ownView struct {
	// client and server are the addresses of a connection to the main port.
	client, server netip.Addr
	// program has accepted that connection. It is zero for a process of another machine or another user.
	program program
	// foreignMember is one of the members, if none of them is on this machine.
	foreignMember string
	// relay is the address from which a process of this machine connects to such a member, as that for Docker's published ports does.
	relay netip.Addr
	// isNeighbour is true if the server is in a subnet of this machine, and its members do not show that it is a proxy.
	isNeighbour bool
}

func lookAround(ctx context.Context, t *fixtures.Target) (ownView, error) {
	conn, err := openConnection(ctx, t)
	if err != nil {
		return ownView{}, err
	}
	defer conn.Close()
	ends := endsOf(conn.socket)
	if !ends.local.IsValid() {
		return ownView{}, errors.New("it has no IP address")
	}
	v := ownView{client: ends.local.Addr(), server: ends.remote.Addr()}
	listed := members.List(ctx, t.HTTPOptions())
	addresses := resolveAll(ctx, t, listed)
	isHere := func(member netip.AddrPort) bool {
		ip := member.Addr()
		return ip.IsLoopback() || ip.IsUnspecified() || ip == v.client || isSystem(conn.socket) && isOwnAddress(ip)
	}
	if len(addresses) > 0 && !slices.ContainsFunc(addresses, isHere) {
		v.foreignMember = listed[0].Address
	}
	isMember := len(addresses) == 0 || slices.Contains(addresses, ends.remote)
	if !isSystem(conn.socket) {
		v.isNeighbour = isMember && v.client == v.server
		return v, nil
	}
	v.isNeighbour = isMember && isInOwnSubnet(v.server)
	table := readSockets()
	v.program = findProgram(ctx, t, table, ends)
	if relayed, found := table.find(func(s socket) bool { return slices.Contains(addresses, s.remote) }); found && v.foreignMember != "" {
		v.relay = relayed.local.Addr()
	}
	return v, nil
}

// resolveAll leaves out the names that this machine does not know.
func resolveAll(ctx context.Context, t *fixtures.Target, listed []api.Member) []netip.AddrPort {
	var addresses []netip.AddrPort
	for _, member := range listed {
		addresses = append(addresses, members.Resolve(ctx, t.Resolver, member.Address)...)
	}
	return addresses
}

// isOwnAddress reports whether an interface of this machine has the address.
func isOwnAddress(ip netip.Addr) bool {
	return ip.IsLoopback() || slices.ContainsFunc(ownSubnets(), func(p netip.Prefix) bool { return p.Addr() == ip })
}

func isInOwnSubnet(ip netip.Addr) bool {
	return slices.ContainsFunc(ownSubnets(), func(p netip.Prefix) bool { return p.Contains(ip) })
}

// ownSubnets returns the addresses of this machine, each with the length of its prefix.
func ownSubnets() []netip.Prefix {
	var subnets []netip.Prefix
	all, _ := net.InterfaceAddrs() // without them, no address is its own
	for _, address := range all {
		if prefix, err := netip.ParsePrefix(address.String()); err == nil {
			subnets = append(subnets, prefix)
		}
	}
	return subnets
}
