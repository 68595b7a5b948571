package chaos

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

const readBackRequirement = "chaos." + invariant.ReadBack

// timeOfReadBack is how long the described writes and reads take before the first fault. The other clients run meanwhile.
const timeOfReadBack = 25 * time.Second

// LabelReadBack is the label of the checks of the invariant read-back. A run without these checks does not send their requests.
const LabelReadBack = "workload:read-back"

func labelsOf(i invariant.Invariant) []string {
	if i.Name == invariant.ReadBack {
		return []string{LabelReadBack}
	}
	return nil
}

// readBack returns nil for a scenario without the described writes and reads.
//
// A scenario with an upgrade has none: the new release has other routes and other answers, and the cluster can be in production.
func (r *runner) readBack() *workload.ReadBack {
	isSelected := slices.ContainsFunc(r.gate.checks, func(c reports.PlannedCheck) bool {
		return c.Requirement == readBackRequirement && c.Area == r.scenario.Name && c.NotRun == ""
	})
	if !isSelected || replacesNodes(r.scenario) {
		return nil
	}

	// A cluster that the run has not started gets a fault only if the user has called it disposable.
	isStarted := r.Cluster.Nodes()[0].Undo == nil
	getsFaults := slices.ContainsFunc(scenario.Kinds(r.scenario.Steps), func(k cluster.Kind) bool { return k.OfNodes() || k.OfNetwork() })

	limits := invariant.LimitsOf(r.line())
	return &workload.ReadBack{
		MayDamage: isStarted || getsFaults, MovesNodes: scenario.Has(r.scenario.Steps, cluster.NewAddress),
		Replication: limits.Replication, Recovery: limits.Recovery, Snapshot: firstSnapshot(r.scenario.Steps), Copies: r.scenario.Copies,
		MostRestarted: r.mostRestarted(),
	}
}

func (r *runner) mostRestarted() (most int) {
	faults, _, _ := scenario.Plan(r.scenario.Steps, r.size()) // a planned scenario has no error
	for _, f := range faults {
		if f.Kind.EndsNodes() || f.Kind == cluster.Remove { // a removed node restarts afterwards
			most = max(most, len(f.Nodes))
		}
	}
	return most
}

// awaitLoadOfNewCluster waits until no node of a new cluster can load the ephemeral instances of the others any more. That load undoes
// some writes. An excuse for those writes would also cover a server that loses them for another reason.
func (r *runner) awaitLoadOfNewCluster(ctx context.Context) {
	first := r.Cluster.Nodes()[0]
	mayLoad := r.size() > 1 && !first.IsReferenceNode && !first.IsReferenceProcess
	if mayLoad {
		workload.Sleep(ctx, invariant.LimitsOf(first.Line).LoadRetry)
	}
}

// newReadBack excuses the invariant read-back if the known failures are those of a release that did not have it.
func (o Options) newReadBack(plan reports.Plan) (excuses []reports.Expectation) {
	isReadBack := func(c reports.CheckResult) bool { return c.Requirement == readBackRequirement }
	baselineLacksIt := o.Earlier != nil && !slices.ContainsFunc(o.Earlier.Checks, isReadBack)
	if !o.HasEarlierExpectations && !baselineLacksIt {
		return nil
	}

	for _, c := range plan.Checks {
		if c.Requirement == readBackRequirement {
			excuses = append(excuses, reports.Expectation{Check: c.ID, Excuse: reports.ExcuseNewCheck, Reason: reports.ReasonNewCheck, MayPass: true})
		}
	}
	return excuses
}

// notCovered says which described operations no scenario has written or read.
func notCovered(coverage *readback.Coverage, seed uint64) []reports.Statement {
	covered, all := coverage.Counts()
	if all == 0 {
		return nil
	}

	text := fmt.Sprintf("The clients wrote or read %d of %d operations of the API, with the routes and pairs of --seed %d.", covered, all, seed)
	if covered < all {
		text += " Not written or not read:"
	}

	short := fmt.Sprintf("The clients wrote or read %d of %d operations of the API.", covered, all)
	return []reports.Statement{{Topic: reports.TopicNotCovered, Kind: reports.StatementSummary, Text: text, ShortText: short, Details: coverage.Gaps()}}
}
