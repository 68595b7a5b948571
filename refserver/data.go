package refserver

import (
	"context"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/distro"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/locks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/ownedlocks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
)

// DataError is the error for a data directory that cannot be used. Start and Restart return it.
type DataError struct{ Err error }

func (e *DataError) Error() string { return e.Err.Error() }
func (e *DataError) Unwrap() error { return e.Err }

// state is the state of a process.
type state struct {
	registry *naming.Registry
	configs  *config.Store
	accounts *accounts.Directory
	// locks are durable only in a cluster.
	locks *locks.Table
	// ownedLocks replace them on lines whose locks have owners, and are nil on others.
	ownedLocks *ownedlocks.Table
	// replica replicates all changes to the cluster, nil for a single server.
	replica *raftlog.Node
	// member shares ephemeral instances with the cluster, nil for a single server.
	member *distro.Node
	// upgrade keeps the data of 1.x and 2.x apart, nil if the server knows only one of them.
	upgrade *upgrade.Node
}

func (st state) close() {
	st.stopWrites()
	if st.upgrade != nil {
		st.upgrade.Close()
	}
	if st.member != nil {
		st.member.Close()
	}
	if st.ownedLocks != nil {
		st.ownedLocks.Close()
	}
	st.registry.Close()
	st.configs.Close()
}

// stopWrites ends the membership in the cluster. Waiting writes fail.
func (st state) stopWrites() {
	if st.replica != nil {
		_ = st.replica.Close() // nothing is lost: acknowledged writes are stored
	}
}

// loadState returns the state with which a process starts.
func (s *Server) loadState(ctx context.Context) (state, error) {
	directory, err := accounts.New(s.b.Auth, s.options.authentication.Settings, s.clock)
	if err != nil {
		return state{}, err
	}
	st := state{registry: naming.New(s.b, s.clock), configs: config.New(s.b.Config, s.options.configs, s.clock), accounts: directory, locks: locks.New(s.clock.Now)}
	st.configs.SetJobFault(s.b.Mutation.Job)
	if s.b.Locks.HaveOwners {
		st.ownedLocks = ownedlocks.New(s.clock)
	}
	if s.peers != nil {
		st.member = distro.New(s.peers, st.registry, s.clock, s.starting)
	}
	if dial := s.options.dialer(); dial != nil {
		st.registry.SetDialer(dial)
	}
	if s.peers != nil {
		err = s.joinCluster(ctx, &st)
	} else {
		err = s.restore(ctx, st)
	}
	if err != nil {
		st.close()
		return state{}, err
	}
	return st, nil
}

// restore reads the data directory, if there is one, and adds what the options say. All later changes go to the directory.
func (s *Server) restore(ctx context.Context, st state) error {
	if s.store == nil {
		return s.populate(ctx, st)
	}
	kept, err := s.store.Load()
	if err != nil {
		return &DataError{err}
	}
	d := store.NewStartupLog(s.store)
	for _, domain := range []durable.Domain{st.registry, st.configs, st.accounts} {
		domain.Restore(kept)
		domain.SetLog(d.Log(domain.Apply))
	}
	if err := s.populate(ctx, st); err != nil {
		return err
	}
	if err := d.Commit(s.clock.Now()); err != nil {
		return &DataError{err}
	}
	return nil
}

// populate adds the seed and the administrator.
func (s *Server) populate(ctx context.Context, st state) error {
	if !s.options.seed.IsZero() {
		if err := s.applySeed(ctx, st, s.options.seed); err != nil {
			return err
		}
	}
	return s.options.authentication.bootstrap(st.accounts)
}
