package launch

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Connect detects servers that are already running. Without Options.Wait, it waits only for one that says that it is starting.
func Connect(ctx context.Context, nodes []fixtures.Address, o Options) (*fixtures.Remote, error) {
	if o.Wait == 0 {
		remote, err := fixtures.ConnectNodes(ctx, 0, nodes, o.Unsupported...)
		if !fixtures.IsStarting(err) {
			return remote, err
		}
	}
	limit := cmp.Or(o.Wait, fixtures.StartTime)
	o.Say("waiting up to %s for the server", reports.Duration(limit))
	remote, err := fixtures.ConnectNodes(ctx, limit, nodes, o.Unsupported...)
	if !fixtures.IsLoginRefused(err) {
		return remote, err
	}
	// A new server answers before it has read its users. One more attempt is enough, and many could lock an LDAP account.
	o.Say("the server refuses the login; trying once more in %s, because it may not have read its users yet", reports.Duration(accountCacheTime))
	select {
	case <-time.After(accountCacheTime):
		return fixtures.ConnectNodes(ctx, limit, nodes, o.Unsupported...)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// RequirePorts returns an error if a port of a node does not work. It is for runs that have no check to report that, and would pass
// without the clients of that port.
func RequirePorts(node *fixtures.Target, unsupported []string) error {
	if node.HTTP == "" && !slices.Contains(unsupported, fixtures.HTTP) {
		return fmt.Errorf("expected a Nacos server at %s, only its gRPC port answers: open the main port, or correct the address", node.Name)
	}
	return node.GRPCError
}

// MentionLeftovers is UndoLeftovers for commands that only read.
func MentionLeftovers(server *fixtures.Remote, o Options) {
	for _, node := range server.Target().All() {
		if changes, _ := undo.LeftBehind(node.Name); len(changes) > 0 { // chaos undo reports a journal that cannot be read
			o.Say("an earlier run has left changes on this server (%d); to undo them: nacos-tck chaos undo --target %s", len(changes), node.Name)
		}
	}
}

// UndoLeftovers undoes the changes of earlier runs, and says so. What it cannot undo stays in their journals.
func UndoLeftovers(ctx context.Context, server *fixtures.Remote, o Options) {
	changes, err := server.UndoLeftovers(ctx)
	if len(changes) > 0 {
		o.Say("an earlier run could not undo its changes on this server; undoing them: %s", undo.Summary(changes))
	}
	if err != nil {
		o.Say("%v", err)
	}
}
