package conformance

import (
	"fmt"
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
		MayLeaveData: o.Destructive || o.Source.IsDisposable(), Forbidden: d.risks.forbidden(o),
	}
	if !hasAuthentication(o.Source) {
		options.NoLogin = noLogin
	}
	if !hasStorage(o.Source) {
		options.NoStorage = noStorage
	}
	if target.IsRelease && d.shown.EmbeddedStorage != harm.Yes {
		options.OtherDatabase = "the sweep has the answers of the embedded database, and the server does not show that it uses it"
	}
	return sweep.New(options)
}

// obstacleToSweep returns why the recorded answers may not hold for a healthy target, or why the cases may harm it. It is "" otherwise.
func obstacleToSweep(target *fixtures.Target, shown harm.Deployment) string {
	recorded, _ := release.Find(target.Line)
	tested, _ := release.Find(target.TestedAs())

	switch {
	case target.Cluster != nil || shown.Cluster == harm.Yes:
		return "the sweep is only known to be harmless on a single server"
	case tested != recorded || (target.IsRelease && !recorded.Is(target.Version)):
		return fmt.Sprintf("the sweep has the answers of Nacos %s, and other releases differ; --line %s runs it", recorded.Version, target.Line)
	case lacksAdministrator(target):
		return noAdministrator
	case target.Settings.FunctionMode != "" || len(target.Settings.Changed) > 0:
		return "the sweep has the answers of a server with the default settings"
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
