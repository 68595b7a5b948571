package conformance

import (
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// sweepFor returns the sweep of a run, nil if the options have none.
func sweepFor(o Options, d deployment) *sweep.Sweep {
	if !o.Sweep {
		return nil
	}

	target := o.Source.Target()
	options := sweep.Options{
		Line: target.Line, Excluded: obstacleToSweep(target, d.shown), HasConsole: target.Console != "", Feature: o.Source.Feature,
		MayLeaveData: o.Destructive || o.Source.IsDisposable(), Forbidden: map[string]string{},
		IsCluster: isCluster(target, d.shown), Settings: target.Settings,
		OtherDatabase: unrecordedDatabase(target, d.shown),
	}

	maps.Copy(options.Forbidden, d.risks.forbidden(o))
	if d.overload != nil {
		options.Forbidden[string(harm.ManyServices)] = d.overload.Reason()
	}

	if !hasAuthentication(o.Source) {
		options.NoLogin = noLogin
	}
	if !hasStorage(o.Source) {
		options.NoStorage = noStorage
	}
	return sweep.New(options)
}

// sweptClusters are the lines whose clusters get a part of the sweep. A line needs a cell with the sweep in the matrix of deployments.
var sweptClusters = []string{"2.5"}

func isCluster(target *fixtures.Target, shown harm.Deployment) bool {
	return target.Cluster != nil || shown.Cluster == harm.Yes
}

// unrecordedDatabase returns why the recorded answers may not hold for the database of a target, "" if they do. The releases that do
// not show their database support only the embedded one and MySQL.
func unrecordedDatabase(target *fixtures.Target, shown harm.Deployment) string {
	switch {
	case isCluster(target, shown):
		return "no run has shown the sweep to be harmless and right for the database of a cluster"
	case !target.IsRelease || shown.EmbeddedStorage == harm.Yes:
		return ""
	case shown.MySQL == harm.No:
		return "the sweep has no recorded answers for the database that the server has"
	}
	return ""
}

// obstacleToSweep returns why the recorded answers may not hold for a healthy target, "" if they do.
func obstacleToSweep(target *fixtures.Target, shown harm.Deployment) string {
	recorded, _ := release.Find(target.Line)
	tested, _ := release.Find(target.TestedAs())

	switch {
	case isCluster(target, shown) && !slices.Contains(sweptClusters, target.Line):
		return "no run has shown the sweep to be harmless and right on a cluster of line " + target.Line
	case target.Doubt() != "":
		return "the sweep needs one known node of a complete cluster"
	case tested != recorded || (target.IsRelease && !recorded.Is(target.Version)):
		return fmt.Sprintf("the sweep has the answers of Nacos %s, and other releases differ; --line %s runs it", recorded.Version, target.Line)
	case lacksAdministrator(target):
		return noAdministrator
	}
	return ""
}

// recordedSweep returns the suite of the sweep as a recorded run has planned it, or none.
func recordedSweep(log *reports.Log) []Suite {
	if !slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.Area == sweep.Area }) {
		return nil
	}

	reasons := map[string]string{} // by check
	for _, r := range log.Results {
		if r.Verdict == reports.Inapplicable && r.Code == "line" {
			reasons[r.Check] = r.Reason
		}
	}

	all := []Suite{sweep.New(sweep.Options{Line: log.Header.Line, HasConsole: true, MayLeaveData: true}).Suite()}
	exclude(all, reasons)
	return all
}
