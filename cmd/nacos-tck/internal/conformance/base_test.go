package conformance

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

func TestOldDistributionKeepsItsJarsOnlyBesideAnother(t *testing.T) {
	for _, test := range []struct {
		tested target.Spec
		jars   int
	}{
		{target.Spec{Dist: "new.zip"}, 1},
		{target.Spec{Image: "nacos/nacos-server:v3.2.2"}, 0},
	} {
		f := conformanceFlags{tested: cli.TargetFlags{Spec: test.tested}, old: &cli.TargetFlags{Spec: target.Spec{Dist: "old.zip"}}}
		old := f.limited(fixtures.NewRemote(&fixtures.Target{Jars: []string{"nacos-server.jar"}}), target.Options{})

		if found := old.Target().Jars; len(found) != test.jars {
			t.Errorf("%s: expected %d jars, found %v", test.tested.Noun(), test.jars, found)
		}
	}
}
