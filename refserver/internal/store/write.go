package store

import (
	"fmt"
	"runtime"
	"slices"

	bolt "go.etcd.io/bbolt"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// proposal is an entry that waits to be written.
type proposal struct {
	entry  durable.Entry
	writes []write
	apply  func(durable.Entry)
	done   chan error
}

// maxBatch is the maximum number of proposals in one transaction.
const maxBatch = 1024

// run writes proposals in their order, all that wait in one transaction.
func (s *Store) run() {
	defer close(s.ended)
	for first := range s.proposals {
		batch := s.gather(first)
		err := s.write(batch)
		for _, p := range batch {
			if err == nil {
				p.apply(p.entry)
			}
			p.done <- err
		}
	}
}

// gather returns a proposal with all that wait. It also yields once, so that goroutines that are about to propose can do so:
// a transaction costs far more than one write in it.
func (s *Store) gather(first *proposal) []*proposal {
	batch := append(make([]*proposal, 0, 1+len(s.proposals)), first)
	for yielded := false; len(batch) < maxBatch; {
		select {
		case p, open := <-s.proposals:
			if !open {
				return batch
			}
			batch = append(batch, p)
			yielded = false
		default:
			if yielded {
				return batch
			}
			yielded = true
			runtime.Gosched()
		}
	}
	return batch
}

// write writes a batch, or leaves the file as it was.
func (s *Store) write(batch []*proposal) error {
	if s.writeErr != nil {
		return s.writeErr
	}
	if !slices.ContainsFunc(batch, func(p *proposal) bool { return len(p.writes) > 0 }) {
		return nil
	}
	before := s.lastTransaction()
	err := recovered(func() error {
		return s.db.Update(func(tx *bolt.Tx) error { return put(tx, batch) })
	})
	if err == nil {
		return nil
	}
	err = fmt.Errorf("write %s: %w", s.path, err)
	if s.lastTransaction() != before {
		// The transaction was written, but the disk did not confirm it: the state after a restart is unknown.
		s.writeErr = fmt.Errorf("%w; nothing more is written until the server is restarted", err)
	}
	return err
}

// lastTransaction returns the number of the last transaction in the file, -1 if it cannot be read.
func (s *Store) lastTransaction() int {
	id := -1
	_ = recovered(func() error {
		return s.db.View(func(tx *bolt.Tx) error {
			id = tx.ID()
			return nil
		})
	})
	return id
}

func put(tx *bolt.Tx, batch []*proposal) error {
	l, err := readLedger(tx)
	if err != nil {
		return err
	}
	for _, p := range batch {
		for _, w := range p.writes {
			if err := l.write(tx, w); err != nil {
				return err
			}
		}
	}
	return l.save(tx)
}

// write puts or deletes one value and updates the ledger.
func (l *ledger) write(tx *bolt.Tx, w write) error {
	bucket := tx.Bucket([]byte(w.bucket))
	if bucket == nil {
		return fmt.Errorf("the bucket %q is missing", w.bucket)
	}
	sequence := l.next
	if old := bucket.Get(w.key[:]); old != nil {
		value, err := open(w.bucket, w.key[:], old)
		if err != nil {
			return err
		}
		sequence = value.sequence
		l.remove(value)
	}
	if w.data == nil {
		return bucket.Delete(w.key[:])
	}
	if sequence == l.next {
		l.next++
	}
	value := encodeValue(w.bucket, w.key[:], sequence, w.data)
	l.add(value)
	return bucket.Put(w.key[:], value.bytes())
}
