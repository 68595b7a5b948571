package members

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"time"
)

// Resolver returns the addresses of a host name. With nil, no name has an address.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// resolveTime is the time limit for one name.
const resolveTime = 2 * time.Second

// Resolve returns the addresses of a member, given as host:port. It returns none for a name that is unknown here.
func Resolve(ctx context.Context, resolver Resolver, member string) []netip.AddrPort {
	host, portText, _ := net.SplitHostPort(member) // an error leaves no port
	port, err := strconv.ParseUint(portText, 10, 16)
	if err != nil {
		return nil
	}
	var addresses []netip.AddrPort
	for _, ip := range addressesOf(ctx, resolver, host) {
		addresses = append(addresses, netip.AddrPortFrom(ip.Unmap(), uint16(port)))
	}
	return addresses
}

func addressesOf(ctx context.Context, resolver Resolver, host string) []netip.Addr {
	if ip, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{ip}
	}
	if resolver == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, resolveTime)
	defer cancel()
	addresses, _ := resolver.LookupNetIP(ctx, "ip", host) // the names of a cluster are often known only inside it
	return addresses
}

// AsListed returns a member as the list writes it, which may be by name or by address. It returns a member that is not listed unchanged.
func AsListed(ctx context.Context, resolver Resolver, member string, listed []string) string {
	if member == "" || slices.Contains(listed, member) {
		return member
	}
	own := Resolve(ctx, resolver, member)
	isOwn := func(address netip.AddrPort) bool { return slices.Contains(own, address) }
	for _, other := range listed {
		if len(own) > 0 && slices.ContainsFunc(Resolve(ctx, resolver, other), isOwn) {
			return other
		}
	}
	return member
}
