// Package discovery is the suite of its area: what clients, gateways and consoles read.
package discovery

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect
)

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("discovery", []scenario{
		instances(), instancesOverGRPC(), services(), servicesOverGRPC(), ownID(), subscriptions(), subscribers(), watch(),
		weights(), weightsOverGRPC(),
	})
}
