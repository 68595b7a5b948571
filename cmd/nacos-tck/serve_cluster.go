package main

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// defaultPort is the HTTP port of Nacos.
const defaultPort = 8848

// maxNodes keeps the HTTP ports of --nodes, which are 10 apart, below the gRPC ports.
const maxNodes = 50

// clusterFlags make the server a cluster, or a member of one.
type clusterFlags struct {
	nodes   int
	members []string
}

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	flags.IntVar(&f.nodes, "nodes", 1, "`number` of servers to run as one cluster in this process; their ports are 10 apart")
	flags.StringSliceVar(&f.members, "members", nil, "`addresses` of all servers of a cluster, host:port of HTTP; this server is the one with --port")
}

func (f *serveFlags) checkCluster() error {
	nodes, last := f.cluster.nodes, (f.cluster.nodes-1)*refserver.PortStep
	switch {
	case nodes < 1 || nodes > maxNodes:
		return exit.Usage("--nodes: expected 1 to %d servers, found %d", maxNodes, nodes)
	case f.port+last > refserver.MaxPort:
		return exit.Usage("--port: expected a port from 1 to %d, so that the ports of %d servers fit above it, found %d", refserver.MaxPort-last, nodes, f.port)
	case len(f.cluster.members) > 0 && nodes > 1:
		return exit.Usage("--members: expected it without --nodes: all members are servers of their own")
	case len(f.cluster.members) > 0 && f.port == 0:
		return exit.Usage("--members: expected --port with the port of this server in the list: the others need it")
	}
	return nil
}

// memberOptions returns the options for a member of a cluster.
func (f *serveFlags) memberOptions() ([]refserver.Option, error) {
	if len(f.cluster.members) == 0 {
		return nil, nil
	}
	members := make([]string, len(f.cluster.members))
	for i, member := range f.cluster.members {
		members[i] = strings.TrimSpace(member)
		if !strings.Contains(member, ":") { // as in cluster.conf
			members[i] += ":" + strconv.Itoa(defaultPort)
		}
	}
	self := f.self(members)
	if self == "" {
		return nil, exit.Usage("--members: expected the address of this server, %s, in the list, found %s: add it, or correct --host and --port",
			net.JoinHostPort(f.host, strconv.Itoa(f.port)), strings.Join(members, ", "))
	}
	return []refserver.Option{refserver.WithMembers(self, members...)}, nil
}

// self returns the member that is this server, empty for none. A server that listens on all addresses has any of this
// machine.
func (f *serveFlags) self(members []string) string {
	hosts := []string{f.host}
	if address, err := netip.ParseAddr(f.host); err == nil && address.IsUnspecified() {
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
		if port == strconv.Itoa(f.port) && (slices.Contains(hosts, host) || slices.Contains(hosts, pod)) {
			return member
		}
	}
	return ""
}

// served are the running servers.
type served struct {
	targets []*fixtures.Target
	first   *refserver.Server
	close   func() error
}

func (f *serveFlags) startServers(ctx context.Context, e embedded.Options) (*served, error) {
	if f.cluster.nodes > 1 {
		c, err := embedded.StartCluster(ctx, f.cluster.nodes, e)
		if err != nil {
			return nil, err
		}
		return &served{c.Targets, c.Node(0), c.Close}, nil
	}
	s, err := embedded.StartContext(ctx, e)
	if err != nil {
		return nil, err
	}
	return &served{[]*fixtures.Target{s.Target()}, s.Server(), s.Close}, nil
}

// addresses returns the HTTP addresses of servers, as Nacos clients take them.
func addresses(targets []*fixtures.Target) string {
	all := make([]string, len(targets))
	for i, t := range targets {
		all[i] = t.HTTP
	}
	return strings.Join(all, ",")
}

// clusterGreeting names all servers of a cluster.
func (f *serveFlags) clusterGreeting(targets []*fixtures.Target, line behaviour.Behaviour) string {
	var b strings.Builder
	t := targets[0]
	fmt.Fprintf(&b, "A cluster of %d Nacos %s servers (line %s) is ready. %s; Ctrl-C ends it.\n\n", len(targets), t.Version, t.Line, f.whereState())
	for i, t := range targets {
		fmt.Fprintf(&b, "  server %d  http://%s%s", i+1, t.HTTP, t.ContextPath)
		if t.GRPC != "" {
			fmt.Fprintf(&b, ", gRPC %s", t.GRPC)
		}
		if t.Console != "" {
			fmt.Fprintf(&b, ", console http://%s", t.Console)
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "  clients   server addresses %s\n\n%s", addresses(targets), f.suggestions(t, line))
	return b.String()
}
