// Package distribution starts an official distribution for the tests that record it. docs/new-release.md describes their use.
package distribution

import (
	"cmp"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/dist"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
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
func Start(t *testing.T, r release.Release, spec target.Spec) *fixtures.Target {
	t.Helper()
	console, properties := consoleOf(t, r)
	spec.Properties = slices.Concat(spec.Properties, properties)
	spec.Wait = startTime

	servers, err := target.Open(t.Context(), spec, target.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := servers.Close(); err != nil {
			t.Error(err)
		}
	})

	if console != "" { // the console starts after the server
		awaitPort(t, console)
	}

	started := servers.Source.Target()
	started.Console = console
	return started
}

// StartUndetected is Start for a server that refuses every request, because it has no administrator yet. It only waits for the ports.
func StartUndetected(t *testing.T, r release.Release, spec target.Spec) *fixtures.Target {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}

	console, properties := consoleOf(t, r)
	settings := dist.Settings{ContextPath: "/nacos", Keys: launch.NewKeys(), Properties: map[string]string{}}
	for _, property := range slices.Concat(spec.Properties, properties) {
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
	awaitPort(t, cmp.Or(console, address.String()))

	started, err := fixtures.Address{URL: address.String()}.Target()
	check(err)
	started.Console = console
	return started
}

// consoleOf returns a free address for the console, and the properties that start it. Both are empty before Nacos 3.
func consoleOf(t *testing.T, r release.Release) (address string, properties []string) {
	if !r.Has(fixtures.HTTPv3) {
		return "", nil
	}

	port := freePort(t)
	return fmt.Sprintf("127.0.0.1:%d", port), []string{"nacos.deployment.type=merged", fmt.Sprintf("nacos.console.port=%d", port)}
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

func freePort(t *testing.T) int {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()

	return l.Addr().(*net.TCPAddr).Port
}
