package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// A server gets these times to catch up.
const (
	recoveryLimit    = time.Minute      // after an overload
	ownRecoveryLimit = 30 * time.Second // the same, if it can be restarted
	ownRejoinLimit   = 2 * time.Minute  // the same, if a killed node must start meanwhile
	drainLimit       = 5 * time.Minute  // after the end of the whole fleet, whose connections and instances it must remove
	bootLimit        = 5 * time.Minute  // after a kill
)

// recoverFrom waits until an overload or the loss of a node can no longer affect the next step.
func (t *capacityTest) recoverFrom(ctx context.Context, step result.FleetStep) error {
	_, hasLostNode := step.Promises[result.NodeLoss]
	if step.Held() && !hasLostNode {
		return nil
	}

	good, _ := t.search.bounds()
	good = max(good, t.search.largestShortStep())

	waiting := ctx
	nodes, canRestart := t.Source.(nodeKiller)
	if canRestart && !step.Held() {
		limit := ownRecoveryLimit
		if hasLostNode {
			limit = ownRejoinLimit
		}

		var cancel context.CancelFunc
		waiting, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}

	err := t.settleAt(waiting, good, hasLostNode, recoveryLimit)
	switch {
	case err == nil, errors.Is(err, errWorkerLost), ctx.Err() != nil:
		return err
	case canRestart:
		return t.restart(ctx, nodes, step.Applications)
	}

	// Clients that reconnect can keep a server overloaded at a size that it has held before.
	if err := t.settleAt(ctx, 0, hasLostNode, drainLimit); err != nil {
		return fmt.Errorf("the server did not recover, even without a fleet: %w", err)
	}
	return nil
}

// settleAt resizes the fleet, and waits until it is whole.
func (t *capacityTest) settleAt(ctx context.Context, size int, hasLostNode bool, limit time.Duration) error {
	_, err := t.tell(ctx, order{Action: resizeFleet, Size: size})
	if err == nil && hasLostNode {
		_, err = t.tell(ctx, order{Action: rebalanceFleet, Limit: bootLimit})
	}
	if err == nil {
		_, err = t.tell(ctx, order{Action: settleFleet, Limit: limit})
	}
	return err
}

// restart restarts all nodes, and ends the fleet. A Java server that has run out of memory has lost threads, and does not recover otherwise.
func (t *capacityTest) restart(ctx context.Context, nodes nodeKiller, overload int) error {
	note := fmt.Sprintf("the server was restarted, because it had not recovered from %d applications", overload)
	t.Notify(note)
	t.run.Problems = append(t.run.Problems, note)

	for node := range max(1, t.run.Load.Nodes) {
		start, err := nodes.KillNode(ctx, node)
		if err == nil {
			_, err = start(context.WithoutCancel(ctx))
		}
		if err != nil {
			return fmt.Errorf("the server could not be restarted: %w", err)
		}
	}

	if err := t.settleAt(ctx, 0, true, bootLimit); err != nil {
		return fmt.Errorf("the server did not recover, even after a restart: %w", err)
	}
	return nil
}
