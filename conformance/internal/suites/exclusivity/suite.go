// Package exclusivity is the suite of its area: the two types of instances and services beside each other. The area lifecycle tests
// which type a service has.
package exclusivity

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("exclusivity", []scenario{persistentOverGRPC(), persistentInEphemeral(), batchInPersistent(), otherType()})
}
