package watch

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// Repair is a repair of the known defect update-hidden-after-restart that has found something, or has failed.
type Repair struct {
	Node string `json:"node"`
	// Hidden names the first of the persistent instances that the node listed with old values.
	Hidden []string `json:"hidden,omitempty"`
	// Exposure is the time from the first answer of the node to the end of the repair.
	Exposure time.Duration `json:"exposure"`
	Problem  string        `json:"problem,omitempty"`
}

// withRepairs repairs each node as soon as it is back during an action, as the runbook does.
func (r *runner) withRepairs(ctx context.Context, action func() (allCameBack bool, err error)) (bool, error) {
	// In the mode of 1.x, a gRPC client would keep nodes from changing their mode.
	if !r.IsRehearsal || r.NoRepair || r.in1x || slices.Contains(r.Unsupported, fixtures.GRPC) {
		return action()
	}

	watching, stop := context.WithCancel(ctx)
	defer stop()

	backSince := slices.Repeat([]time.Time{time.Now()}, len(r.Nodes))
	var watchers sync.WaitGroup
	for node := range r.Nodes {
		watchers.Go(func() { r.repairAfterStarts(ctx, watching, node, &backSince[node]) })
	}

	allCameBack, err := action()
	stop()
	watchers.Wait()

	// The last node may have come back just now.
	for node := 0; node < len(r.Nodes) && allCameBack && err == nil && ctx.Err() == nil; node++ {
		if problem := r.repair(ctx, node, backSince[node]); problem != nil && ctx.Err() == nil {
			r.rec.Fact(EventRepair, Repair{Node: history.NodeName(node), Problem: problem.Error()})
		}
	}

	return allCameBack, err
}

// repairAfterStarts repeats a repair until it works, because a node answers before it serves naming. It ends with watching, but
// does not cut off a repair, which may have changed lists that it has not yet counted.
func (r *runner) repairAfterStarts(ctx, watching context.Context, node int, backSince *time.Time) {
	isDue := false
	for workload.Sleep(watching, time.Second) {
		switch isAway := members.Version(watching, r.Nodes[node].HTTPOptions()) == ""; {
		case watching.Err() != nil:
		case isAway:
			isDue = true
			*backSince = time.Now()
		case isDue:
			isDue = r.repair(ctx, node, *backSince) != nil
		}
	}
}

func (r *runner) repair(ctx context.Context, node int, backSince time.Time) error {
	if !upgradefacts.MayHideUpdates(members.Version(ctx, r.Nodes[node].HTTPOptions())) {
		return nil
	}

	hidden, err := served.Repair(ctx, r.Nodes[node], capture.Options{})
	if len(hidden) > 0 {
		found := Repair{Node: history.NodeName(node), Exposure: time.Since(backSince)}
		for _, key := range hidden {
			found.Hidden = append(found.Hidden, key.String())
		}
		found.Hidden = first(found.Hidden)
		r.rec.Fact(EventRepair, found)
	}

	return err
}

// exposure says for how long clients could see old values. It is empty if no repair has found any.
func (r *Record) exposure() string {
	var longest time.Duration
	starts := 0
	for _, repair := range r.Repairs {
		if len(repair.Hidden) > 0 {
			starts++
			longest = max(longest, repair.Exposure)
		}
	}
	if starts == 0 {
		return ""
	}

	return fmt.Sprintf("After %d of their starts, nodes listed old values of persistent instances for up to %s, until the repair (%s).",
		starts, seconds(longest), hiddenUpdate)
}

func (r *Record) failedRepairs() (lines []string) {
	for _, repair := range r.Repairs {
		if repair.Problem != "" {
			lines = append(lines, repair.Node+": "+repair.Problem)
		}
	}

	return lines
}
