package main

import (
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// tlsFlags configure TLS on the gRPC port for clients.
type tlsFlags struct {
	cert, key, clientCA string
	only                bool
}

func (f *tlsFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.cert, "tls-cert", "", "PEM `file` with a certificate, to accept TLS on the gRPC port of clients")
	flags.StringVar(&f.key, "tls-key", "", "PEM `file` with the key of the certificate")
	flags.StringVar(&f.clientCA, "tls-client-ca", "", "PEM `file` with certificate authorities; clients must have a certificate of one")
	flags.BoolVar(&f.only, "tls-only", false, "refuse connections without TLS on that port")
}

func (f *tlsFlags) options() ([]refserver.Option, error) {
	switch {
	case f.cert == "" && f.key == "" && f.clientCA == "" && !f.only:
		return nil, nil
	case f.cert == "" || f.key == "":
		return nil, exit.Usage("--tls-cert, --tls-key: expected both files where TLS is wanted")
	}
	config, err := refserver.LoadTLS(f.cert, f.key, f.clientCA)
	if err != nil {
		return nil, exit.Usage("--tls-cert, --tls-key, --tls-client-ca: %w", err)
	}
	return []refserver.Option{refserver.WithTLS(refserver.TLS{Config: config, Only: f.only})}, nil
}
