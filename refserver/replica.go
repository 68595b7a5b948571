package refserver

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
)

// openData opens the data directory, if there is one. It stays open over restarts.
func (s *Server) openData() (err error) {
	switch dir := s.options.data; {
	case s.peers == nil && raftlog.IsMember(dir):
		return fmt.Errorf("the directory %s belongs to a server of a cluster: start the cluster, or choose another directory", dir)
	case s.peers == nil && dir != "":
		s.store, err = store.Open(dir, s.b.Durable.Model)
	case s.peers != nil && dir != "":
		s.disk, err = raftlog.OpenDirectory(dir, s.b.Durable.Model, s.log)
	case s.peers != nil && s.disk == nil:
		s.disk = raftlog.NewMemory()
	}
	return err
}

func (s *Server) closeData() error {
	var problems error
	if s.store != nil {
		problems = s.store.Close()
		s.store = nil
	}
	if s.disk != nil {
		problems = errors.Join(problems, s.disk.Close())
	}
	return problems
}

// withLogs returns the addresses of the servers whose directories have a log. Others join later: with a vote from the start, they
// could elect one of their own and lose the data.
func withLogs(servers []*Server) (addresses []string, _ error) {
	for _, s := range servers {
		has, err := raftlog.HasLog(s.options.data, s.b.Durable.Model)
		if err != nil {
			return nil, err
		}
		if has {
			addresses = append(addresses, s.Addr())
		}
	}
	return addresses, nil
}

// eraseData removes the durable data of a member that is halted.
func (s *Server) eraseData() error {
	s.disk = nil
	if s.options.data == "" {
		return nil
	}
	return raftlog.Erase(s.options.data)
}

// rejoinTimeout is how long a server that starts again waits until it has caught up. Without a majority it cannot.
const rejoinTimeout = 3 * time.Second

// joinCluster gives a process the durable state of its cluster. All changes then go to all members. The first process
// of a server waits until a majority of the members has started, and adds what the options say.
func (s *Server) joinCluster(ctx context.Context, st *state) (err error) {
	if s.founders == nil {
		s.founders = s.peers.Members()
	}
	st.replica, err = raftlog.Open(raftlog.Config{
		Peers: s.peers, Disk: s.disk, Election: s.options.election, Stale: s.b.Raft.StaleLeader, Moves: s.options.moves, Log: s.log,
		Founders: s.founders, Rejoins: s.process != nil, Snapshots: s.snapshotOptions(),
	})
	if err != nil {
		return &DataError{err}
	}
	st.upgrade = upgrade.New(upgrade.Config{
		Registry: st.registry, Members: st.member.Members(), Clock: s.clock, History: s.history, Log: s.log,
		Replaceable: s.options.data == "" && s.remote == nil,
	})
	var services durable.Domain = st.registry
	namingLog := st.replica.Log(raftlog.Limits{Write: s.b.Raft.NamingTimeout})
	servicesLog := namingLog
	if st.upgrade != nil {
		services = st.upgrade
		servicesLog = st.upgrade.Writes(namingLog)
	}
	var locks durable.Domain = st.locks
	if st.ownedLocks != nil {
		locks = st.ownedLocks
	}
	if err := st.replica.Attach(s.withDefects(services), s.withDefects(st.configs), s.withDefects(st.accounts), locks); err != nil {
		return &DataError{err}
	}
	st.configs.ShareNumbers(crc32.ChecksumIEEE([]byte(s.peers.Self())))
	configLog := st.replica.Log(raftlog.Limits{Write: s.b.Raft.ConfigTimeout, Waits: s.b.Cluster.NeedsMajority})
	logs := map[durable.Domain]durable.SharedLog{st.registry: servicesLog, st.configs: configLog, st.accounts: configLog, locks: namingLog}
	for domain, log := range logs {
		domain.SetLog(s.logWithDefects(clusterLog{log, s.b.Raft}, domain))
	}
	if st.upgrade != nil {
		st.upgrade.Start()
	}
	if s.process != nil {
		ctx, cancel := context.WithTimeout(ctx, rejoinTimeout)
		defer cancel()
		_ = st.catchUp(ctx)
		return nil
	}
	if s.remote != nil {
		if err := st.replica.CheckMembers(); err != nil {
			return &MembersError{err}
		}
	}
	if err := st.catchUp(ctx); err != nil {
		return fmt.Errorf("wait for a majority of the members %s: %w", strings.Join(s.peers.Members(), ", "), err)
	}
	if err := s.importSingle(st.replica); err != nil {
		return &DataError{err}
	}
	if s.options.seeded {
		return nil
	}
	return s.populate(ctx, *st)
}

// importSingle gives the cluster the data that a single server has left in the directory.
func (s *Server) importSingle(to *raftlog.Node) error {
	dir := s.options.data
	if dir == "" || s.disk.Imported() {
		return nil
	}
	if _, err := os.Stat(filepath.Join(dir, store.File)); err == nil {
		single, err := store.Open(dir, s.b.Durable.Model)
		if err != nil {
			return err
		}
		all, err := single.Load()
		if err := errors.Join(err, single.Close()); err != nil {
			return err
		}
		if err := to.Import(all); err != nil {
			return fmt.Errorf("import the data of a single server from %s: %w: start this member before the others, or choose an empty directory", dir, err)
		}
	}
	return s.disk.SetImported()
}

// catchUp waits until a member has everything that was written in the cluster before, and serves it.
func (st state) catchUp(ctx context.Context) error {
	if err := st.replica.CatchUp(ctx); err != nil {
		return err
	}
	st.configs.DumpWaiting()
	st.accounts.Refresh()
	return nil
}

// snapshot makes a member write a snapshot of its log. A single server has no log.
func (st state) snapshot() error {
	if st.replica == nil {
		return nil
	}
	return st.replica.Snapshot()
}

// clusterLog is the log of a domain. Its errors are those of the release line.
type clusterLog struct {
	durable.SharedLog
	b behaviour.Raft
}

// Propose implements durable.Log.
func (l clusterLog) Propose(e durable.Entry) error {
	err := l.SharedLog.Propose(e)
	if err == nil {
		return nil
	}
	group := l.groupOf(e.Changes[0])
	text := reason(err, group)
	if l.b.WrapsFailures && !errors.Is(err, raftlog.ErrTimeout) {
		text = "java.util.concurrent.ExecutionException: " + text
	}
	switch {
	case group == configGroup:
		return failure.NewRuntime(http.StatusInternalServerError, "%s", text)
	case l.b.HidesMetadataReason && (group == l.b.ServiceGroup || group == l.b.MetadataGroup):
		return failure.NewRuntime(http.StatusInternalServerError, "do metadata operation failed")
	}
	return failure.NewChecked(http.StatusInternalServerError, failure.CodeServerError, "%s", text)
}

// The Raft groups that are the same on all release lines.
const (
	switchesGroup = "naming_persistent_service"
	configGroup   = "nacos_config"
)

func (l clusterLog) groupOf(c durable.Change) string {
	switch c.(type) {
	case naming.PersistentPut, naming.PersistentRemoved:
		return l.b.InstanceGroup
	case naming.ServicePut, naming.ServiceRemoved:
		return l.b.ServiceGroup
	case naming.InstanceMetadataPut, naming.InstanceMetadataRemoved:
		return l.b.MetadataGroup
	case naming.SwitchesPut:
		return switchesGroup
	}
	return configGroup
}

// reason returns the exception of Nacos for an error.
func reason(err error, group string) string {
	text := err.Error()
	switch {
	case errors.Is(err, raftlog.ErrTimeout):
		return "java.util.concurrent.TimeoutException"
	case errors.Is(err, raftlog.ErrNoLeader):
		text = "Could not find leader : " + group
	case errors.Is(err, raftlog.ErrUnreachable):
		text = "UNAVAILABLE: io exception"
	case errors.Is(err, raftlog.ErrInterrupted), errors.Is(err, raftlog.ErrLeaderChanged):
		text = "operation failure"
	}
	return "com.alibaba.nacos.consistency.exception.ConsistencyException: " + text
}
