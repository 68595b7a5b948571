package chaos

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
)

// runChecks implements Upgrade.RunChecks. It detects the nodes each time, because the rules of the checks depend on their release.
func (r *runner) runChecks(ctx context.Context, node int, selection engine.Options) ([]reports.CheckResult, error) {
	nodes := r.Cluster.Nodes()
	testedFirst := slices.Concat(nodes[node:], nodes[:node])
	source, err := r.reconnect(ctx, testedFirst)
	if err != nil {
		return nil, err
	}
	selection.Seed = r.Seed
	if reason := r.reasonAgainstConfigs(); reason != "" {
		selection.Forbidden[string(harm.ManyConfigs)] = reason
	}
	log, err := r.Conformance(harm.AllowManyConfigs(ctx), source, selection) // the run has decided that for all its parts
	if err != nil {
		return nil, errors.Join(err, source.Close())
	}
	run := decision.Assemble(log)
	if nodes[0].Undo != nil && r.cleanups != nil { // otherwise the servers end with the run
		*r.cleanups = append(*r.cleanups, run.Cleanup)
	}
	if run.Stop != nil {
		return nil, errors.New(run.Stop.Reason)
	}
	return run.Checks, nil
}

// reconnect allows for a server that has just started, which loads its users only after 15 s.
func (r *runner) reconnect(ctx context.Context, nodes []*fixtures.Target) (source *fixtures.Remote, err error) {
	const limit, pause = 30 * time.Second, 10 * time.Second
	poll.Until(ctx, limit, pause, func() bool {
		source, err = fixtures.Reconnect(ctx, nodes, r.Unsupported...)
		return err == nil
	})
	return source, err
}

// joinCleanups adds what other runs have left to the clean-up of a run. Any of them is nil if nothing was left.
func joinCleanups(all *reports.Cleanup, others []*reports.Cleanup) *reports.Cleanup {
	// Only the Raft snapshot at the end of the run counts. It covers the changes of the other runs too.
	hasSnapshot := all != nil && all.RaftSnapshot != ""
	isCovered := func(l reports.Leftover) bool { return hasSnapshot && l.Description == string(undo.UncompactedChanges) }

	for _, other := range others {
		if other != nil {
			expiring := slices.DeleteFunc(slices.Clone(other.Expiring), isCovered)
			all = all.Join(&reports.Cleanup{Left: other.Left, Damage: other.Damage, Expiring: expiring})
		}
	}
	return all
}
