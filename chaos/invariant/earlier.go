package invariant

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// hasOverloadInReason is for a result without an obstacle, as reports and programs up to release 0.6.0 have it.
func hasOverloadInReason(c reports.CheckResult) bool {
	return c.Obstacle == "" && c.Verdict == reports.Inconclusive && strings.Contains(c.Reason, "the test machine was overloaded")
}
