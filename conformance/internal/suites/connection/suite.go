// Package connection is the suite of its area: how gRPC connections are set up, how the server treats clients that do not
// respond or that are to reconnect.
package connection

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect
)

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("connection", append([]scenario{acknowledging(), rejectedSetUp(), newerClient(), identity(), silent(), reset()}, exact.Details(details()...)...))
}
