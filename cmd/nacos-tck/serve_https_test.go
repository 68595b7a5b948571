package main

import (
	"crypto/tls"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestServeHTTPS(t *testing.T) {
	ca := testcert.New(t)
	cert, config := ca.Server(testcert.Options{}), ca.ClientConfig(ca.Client(testcert.Options{}))
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}}
	for _, flags := range []string{"--line 1.4", "--line 2.0 --auth on", "--tls-only", "--line 3.2", "--line 3.0 --nodes 3"} {
		t.Run(flags, func(t *testing.T) {
			stdout := make(texts, 10)
			args := append(strings.Fields(flags), "--https", "--tls-cert", cert.CertFile, "--tls-key", cert.KeyFile, "--tls-client-ca", ca.File)
			ports, end := runServe(t, filepath.Join(t.TempDir(), "ready"), stdout, args...)
			defer end()
			greeting := <-stdout
			for name, address := range ports {
				switch {
				case strings.HasPrefix(name, "http"), strings.HasPrefix(name, "console"):
					if !strings.Contains(greeting, "https://"+address) || strings.Contains(greeting, "http://") {
						t.Errorf("expected https://%s and no plain HTTP, found\n%s", address, greeting)
					}
					if _, err := client.Head("https://" + address); err != nil {
						t.Errorf("%s: %v", name, err)
					}
				case name == "grpc" && !strings.Contains(flags, "2.0"):
					conn, err := tls.Dial("tcp", address, config)
					if err != nil {
						t.Fatalf("expected TLS for gRPC too: %v", err)
					}
					conn.Close()
				}
			}
		})
	}
}

func TestServeWrongHTTPS(t *testing.T) {
	cert := testcert.New(t).Server(testcert.Options{})
	for flags, says := range map[string]string{
		"--https --tls-cert= --tls-key=":               "expected both files",
		"--https --port 7000 --members 127.0.0.1:7000": "--https: expected it without --members",
		"--https --line 2.0 --tls-only":                "--tls-only: expected a line with TLS for gRPC",
		"--line 2.0":                                   "this line does not support TLS",
	} {
		args := []string{"serve", "--port", "0", "--tls-cert", cert.CertFile, "--tls-key", cert.KeyFile}
		run(t, append(args, strings.Fields(flags)...)...).check(t, reports.ExitUsage, says)
	}
}
