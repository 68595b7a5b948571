package suites_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/suites/suitestest"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// TestReferenceServerPasses runs each area alone against each release line.
func TestReferenceServerPasses(t *testing.T) {
	testenv.Long(t)
	for _, line := range fixtures.Lines() {
		all, err := conformance.Suites(line)
		if err != nil {
			t.Fatal(err)
		}
		for _, suite := range all {
			if suite.Area == "cluster" {
				continue // its package has this test, for fewer lines, because clusters cost more
			}
			t.Run(suite.Area+"/"+line, func(t *testing.T) {
				t.Parallel()
				suitestest.Run(t, suite.Area, func() (fixtures.Source, error) { return embedded.StartInMemory(embedded.Options{Line: line}) })
			})
		}
	}
}
