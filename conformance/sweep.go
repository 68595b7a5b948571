package conformance

import (
	"cmp"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// sweepFor returns the sweep of a run, nil if the options have none.
func sweepFor(o Options, d deployment) *sweep.Sweep {
	if !o.Sweep {
		return nil
	}

	target := o.Source.Target()
	isStarted := o.Source.IsDisposable()
	excluded := obstacleToSweep(target, d.shown, isStarted)
	options := sweep.Options{
		Excluded: excluded.reason, ExcludedBy: excluded.obstacle, HasConsole: target.Console != "", HasLog: target.SQLErrors != nil,
		IsStarted: isStarted, MayLeaveData: o.Destructive || isStarted, Forbidden: map[string]string{},
		IsCluster: isCluster(target, d.shown), Settings: target.Settings, Feature: o.Source.Feature,
		HasLogin: target.User != "", ToolVersion: o.Header.Tool.Version, Jars: target.Jars, HasOwnStorage: hasOwnStorage(o.Source, d.shown),
	}
	if o.Operations != nil {
		options.Described = o.Operations.area
	}
	if o.round != nil {
		options.Round = &sweep.Round{Cases: o.round.Cases, Times: o.round.Times, IsReplay: o.round.IsReplay}
	}
	options.Widespread = slices.Concat(o.widespread, acceptedEverywhere(o.Accepted))
	options.TriesBothOrders = o.WritesExpectations && o.Baseline == nil
	options.Subject = subjectOf(o, d, options.IsCluster)
	options.Answers, options.Baseline = baselinesOf(o, d)

	// A run that stores its report loads all cases, because they show which of the unselected checks apply.
	options.IsUnselected = o.Sink == nil && options.Answers == nil && !sweep.MayBeSelected(o.Select)

	maps.Copy(options.Forbidden, d.risks.forbidden(o))
	if d.overload != nil {
		options.Forbidden[string(harm.ManyServices)] = d.overload.Reason()
	}

	if options.IsCluster && !isStarted {
		options.NoDatabase = "no run has shown the sweep to be harmless for the database of a running cluster"
	}
	if !hasAuthentication(o.Source) {
		options.NoLogin = noLogin.reason
	}
	if !hasStorage(o.Source) {
		options.NoStorage = noStorage
	}
	return sweep.New(options)
}

func acceptedEverywhere(accepted []reports.Acceptance) (all []changes.Replacement) {
	for _, a := range accepted {
		if a.Everywhere != (changes.Replacement{}) {
			all = append(all, a.Everywhere)
		}
	}
	return all
}

// subjectOf says which recordings hold for the server of a run.
func subjectOf(o Options, d deployment, isCluster bool) sweep.Subject {
	target := o.Source.Target()
	subject := sweep.Subject{Release: target.TestedAs()}

	// The answers were recorded on single servers. Only the part for running clusters was confirmed on a cluster.
	isLaterBuild := target.Release != "" && release.IsBuildOfOther(versionToExcuse(o), target.Release)
	subject.MayDiffer = isLaterBuild || (isCluster && o.Source.IsDisposable())

	if o.Defects {
		return subject
	}

	defects, _ := defectsOf(o, d) // Run returns the error
	for _, defect := range defects {
		subject.Defects = append(subject.Defects, defect.ID)
	}
	return subject
}

// versionToExcuse returns the version whose known defects and differences are no findings.
func versionToExcuse(o Options) string {
	if o.Baseline != nil {
		return o.Baseline.file.Target.Version
	}
	return o.Source.Target().Version
}

// defectsOf returns the known defects of the server. With a baseline they are those of its version, because any other is a change.
func defectsOf(o Options, d deployment) ([]requirements.KnownDefect, error) {
	target := *o.Source.Target()
	target.Version = versionToExcuse(o)
	defects, err := requirements.DefectsOf(&target, d.conditions)

	// The baseline shows whether such a defect is gone.
	isDecided := func(defect requirements.KnownDefect) bool { return o.Baseline != nil && defect.PresumedFixed }
	return slices.DeleteFunc(defects, isDecided), err
}

func isCluster(target *fixtures.Target, shown harm.Deployment) bool {
	return target.Cluster != nil || shown.Cluster == harm.Yes
}

// obstacleToSweep returns why a target gets no sweep.
func obstacleToSweep(target *fixtures.Target, shown harm.Deployment, isStarted bool) exclusion {
	// With a baseline or --line, the line of the run need not be that of the server.
	ownLine := cmp.Or(fixtures.LineOf(target.Version), target.Line)
	simulated, _ := release.Find(target.Line)
	isConfirmed := simulated.ClustersAreSwept && (!target.IsRelease || ownLine == target.Line)

	switch {
	case isCluster(target, shown) && !isStarted && !isConfirmed:
		return exclusion{reason: "no run has shown the sweep to be harmless on a running cluster of line " + ownLine}
	case target.Doubt() != "":
		return exclusion{reason: "the sweep needs one known node of a complete cluster"}
	case lacksAdministrator(target):
		return noAdministrator
	}
	return exclusion{}
}

// recordedSweep returns the suite of the sweep as a recorded run has planned it, or none.
func recordedSweep(log *reports.Log) []Suite {
	if !slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.Area == sweep.Area }) {
		return nil
	}

	reasons := map[string]exclusion{} // by check
	for _, r := range log.Results {
		if r.Verdict == reports.Inapplicable && r.Code == "line" {
			reasons[r.Check] = exclusion{r.Obstacle, r.Reason}
		}
	}

	recorded := sweep.New(sweep.OptionsOf(log))
	all := []Suite{recorded.Suite()}
	all[0].Checks = append(all[0].Checks, recorded.CustomChecksOf(log.Plan)...)
	exclude(all, reasons)
	return all
}
