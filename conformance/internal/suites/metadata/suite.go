// Package metadata is the suite of its area: what operators change about instances, and how long it wins over what clients
// register.
package metadata

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("metadata", []scenario{
		update(), updateOverGRPC(), disabled(), refusedUpdates(), partialUpdate(), batch(),
		scope(), reconnected(), expired(), persistent(),
	})
}
