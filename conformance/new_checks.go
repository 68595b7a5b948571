package conformance

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/checkid"
	"github.com/nacos-tck/nacos-tck/reports"
)

// newChecks returns an expectation for each check of the plan that is newer than the expectations file, so that an update of
// nacos-tck breaks no build.
func newChecks(o Options, plan reports.Plan) (expectations []reports.Expectation) {
	if o.Catalogue == 0 && len(o.Expectations) == 0 {
		return nil
	}
	newer := checkid.Since(cmp.Or(o.Catalogue, checkid.Unversioned))
	for _, c := range plan.Checks {
		if c.Applies && c.NotRun == "" && slices.Contains(newer, c.ID) {
			expectations = append(expectations, reports.Expectation{Check: c.ID, Reason: reports.ReasonNewCheck, MayPass: true})
		}
	}
	return expectations
}
