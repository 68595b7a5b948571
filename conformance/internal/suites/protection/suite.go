// Package protection is the suite of its area: lists that show all instances as healthy when too few are.
package protection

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
	return suites.NewSuite("protection", []scenario{lists(), queries(), pushes(), datagrams(), ratio(), outage(), persistent()})
}
