package wire

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
)

// Origin returns the scheme and the address: "https://nacos.example:8848". Like browsers, it leaves out port 443 of HTTPS.
func (o HTTPOptions) Origin() string {
	if o.TLS != nil {
		return "https://" + strings.TrimSuffix(o.Address, ":443")
	}
	return "http://" + o.Address
}

// Dialer returns the dialer whose connections carry HTTP. It includes TLS.
func (o HTTPOptions) Dialer() Dialer { return withTLS(o.Dial, o.TLS, "http/1.1") }

// Dialer returns the dialer whose connections carry HTTP/2. It includes TLS.
func (o GRPCOptions) Dialer() Dialer { return withTLS(o.Dial, o.TLS, "h2") }

// withTLS offers the protocol in the handshake, but does not require the server to confirm it: proxies for TCP do not.
func withTLS(dial Dialer, config *tls.Config, protocol string) Dialer {
	if dial == nil {
		dial = TCP
	}
	if config == nil {
		return dial
	}
	return func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}
		own := config.Clone()
		own.NextProtos = []string{protocol}
		if own.ServerName == "" {
			own.ServerName, _, _ = net.SplitHostPort(address)
		}
		secured := tls.Client(conn, own)
		if err := secured.HandshakeContext(ctx); err != nil {
			conn.Close()
			return nil, err
		}
		return secured, nil
	}
}
