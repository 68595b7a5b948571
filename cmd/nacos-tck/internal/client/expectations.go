package client

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/checkid"
	"github.com/nacos-tck/nacos-tck/reports"
)

// expectationsOf adds an expectation for each check that is newer than the file, so that an update of nacos-tck breaks no build.
func expectationsOf(known *fixtures.Expectations, checks []engine.Check) []reports.Expectation {
	all := known.Reports()
	if known.Catalogue == 0 { // the run has no file
		return all
	}

	newer := checkid.Since(known.Catalogue)
	for _, c := range checks {
		if slices.Contains(newer, c.ID) {
			all = append(all, reports.Expectation{Check: c.ID, Reason: reports.ReasonNewCheck, MayPass: true})
		}
	}
	return all
}
