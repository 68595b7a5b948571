package harness

import (
	"context"
	"errors"
	"fmt"
	"net"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Server starts a server of the line. Each has a loopback address of its own, because clients match a redirect by the IP address alone.
// Several servers know nothing of each other.
func (e *Env) Server(options ...refserver.Option) *refserver.Server {
	e.hosts++
	own := []refserver.Option{refserver.WithBehaviour(e.Behaviour(behaviour.Line(e.Line))), refserver.WithHost(fmt.Sprintf("127.0.0.%d", e.hosts))}
	own = append(own, e.network()...)
	own = append(own, refserver.WithDialer(noHealthCheck))
	server, err := refserver.New(append(own, options...)...)
	e.Check(err)
	e.closers = append(e.closers, func() { server.Close() })
	e.Check(server.Start(e.ctx))
	return server
}

// noHealthCheck keeps a server from connecting to the made-up addresses of persistent instances.
func noHealthCheck(context.Context, string, string) (net.Conn, error) {
	return nil, errors.New("instances of scenarios do not exist")
}

// AddressServer starts an address server that lists some servers.
func (e *Env) AddressServer(servers ...*refserver.Server) *refserver.AddressServer {
	server, err := refserver.StartAddressServer(e.ctx, Addresses(servers...), e.network()...)
	e.Check(err)
	e.closers = append(e.closers, func() { server.Close() })
	return server
}

func (e *Env) network() []refserver.Option {
	if e.InMemory {
		return []refserver.Option{refserver.WithRecord(e.record), refserver.WithMemoryNetwork(e.adapterEnv.Network)}
	}
	return []refserver.Option{refserver.WithRecord(e.record)}
}

// Addresses returns the addresses of the HTTP ports.
func Addresses(servers ...*refserver.Server) []string {
	var all []string
	for _, server := range servers {
		all = append(all, server.Addr())
	}
	return all
}
