package orders_test

import (
	"context"
	"errors"
	"os"
	"testing"

	"github.com/testcontainers/testcontainers-go"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/specs"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/container"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// has compiles if a value has the type T.
func has[T any](T) {}

func TestRollingUpgrade(t *testing.T) {
	cluster := refserver.RunCluster(t, 3, refserver.WithLine("1.4"))
	for i := range cluster.Size() {
		if err := errors.Join(cluster.Stop(i), cluster.Replace(i, refserver.WithLine("2.0")), cluster.Start(t.Context(), i)); err != nil {
			t.Fatal(err)
		}
	}
}

// TestTargetAndConformance gets the reference server unless NACOS_DIST names a distribution.
func TestTargetAndConformance(t *testing.T) {
	servers, err := target.Open(t.Context(), target.Spec{Dist: os.Getenv("NACOS_DIST")}, target.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer servers.Close()
	address := servers.Source.Target().HTTP

	t.Log(address)
	checkOne(t, servers.Source)
}

func checkOne(t *testing.T, server fixtures.Source) {
	run, err := conformance.Run(t.Context(), conformance.Options{
		Source:  server,
		Options: engine.Options{Select: []string{"naming.lifecycle.default-weight"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if code := run.End.Exit; code != reports.ExitExpected {
		t.Errorf("expected a pass, found the exit code %v", code)
	}
}

// This example needs Docker, so it is only compiled.
func _(t *testing.T, image string) {
	server, err := container.Run(t.Context(), image, container.Password("change-me"))
	testcontainers.CleanupContainer(t, server)
	if err != nil {
		t.Fatal(err)
	}

	has[*fixtures.Target](server.Target())
	checkOne(t, server)
}

// The manual has these names in its sentences.
func _(o conformance.Options) {
	has[func(context.Context, conformance.Options, reports.Stop) (conformance.Control, error)](conformance.RunControl)
	has[func(string) (*conformance.Operations, error)](conformance.ReadOperations)
	has[*conformance.Operations](o.Operations)
	has[*conformance.Baseline](o.Keep)
	has[*conformance.Baseline](o.Baseline)
	has[conformance.Build](o.Base)
	has[conformance.Build](o.Fresh)
	has[bool](o.Sweep)
	o.SDK = nacossdk.SDK{}

	has[func([]conformance.Suite, func(string) reports.Result)](specs.Mount)
	has[func(context.Context, clients.Options) (*reports.Log, error)](clients.Run)
	has[behaviour.Cluster](behaviour.Behaviour{}.Cluster)
}
