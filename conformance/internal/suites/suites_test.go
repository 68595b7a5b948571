package suites_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/suitestest"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// TestReferenceServerPasses runs each area alone against each release line, or against one line with -short.
func TestReferenceServerPasses(t *testing.T) {
	testenv.Long(t)
	for _, line := range testenv.Some(t, fixtures.Lines(), 1) {
		all, err := conformance.Suites(line)
		if err != nil {
			t.Fatal(err)
		}
		for _, suite := range all {
			if suite.Area == "cluster" {
				continue // see TestReferenceClusterPasses
			}
			t.Run(suite.Area+"/"+line, func(t *testing.T) {
				t.Parallel()
				suitestest.Run(t, suite.Area, func() (fixtures.Source, error) { return embedded.StartInMemory(embedded.Options{Line: line}) })
			})
		}
	}
}

// TestReferenceClusterPasses has fewer lines, because clusters cost more.
func TestReferenceClusterPasses(t *testing.T) {
	for _, line := range testenv.Some(t, []string{"1.4", "2.5", "3.0", "3.2"}, 1) {
		t.Run(line, func(t *testing.T) {
			suitestest.Run(t, "cluster", func() (fixtures.Source, error) { return embedded.StartInMemory(embedded.Options{Line: line}) })
		})
	}
}
