package conformance

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Options say what to test and on which server.
type Options struct {
	engine.Options
	// Source provides the server. The caller closes it.
	Source fixtures.Source
	// SDK is the client library for the scenarios that need one. Without it, their checks do not apply. Package
	// fixtures/nacossdk has the official Go client.
	SDK fixtures.SDK
	// OneWay leaves out the checks for which the server must reach this machine: those of health checks and of pushes over UDP. Run
	// does so by itself if the server is certainly behind a tunnel.
	OneWay bool
	// Sweep adds the area sweep, which sends thousands of generated cases to all routes; see docs/testing-a-server.md.
	Sweep bool
	// Operations adds routes to the sweep of a run with Keep or Baseline, on a server whose data ends with the run. It may be nil.
	Operations *Operations
	// Baseline makes the run fail only for what has changed since an earlier run with the same selection. It may be nil. Accepted are the
	// differences from it that are intended.
	Baseline *Baseline
	Accepted []reports.Acceptance
	// Varying are the properties whose values may differ from Baseline.
	Varying []fixtures.VaryingProperty
	// AcceptedFile names the file of Accepted, for the advice in reports. It may be empty.
	AcceptedFile string
	// Keep gets the verdicts and the whole answers of the run, and may be nil. With Keep or Baseline, a server that may be discarded also
	// gets the cases of the sweep that have no recorded answers, and the checks that wait.
	Keep *Baseline
	// Base is the build of the baseline. It is the control for suspected changes, and may be nil.
	Base Build
	// Fresh is the build of Source, for the checks that run again. Without it, they run on Source. Run no longer needs Source when it
	// calls Base or Fresh, if Fresh is set.
	Fresh Build
	// OneBuildAtATime is for builds that must not run side by side, because they share a database, a port or a directory.
	OneBuildAtATime bool
	// RestartAfterCrash makes the run start a crashed server again, and decide the other checks. It still ends with reports.ExitTarget.
	// It has no effect on a server that the run cannot restart.
	RestartAfterCrash bool
	// Header is the first record of the log.
	Header reports.Header
	// Expectations list the known failures of the server.
	Expectations []reports.Expectation
	// Catalogue is that of the file with the expectations: newer checks run, but do not change the exit code. If it is 0, all checks
	// count without Expectations, and with them those that existed before files had this number.
	Catalogue int
	// WritesExpectations says that a file will be made from the run. Checks then run again to find races, and the sweep sends each
	// race in both orders.
	WritesExpectations bool
	// MayUseCatalogue makes the catalogue the control of a run without another one, if it was confirmed on the release of the server.
	MayUseCatalogue bool
	// Sink stores the log during the run, Observer shows the progress. Both may be nil.
	Sink     engine.Sink
	Observer engine.Observer

	// round is nil in the main run.
	round *suspect.Round
	// isControl is true for a main run that only shows whether the server survives it.
	isControl bool
	// ways are those of the main run. They are nil until it has found them.
	ways *runWays
	// widespread has the changes that many routes have shown in the main run. It is empty in that run.
	widespread []changes.Replacement
}

// Plan returns what Run will do. It fails if the selection matches nothing. It reads from the server which writes would harm it.
func Plan(o Options) (*engine.Plan[*fixtures.Target], error) {
	d := deploymentOf(context.Background(), o.Source)
	return planFor(o, d, reach{isOneWay: o.OneWay}, sweepFor(o, d))
}

func planFor(o Options, d deployment, reach reach, generated *sweep.Sweep) (*engine.Plan[*fixtures.Target], error) {
	suites, err := suitesFor(o.Source.Target())
	if err != nil {
		return nil, err
	}
	if o.SDK == nil {
		excludeSDK(suites)
	}
	if !hasCluster(o.Source) {
		excludeCluster(suites)
	}
	if !hasStorage(o.Source) {
		excludeStorage(suites)
	}
	if !hasAuthentication(o.Source) {
		excludeAuthentication(suites)
	}
	if lacksAdministrator(o.Source.Target()) {
		excludeAdministration(suites, o.Source)
		doubtHiddenSwitches(suites)
	}
	reach.adapt(suites)
	if generated != nil {
		suites = append(suites, generated.Suite())
	}
	assignServers(suites, o)

	if o.isGate() {
		o.Waits = true
		o.TimePerCase = timePerCase(o.Source)
	}
	o.Also = slices.Concat(o.Also, checksOfCells(suites, o))
	o.OneTargetEach = o.Source.CanStartNew()
	o.MaxLive = d.maxLive(o)
	o.Forbidden = d.risks.forbidden(o)
	o.Disturbed = disturbances(o.Source.Target())
	o.Destructive = o.Destructive || o.Source.IsDisposable()
	o.LatenessPolicy = Trust()
	return engine.NewPlan(suites, o.Options)
}

// checksOfCells returns all checks of the cells that the selection names in the table of clients, such as go-listen-early for go-listen.
// A cell that lacks one of them would be not tested. Labels and repetitions choose single checks.
func checksOfCells(all []Suite, o Options) (ids []string) {
	if o.round != nil || o.Labels != "" {
		return nil
	}

	for _, suite := range all {
		for _, c := range suite.Checks {
			if c.Requirement == "naming.compat.official-clients" && o.Names(c.ID) {
				ids = append(ids, c.ID)
			}
		}
	}
	return ids
}

// isGate reports whether the run writes or compares a baseline, on a server that ends with the run.
func (o Options) isGate() bool {
	return (o.Keep != nil || o.Baseline != nil) && o.Source.IsDisposable()
}

// timePerCase returns the expected pace of the sweep in a gate on two cores, for the reference server or for Nacos.
func timePerCase(source fixtures.Source) time.Duration {
	if source.CanStartNew() {
		return 3 * time.Millisecond
	}
	return 25 * time.Millisecond
}

// excludeSDK excludes the checks that need a client library.
func excludeSDK(all []Suite) {
	for _, suite := range all {
		for i := range suite.Checks {
			if rule := &suite.Checks[i].Rule; rule.Applies && slices.Contains(suite.Checks[i].Labels, suites.LabelSDK) {
				rule.Applies = false
				rule.NotApplicableReason = "the check needs a client library, which this program does not have"
			}
		}
	}
}

// Trust returns the policy for failures that depend on measured times: they are inconclusive if the test machine was too slow.
func Trust() engine.LatenessPolicy { return engine.LatenessPolicy{TimedReasons: match.TimedReasons()} }

// Run warms the server up, runs the scenarios and evaluates the checks. The log is complete even if ctx ends or the server stops responding. Errors
// come from the selection and the sink, or say that the run would harm the server.
func Run(ctx context.Context, o Options) (*reports.Log, error) {
	log, _, err := runPlan(ctx, o)
	if err == nil && o.Keep != nil {
		o.Keep.complete(log, o.Baseline)
	}
	return log, err
}

// runPlan makes the main run, or a repetition of some of its checks.
func runPlan(ctx context.Context, o Options) (*reports.Log, *engine.Plan[*fixtures.Target], error) {
	plainCtx, given := ctx, o
	d := deploymentOf(ctx, o.Source)
	generated := sweepFor(o, d)
	plan, err := planFor(o, d, reach{}, generated)
	if err := cmp.Or(err, d.risks.refusal(o)); err != nil {
		return nil, nil, err
	}
	defects, err := defectsOf(o, d)
	if err != nil {
		return nil, nil, err
	}
	env := newEnvironment(o.Source, o.SDK)
	_, env.forbidsInstances = o.Forbidden[string(harm.EphemeralNaming)]
	cleaner := fixtures.NewCleaner(ctx, 0, o.Source.Target().All()...)
	announced := announceWarmUp(o.Observer)
	env.ways = o.waysForWarmUp()
	if !env.IsDisposable() {
		env.unproven = o.formOfComparison().RoutesWithMoves()
	}
	warm := env.warmUp(ctx, env.withAPI(o.Source.Target()))
	if err := d.refusalAfter(warm, o); err != nil && ctx.Err() == nil {
		announced.Stop()
		cleaner.Finish()
		return nil, nil, err
	}
	env.warmUpNodes(ctx)
	env.probeFeatures(o)
	announced.Stop()

	if len(env.unproven) > 0 {
		env.unproven = unprovenMoves(ctx, env, allowedWrites(env, o, plan, d), o.formOfComparison())
	}
	if o.ways == nil {
		o.ways = findWays(ctx, env, o, plan, d, warm)
		o.ways.earlier = tryEarlierSetUps(ctx, env, o)
		given.ways = o.ways
	}
	env.ways = o.ways.used
	env.waysOfScenario = o.ways.forScenarios(env, o, d)
	o.Source.Target().Undo.Adjust(env.safe(o.ways.forms.current()).Form) // a repetition can have another server
	if o.Keep != nil {
		o.Keep.file.Ways = env.safe(env.ways)
	}

	reach := findReach(ctx, env, o, d.risks, plan.Record())
	ctx = reach.inform(ctx)
	o.Also = o.checksOfDifferences(plan)
	if reach.affected > 0 || len(o.Also) > 0 {
		if plan, err = planFor(o, d, reach, generated); err != nil {
			cleaner.Finish()
			return nil, nil, err
		}
	}
	ctx, stopWatching := watchVisibility(ctx, env)
	cleanUp := func() *reports.Cleanup {
		stopWatching()
		return cleaner.Finish()
	}

	planned := plan.Record()
	found := env.safe(o.ways.forms.current())
	o.Header = describe(o, warm)
	named := requirements.DefectStatements(versionToExcuse(o), defectsToName(o, defects, planned))
	o.Header.Statements = slices.Concat(reach.statements(), o.Header.Statements, named, d.risks.statements(plan), ways.Statements(found))
	o.Header.Statements = append(o.Header.Statements, ways.UnprovenStatements(env.unproven)...)
	o.Header.Ways = ways.Record(found)
	if generated != nil {
		generated.Select(planned)
		o.Header.Statements = append(o.Header.Statements, generated.LeftOut()...)
		generated.Describe(&o.Header)
	}
	dropDoubt(&o.Header.Target, o.Source.Target().DoubtNote(), planned)
	if o.Baseline != nil {
		o.Header.Baseline = o.Baseline.record(o)
		o.Header.Statements = append(o.Header.Statements, o.Baseline.file.Statements(varyingOf(o))...)
	}

	expectations := slices.Concat(o.rulesOfFile(), excuses(o, defects), forEarlierFile(o, planned), newlySupported(o, plan, generated))
	log, err := engine.Run(client.WithQueues(ctx), engine.Session[*fixtures.Target]{
		Plan: plan, Environment: env, Header: o.Header,
		Expectations: expectations, Sink: o.Sink, Observer: o.Observer, CleanUp: cleanUp,
		Remedy: remedyFor(env, o),
		Doubt:  o.Source.Target().Interruption, Confirm: confirmerFor(plainCtx, given, generated), RestartAfterCrash: restarterFor(ctx, o, env),
	})
	return log, plan, err
}

// confirmerFor returns the function for engine.Session.Confirm. Its context lacks the values for the servers of the main run.
// The sweep may be nil.
func confirmerFor(ctx context.Context, o Options, generated *sweep.Sweep) func(*reports.Log) {
	if o.round != nil || o.isControl || (o.Keep == nil && !o.hasControl() && !o.repeatsForFile()) {
		return nil
	}

	return func(log *reports.Log) {
		if generated != nil {
			o.widespread = generated.Widespread()
		}
		confirm(ctx, o, log)
	}
}
