package client

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// expectationsOf adds an expectation for each check that is newer than the file.
func expectationsOf(known *fixtures.Expectations, checks []engine.Check) []reports.Expectation {
	all := known.Reports()
	if known.Catalogue == 0 { // the run has no file
		return all
	}

	var ids []string
	for _, c := range checks {
		ids = append(ids, c.ID)
	}
	return append(all, checkid.ExcuseNewer(known.Catalogue, ids)...)
}
