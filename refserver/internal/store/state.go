package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// State has the latest value for each key in memory, as Store has it in a file. The zero value is empty. It must not be
// used by several goroutines at once.
type State struct {
	buckets map[string]values
	next    uint64
}

type values map[[keySize]byte]value

// Empty reports whether the state has no values.
func (s *State) Empty() bool {
	for _, bucket := range s.buckets {
		if len(bucket) > 0 {
			return false
		}
	}
	return true
}

// Apply changes the state and returns the decoded changes. After an error it is as before.
func (s *State) Apply(records []Record) ([]durable.Change, error) {
	changes := make([]durable.Change, len(records))
	for i, r := range records {
		var err error
		if changes[i], err = r.decode(); err != nil {
			return nil, err
		}
	}
	for i, c := range changes {
		w, puts := target(c)
		if puts {
			w.data = records[i].Data
		}
		s.write(w)
	}
	return changes, nil
}

func (s *State) write(w write) {
	bucket := s.buckets[w.bucket]
	if w.data == nil {
		delete(bucket, w.key)
		return
	}
	if bucket == nil {
		bucket = values{}
		if s.buckets == nil {
			s.buckets = map[string]values{}
		}
		s.buckets[w.bucket] = bucket
	}
	v, known := bucket[w.key]
	if !known {
		s.next++
		v.sequence = s.next
	}
	v.data = w.data
	bucket[w.key] = v
}

// Changes returns the changes that rebuild the state in empty domains, like Store.Load.
func (s *State) Changes() ([]durable.Change, error) { return changesBetween(&State{}, s) }

// ChangesTo returns the changes that turn the state into another one.
func (s *State) ChangesTo(next *State) ([]durable.Change, error) { return changesBetween(s, next) }

// missingIn returns the values of a bucket whose keys another state does not have, in the order of their first writes.
func (s *State) missingIn(other *State, bucket string) []value {
	return s.sorted(bucket, func(key [keySize]byte, _ value) bool {
		_, there := other.buckets[bucket][key]
		return !there
	})
}

// differentIn returns the values of a bucket that another state does not have.
func (s *State) differentIn(other *State, bucket string) []value {
	return s.sorted(bucket, func(key [keySize]byte, v value) bool {
		old, there := other.buckets[bucket][key]
		return !there || !bytes.Equal(old.data, v.data)
	})
}

func (s *State) sorted(bucket string, wanted func([keySize]byte, value) bool) []value {
	var all []value
	for key, v := range s.buckets[bucket] {
		if wanted(key, v) {
			all = append(all, v)
		}
	}
	slices.SortFunc(all, func(a, b value) int { return cmp.Compare(a.sequence, b.sequence) })
	return all
}

// Clone returns a copy that later changes do not reach.
func (s *State) Clone() *State {
	c := &State{buckets: make(map[string]values, len(s.buckets)), next: s.next}
	for name, bucket := range s.buckets {
		c.buckets[name] = maps.Clone(bucket)
	}
	return c
}

// Drop removes all values of a bucket. Only mutants call it.
func (s *State) Drop(bucket string) { delete(s.buckets, bucket) }

// KeepFrom adds the values of a bucket that only an earlier state has. Only mutants call it.
func (s *State) KeepFrom(earlier *State, bucket string) {
	for key, v := range earlier.buckets[bucket] {
		if _, exists := s.buckets[bucket][key]; !exists {
			s.write(write{bucket: bucket, key: key, data: v.data})
		}
	}
}

// Write writes the state, in the order of the first writes.
func (s *State) Write(w io.Writer) error {
	e := encoding.NewEncoder(w)
	for _, kind := range replicatedKinds {
		for _, v := range s.sorted(kind.bucket, func([keySize]byte, value) bool { return true }) {
			if err := e.Encode(Record{Bucket: kind.bucket, Data: v.data}); err != nil {
				return fmt.Errorf("write the state: %w", err)
			}
		}
	}
	return nil
}

// ReadState reads what Write has written.
func ReadState(r io.Reader) (*State, error) {
	s, d := &State{}, decoding.NewDecoder(r)
	for {
		var next Record
		if err := d.Decode(&next); errors.Is(err, io.EOF) {
			return s, nil
		} else if err != nil {
			return nil, fmt.Errorf("read the state: %w", err)
		}
		if _, err := s.Apply([]Record{next}); err != nil {
			return nil, fmt.Errorf("read the state: %w", err)
		}
	}
}
