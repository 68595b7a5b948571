package watch

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// The data can be complete while the servers behave differently: they accept any password, or keep dead instances. The conformance
// suites describe that behaviour, so an upgrade runs them before its first step and after its last.

// testedNodes counts the nodes at which the checks run. An operator can forget a property on one node, but those of a rehearsal are alike.
func (r *runner) testedNodes() int {
	if r.IsRehearsal {
		return 1
	}
	return len(r.Nodes)
}

// runBaselines returns a baseline for each tested node.
func (r *runner) runBaselines(ctx context.Context) ([]baseline, error) {
	all := make([]baseline, r.testedNodes())
	if r.RunChecks == nil {
		return all, nil
	}
	choose := selectChecks
	if r.in1x {
		choose = selectChecksOn1x
	}
	deployment := harm.Examine(ctx, r.observer.Addresses())
	all[0].from1x = r.in1x
	for node := range all {
		all[node] = all[0] // the first node stands for the others in the checks that only it runs
		selection, hasAny := choose(deployment, node)
		if !hasAny {
			continue
		}
		r.scenario.ShowProgress("running the conformance checks at " + history.NodeName(node) + ", to compare with later")
		checks, err := r.RunChecks(ctx, node, selection)
		if err != nil {
			return all, fmt.Errorf("before the upgrade: %w", err)
		}
		all[node] = all[node].with(checks)
	}
	return all, nil
}

// recordConformance leaves out an upgrade that is not complete, which fails other checks.
func (r *runner) recordConformance(ctx context.Context, before []baseline, baselineErr error) {
	if r.RunChecks == nil || r.in1x {
		return
	}
	nodes := r.observer.Nodes(ctx)
	if slices.ContainsFunc(nodes, func(n Node) bool { return n.Down || n.Version != nodes[0].Version }) {
		return
	}

	// The operator may have to go back now. The checks would take minutes, and write to servers that are being replaced.
	if !r.IsRehearsal && r.hasFailed() {
		r.rec.Fact(EventConformance, Conformance{Skipped: true})
		return
	}

	if baselineErr != nil {
		r.rec.Fact(EventConformance, couldNotRun(baselineErr))
		return
	}

	r.announceInvariants()
	found := r.compareAtAllNodes(ctx, before)
	if ctx.Err() == nil {
		r.rec.Fact(EventConformance, found)
	}
}

// compareAtAllNodes returns the result of the first node that does not pass, or else that of node 0.
func (r *runner) compareAtAllNodes(ctx context.Context, before []baseline) (atFirst Conformance) {
	deployment := harm.Examine(ctx, r.observer.Addresses())
	for node := range before {
		selection, hasAny := selectChecks(deployment, node)
		if !hasAny || ctx.Err() != nil {
			break
		}
		found := r.compareAt(ctx, node, selection, before[node])
		if node == 0 {
			atFirst = found
		} else {
			found.Node = r.Nodes[node].HTTP
			found.KnownDefects = atFirst.KnownDefects
		}
		if !found.passes() {
			return found
		}
	}
	return atFirst
}

func (r *runner) compareAt(ctx context.Context, node int, selection engine.Options, before baseline) Conformance {
	r.scenario.ShowProgress("running the conformance checks at " + history.NodeName(node))
	checks, err := r.RunChecks(ctx, node, selection)
	if err != nil {
		return couldNotRun(err)
	}

	found := Conformance{HasBaseline: !before.from1x}
	suspects := newSuspects(found.add(checks, before), before)

	// A server that has just started can be slow, so the new failures run again.
	for selection.Select = suspects.Open(); len(selection.Select) > 0 && ctx.Err() == nil; selection.Select = suspects.Open() {
		r.scenario.ShowProgress(fmt.Sprintf("repeating the conformance checks that have failed (%d)", len(selection.Select)))
		workload.Sleep(ctx, secondReading)

		checks, err = r.RunChecks(ctx, node, selection)
		if err != nil {
			break // the first results stand
		}
		suspects.count(checks)
	}

	found.decide(suspects)
	return found
}
