// Package errors is the suite of its area: which requests a server rejects, and how.
package errors

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("errors", append([]scenario{invalidRequests(), invalidNamesOverGRPC(), limits(), routes(), values()}, exact.Details(details()...)...))
}
