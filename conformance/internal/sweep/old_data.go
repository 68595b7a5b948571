package sweep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The scenarios that read data while it ages. RestartedDataScenario needs a server with a data directory.
const (
	OldDataScenario       = Area + ".old-data"
	RestartedDataScenario = Area + ".old-data-restarted"
)

const (
	// oldCopies is the number of attempts at each case.
	oldCopies = 2
	// oldRequests is mostRequests for these scenarios, whose heartbeats must not wait for long.
	oldRequests = 5
)

// answersNotKept is the reason code of a check whose answers the next baseline lacks.
const answersNotKept = "answers-not-kept"

// agedEvent is a copy of an item in the log. The event has the name of the check.
type agedEvent struct {
	Doubt string `json:"doubt,omitempty"`
}

func (s *Sweep) oldDataScenarios() []engine.Scenario[*fixtures.Target] {
	return []engine.Scenario[*fixtures.Target]{
		{
			ID: OldDataScenario, Class: engine.Shared, Need: engine.NeedsTime, Duration: 305 * time.Second, Waiting: s.timeLimit(),
			Description: "Items and their twins are edited, emptied or abandoned, and read through all routes while they age.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				s.newOldRun(target).recordAging(ctx, rec)
				return nil
			},
		},
		{
			ID: RestartedDataScenario, Class: engine.Exclusive, Need: engine.NeedsTime, Server: &engine.Server{Name: "old-data"},
			Duration: 270 * time.Second, Waiting: s.timeLimit(),
			Description: "Items are stored before and after a snapshot of Raft, and read through all routes while the restarted server ages.",
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				return s.newOldRun(target).recordAgingAfterRestart(ctx, rec)
			},
		},
	}
}

func (s *Sweep) newOldRun(target *fixtures.Target) *run {
	own := *target
	own.UseSystemNetwork()

	r := s.newRun(&own)
	r.turns = make(chan struct{}, oldRequests)
	return r
}

// oldGroups returns the copies for the planned checks of a scenario. The suffix follows the names of the items.
func (r *run) oldGroups(ctx context.Context, rec *engine.Recorder, scenario, suffix string) (groups []oldGroup) {
	for _, item := range oldItems() {
		if item.scenario != scenario || !r.planned[item.check()] || r.lacksFeatureOf(r.asCase(item)) {
			continue
		}

		g := oldGroup{item: item, name: item.Name + suffix}
		for range oldCopies {
			g.copies = append(g.copies, r.newOldCopy(ctx, item, rec))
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

func (r *run) recordAging(ctx context.Context, rec *engine.Recorder) {
	groups := r.oldGroups(ctx, rec, OldDataScenario, "")
	defer r.closeGroups(groups)

	var connections, configs, data []oldGroup
	for _, g := range groups {
		switch {
		case g.item.isConnection():
			connections = append(connections, g)
		case g.item.Area == description.ConfigArea:
			configs = append(configs, g)
		default:
			data = append(data, g)
		}
	}

	// Connections need the longest time, and no data.
	var beside sync.WaitGroup
	beside.Go(func() { forEachCopy(ctx, connections, func(c *oldCopy) { c.age(ctx, nil) }) })

	// The items of an area begin together, when the server has done most of its work. No cleaner limits the set-up of configurations.
	r.awaitStorage(ctx)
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
	r.recordGroups(ctx, groups, rec)
}

func (r *run) closeGroups(groups []oldGroup) {
	for _, g := range groups {
		for _, c := range g.copies {
			c.clients.close()
		}
	}
	r.closeClients()
}

// recordGroups keeps the answers, and writes the events for each check.
func (r *run) recordGroups(ctx context.Context, groups []oldGroup, rec *engine.Recorder) {
	if ctx.Err() != nil {
		return
	}

	for _, g := range groups {
		g.keep(r.Answers)
		for _, c := range g.copies {
			rec.Fact(g.item.check(), agedEvent{Doubt: c.doubt})
		}
	}

	for _, item := range oldItems() {
		own := slices.DeleteFunc(slices.Clone(groups), func(g oldGroup) bool { return g.item != item })
		if r.Baseline == nil || len(own) == 0 {
			continue
		}

		var result reports.BaselineComparison
		for _, g := range own {
			for stage := range item.Stages {
				g.compareStage(r.Baseline, stage, &result)
			}
		}
		rec.Fact(comparedEvent(item.check()), result)
	}
}

func (s *Sweep) oldDataChecks() (checks []engine.Check) {
	for _, item := range oldItems() {
		reason, obstacle := s.obstacleToOldItem(item)
		check := engine.Check{
			ID: item.check(), Requirement: item.requirement(), Scenarios: []string{item.scenario}, WithFaults: true,
			Rule: engine.Rule{
				Description: "The background jobs of the server should treat old data as in the baseline.",
				Expected:    "the answers of the baseline, at the same ages", Level: reports.Should, Tier: "complete", Sources: s.sources(),
				Applies: reason == "", NotApplicableReason: reason, Obstacle: obstacle,
			},
			Verify: item.verify,
		}
		if reason == "" {
			check.Features = s.asCase(item).features()
		}
		checks = append(checks, check)
	}
	return checks
}

func (s *Sweep) obstacleToOldItem(item *oldItem) (string, reports.Obstacle) {
	c := s.asCase(item)
	switch {
	case s.Excluded != "":
		return s.Excluded, s.ExcludedBy
	case c == nil:
		return fmt.Sprintf("Nacos %s lacks an operation of this check", s.Version), reports.ObstacleRelease
	case !s.keepsAnswers():
		return notRecorded, ""
	case !s.IsStarted || s.IsCluster:
		return "the check needs a single server that nacos-tck starts: use --dist or --process", ""
	case item.scenario == RestartedDataScenario:
		return cmp.Or(s.NoStorage, s.obstacleTo(c)), ""
	}
	return s.obstacleTo(c), ""
}

func (item *oldItem) verify(_ gomega.Gomega, h engine.History) {
	var doubt string
	for _, event := range h.Named(item.check()).Events() {
		doubt = cmp.Or(doubt, decodeEvent[agedEvent](event).(agedEvent).Doubt)
	}

	var compared reports.BaselineComparison
	if event, exists := h.Named(comparedEvent(item.check())).First(); exists {
		compared = decodeEvent[reports.BaselineComparison](event).(reports.BaselineComparison)
		h.ReportComparison(compared)
	}

	switch {
	case compared.Undecided > 0:
		reason := cmp.Or(doubt, "the answers differ only briefly or in one attempt, or are missing")
		h.Decide(reports.Inconclusive, "undecided", fmt.Sprintf("%d cases are undecided, because %s", compared.Undecided, reason))
	case compared.Compared > 0 && doubt != "":
		h.Decide(reports.Pass, answersNotKept, fmt.Sprintf("%d cases, but %s", compared.Compared, doubt))
	case compared.Compared > 0:
		h.Decide(reports.Pass, "", fmt.Sprintf("%d cases", compared.Compared))
	case doubt != "":
		h.Decide(reports.Inapplicable, answersNotKept, "not all answers of this run can be a baseline: "+doubt)
	}
	h.Decide(reports.Inapplicable, reports.AnswersKept, keptForBaseline)
}
