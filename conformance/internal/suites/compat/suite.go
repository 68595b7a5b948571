// Package compat is the suite of its area: which operations of older versions of the API a server still has, and whether it
// understands requests as real clients write them.
package compat

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	old := []scenario{operations(), closedOperations("admin"), closedOperations("console")}
	suite := suites.NewSuite("compat", slices.Concat(old, clients(), officialClients(), []scenario{bareRequests(), groupParameter()}, unusualValues()))
	return suites.WritingConfigs(suite, readingPrefix, listeningPrefix)
}
