// Package testcert creates certificates for tests. Its files are removed when the test ends, and errors fail the test.
package testcert

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"path/filepath"
	"time"
)

// T is the part of testing.TB that an authority needs.
type T interface {
	Helper()
	TempDir() string
	Fatalf(format string, args ...any)
}

// Authority signs certificates.
type Authority struct {
	// File has the certificate of the authority as PEM. Pool has only that certificate.
	File string
	Pool *x509.CertPool

	t      T
	signer tls.Certificate
}

// Options describe a certificate.
type Options struct {
	// Names are host names and IP addresses. The default is localhost, 127.0.0.1 and ::1.
	Names []string
	// NotBefore and NotAfter default to the years 1990 and 2100, which includes the virtual time of testing/synctest.
	NotBefore, NotAfter time.Time
}

// Certificate is a certificate with its key.
type Certificate struct {
	// CertFile and KeyFile are PEM files. The key is in PKCS #8, as Nacos needs it.
	CertFile, KeyFile string
	TLS               tls.Certificate
}

// New returns an authority that is unrelated to all others.
func New(t T) *Authority {
	t.Helper()
	a := &Authority{t: t, Pool: x509.NewCertPool()}
	name := pkix.Name{CommonName: "Test authority " + rand.Text()}
	own := a.sign(&x509.Certificate{Subject: name, IsCA: true, KeyUsage: x509.KeyUsageCertSign}, Options{})
	a.File = own.CertFile
	a.signer = own.TLS
	a.Pool.AddCert(own.TLS.Leaf)
	return a
}

// Server returns a new certificate for a server.
func (a *Authority) Server(o Options) Certificate { return a.issue(o, x509.ExtKeyUsageServerAuth) }

// Client returns a new certificate for a client.
func (a *Authority) Client(o Options) Certificate { return a.issue(o, x509.ExtKeyUsageClientAuth) }

// ClientConfig returns the configuration of a client that trusts only this authority and has the given certificates.
func (a *Authority) ClientConfig(own ...Certificate) *tls.Config {
	config := &tls.Config{RootCAs: a.Pool}
	for _, c := range own {
		config.Certificates = append(config.Certificates, c.TLS)
	}
	return config
}

// ServerConfig returns the configuration of a server with this certificate. Unless clients is nil, it requires a client
// certificate of that authority.
func (c Certificate) ServerConfig(clients *Authority) *tls.Config {
	config := &tls.Config{Certificates: []tls.Certificate{c.TLS}}
	if clients != nil {
		config.ClientCAs = clients.Pool
		config.ClientAuth = tls.RequireAndVerifyClientCert
	}
	return config
}

func (a *Authority) issue(o Options, usage x509.ExtKeyUsage) Certificate {
	if len(o.Names) == 0 {
		o.Names = []string{"localhost", "127.0.0.1", "::1"}
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: o.Names[0]}, KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{usage},
	}
	for _, name := range o.Names {
		if ip := net.ParseIP(name); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, name)
		}
	}
	return a.sign(template, o)
}

func (a *Authority) sign(template *x509.Certificate, o Options) Certificate {
	template.BasicConstraintsValid = true
	template.NotBefore = cmp.Or(o.NotBefore, time.Date(1990, 1, 1, 0, 0, 0, 0, time.UTC))
	template.NotAfter = cmp.Or(o.NotAfter, time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC))
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	a.check(err)
	parent := a.signer.Leaf
	parentKey := a.signer.PrivateKey
	if template.IsCA {
		parent = template
		parentKey = key
	}
	certDER, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), parentKey)
	a.check(err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	a.check(err)

	dir := a.t.TempDir()
	c := Certificate{CertFile: filepath.Join(dir, "cert.pem"), KeyFile: filepath.Join(dir, "key.pem")}
	a.check(os.WriteFile(c.CertFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certDER}), 0o600))
	a.check(os.WriteFile(c.KeyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}), 0o600))
	c.TLS, err = tls.LoadX509KeyPair(c.CertFile, c.KeyFile)
	a.check(err)
	return c
}

func (a *Authority) check(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatalf("create a certificate: %v", err)
	}
}
