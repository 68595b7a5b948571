// Package capture reads the state of any server as a snapshot, over the APIs for administrators.
//
// A list that is empty or short is checked against the server's own counts, such as configCount and ipCount. The lists of members,
// of gRPC connections and of a client's services have no count, so a row that a server silently leaves out goes unnoticed.
package capture

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
)

// DefaultRate is the number of requests per second that a server in production hardly notices.
const DefaultRate = 200

// Options say how to read a server. All are optional.
type Options struct {
	// Rate limits the requests per second to each node. 0 is no limit.
	Rate int
	// Contents keeps the contents and data keys of configurations, the hashes of passwords, and the passwords of health checks.
	Contents bool
	// Clients adds the inventory of clients. It has the subscribers and listeners of a sample of the items, or with AllClients of all.
	Clients, AllClients bool
	// NeedsAllGroups is for a snapshot that stands for all data of its server. It is incomplete unless each node shows that each of its
	// Raft groups works. Other snapshots are only incomplete if a group is known not to work.
	NeedsAllGroups bool
	// OnlyServices leaves out all other data.
	OnlyServices bool
	// Only limits services and configurations to these namespaces. Also adds namespaces that the server may not list.
	Only, Also []string
	// Expected are services that the server may have. A server that lists no disabled instances is asked for each of theirs.
	Expected []seed.Service
	// Skip chooses names of namespaces, services, configurations, users and roles to leave out.
	Skip func(name string) bool
	// Progress gets a line every few seconds.
	Progress func(string)
}

// Take reads all nodes with GET requests. What a node does not show is named in the snapshot; the only error is that of ctx.
func Take(ctx context.Context, nodes []*fixtures.Target, o Options) (snapshot.Snapshot, error) {
	start := time.Now()
	all := ReadAll(ctx, nodes, o, nil)
	first := all[0]
	about := first.Seed.Snapshot
	about.Time = start.UTC().Format(time.RFC3339)
	if snapshot.IsNacos(first.Version()) {
		deployment := harm.Examine(ctx, []wire.HTTPOptions{nodes[0].HTTPOptions()})
		about.Storage = storages[deployment.EmbeddedStorage]
		about.Mode = modes[deployment.Cluster]
	}
	about.Disagreements = confirm(ctx, nodes, o, disagreements(all, nodes))
	for i, other := range all[1:] {
		about.Nodes = append(about.Nodes, other.About().Nodes...)
		for _, unread := range other.About().Unread {
			if !isRecorded(about.Unread, unread) {
				unread.Node = nodes[i+1].HTTP
				about.Unread = append(about.Unread, unread)
			}
		}
	}

	if o.Clients {
		AddInventory(ctx, first, nodes, o)
	}

	return first, ctx.Err()
}

// The values of seed.Snapshot.Storage and seed.Snapshot.Mode.
var (
	storages = map[harm.Fact]string{harm.Yes: snapshot.EmbeddedStorage, harm.No: snapshot.ExternalStorage}
	modes    = map[harm.Fact]string{harm.Yes: members.ClusterMode, harm.No: members.StandaloneMode}
)

// ReadAll reads the nodes at the same time. If wanted is not nil, it reads only these services and configurations.
func ReadAll(ctx context.Context, nodes []*fixtures.Target, o Options, wanted map[snapshot.Key]bool) []snapshot.Snapshot {
	all := make([]snapshot.Snapshot, len(nodes))
	var reading sync.WaitGroup
	for i, node := range nodes {
		reading.Go(func() {
			r := newReader(client.New(node, o.Rate), node, o)
			r.isFirst = i == 0
			r.wanted = wanted
			defer r.Close()
			defer r.types.close()
			all[i] = r.read(ctx)
		})
	}
	reading.Wait()
	return all
}

func disagreements(all []snapshot.Snapshot, nodes []*fixtures.Target) (found []seed.Disagreement) {
	for i, other := range all[1:] {
		found = append(found, compare.Nodes(all[0], other, nodes[i+1].HTTP)...)
	}
	return found
}

// confirm reads the items again, and returns the disagreements that stay or cannot be read. The others were changes on their way.
func confirm(ctx context.Context, nodes []*fixtures.Target, o Options, suspected []seed.Disagreement) []seed.Disagreement {
	// After a round time, each reading could meet a write of a job that publishes every second.
	const pause = client.ReplicationTime + 310*time.Millisecond

	poll.Until(ctx, 2*pause, pause, func() bool {
		if len(suspected) == 0 {
			return true
		}
		wanted := map[snapshot.Key]bool{}
		for _, d := range suspected {
			wanted[snapshot.KeyOfDisagreement(d).Owner()] = true
		}

		all := ReadAll(ctx, nodes, o, wanted)
		stays := map[seed.Disagreement]bool{}
		for _, d := range disagreements(all, nodes) {
			stays[d] = true
		}

		suspected = slices.DeleteFunc(suspected, func(d seed.Disagreement) bool {
			other := all[slices.IndexFunc(nodes, func(node *fixtures.Target) bool { return node.HTTP == d.Node })]
			key := snapshot.KeyOfDisagreement(d)

			return !stays[d] && !snapshot.IsInDoubt(all[0].About(), key) && !snapshot.IsInDoubt(other.About(), key)
		})
		return len(suspected) == 0
	})
	return suspected
}
