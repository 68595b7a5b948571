// Package details is the suite of its area: exact texts, properties and corner cases in which releases differ. It has no scenarios.
// They are in the areas of their subjects, and conformance.Suites adds their checks here, so that selecting the area keeps working.
package details

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Suite returns the suite of the area, without scenarios and checks.
func Suite() engine.Suite[*fixtures.Target] { return suites.NewSuite("details", nil) }
