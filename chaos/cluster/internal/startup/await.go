package startup

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Node is a server that has been started.
type Node interface {
	// Address returns host:port of the main port.
	Address() string
	// Ended returns how the server has ended, or "" while it runs.
	Ended(ctx context.Context) string
	// LastOutput returns the end of its output as one line.
	LastOutput(ctx context.Context) string
	// Restart kills the server and starts it again with its data.
	Restart(ctx context.Context) error
}

// Detection says how to detect nodes; see fixtures.Await.
type Detection struct {
	Address     fixtures.Address // without URL
	Dial        fixtures.DialFunc
	Wait        time.Duration
	Unsupported []string
	Notify      func(string) // may be nil
}

// minLateness is the least time after the first node at which others count as hanging.
const minLateness = 20 * time.Second

// Await waits until all nodes answer, or one of them has ended.
//
// In a new Nacos cluster with embedded storage, followers can wait forever for their first read from Raft. So nodes that take twice
// as long as the first are restarted once. They take turns, to keep the leader.
func Await[N Node](ctx context.Context, nodes []N, d Detection) ([]*fixtures.Target, error) {
	began, turn := time.Now(), make(chan struct{}, 1)
	firstAnswers := sync.OnceFunc(func() { time.AfterFunc(max(minLateness, time.Since(began)), func() { turn <- struct{}{} }) })
	group, starting := errgroup.WithContext(ctx)
	for i, n := range nodes {
		group.Go(func() error {
			defer firstAnswers()
			_, err := d.await(starting, i, n, turn)
			return err
		})
	}
	err := group.Wait()
	targets := make([]*fixtures.Target, len(nodes))
	for i := 0; i < len(nodes) && err == nil; i++ { // again, because the first nodes did not see all their peers
		targets[i], err = d.await(ctx, i, nodes[i], nil)
	}
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	return targets, nil
}

// await detects a node, and restarts it if it gets the turn meanwhile.
func (d Detection) await(ctx context.Context, index int, n Node, turn chan struct{}) (*fixtures.Target, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	d.Address.URL = n.Address()
	var remote *fixtures.Remote
	detected := make(chan error, 1)
	go func() {
		var err error
		remote, err = fixtures.Await(ctx, cmp.Or(d.Wait, defaultWait), d.Address, d.Dial, d.Unsupported...)
		detected <- err
	}()
	for restarted := false; ; {
		select {
		case err := <-detected:
			if err != nil {
				return nil, fmt.Errorf("expected node %d to be a server that can be tested: %w; its output ends with: %s", index, err, n.LastOutput(ctx))
			}
			if restarted {
				turn <- struct{}{}
			}
			return remote.Target(), nil
		case <-time.After(200 * time.Millisecond):
			if status := n.Ended(ctx); status != "" {
				return nil, fmt.Errorf("expected node %d to run a server, it ended (%s); its output ends with: %s", index, status, n.LastOutput(ctx))
			}
		case <-turn:
			if restarted = true; d.Notify != nil {
				d.Notify(fmt.Sprintf("node %d seems to hang in its start; restarting it", index))
			}
			if err := n.Restart(ctx); err != nil {
				return nil, err
			}
		}
	}
}
