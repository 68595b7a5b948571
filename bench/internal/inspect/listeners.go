package inspect

import (
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/prometheus/procfs"
)

// Listeners returns the TCP addresses at which a process listens, in its own network namespace. They are unknown without the permission
// to read its files.
func Listeners(id int) (addresses []netip.AddrPort, isKnown bool) {
	const listening = 0x0a // TCP_LISTEN of Linux

	p, errProcess := procfs.NewProc(id)
	network, errNetwork := procfs.NewFS(fmt.Sprint("/proc/", id))
	if errProcess != nil || errNetwork != nil { // there is no such process
		return nil, true
	}

	targets, errTargets := p.FileDescriptorTargets()
	overIPv4, errSockets := network.NetTCP() //nolint:staticcheck // netlink would show only the network namespace of this program
	if errTargets != nil || errSockets != nil {
		return nil, false
	}

	overIPv6, _ := network.NetTCP6() //nolint:staticcheck // as above; a machine can lack IPv6
	for _, socket := range slices.Concat(overIPv4, overIPv6) {
		if socket.St == listening && slices.Contains(targets, fmt.Sprintf("socket:[%d]", socket.Inode)) {
			ip, _ := netip.AddrFromSlice(socket.LocalAddr) // it has 4 or 16 bytes
			addresses = append(addresses, netip.AddrPortFrom(ip.Unmap(), uint16(socket.LocalPort)))
		}
	}
	return addresses, true
}

// CertainlyServes reports whether a connection to host:port reaches a process directly. It is false behind a proxy or a port mapping.
func CertainlyServes(id int, address string) bool {
	wanted, err := netip.ParseAddrPort(strings.Replace(address, "localhost:", "127.0.0.1:", 1))
	if err != nil || networkOf(id) != networkOf(os.Getpid()) {
		return false
	}

	listeners, _ := Listeners(id)
	return slices.ContainsFunc(listeners, func(l netip.AddrPort) bool {
		return l == wanted || (l.Port() == wanted.Port() && l.Addr().IsUnspecified() && wanted.Addr().IsLoopback())
	})
}

func networkOf(id int) string {
	namespace, _ := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", id)) // without the permission, no listeners are known either
	return namespace
}
