package refclient

import (
	"context"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
)

// addressInterval is the time between two reads of the address server.
const addressInterval = 30 * time.Second

// serverList has the addresses of the servers: host:port of their HTTP ports.
type serverList struct {
	mu        sync.Mutex
	addresses []string
}

func (l *serverList) all() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.addresses
}

func (l *serverList) replace(addresses []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.addresses = addresses
}

// from returns all servers, beginning with the given one if it is listed.
func (l *serverList) from(server string) []string {
	all := l.all()
	first := max(slices.Index(all, server), 0)
	return slices.Concat(all[first:], all[:first])
}

// after returns the server that follows the given one, or the first server. It returns "" if the list is empty.
func (l *serverList) after(server string) string {
	all := l.all()
	if len(all) == 0 {
		return ""
	}
	return all[(slices.Index(all, server)+1)%len(all)]
}

// withHost returns the listed server on a host, or "".
func (l *serverList) withHost(host string) string {
	for _, server := range l.all() {
		if listed, _, _ := net.SplitHostPort(server); listed == host {
			return server
		}
	}
	return ""
}

// withoutScheme returns the addresses as host:port.
func withoutScheme(addresses []string) (bare []string) {
	for _, address := range addresses {
		bare = append(bare, strings.TrimPrefix(address, "http://"))
	}
	return bare
}

// hasUnknownName reports whether the name of a listed server cannot be looked up.
func (c *core) hasUnknownName() bool {
	return slices.ContainsFunc(c.servers.all(), func(server string) bool {
		host, _, _ := net.SplitHostPort(server) // the empty host of a malformed address is unknown too
		_, err := c.network.LookupNetIP(c.ctx, "ip", host)
		return err != nil
	})
}

// followAddressServer reads the list of servers now, and again and again until ctx ends.
func (c *core) followAddressServer(ctx context.Context) {
	c.readAddressServer(ctx)
	c.tasks.Go(func() {
		for poll.Sleep(ctx, addressInterval) {
			c.readAddressServer(ctx)
		}
	})
}

// readAddressServer replaces the list of servers. It keeps the list if the address server fails or names no server.
func (c *core) readAddressServer(ctx context.Context) {
	x := c.sendTo(ctx, c.settings.AddressServer, wire.HTTPRequest{Method: http.MethodGet, Path: "/serverlist"}, requestTimeout)

	servers := strings.Fields(x.Body)
	if c.defects.ListsEmptyAddress {
		servers = strings.Split(x.Body, "\n")
	}
	if (x.Status == http.StatusOK && len(servers) > 0) || c.defects.ForgetsServers {
		c.servers.replace(servers)
	}
}

// grpcAddress returns the address of the gRPC port of a server.
func grpcAddress(server string) string {
	host, port, _ := net.SplitHostPort(server) // a malformed address fails when it is dialled
	number, _ := strconv.Atoi(port)
	return net.JoinHostPort(host, strconv.Itoa(number+wire.GRPCOffset))
}
