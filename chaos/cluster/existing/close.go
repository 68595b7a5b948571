package existing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Close undoes the remaining faults, and then the changes in the Undo logs of the nodes. Its error has a fixtures.NotUndoneError
// when changes are left.
func (c *Cluster) Close() error {
	err := c.journal.Close()
	for _, node := range c.Nodes() {
		err = errors.Join(err, c.finish(context.Background(), node, node.Undo))
	}
	return err
}

// undoLeftovers undoes the changes of killed runs.
func (c *Cluster) undoLeftovers(ctx context.Context, node *fixtures.Target) {
	logs, err := undo.Unfinished(node.Name)
	c.notifyOfLeftovers("", err)
	for _, log := range logs {
		summary := undo.Summary(log.Changes())
		c.notifyOfLeftovers(summary, c.finish(ctx, node, log))
	}
}

// finish undoes changes, and waits for a cluster that is recovering.
func (c *Cluster) finish(ctx context.Context, node *fixtures.Target, log *undo.Log) error {
	const answerTime, pause = 15 * time.Second, 200 * time.Millisecond
	client := wire.NewHTTPClient(node.HTTPOptions())
	defer client.Close()
	limit := cmp.Or(c.options.Wait, fixtures.StartTime)
	deadline := sync.OnceValue(func() time.Time {
		c.notify(fmt.Sprintf("waiting up to %v for %s, to remove the data of the run", limit, node.Name))
		return time.Now().Add(limit)
	})
	left := log.Finish(func(request wire.HTTPRequest) wire.HTTPExchange {
		for ; ; time.Sleep(pause) {
			attempt, cancel := context.WithTimeout(ctx, answerTime)
			x := client.Do(attempt, request)
			cancel()
			if !undo.IsRecovering(x) || ctx.Err() != nil || time.Now().After(deadline()) {
				return x
			}
		}
	})
	if len(left) > 0 {
		return &fixtures.NotUndoneError{Target: node.Name, Changes: left}
	}
	return nil
}
