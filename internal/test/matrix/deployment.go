package matrix

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Deployment is a cell that runs. Its nodes have no data yet.
type Deployment interface {
	// Nodes reach the nodes directly, as the administrator if there is one. Only the user's data and the proofs use them.
	Nodes() []*fixtures.Target
	// Execute runs a command on the way, and with the login, that the cell prescribes.
	Execute(context.Context, Command) Output
	// LogsIn reports whether the commands log in as the administrator.
	LogsIn() bool
	// Rows reads the storage past the API of the nodes. It returns nothing if that is not possible.
	Rows(context.Context) ([]Row, error)
	// RaftSnapshots returns the name of the newest Raft snapshot of embedded storage on the disk of each node, "" for none.
	RaftSnapshots() []string
	// Restart stops all nodes and starts them with their data. It returns when all of them answer.
	Restart(context.Context) error
}

// MemberName returns the host name of a node in a cluster whose members have names.
func MemberName(node int) string { return fmt.Sprintf("nacos-%d.nacos.test", node) }

// apiOf returns the version of the HTTP API in which an administrator can write to a node.
func apiOf(node *fixtures.Target) *api.Version { return fixtures.HTTPAPI(fixtures.NewRemote(node)) }
