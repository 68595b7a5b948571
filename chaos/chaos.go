package chaos

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say what to test and on which cluster.
type Options struct {
	engine.Options
	Scenarios []scenario.Scenario
	// Cluster runs one scenario after the other. The caller closes it.
	Cluster cluster.Cluster
	// StartNew, if not nil, starts another such cluster. Then each scenario has its own, and they run side by side.
	StartNew func(context.Context) (cluster.Cluster, error)
	// Supply, if not nil, replaces Cluster between scenarios, and adds clusters for scenarios that run side by side.
	Supply *Supply
	// Upgrade, if not nil, upgrades the nodes in place of the cluster. answers reports whether a node serves clients.
	Upgrade func(ctx context.Context, answers func(node int) bool) error
	// PersistentWrites lets clients write persistent instances during an upgrade from 1.x, which can stop Raft on all nodes.
	PersistentWrites bool
	// Disposable lets the clients publish configurations on a running cluster whose other configurations a restart could then hide.
	// It also lets a watched upgrade begin although the configurations could not be saved.
	Disposable bool
	// To is the version that all nodes must have after Upgrade. Without it, any other version than before will do.
	To string
	// Path describes the steps of an upgrade by the cluster; see Rehearsal.
	Path []cluster.UpgradeStep
	// ReadOnly watches an upgrade without a write.
	ReadOnly bool
	// Watcher records and judges the scenario of an upgrade. Other scenarios need none.
	Watcher Watcher
	// Conformance, if not nil, runs the conformance suites with a selection. An upgrade that writes then compares their results before
	// and after it.
	Conformance func(context.Context, fixtures.Source, engine.Options) (*reports.Log, error)
	// Wait is how long a node may take to start, 0 for DefaultWait.
	Wait time.Duration
	// Period is the time between two reads of a list, 0 for DefaultPeriod.
	Period time.Duration
	// Unsupported are the features and the parts of the workload that the clients do not use.
	Unsupported []string
	// HasEarlierExpectations is true for a file of a release up to 0.8.0. A missing part that its workload did not need then only gets a warning.
	HasEarlierExpectations bool
	// Earlier is the run of the baseline, or nil. A part of the workload that its server could do must not be missing.
	Earlier *reports.Run
	// Base, if not nil, is the old build. It clears the failures that it shows too.
	Base *Base
	// WaysOfBase, if not nil, is the result of FindWaysOfBase. Both builds then get those requests.
	WaysOfBase *api.Ways
	// Again, if not nil, repeats the findings of a run with a control: Base, Earlier, an expectations file, or the catalogue.
	Again *Again
	// SDK is a real client library, or nil. It needs real time.
	SDK fixtures.SDK

	Header       reports.Header
	Expectations []reports.Expectation
	// Sink stores the log during the run. Observer shows the progress, and Notify gets a line for each step. All may be nil.
	Sink     engine.Sink
	Observer engine.Observer
	Notify   func(string)

	// Finished, if not nil, gets the verdict of each scenario as soon as it has ended, one call at a time.
	Finished func(Verdict)

	// The other fields are set by Run. cleanups gets the clean-ups of the conformance runs.
	hidesLeader bool
	// configRisk is why the run changes no configurations, or nil.
	configRisk *harm.Risk
	ways       api.Ways
	clusters   *pool
	defects    []releaseDefects
	gate       *gate
	cleanups   *[]*reports.Cleanup
	// measureLateness is set by tests, because no timer is late in virtual time.
	measureLateness func() (stop func() history.Lateness)
}

const (
	DefaultWait   = 3 * time.Minute
	DefaultPeriod = 500 * time.Millisecond
)

// Plan returns what Run will do. It fails if the selection matches nothing. Without a cluster, it plans for three nodes that can
// have every fault.
func Plan(o Options) (*engine.Plan[cluster.Cluster], error) {
	o.gate = cmp.Or(o.gate, &gate{})

	var suites []engine.Suite[cluster.Cluster]
	for _, s := range o.Scenarios {
		if isUpgrade(s) && o.Watcher == nil {
			return nil, errNoWatcher
		}
		suites = append(suites, o.suite(s))
	}
	o.MaxLive = o.parallel()
	o.LatenessPolicy = trust()
	return engine.NewPlan(suites, o.Options)
}

// parallel returns how many scenarios run at the same time.
func (o Options) parallel() int {
	switch {
	case o.StartNew != nil:
		return cmp.Or(o.MaxLive, cheapClusters(o.size(), runtime.GOMAXPROCS(0)))
	case o.Supply != nil:
		return max(o.Supply.Parallel, 1)
	}
	return 1
}

// trust makes failures inconclusive if the clients were so late that they may have missed beats. Lost data stays a failure.
func trust() engine.LatenessPolicy {
	return engine.LatenessPolicy{
		TrustedLateness: 5 * time.Second,
		TimedReasons: []string{
			string(history.Missing), string(history.NotHealthy), string(history.Stale), string(history.Unavailable),
			invariant.HandoverGap, invariant.CopyNotRepaired, invariant.NotForwarded, invariant.MissingDuringChange,
		},
	}
}

// Run runs the scenarios and evaluates the invariants. The result is complete even if ctx ends. Errors come from the selection and
// the sink. The known defects of an official release are named, and count as failures only with Options.Defects.
func Run(ctx context.Context, o Options) (*reports.Run, error) {
	given := o
	var err error
	if o.defects, err = o.knownDefects(ctx); err != nil {
		return nil, err
	}
	if o.measureLateness == nil {
		o.measureLateness = measureLateness
	}
	o.cleanups = new([]*reports.Cleanup)
	o.gate = &gate{}
	// With StartNew, the run can be in virtual time, from where it cannot reach Cluster.
	if o.StartNew == nil && o.Cluster != nil && o.size() > 1 {
		o.hidesLeader = !workload.ShowsLeader(ctx, o.Cluster.Nodes())
	}
	o.configRisk = o.riskOfConfigs(ctx)
	o.clusters = newPool(o)
	defer o.clusters.close()
	o.serializeCallbacks()
	plan, err := Plan(o)
	if err != nil {
		return nil, err
	}
	o.announce(plan.Record())
	o.clusters.waiting.Store(int64(len(plan.Record().Timelines)))
	excuses, statements := o.excuses(plan.Record())
	*o.gate = gate{checks: plan.Record().Checks, expectations: slices.Concat(o.Expectations, excuses, o.newReadBack(plan.Record()))}
	o.Header.Statements = slices.Concat(o.Header.Statements, statements, o.harmStatements())
	o.Header.Line = o.line()
	o.Header.Start = time.Now()
	o.Header.Target.Notes = slices.Concat(o.Header.Target.Notes, o.skipped(plan.Record()))
	var cleanUp func() *reports.Cleanup
	var doubt func() string
	if o.Cluster != nil {
		doubt = o.Cluster.Nodes()[0].Interruption
		cleaner := fixtures.NewCleaner(ctx, cmp.Or(o.Wait, fixtures.StartTime), o.Cluster.Nodes()...)
		cleanUp = func() *reports.Cleanup { return joinCleanups(cleaner.Finish(), *o.cleanups) }
	}
	found, refused, areNeeded := o.findWays(ctx, plan.Record())
	if areNeeded {
		o.ways = found
		o.Header.Ways = ways.Record(found)
		if plan, err = Plan(o); err != nil { // its scenarios have a copy of the options
			return nil, err
		}
	}
	log, err := engine.Run(ctx, engine.Session[cluster.Cluster]{
		Plan: plan, Environment: environment{}, Header: o.Header, Expectations: o.gate.expectations,
		Sink: o.Sink, Observer: o.Observer, CleanUp: cleanUp, Doubt: doubt,
		Confirm: failingFor(refused, given.confirm(ctx, o.clusters, o.defects)),
	})
	if err != nil {
		return nil, err
	}
	return assemble(log, o.Watcher), nil
}

// skipped returns a note on the selected scenarios that the cluster cannot have.
func (o Options) skipped(plan reports.Plan) []string {
	var names []string
	var first error
	for _, s := range o.Scenarios {
		selected := slices.ContainsFunc(plan.Checks, func(c reports.PlannedCheck) bool { return c.Area == s.Name && c.NotRun == "" })
		if err := o.CanRunScenario(s); selected && err != nil {
			names = append(names, s.Name)
			first = cmp.Or(first, err)
		}
	}
	if first == nil {
		return nil
	}
	return []string{fmt.Sprintf("Not possible on this cluster: %s. For %s: %v.", strings.Join(names, ", "), names[0], first)}
}

// CanRun returns why the cluster cannot have the faults of some steps, or nil.
func (o Options) CanRun(steps ...scenario.Step) error {
	if o.Cluster == nil {
		return nil
	}
	faults, _, err := scenario.Plan(steps, o.size())
	for _, f := range faults {
		switch {
		case err != nil, f.Kind == cluster.Upgrade && o.Upgrade != nil:
		case !f.Kind.OfClients():
			err = o.Cluster.CanInject(f)
		case !slices.Contains(fixtures.LinesWith(fixtures.GRPC), o.line()) || slices.Contains(o.Unsupported, fixtures.GRPC):
			err = fmt.Errorf("the fault %s needs a server with gRPC", f.Kind)
		}
	}
	return err
}

// CanRunScenario returns why the cluster cannot have the workload or the faults of a scenario, or nil.
func (o Options) CanRunScenario(s scenario.Scenario) error {
	for _, e := range s.Workload {
		if e.Needs() == "" || o.Cluster == nil {
			continue
		}
		if lines := fixtures.LinesWith(e.Needs()); !slices.Contains(lines, o.line()) {
			return fmt.Errorf("the workload %s needs line %s or later", e, lines[0])
		}
	}

	startsClusters := o.StartNew != nil || o.Supply != nil
	if o.needsWholeRaftLog(s) && !startsClusters {
		return fmt.Errorf("with the known defect %s, the node may never get its data back; --defects accepts that", snapshotNotSent)
	}
	return o.CanRun(s.Steps...)
}

func (o Options) size() int {
	if o.Cluster == nil {
		return 3
	}
	return len(o.Cluster.Nodes())
}

func (o Options) line() string {
	if o.Cluster == nil {
		return fixtures.DefaultLine
	}
	return o.Cluster.Nodes()[0].Line
}

// environment leaves all to the scenarios. They take their cluster from the pool, because they may have to replace it. They also find
// out by themselves what it has, and expect it not to answer at times.
type environment struct{}

func (environment) Lease(context.Context, string, engine.Class) (cluster.Cluster, func(), error) {
	return nil, nil, nil
}

func (environment) CanStartNew() bool             { return false }
func (environment) IsDisposable() bool            { return false }
func (environment) Feature(string) engine.Support { return engine.Answered }
func (environment) FeatureAnswer(string) string   { return "" }
func (environment) Alive(context.Context) error   { return nil }
