package naming

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Restore implements durable.Domain.
func (r *Registry) Restore(changes []durable.Change) {
	r.Apply(durable.Entry{Time: r.clock.Now(), Changes: slices.DeleteFunc(slices.Clone(changes), r.loses)})
}

// loses reports whether a restart loses a stored change.
func (r *Registry) loses(c durable.Change) bool {
	switch c.(type) {
	case PersistentPut:
		return r.b.Durable.LosesInstances
	case InstanceMetadataPut:
		return r.b.Durable.LosesMetadata
	case ServicePut:
		return r.b.Durable.LosesSettings
	}
	return false
}

// SetLog implements durable.Domain.
func (r *Registry) SetLog(log durable.Log) { r.writes.SetLog(log) }

// Apply implements durable.Domain.
func (r *Registry) Apply(e durable.Entry) { r.writes.Apply(e) }

func (r *Registry) apply(changes []Change, at time.Time) {
	for _, c := range changes {
		c.apply(r, at)
	}
}

// The keys that writes lock, besides the key of a service for its metadata and that of its instances.
type (
	// publicationKey stands for what the persistent client of an address publishes for a service.
	publicationKey struct {
		service ServiceKey
		client  string
	}
	switchesKey   struct{}
	namespacesKey struct{}
)
