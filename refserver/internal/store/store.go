// Package store keeps the state of a server in one file that survives restarts and kills. It is a durable.Log for all domains,
// but stores only the latest value for each key, such as a service or a configuration.
package store

import (
	"errors"
	"fmt"
	"sync"

	bolt "go.etcd.io/bbolt"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Store is an open data file, locked against other processes. Its methods can be called from any goroutine.
type Store struct {
	path string
	db   *bolt.DB

	mu     sync.RWMutex // held while sending to proposals, so that Close can close the channel
	closed bool

	proposals chan *proposal
	ended     chan struct{}
	// writeErr is the error that ended all writing. Only the writer uses it.
	writeErr error
}

// ErrClosed is the error of writes to a closed store.
var ErrClosed = errors.New("the store is closed")

// Load returns the state as changes that rebuild it in empty domains, each kind in the order of the first writes. It includes
// everything that was proposed before. The error is a *DamageError if a value is damaged.
func (s *Store) Load() ([]durable.Change, error) {
	if err := s.propose(&proposal{apply: func(durable.Entry) {}, done: make(chan error, 1)}); err != nil {
		return nil, err
	}
	var all []durable.Change
	err := recovered(func() error {
		return s.db.View(func(tx *bolt.Tx) (err error) {
			all, err = load(tx)
			return err
		})
	})
	if err != nil {
		return nil, &DamageError{Path: s.path, Cause: err}
	}
	return all, nil
}

// Log returns a log that stores each entry and then calls apply with it.
func (s *Store) Log(apply func(durable.Entry)) durable.Log { return log{s, apply} }

type log struct {
	store *Store
	apply func(durable.Entry)
}

// Propose implements durable.Log.
func (l log) Propose(e durable.Entry) error {
	writes, err := writesOf(e)
	if err != nil {
		return err
	}
	return l.store.propose(&proposal{entry: e, writes: writes, apply: l.apply, done: make(chan error, 1)})
}

func (s *Store) propose(p *proposal) error {
	s.mu.RLock()
	if s.closed {
		s.mu.RUnlock()
		return ErrClosed
	}
	s.proposals <- p
	s.mu.RUnlock()
	return <-p.done
}

// Close writes all proposed entries and closes the file.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	s.mu.Unlock()
	close(s.proposals)
	<-s.ended
	if err := s.db.Close(); err != nil {
		return fmt.Errorf("close %s: %w", s.path, err)
	}
	return nil
}
