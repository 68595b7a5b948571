// Package distribution starts an official distribution for the tests that record it. docs/new-release.md describes their use.
package distribution

import (
	"cmp"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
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

const startTime = 10 * time.Minute

// Start runs the distribution of a spec until the end of the test, since Nacos 3 with its console.
func Start(t *testing.T, spec target.Spec) *fixtures.Target {
	t.Helper()
	spec.Wait = startTime

	servers, err := target.Open(t.Context(), spec, target.Options{Console: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := servers.Close(); err != nil {
			t.Error(err)
		}
	})
	return servers.Source.Target()
}

// StartUndetected is Start for a server that refuses every request, because it has no administrator yet. It only waits for the ports.
func StartUndetected(t *testing.T, spec target.Spec) *fixtures.Target {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}

	settings := dist.Settings{ContextPath: "/nacos", Keys: launch.NewKeys(), Properties: map[string]string{}, Console: true}
	for _, property := range spec.Properties {
		name, value, _ := strings.Cut(property, "=")
		settings.Properties[name] = value
	}

	d, err := dist.Open(t.Context(), spec.Dist, t.TempDir())
	check(err)
	program, _, err := d.Program(t.Context(), settings)
	check(err)
	address, err := process.FreeAddress()
	check(err)

	place := process.Place{Address: address, Members: []string{address.String()}, Home: filepath.Join(t.TempDir(), "home")}
	server, err := process.New(process.Options{Place: place, Program: program, Log: filepath.Join(t.TempDir(), "output")})
	check(err)
	t.Cleanup(func() { check(server.Close()) })
	check(server.Start())

	started, err := fixtures.Address{URL: address.String()}.Target()
	check(err)
	if d.StartsConsole(settings) {
		started.Console = dist.ConsoleOf(address).String()
	}

	awaitPort(t, cmp.Or(started.Console, started.HTTP))
	return started
}

func awaitPort(t *testing.T, address string) {
	isOpen := poll.Until(t.Context(), startTime, time.Second, func() bool {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
		}
		return err == nil
	})
	if !isOpen {
		t.Fatalf("expected a server at %s within %v, found none", address, startTime)
	}
}
