package memnet

import (
	"context"
	"net"
	"net/netip"
)

// AddHost gives an address a name on this network.
func (n *Network) AddHost(name string, addr netip.Addr) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.hosts == nil {
		n.hosts = map[string]netip.Addr{}
	}
	n.hosts[name] = addr
}

// LookupNetIP is that of net.Resolver, for literal addresses and the names of AddHost. It ignores the kind of network.
func (n *Network) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	addr, err := n.lookUp(host)
	if err != nil {
		return nil, err
	}
	return []netip.Addr{addr}, nil
}

func (n *Network) lookUp(host string) (netip.Addr, error) {
	if addr, err := netip.ParseAddr(host); err == nil {
		return addr, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	addr, known := n.hosts[host]
	if !known {
		return addr, &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
	}
	return addr, nil
}

// resolve returns the address of host:port.
func (n *Network) resolve(hostPort string) (netip.AddrPort, error) {
	host, port, err := net.SplitHostPort(hostPort)
	if err != nil {
		return netip.AddrPort{}, err
	}
	addr, err := n.lookUp(host)
	if err != nil {
		return netip.AddrPort{}, err
	}
	return netip.ParseAddrPort(net.JoinHostPort(addr.String(), port))
}
