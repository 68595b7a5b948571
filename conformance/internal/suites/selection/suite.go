// Package selection is the suite of its area: which instances a client gets, and with which weights.
package selection

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("selection", []scenario{
		names(), namesOverGRPC(), traffic(), trafficOverGRPC(), formerParameter(), subscribers(), longList(), pages(),
	})
}

// reader reads the instances of a service, over HTTP or on a gRPC connection.
type reader = until.Reader
