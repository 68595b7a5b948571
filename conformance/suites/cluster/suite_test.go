package cluster_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/suites/suitestest"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
)

func TestReferenceServerPasses(t *testing.T) {
	for _, line := range []string{"1.4", "2.5", "3.0", "3.2"} {
		t.Run(line, func(t *testing.T) {
			suitestest.Run(t, "cluster", func() (fixtures.Source, error) { return embedded.StartInMemory(embedded.Options{Line: line}) })
		})
	}
}
