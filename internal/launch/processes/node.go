package processes

import (
	"context"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// node implements launch.Node.
type node struct {
	*process.Server
	clock clock
	// upgrades counts those that the node has had.
	upgrades atomic.Int32
}

func (n *node) Address() string                   { return n.Present().Address.String() }
func (n *node) Ended(context.Context) string      { return n.Status() }
func (n *node) LastOutput(context.Context) string { return n.Tail() }

// stop returns what has happened to the node.
func (n *node) stop(ctx context.Context) (string, error) {
	inTime, err := n.Stop(ctx)
	if !inTime {
		return "did not shut down in time and was killed", err
	}
	return "shut down", err
}

// upgrade stops the node, and prepares it for the next of the later programs. It returns what has happened to the node.
func (n *node) upgrade(ctx context.Context, later []*process.Program) (string, error) {
	next := later[min(int(n.upgrades.Add(1)), len(later))-1]
	n.Replace(next)

	happened, err := n.stop(ctx)
	if err != nil || next.Unreadable == "" {
		return happened, err
	}
	return happened, n.Supervisor.Remove(n.Place.Data(), next.Unreadable)
}
