package doctor

import (
	"context"
	"net"
	"net/netip"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
)

// virtualNetworks are the default ranges of networks that usually have no route from outside.
var virtualNetworks = []struct {
	netip.Prefix
	owner string
}{
	{netip.MustParsePrefix("172.16.0.0/12"), "Docker, WSL and cloud networks"},
	{netip.MustParsePrefix("10.244.0.0/16"), "Kubernetes pods"},
	{netip.MustParsePrefix("10.42.0.0/16"), "Kubernetes pods"},
	{netip.MustParsePrefix("10.88.0.0/16"), "Podman"},
	{netip.MustParsePrefix("192.168.56.0/24"), "VirtualBox"},
	{netip.MustParsePrefix("192.168.122.0/24"), "libvirt"},
	{netip.MustParsePrefix("10.8.0.0/24"), "a VPN"},
	{netip.MustParsePrefix("100.64.0.0/10"), "a VPN or of pods"},
	{netip.MustParsePrefix("198.18.0.0/15"), "the virtual adapter of a proxy"},
}

// location has the addresses of this machine, and those at which it reaches the servers.
type location struct{ own, servers []netip.Addr }

// locate leaves out what it cannot find out.
func locate(ctx context.Context, all []*examination) location {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var l location
	interfaces, _ := net.InterfaceAddrs()
	for _, address := range interfaces {
		if prefix, err := netip.ParsePrefix(address.String()); err == nil {
			l.own = append(l.own, prefix.Addr())
		}
	}
	for _, x := range lists.Filter(all, func(x *examination) bool { return len(x.instances) > 0 }) {
		host, _, _ := net.SplitHostPort(x.target.HTTP)
		found, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		for _, ip := range found {
			l.servers = append(l.servers, ip.Unmap())
		}
	}
	return l
}

// whyForeign returns why callers probably have no route to an address, or "".
func (l location) whyForeign(ip netip.Addr) string {
	if !ip.Is4() || len(l.own) == 0 || len(l.servers) == 0 || dockerBridge.Contains(ip) { // local-address covers the bridge
		return ""
	}
	if l.isHostAdapter(ip) {
		return "typical of a virtual network card"
	}
	for _, n := range virtualNetworks {
		if n.Contains(ip) && !l.isIn(n.Prefix) {
			return "typical of " + n.owner + ", and neither this machine nor the server is in " + n.String()
		}
	}
	if ip.IsPrivate() && slices.ContainsFunc(l.servers, isPublic) && !l.isIn(netip.PrefixFrom(ip, 16)) {
		return "private and outside the network of this machine, while the server has a public address"
	}
	return ""
}

// isIn reports whether this machine or a server is in a network. Each machine with Docker has the gateway of its bridge.
func (l location) isIn(network netip.Prefix) bool {
	return slices.ContainsFunc(slices.Concat(l.own, l.servers), func(ip netip.Addr) bool {
		return network.Contains(ip) && ip != dockerBridge.Addr().Next()
	})
}

// hostAdapters are the addresses that VirtualBox, libvirt, a hotspot of Windows and proxies give to each machine that has them.
var hostAdapters = []string{"192.168.56.1", "192.168.122.1", "192.168.137.1", "198.18.0.1"}

// isHostAdapter reports whether such an address was registered with a server on another machine.
func (l location) isHostAdapter(ip netip.Addr) bool {
	return slices.Contains(hostAdapters, ip.String()) && !slices.ContainsFunc(l.servers, func(server netip.Addr) bool {
		return server.IsLoopback() || slices.Contains(l.own, server) || netip.PrefixFrom(ip, 24).Contains(server)
	})
}

func isPublic(ip netip.Addr) bool {
	for _, n := range virtualNetworks {
		if n.Contains(ip) {
			return false
		}
	}
	return ip.Is4() && ip.IsGlobalUnicast() && !ip.IsPrivate()
}

// foreignAddresses concludes from the addresses alone. It connects to none.
func (r *Report) foreignAddresses(instances []instance, l location) {
	var foreign []string
	for _, i := range instances {
		isCalledFromHere := !i.service.Own || i.service.IsAsked
		if why := l.whyForeign(i.ip()); why != "" && (isCalledFromHere || l.isHostAdapter(i.ip())) {
			foreign = append(foreign, i.String()+" ("+why+")")
			r.Incomplete = r.Incomplete || i.isAskedFor()
		}
	}
	if len(foreign) > 0 {
		r.add(Note, "instance-address", "Instances have addresses that callers may not reach.", lists.Enumerate(foreign)+".",
			"To find out, add --dial-instances on the machine of a caller. "+addressAdvice)
	}
}
