// Package redo is the suite of its area: how clients restore their instances and subscriptions after they have lost their
// connection.
package redo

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
	return suites.NewSuite("redo", []scenario{
		lostConnection(), restart(), reset(), batch(), storedData(),
		applicationWithoutServer(), applicationAtRestart(), applicationAtReset(),
	})
}
