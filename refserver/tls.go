package refserver

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"

	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
)

// TLS configures TLS for a gRPC port. Plain text is accepted too, unless Only is set.
type TLS = grpcapi.TLS

// WithTLS turns on TLS on the gRPC port for clients; see LoadTLS. For HTTP, see WithHTTPS.
func WithTLS(t TLS) Option { return func(o *options) { o.tls = t } }

// WithClusterTLS turns on TLS on the gRPC port for other servers.
func WithClusterTLS(t TLS) Option { return func(o *options) { o.clusterTLS = t } }

// WithHTTPS makes the HTTP port and the console port accept only TLS, as server.ssl.enabled does in Nacos; see LoadTLS. Plain HTTP
// gets status 400. The protocol is HTTP/1.1, whatever config.NextProtos says. A nil config means plain HTTP.
//
// It works on all lines and with NewCluster, but not with WithMembers. For gRPC, see WithTLS.
func WithHTTPS(config *tls.Config) Option { return func(o *options) { o.https = config } }

func (o options) checkHTTPS() error {
	switch c := o.https; {
	case c == nil:
		return nil
	case len(c.Certificates) == 0 && c.GetCertificate == nil && c.GetConfigForClient == nil:
		return errors.New("expected a configuration with a certificate, found none: see LoadTLS")
	case o.members != nil:
		return errors.New("expected it without WithMembers, because members forward requests over plain HTTP: use NewCluster")
	}
	return nil
}

// LoadTLS reads a certificate chain and its key from PEM files. If clientCAFile is not empty, clients need a certificate signed
// by one of its authorities.
func LoadTLS(certFile, keyFile, clientCAFile string) (*tls.Config, error) {
	certificate, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return nil, fmt.Errorf("expected a certificate in %s and its key in %s, both as PEM: %w", certFile, keyFile, err)
	}
	config := &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12}
	if clientCAFile == "" {
		return config, nil
	}
	pem, err := os.ReadFile(clientCAFile)
	if err != nil {
		return nil, fmt.Errorf("expected the certificate authorities of clients as PEM: %w", err)
	}
	config.ClientCAs = x509.NewCertPool()
	config.ClientAuth = tls.RequireAndVerifyClientCert
	if !config.ClientCAs.AppendCertsFromPEM(pem) {
		return nil, errors.New("expected the certificate authorities of clients as PEM in " + clientCAFile + ", found no certificate there")
	}
	return config, nil
}
