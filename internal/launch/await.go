package launch

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
)

// Node is a server that has been started.
type Node interface {
	// Address returns host:port of the main port.
	Address() string
	// Ended returns how the server has ended, or "" while it runs.
	Ended(ctx context.Context) string
	// LastOutput returns the end of its output as one line.
	LastOutput(ctx context.Context) string
	// Restart ends the server and starts it again with its data.
	Restart(ctx context.Context) error
}

// minLateness is the least time after the first node at which others count as hanging.
const minLateness = 20 * time.Second

// A node of Nacos 2.0 with embedded storage ends if it reads its database before Raft has a leader. It is started again at most this
// often, so that a cluster which never elects one still fails.
const (
	missedElection      = "did not find the Leader node"
	mostMissedElections = 2
)

// hungRestarts coordinates the restarts of the nodes that hang in their start. The zero value allows no restart.
type hungRestarts struct {
	// turn lets one node restart at a time.
	turn  chan struct{}
	count atomic.Int32
}

// Await waits until a write can be read at all nodes, or one of them has ended.
//
// In a new Nacos cluster with embedded storage, followers can wait forever for their first read from Raft. So nodes that take twice
// as long as the first are restarted once. They take turns, to keep the leader.
func Await[N Node](ctx context.Context, nodes []N, o Options) ([]*fixtures.Target, error) {
	began := time.Now()
	restarts := &hungRestarts{turn: make(chan struct{}, 1)}
	firstAnswers := sync.OnceFunc(func() { time.AfterFunc(max(minLateness, time.Since(began)), func() { restarts.turn <- struct{}{} }) })
	targets := make([]*fixtures.Target, len(nodes))
	group, starting := errgroup.WithContext(ctx)
	for i, n := range nodes {
		group.Go(func() (err error) {
			defer firstAnswers()
			targets[i], err = o.await(starting, i, n, restarts)
			return err
		})
	}
	err := group.Wait()
	if err == nil {
		err = o.awaitWrites(ctx, targets)
	}
	for i := 0; i < len(nodes) && err == nil; i++ { // again, because the first nodes did not see all their peers
		targets[i], err = o.await(ctx, i, nodes[i], &hungRestarts{})
	}
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	for i, n := range nodes {
		targets[i].Restart = func(ctx context.Context) error {
			if err := n.Restart(ctx); err != nil {
				return err
			}
			_, err := o.await(ctx, i, n, &hungRestarts{})
			return err
		}
	}
	return targets, nil
}

// await detects a node, and restarts it if it gets the turn meanwhile.
func (o Options) await(ctx context.Context, index int, n Node, restarts *hungRestarts) (*fixtures.Target, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var target *fixtures.Target
	detected := make(chan error, 1)
	go func() {
		var err error
		target, err = o.detectAcrossRestarts(ctx, n, restarts)
		detected <- err
	}()
	elections := 0 // that the node has missed
	for restarted := false; ; {
		select {
		case err := <-detected:
			if err != nil {
				return nil, fmt.Errorf("expected node %d to be a server that can be tested: %w; its output ends with: %s", index, err, n.LastOutput(ctx))
			}
			if restarted {
				restarts.turn <- struct{}{}
			}
			return target, nil
		case <-time.After(200 * time.Millisecond):
			status := n.Ended(ctx)
			if status == "" {
				continue
			}
			if !strings.Contains(status, missedElection) || elections == mostMissedElections {
				return nil, fmt.Errorf("expected node %d to run a server, it ended (%s); its output ends with: %s", index, status, n.LastOutput(ctx))
			}
			elections++
			o.Say("node %d has ended, because Raft had no leader yet; starting it again", index)
			if err := n.Restart(ctx); err != nil {
				return nil, err
			}
		case <-restarts.turn:
			restarted = true
			restarts.count.Add(1)
			o.Say("node %d seems to hang in its start; restarting it", index)
			if err := n.Restart(ctx); err != nil {
				return nil, err
			}
		}
	}
}

// detectAcrossRestarts waits again if a node was restarted meanwhile. That node needs time for its second start, and other nodes may be
// waiting for their turn.
func (o Options) detectAcrossRestarts(ctx context.Context, n Node, restarts *hungRestarts) (*fixtures.Target, error) {
	for {
		before := restarts.count.Load()
		target, err := o.detect(ctx, n.Address())
		if err == nil || restarts.count.Load() == before {
			return target, err
		}
	}
}
