package serve

import (
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// DefaultPort is the HTTP port of Nacos.
const DefaultPort = 8848

// maxNodes keeps the HTTP ports of --nodes, which are 10 apart, below the gRPC ports.
const maxNodes = 50

func (o *Options) checkCluster() error {
	nodes := o.Nodes
	last := (o.Nodes - 1) * refserver.PortStep
	switch {
	case nodes < 1 || nodes > maxNodes:
		return exit.Usage("--nodes: expected 1 to %d servers, found %d", maxNodes, nodes)
	case o.Port+last > refserver.MaxPort:
		return exit.Usage("--port: expected a port from 1 to %d, so that the ports of %d servers fit above it, found %d",
			refserver.MaxPort-last, nodes, o.Port)
	case len(o.Members) > 0 && nodes > 1:
		return exit.Usage("--members: expected it without --nodes: all members are servers of their own")
	case len(o.Members) > 0 && o.Port == 0:
		return exit.Usage("--members: expected --port with the port of this server in the list: the others need it")
	}
	return nil
}

// memberOptions returns the options for a member of a cluster.
func (o *Options) memberOptions() ([]refserver.Option, error) {
	if len(o.Members) == 0 {
		return nil, nil
	}
	members := make([]string, len(o.Members))
	for i, member := range o.Members {
		members[i] = strings.TrimSpace(member)
		if !strings.Contains(member, ":") { // as in cluster.conf
			members[i] += ":" + strconv.Itoa(DefaultPort)
		}
	}
	self := o.self(members)
	if self == "" {
		return nil, exit.Usage("--members: expected the address of this server, %s, in the list, found %s: add it, or correct --host and --port",
			net.JoinHostPort(o.Host, strconv.Itoa(o.Port)), strings.Join(members, ", "))
	}
	return []refserver.Option{refserver.WithMembers(self, members...)}, nil
}

// self returns the member that is this server, empty for none. A server that listens on all addresses has any of this
// machine.
func (o *Options) self(members []string) string {
	hosts := []string{o.Host}
	if address, err := netip.ParseAddr(o.Host); err == nil && address.IsUnspecified() {
		name, _ := os.Hostname()
		hosts = append(hosts, "localhost", name)
		local, _ := net.InterfaceAddrs()
		for _, l := range local {
			if prefix, err := netip.ParsePrefix(l.String()); err == nil {
				hosts = append(hosts, prefix.Addr().String())
			}
		}
	}
	for _, member := range members {
		host, port, _ := net.SplitHostPort(member)
		pod, _, _ := strings.Cut(host, ".") // the name of a Kubernetes pod has the service after it
		if port == strconv.Itoa(o.Port) && (slices.Contains(hosts, host) || slices.Contains(hosts, pod)) {
			return member
		}
	}
	return ""
}
