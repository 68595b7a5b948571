package chaos

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Verdict is the result of one scenario, while others may still run. The report has the final results.
type Verdict struct {
	Scenario string
	// Failed, Known and Inconclusive are names of invariants. Known are the failures that do not change the exit code.
	Failed, Known, Inconclusive []string
	// Violation is the time of the first failure, preferably of Failed. It is zero if nothing has failed.
	Violation time.Time
	// Cluster is still running.
	Cluster cluster.Cluster
}

// String returns a line such as "kill: FAILED: configurations; known failures: availability".
func (v Verdict) String() string {
	text := v.Scenario + ": passed"
	switch {
	case len(v.Failed) > 0:
		text = v.Scenario + ": FAILED: " + strings.Join(v.Failed, ", ")
	case len(v.Inconclusive) > 0:
		text = v.Scenario + ": inconclusive: " + strings.Join(v.Inconclusive, ", ")
	}

	if len(v.Known) > 0 {
		text += "; known failures: " + strings.Join(v.Known, ", ")
	}
	return text
}

// finish evaluates the scenario, and reports whether its cluster is fit for another scenario.
func (r *runner) finish() (isSound bool) {
	events := r.rec.Events()
	h, err := history.Decode(events)
	if err != nil { // the checks report the error
		return false
	}

	checks, mayBeSevere := r.evaluate(h)
	r.undecided = reasonToRepeat(checks, mayBeSevere)
	v := Verdict{Scenario: r.scenario.Name, Cluster: r.Cluster}
	hasLostData := false
	hasDoubt := false
	for _, c := range checks {
		name := strings.TrimPrefix(c.Requirement, "chaos.")
		switch {
		case c.Verdict == reports.Inconclusive:
			v.Inconclusive = append(v.Inconclusive, name)
			hasDoubt = hasDoubt || c.Code != invariant.PartMissing
		case c.Verdict != reports.Fail:
		case c.Expectation.Status == reports.Unexpected:
			v.Failed = append(v.Failed, name)
		default:
			v.Known = append(v.Known, name)
			// The storage has the item, and no later scenario reads it.
			isOnlyInCache := slices.Contains([]string{invariant.NotNotified, invariant.HiddenAfterSnapshot, invariant.HiddenAfterStart}, c.Code)
			hasLostData = hasLostData || (isLoss(c) && !isOnlyInCache)
		}
	}

	if second := firstViolation(checks, v.Scenario); second > 0 {
		v.Violation = r.began.Add(time.Duration(second * float64(time.Second)))
	}
	if r.Finished != nil {
		r.Finished(v)
	}
	return len(v.Failed) == 0 && !hasDoubt && !hasLostData && !r.lost && len(r.crashes) == 0
}

// evaluate returns the results of the selected invariants. Their evidence has only the time of the violation.
func (r *runner) evaluate(h *history.History) (checks []reports.CheckResult, mayBeSevere bool) {
	for _, i := range invariant.All() {
		c := reports.CheckResult{Requirement: "chaos." + i.Name, Area: r.scenario.Name}
		c.ID = c.Requirement + "." + c.Area
		if !r.gate.selects(c.ID) {
			continue
		}

		result := judge(i, c.Area, h, r.line(), r.gate.expectations)
		mayBeSevere = mayBeSevere || result.mayBeSevere
		c.Verdict = result.Verdict
		c.Reason = result.Reason
		c.Obstacle = result.Obstacle
		c.Code = result.Code
		c.Symptoms = result.Observed()
		if n := len(result.Evidence); n > 0 {
			c.Evidence = []reports.Evidence{{Sent: (result.Evidence[n-1].Sent - h.Offset).Seconds()}}
		}
		checks = append(checks, c)
	}

	decision.Apply(r.gate.expectations, checks)
	return checks, mayBeSevere
}

func (g *gate) selects(check string) bool {
	return slices.ContainsFunc(g.checks, func(c reports.PlannedCheck) bool { return c.ID == check && c.NotRun == "" })
}

// serializeCallbacks lets scenarios that run side by side call Notify and Finished one at a time.
func (o *Options) serializeCallbacks() {
	var mu sync.Mutex
	if notify := o.Notify; notify != nil {
		o.Notify = func(line string) {
			mu.Lock()
			defer mu.Unlock()
			notify(line)
		}
	}
	if finished := o.Finished; finished != nil {
		o.Finished = func(v Verdict) {
			mu.Lock()
			defer mu.Unlock()
			finished(v)
		}
	}
}

// timeOfStarts estimates how much the starts of nodes and scenarios prolong a run.
// Only the start of a costly node is known to be mostly processor time.
func (o Options) timeOfStarts(plan reports.Plan) (_ time.Duration, isKnown bool) {
	if o.Supply == nil || !o.Supply.Reuses || o.Supply.nodeStart == 0 {
		return 0, false
	}

	clusters := min(len(plan.Timelines), o.parallel())
	starts := (clusters - 1) * o.size() // the first cluster is running
	for _, s := range o.Scenarios {
		if !slices.ContainsFunc(plan.Timelines, func(t reports.PlannedTimeline) bool { return t.Area == s.Name }) {
			continue
		}

		faults, _, _ := scenario.Plan(s.Steps, o.size()) // a planned scenario has no error
		for _, f := range faults {
			if f.Kind.EndsNodes() {
				starts += len(f.Nodes)
			}
		}
	}

	const dataTime = 15 * time.Second // to write the data of a scenario, and to remove it
	forData := time.Duration(len(plan.Timelines)) * dataTime / time.Duration(clusters)

	const coresPerTurn = 2
	forStarts := time.Duration(starts) * o.Supply.nodeStart / time.Duration(min(clusters, coresPerTurn*o.Supply.turns()))
	return forData + forStarts, true
}

// announce says how long the run will take, and what it leaves on servers that stay. An upgrade has an announcement of its own.
func (o Options) announce(plan reports.Plan) {
	if o.Notify == nil || len(plan.Timelines) == 0 || slices.ContainsFunc(o.Scenarios, isUpgrade) {
		return
	}

	starts, knowsStarts := o.timeOfStarts(plan)
	minutes := int(math.Ceil((plan.Lasts + starts).Minutes()))
	scenarios := "1 scenario"
	if count := len(plan.Timelines); count > 1 {
		scenarios = fmt.Sprintf("%d scenarios, %d at a time", count, min(count, o.parallel()))
	}

	estimate := fmt.Sprintf("%s: about %d min", scenarios, minutes)
	if !knowsStarts {
		estimate += ", and the time that nodes take to start"
	}
	o.Notify(estimate)

	if o.Cluster != nil && o.Cluster.Nodes()[0].Undo != nil && o.configRisk == nil {
		rows := workload.HistoryRows(o.size())
		o.Notify(fmt.Sprintf("the servers keep up to %d rows of configuration history in that time, and up to %d for each further minute",
			rows*minutes+(rows+readback.MostHistoryRows)*len(plan.Timelines), rows))
	}
}
