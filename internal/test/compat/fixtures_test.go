package compat

import (
	"errors"
	"net/netip"
	"os"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

func TestEmbeddedServers(t *testing.T) {
	data := t.TempDir()
	source, err := fixtures.StartEmbedded(fixtures.Embedding{Line: "3.0", Console: new(0), Data: data}, fixtures.GRPC)
	if err != nil {
		t.Fatal(err)
	}
	defer source.Close()
	if !source.Isolates() || !source.Owned() || source.Feature(fixtures.GRPC) != fixtures.DeclaredUnsupported {
		t.Error("expected a source that owns its servers and declares gRPC as unsupported")
	}
	if files, _ := os.ReadDir(data); len(files) == 0 || source.Target().Console == "" {
		t.Errorf("expected data files and a console, found %v and %q", files, source.Target().Console)
	}
	port := netip.MustParseAddrPort(source.Server().Addr()).Port()
	if _, err := fixtures.StartEmbedded(fixtures.Embedding{Line: "2.5", Port: int(port)}); !errors.As(err, new(*fixtures.PortError)) {
		t.Errorf("expected an error for a port in use, found %v", err)
	}
	fresh, stop, err := source.Fresh(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	if remote := fixtures.At(fresh); remote.Alive(t.Context()) != nil || remote.Owned() || fresh.HTTP == source.Target().HTTP {
		t.Errorf("expected another running server, found %+v", fresh)
	}
}

func TestLines(t *testing.T) {
	if fixtures.HasGRPC("1.4") || !fixtures.HasGRPC("2.0") || fixtures.HasConsole("2.5") || !fixtures.HasConsole("3.0") {
		t.Error("expected gRPC from line 2.0 on and a separate console from line 3.0 on")
	}
	if (fixtures.Embedding{Line: "3.0", Compat: []string{"unknown"}}).CheckCompat() == nil {
		t.Error("expected an error for an unknown kind of routes")
	}
}
