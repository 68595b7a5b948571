// Package aging creates the items of items.yaml, and reads them while the background jobs of a server work on them.
//
// A new item needs its mutants in refserver/mutants/jobs.go.
package aging

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The scenarios that read data while it ages. RestartedScenario needs a server with a data directory.
const (
	Scenario          = testcase.Area + ".old-data"
	RestartedScenario = testcase.Area + ".old-data-restarted"
)

const (
	// oldCopies is the number of attempts at each case.
	oldCopies = 2
	// oldRequests limits the requests on the server in these scenarios, whose heartbeats must not wait for long.
	oldRequests = 5
)

// oldGroups returns the copies for the planned checks of a scenario. The suffix follows the names of the items.
func oldGroups(ctx context.Context, r *send.Run, rec *engine.Recorder, planned map[string]bool, scenario, suffix string) (groups []oldGroup) {
	for _, item := range Items() {
		item = item.under(r.Answers.Rules)
		if item.scenario != scenario || !planned[item.Check()] || r.Deployment.LacksFeatureOf(AsCase(r.Line, item)) {
			continue
		}

		g := oldGroup{item: item, name: item.Name + suffix}
		for range oldCopies {
			g.copies = append(g.copies, newOldCopy(ctx, r, item, rec))
		}
		groups = append(groups, g)
	}
	return groups
}

// forEachCopy calls a function for all copies side by side. It spreads the calls over a round, so that one bad moment of the server
// does not meet both copies of an item.
func forEachCopy(ctx context.Context, groups []oldGroup, do func(*oldCopy)) {
	var calls sync.WaitGroup
	for i, g := range groups {
		for n, c := range g.copies {
			calls.Go(func() {
				poll.Sleep(ctx, roundTime*time.Duration(n*len(groups)+i)/time.Duration(oldCopies*len(groups)))
				do(c)
			})
		}
	}
	calls.Wait()
}

// Record lets the items of the planned checks age, and writes the events of those checks.
func Record(ctx context.Context, r *send.Run, planned map[string]bool, rec *engine.Recorder) {
	r.AllowRequests(oldRequests)
	groups := oldGroups(ctx, r, rec, planned, Scenario, "")
	defer closeGroups(r, groups)

	var connections, configs, data []oldGroup
	for _, g := range groups {
		switch {
		case g.item.isConnection():
			connections = append(connections, g)
		case g.item.Area == operations.ConfigArea:
			configs = append(configs, g)
		default:
			data = append(data, g)
		}
	}

	// Connections need the longest time, and no data.
	var beside sync.WaitGroup
	beside.Go(func() { forEachCopy(ctx, connections, func(c *oldCopy) { c.age(ctx, nil) }) })

	// The items of an area begin together, when the server has done most of its work. No cleaner limits the set-up of configurations.
	r.AwaitStorage(ctx)
	beside.Go(func() {
		forEachCopy(ctx, configs, func(c *oldCopy) { c.createWithRetries(ctx) })
		forEachCopy(ctx, configs, func(c *oldCopy) { c.age(ctx, nil) })
	})

	began := time.Now()
	forEachCopy(ctx, data, func(c *oldCopy) { c.create(ctx) })
	forEachCopy(ctx, data, func(c *oldCopy) {
		c.limit("the set-up", time.Since(began), longestCreation)
		c.age(ctx, nil)
	})

	beside.Wait()
	recordGroups(ctx, r, groups, rec)
}

func closeGroups(r *send.Run, groups []oldGroup) {
	for _, g := range groups {
		for _, c := range g.copies {
			c.clients.close()
		}
	}
	r.CloseClients()
}

// noteChanges finds the widespread changes in a run that has no other cases.
func noteChanges(oracle *judge.Oracle, groups []oldGroup) {
	for _, g := range groups {
		for stage := range g.item.Stages {
			oracle.NoteAgedChanges(g.stage(stage))
		}
	}
}

// recordGroups keeps the answers, and writes the events for each check.
func recordGroups(ctx context.Context, r *send.Run, groups []oldGroup, rec *engine.Recorder) {
	if ctx.Err() != nil {
		return
	}

	for _, g := range groups {
		g.keep(r.Answers)
		for _, c := range g.copies {
			rec.Fact(g.item.Check(), judge.AgedEvent{Doubt: c.doubt})
		}
	}

	if r.Oracle.Baseline != nil {
		noteChanges(r.Oracle, groups)
	}

	for _, item := range Items() {
		own := slices.DeleteFunc(slices.Clone(groups), func(g oldGroup) bool { return g.item.Check() != item.Check() })
		if r.Oracle.Baseline == nil && slices.ContainsFunc(own, oldGroup.wasSlow) {
			rec.Fact(judge.ComparedEvent(item.Check()), reports.BaselineComparison{NotKept: len(own[0].reads())})
		}
		if r.Oracle.Baseline == nil || len(own) == 0 {
			continue
		}

		var result reports.BaselineComparison
		for _, g := range own {
			for stage := range item.Stages {
				aged := g.stage(stage)
				aged.ShouldBeKept = r.Oracle.HasSameCases()
				aged.Compare(r.Oracle.Baseline, r.Oracle.IsWidespread, &result)
			}
		}
		rec.Fact(judge.ComparedEvent(item.Check()), result)
	}
}
