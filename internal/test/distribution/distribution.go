// Package distribution starts an official distribution for the tests that record it. docs/new-release.md describes their use.
package distribution

import (
	"fmt"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/launch/dist"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Release returns the row of the table for the folder or archive of a distribution. The row must be marked as recorded.
func Release(t *testing.T, path string) release.Release {
	t.Helper()
	d, err := dist.Open(t.Context(), path, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	version := release.Name(d.Version)
	r, _ := release.Find(version)
	if r.Version != version || !r.Recorded {
		t.Fatalf("expected a row such as {Version: %q, Line: %q, Recorded: true} in internal/release/table.go, found none", version, r.Line)
	}
	return r
}

// Start runs the distribution of a spec until the end of the test, since Nacos 3 with its console.
func Start(t *testing.T, r release.Release, spec target.Spec) *fixtures.Target {
	t.Helper()
	spec.Wait = 10 * time.Minute

	var console string
	if r.Has(fixtures.HTTPv3) {
		port := freePort(t)
		console = fmt.Sprintf("127.0.0.1:%d", port)
		spec.Properties = slices.Concat(spec.Properties, []string{"nacos.deployment.type=merged", fmt.Sprintf("nacos.console.port=%d", port)})
	}

	servers, err := target.Open(t.Context(), spec, target.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := servers.Close(); err != nil {
			t.Error(err)
		}
	})

	if console != "" {
		awaitConsole(t, console, spec.Wait)
	}

	started := servers.Source.Target()
	started.Console = console
	return started
}

// awaitConsole is needed because the console starts after the server.
func awaitConsole(t *testing.T, address string, limit time.Duration) {
	isOpen := poll.Until(t.Context(), limit, time.Second, func() bool {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
		}
		return err == nil
	})
	if !isOpen {
		t.Fatalf("expected the console at %s within %v, found none", address, limit)
	}
}

func freePort(t *testing.T) int {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()

	return l.Addr().(*net.TCPAddr).Port
}
