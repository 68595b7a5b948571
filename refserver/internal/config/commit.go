package config

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Restore implements durable.Domain. Readers get the restored state at once.
func (c *Store) Restore(changes []durable.Change) {
	c.Apply(durable.Entry{Changes: changes})
	c.mu.Lock()
	defer c.mu.Unlock()
	c.dumpAll()
}

// SetLog implements durable.Domain.
func (c *Store) SetLog(log durable.Log) { c.writes.SetLog(log) }

// Apply implements durable.Domain.
func (c *Store) Apply(e durable.Entry) { c.writes.Apply(e) }

func (c *Store) apply(changes []Change, _ time.Time) {
	for _, change := range changes {
		c.fromLog(change).apply(c)
	}
}

// Locks of writes, besides the key of a configuration.
type (
	capacityKey struct{}
	// importKey is locked by imports, because only they lock several configurations at once.
	importKey struct{}
)
