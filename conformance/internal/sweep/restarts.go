package sweep

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
)

// RestartScenario is the scenario that needs a server with a data directory.
const RestartScenario = Area + ".restarts"

// storedItem is a kind of data that must outlast restarts.
type storedItem struct {
	check string
	area  *description.Area
	// testCase has the steps that create and read the item.
	*testCase
}

func (l *line) storedItems() (all []storedItem) {
	for _, a := range description.Load().Areas {
		for _, name := range slices.Sorted(maps.Keys(a.Stored)) {
			c := &testCase{name: name, given: l.parse(a.States[a.Stored[name].Given]), reads: l.parse(a.Stored[name].Reads)}
			all = append(all, storedItem{check: a.Name + "." + Area + ".stored." + name, area: a, testCase: c})
		}
	}
	return all
}

// storedEvent is an item before and after the restarts. The event has the name of the check.
type storedEvent struct {
	Written string      `json:"written"`
	Before  observation `json:"before"`
	After   observation `json:"after"`
}

// storedCopy is an item on the server.
type storedCopy struct {
	item    storedItem
	attempt *attempt
	event   storedEvent
}

func (s *Sweep) restartScenario() engine.Scenario[*fixtures.Target] {
	return engine.Scenario[*fixtures.Target]{
		ID: RestartScenario, Class: engine.Exclusive, Need: engine.NeedsCPU,
		Duration: plannedTime, RestartsAfter: time.Second, Waiting: s.timeLimit(),
		Description: "Each kind of stored item is written before and after the server is killed. Two more restarts follow.",
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			return s.newRun(target).recordRestarts(ctx, rec)
		},
	}
}

func (r *run) recordRestarts(ctx context.Context, rec *engine.Recorder) error {
	defer r.closeClients()
	kill := r.target.KillAndStart
	if kill == nil {
		kill = r.target.Restart
	}

	var copies []*storedCopy
	var many []*numberedConfig
	stages := []struct {
		written string
		restart func(context.Context) error
	}{
		{"", r.target.Restart}, // other scenarios share this restart, and end before the next one
		{"before a kill", kill},
		{"after a kill", r.target.Restart},
		{"", r.target.Restart},
	}
	for i, stage := range stages {
		if i == len(stages)-1 && r.planned[manyConfigsID] { // they make each start slower
			many = r.storeMany(ctx)
		}
		if stage.written != "" {
			copies = append(copies, r.store(ctx, stage.written)...)
		}
		if err := engine.Restart(ctx, stage.restart); err != nil {
			return engine.Untestable("a server that starts again is needed: %w", err)
		}
		client.NoteRestart(r.target, rec)
		r.closeClients()
	}

	deadline := time.Now().Add(client.LoadTime)
	for _, c := range copies {
		for c.isLost(ctx) && time.Now().Before(deadline) && ctx.Err() == nil {
			poll.Sleep(ctx, time.Second)
		}
		rec.Fact(c.item.check, c.event)
	}

	if r.planned[manyConfigsID] {
		rec.Fact(manyConfigsID, r.readMany(ctx, many, deadline))
	}
	return nil
}

// store writes and reads one item of each kind. It tries again while a server that has just started refuses writes.
func (r *run) store(ctx context.Context, written string) (copies []*storedCopy) {
	deadline := time.Now().Add(client.LoadTime)
	for _, item := range r.storedItems() {
		if r.obstacleToItem(item) != "" {
			continue
		}

		a := r.newAttempt(false)
		a.create(ctx, item.given)
		for a.observed.Blocked != "" && a.observed.Answer.Outcome != noRoute && time.Now().Before(deadline) && ctx.Err() == nil {
			poll.Sleep(ctx, time.Second)
			a = r.newAttempt(false)
			a.create(ctx, item.given)
		}
		copies = append(copies, &storedCopy{item: item, attempt: a})
	}

	r.waitOutVisibility(ctx) // no read shows when the server has stored the changes
	for _, c := range copies {
		c.attempt.readEffect(ctx, c.item.testCase)
		c.event = storedEvent{Written: written, Before: c.attempt.observed}
	}
	return copies
}

func (c *storedCopy) isLost(ctx context.Context) bool {
	c.attempt.readEffect(ctx, c.item.testCase)
	c.event.After = c.attempt.observed
	return c.item.changeIn(c.event) != nil
}

// changeIn returns nil if the restarts have kept the item. Its health is left out, because that shows when a health check has last run.
// The requirement naming.health.restart-keeps-health tests the health with the checks turned off.
func (item storedItem) changeIn(stored storedEvent) *difference {
	expected := stored.Before
	expected.Reads = nil
	for _, read := range stored.Before.Reads {
		read.Facts = maps.Clone(read.Facts)
		maps.DeleteFunc(read.Facts, func(path, _ string) bool { return compare.PropertyOf(path) == "healthy" })
		expected.Reads = append(expected.Reads, read)
	}
	return item.wrongEffect(stored.After, expected)
}

func (s *Sweep) obstacleToItem(item storedItem) string {
	reason := cmp.Or(s.Excluded, s.NoStorage, s.changingSetting(item.testCase))
	if s.IsCluster {
		reason = cmp.Or(reason, "the check restarts a single server")
	}
	if item.area.InDatabase {
		reason = cmp.Or(reason, s.NoDatabase)
	}
	if item.area.Name == description.AuthArea {
		reason = cmp.Or(reason, s.NoLogin)
	}
	for _, step := range item.requests() {
		reason = cmp.Or(reason, s.harmOf(step))
	}
	return reason
}

func (s *Sweep) restartCheck(item storedItem) engine.Check {
	reason := s.obstacleToItem(item)
	return engine.Check{
		ID: item.check, Requirement: item.area.Name + "." + Area + ".stored", Scenarios: []string{RestartScenario}, Features: item.features(),
		Rule: engine.Rule{
			Description: "The server must keep what it has stored through a kill and two further restarts.",
			Violation:   fmt.Sprintf("Data of the area %s changes with a kill and two further restarts", item.area.Name),
			Expected:    "the same answers as before", Level: reports.Must, Tier: "complete", Sources: s.sources(),
			Applies: reason == "", NotApplicableReason: reason, Obstacle: s.ExcludedBy,
		},
		Verify: func(g gomega.Gomega, h engine.History) {
			events := h.Named(item.check).Events()
			g.Expect(events).NotTo(gomega.BeEmpty())

			h.ReportSymptoms(item.symptomsIn(events))
			for _, event := range events {
				item.verify(h, event)
			}
		},
	}
}

// symptomsIn returns a symptom for each copy of the item that has changed.
func (item storedItem) symptomsIn(events []reports.Event) (all []reports.Symptom) {
	for _, event := range events {
		stored := decodeEvent[storedEvent](event).(storedEvent)
		if stored.Before.Blocked != "" || !slices.ContainsFunc(stored.Before.Reads, view.hasData) {
			break
		}

		if d := item.changeIn(stored); d != nil {
			all = append(all, reports.Symptom{Code: "not-stored", Case: stored.Written + ": " + d.cause.Text})
		}
	}
	return all
}

func (item storedItem) verify(h engine.History, event reports.Event) {
	stored := decodeEvent[storedEvent](event).(storedEvent)
	if stored.Before.Blocked != "" || !slices.ContainsFunc(stored.Before.Reads, view.hasData) {
		h.Decide(reports.Untestable, "prerequisite", "a server that stores and shows each kind of item is needed")
	}

	if d := item.changeIn(stored); d != nil {
		proof := strings.Replace(d.proof, "on Nacos", "before the restarts", 1)
		h.AddEvidence(event)
		h.Decide(reports.Fail, "not-stored", fmt.Sprintf("%s, written %s: %s", item.name, stored.Written, proof))
	}
}
