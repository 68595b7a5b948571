package conformance

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/checkid"
	"github.com/nacos-tck/nacos-tck/reports"
)

// forEarlierFile returns expectations for the results that the release of the expectations file could not know.
func forEarlierFile(o Options, plan reports.Plan) []reports.Expectation {
	return append(newChecks(o, plan), newlyDecided(o, plan)...)
}

// newChecks returns an expectation for each check of the plan that is newer than the expectations file.
func newChecks(o Options, plan reports.Plan) []reports.Expectation {
	// A baseline knows which checks it has, and the file must not hide their changes.
	if o.Baseline != nil || !o.hasFile() {
		return nil
	}

	var ids []string
	for _, c := range plan.Checks {
		if c.Applies && c.NotRun == "" {
			ids = append(ids, c.ID)
		}
	}
	return checkid.ExcuseNewer(cmp.Or(o.Catalogue, checkid.Unversioned), ids)
}
