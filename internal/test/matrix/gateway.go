package matrix

import (
	"context"
	"crypto/tls"
	"net"
	"net/netip"
	"strings"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/wire"
)

// The ports of a gateway. No node may have them.
var (
	gatewayHTTP = netip.MustParseAddrPort("127.0.0.1:18848")
	gatewayGRPC = netip.AddrPortFrom(gatewayHTTP.Addr(), gatewayHTTP.Port()+wire.GRPCOffset)
)

// Gateway is the load balancer, tunnel or TLS proxy of a cell. For direct access it has only an address.
type Gateway struct {
	// Address is what a user gives to the commands, without a login.
	Address fixtures.Address
	proxies []*wire.Proxy
}

// ListenFunc opens a port in the network of nacos-tck.
type ListenFunc = func(netip.AddrPort) (net.Listener, error)

// OpenGateway puts the gateway of a cell in front of its nodes. t keeps the files of certificates.
func OpenGateway(t testcert.T, access plan.Access, nodes []*fixtures.Target, listen ListenFunc) (*Gateway, error) {
	var httpPorts, grpcPorts []string
	for _, node := range nodes {
		httpPorts = append(httpPorts, node.HTTP)
		grpcPorts = append(grpcPorts, node.GRPC)
	}
	if access == plan.Direct {
		return &Gateway{Address: fixtures.Address{URL: strings.Join(httpPorts, ",")}}, nil
	}
	if access != plan.LoadBalancer {
		httpPorts = httpPorts[:1]
		grpcPorts = grpcPorts[:1]
	}
	g := &Gateway{Address: fixtures.Address{URL: gatewayHTTP.String()}}
	if access == plan.TLS {
		authority := testcert.New(t)
		g.Address.URL = "https://" + g.Address.URL
		g.Address.TLS.CACert = authority.File
		listen = withTLS(listen, authority.Server(testcert.Options{}))
	}
	dial := nodes[0].HTTPOptions().Dialer()
	err := g.forward(listen, gatewayHTTP, inTurns(dial, httpPorts))
	if err == nil && grpcPorts[0] != "" { // 1.x has no such port
		err = g.forward(listen, gatewayGRPC, inTurns(dial, grpcPorts))
	}
	if err != nil {
		g.Close()
		return nil, err
	}
	return g, nil
}

func (g *Gateway) forward(listen ListenFunc, port netip.AddrPort, dial wire.Dialer) error {
	l, err := listen(port)
	if err != nil {
		return err
	}
	g.proxies = append(g.proxies, wire.StartProxyOn(l, "", dial))
	return nil
}

// Close closes the ports of the gateway, and its connections.
func (g *Gateway) Close() {
	for _, proxy := range g.proxies {
		proxy.Close()
	}
}

// inTurns returns a dialer that connects to one of the addresses after the other.
func inTurns(dial wire.Dialer, addresses []string) wire.Dialer {
	var connections atomic.Int64
	return func(ctx context.Context, _ string) (net.Conn, error) {
		return dial(ctx, addresses[connections.Add(1)%int64(len(addresses))])
	}
}

func withTLS(listen ListenFunc, certificate testcert.Certificate) ListenFunc {
	return func(port netip.AddrPort) (net.Listener, error) {
		l, err := listen(port)
		if err != nil {
			return nil, err
		}
		config := certificate.ServerConfig(nil)
		if port == gatewayGRPC {
			config.NextProtos = []string{"h2"}
		}
		return tls.NewListener(l, config), nil
	}
}
