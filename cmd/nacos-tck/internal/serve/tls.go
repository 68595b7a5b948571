package serve

import (
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// TLS configures TLS on the gRPC port for clients, and with HTTPS also on the HTTP and console ports.
type TLS struct {
	Cert, Key, ClientCA string
	Only, HTTPS         bool
}

func (o *Options) tlsOptions() ([]refserver.Option, error) {
	t := o.TLS
	switch {
	case t == TLS{}:
		return nil, nil
	case t.HTTPS && len(o.Members) > 0:
		return nil, exit.Usage("--https: expected it without --members, because members forward requests over plain HTTP, as in Nacos: " +
			"use --nodes, or a proxy that terminates TLS")
	case t.Cert == "" || t.Key == "":
		return nil, exit.Usage("--tls-cert, --tls-key: expected both files where TLS is wanted")
	}
	config, err := refserver.LoadTLS(t.Cert, t.Key, t.ClientCA)
	if err != nil {
		return nil, exit.Usage("--tls-cert, --tls-key, --tls-client-ca: %w", err)
	}
	line, err := behaviour.ForLine(behaviour.Line(o.Line))
	if err != nil {
		return nil, exit.Usage("--line: %w", err)
	}
	grpc := refserver.WithTLS(refserver.TLS{Config: config, Only: t.Only})
	switch {
	case !t.HTTPS && !line.Connections.TLS:
		return nil, exit.Usage("--tls-cert: expected a line with TLS for gRPC, found %s: this line does not support TLS there; "+
			"choose a later --line, or add --https for TLS on the HTTP port", o.Line)
	case !t.HTTPS:
		return []refserver.Option{grpc}, nil
	case line.Connections.TLS:
		return []refserver.Option{grpc, refserver.WithHTTPS(config)}, nil
	case t.Only:
		return nil, exit.Usage("--tls-only: expected a line with TLS for gRPC, found %s: leave it out; --https refuses plain HTTP", o.Line)
	}
	return []refserver.Option{refserver.WithHTTPS(config)}, nil
}

// url returns the URL of an HTTP or console port.
func (o *Options) url(address string) string {
	if o.TLS.HTTPS {
		return "https://" + address
	}
	return "http://" + address
}
