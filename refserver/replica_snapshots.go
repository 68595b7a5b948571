package refserver

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
)

// SnapshotLoad is a Raft snapshot with which a member of a cluster has replaced its durable state.
type SnapshotLoad struct {
	// IsFromLeader is true if the member has caught up by the snapshot, and false if it has started from its own snapshot.
	IsFromLeader bool
}

// snapshotLoads outlasts the restarts of a server.
type snapshotLoads struct {
	mu  sync.Mutex
	all []SnapshotLoad
}

func (l *snapshotLoads) add(isFromLeader bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, SnapshotLoad{IsFromLeader: isFromLeader})
}

// SnapshotLoads returns the Raft snapshots that the server has loaded, also before its restarts, the oldest first.
func (s *Server) SnapshotLoads() []SnapshotLoad {
	loads := &s.embedded().loads
	loads.mu.Lock()
	defer loads.mu.Unlock()
	return slices.Clone(loads.all)
}

func (s *Server) snapshotOptions() raftlog.SnapshotOptions {
	mutation := s.b.Mutation
	return raftlog.SnapshotOptions{Loaded: s.loads.add, Omits: string(mutation.SnapshotOmits), KeepsRemoved: string(mutation.SnapshotKeepsRemoved)}
}
