package serving

import (
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// TLS configures TLS on the gRPC port for clients.
type TLS struct {
	Cert, Key, ClientCA string
	Only                bool
}

func (o *TLS) options() ([]refserver.Option, error) {
	switch {
	case o.Cert == "" && o.Key == "" && o.ClientCA == "" && !o.Only:
		return nil, nil
	case o.Cert == "" || o.Key == "":
		return nil, exit.Usage("--tls-cert, --tls-key: expected both files where TLS is wanted")
	}
	config, err := refserver.LoadTLS(o.Cert, o.Key, o.ClientCA)
	if err != nil {
		return nil, exit.Usage("--tls-cert, --tls-key, --tls-client-ca: %w", err)
	}
	return []refserver.Option{refserver.WithTLS(refserver.TLS{Config: config, Only: o.Only})}, nil
}
