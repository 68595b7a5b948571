// Package protected gives tests a target that has all routes of its line, and checks logins.
package protected

import (
	"context"
	"net"
	"net/netip"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

const (
	console  = "127.0.0.1:8080"
	password = "secret"
)

// Start starts a reference server in memory, with its console, and logs in as the administrator. The server ends with the test.
func Start(t *testing.T, line string) *fixtures.Target {
	t.Helper()
	target, _ := StartServer(t, line)
	return target
}

// StartServer is Start for a test that also inspects the server.
func StartServer(t *testing.T, line string) (*fixtures.Target, *refserver.Server) {
	t.Helper()
	consoleNetwork := &memnet.Network{}
	options := []refserver.Option{refserver.WithAuthentication(refserver.PasswordAuthentication(password))}
	if embedded.HasConsole(line) {
		listener, err := consoleNetwork.Listen(netip.MustParseAddrPort(console))
		if err != nil {
			t.Fatal(err)
		}
		options = append(options, refserver.WithConsoleListener(listener))
	}

	source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: options})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = source.Close() })

	target := source.Target()
	dial := target.Dial
	target.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address == console {
			return consoleNetwork.Dial(ctx, address)
		}
		return dial(ctx, address)
	}

	target.User = "nacos"
	target.Password = password
	if err := target.LogIn(t.Context()); err != nil {
		t.Fatal(err)
	}
	return target, source.Server()
}
