package conformance

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/cluster"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// hasCluster reports whether the source has several nodes, or can start them.
func hasCluster(source fixtures.Source) bool {
	_, starts := source.(fixtures.ClusterSource)
	return starts || len(source.Target().Nodes) > 1
}

// excludeCluster excludes the checks that compare nodes.
func excludeCluster(all []Suite) {
	for _, suite := range all {
		for i := range suite.Checks {
			if rule := &suite.Checks[i].Rule; suite.Area == cluster.Area && rule.Applies {
				rule.Applies = false
				rule.NotApplicableReason = "the check compares the nodes of a cluster: name them with --target a,b,c"
			}
		}
	}
}

// useValuesOfClusters gives the checks the values that their requirements have on a node of a cluster.
func useValuesOfClusters(all []Suite, testedAs string) {
	areas, _ := requirements.Load() // the suites were made from them
	values := map[string]*requirements.Value{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			values[r.ID] = r.On(testedAs).InCluster
		}
	}
	for _, suite := range all {
		for i := range suite.Checks {
			if check := &suite.Checks[i]; values[check.Requirement] != nil {
				value := values[check.Requirement]
				check.Rule.Expected = value.Expected
				check.Rule.Window = engine.Window(value.Window)
				check.Rule.Values = value.Values
			}
		}
	}
}

// SuitesOf returns the suites with the rules for the server of a recorded run.
func SuitesOf(log *reports.Log) ([]Suite, error) {
	testedAs := cmp.Or(log.Header.Target.Release, log.Header.Line)
	all, err := Suites(testedAs)
	if log.Header.Target.InCluster {
		useValuesOfClusters(all, testedAs)
	}
	excludeAsRecorded(all, log)
	applied := func(c reports.PlannedCheck) bool {
		return c.Area == cluster.Area && slices.ContainsFunc(log.Results, func(r reports.Result) bool {
			return r.Check == c.ID && r.Verdict != reports.Inapplicable
		})
	}
	planned := func(t reports.PlannedTimeline) bool { return cluster.HasScenario(t.ID) } // a killed run has no results
	if !slices.ContainsFunc(log.Plan.Checks, applied) && !slices.ContainsFunc(log.Plan.Timelines, planned) {
		excludeCluster(all)
	}
	if !hadStorage(log) {
		excludeStorage(all)
	}
	if !hadAuthentication(log) {
		excludeAuthentication(all)
	}
	return append(all, recordedSweep(log)...), err
}

func (e environment) leaseCluster(ctx context.Context) (target *fixtures.Target, release func(), err error) {
	source, starts := e.Source.(fixtures.ClusterSource)
	if !starts {
		return e.withAPI(e.Target()), func() {}, nil
	}
	var end func()
	e.oneLeaseAtATime(func() { target, end, err = source.LeaseCluster(ctx) })
	if err != nil {
		return nil, nil, engine.Untestable("a cluster is needed: %w", err)
	}
	return e.withAPI(target), func() { e.oneLeaseAtATime(end) }, nil
}

func (e environment) oneLeaseAtATime(change func()) {
	e.leasing <- struct{}{}
	defer func() { <-e.leasing }()
	change()
}

// warmUpNodes warms up all nodes. The first request that a real one forwards can take many seconds.
func (e environment) warmUpNodes(ctx context.Context) {
	var warming sync.WaitGroup
	defer warming.Wait()
	for _, node := range e.Target().Nodes {
		node := e.withAPI(node)
		node.Cluster = nil // so that it gets instances of other nodes too
		warming.Go(func() { e.warmUp(ctx, node) })
	}
}

// dropDoubt makes failures count if a run only compares nodes: these checks allow for the time that replication takes.
func dropDoubt(target *reports.Target, doubtNote string, plan reports.Plan) {
	other := func(t reports.PlannedTimeline) bool { return !cluster.HasScenario(t.ID) }
	if target.Doubt != "" && !slices.ContainsFunc(plan.Timelines, other) {
		target.Doubt = ""
		target.Notes = slices.DeleteFunc(target.Notes, func(note string) bool { return note == doubtNote })
	}
}
