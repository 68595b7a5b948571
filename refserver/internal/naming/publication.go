package naming

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// store registers an instance of a client for a service.
func (r *Registry) store(c *client, s *service, in Instance) {
	in = r.withSequenceID(s, c.kind, in)
	if c.kind == Ephemeral {
		r.mergeClusterBeats(s)
	}
	r.put(c, s, &publication{service: s, instances: r.nextPublication(c.publication(s), c.kind, in)})
	r.removeOtherServices(c, s)
}

// nextPublication returns what a client publishes after it has registered in. old is what it published before, or nil.
func (r *Registry) nextPublication(old *publication, kind Kind, in Instance) (next []published) {
	fresh := r.published(in)
	fresh.healthy = fresh.healthy || !r.b.Registration.TakesHealth
	fresh.ephemeral = kind != Persistent && r.b.View.KindOfInstance
	if old != nil {
		for _, o := range old.instances {
			if !r.replaces(kind, fresh.record, o.record) {
				next = append(next, o)
				continue
			}
			if r.b.Registration.KeepsMetadata {
				fresh.metadata = o.metadata.merged(fresh.metadata.toMap())
			}
			if r.b.Registration.KeepsHealth {
				fresh.healthy = o.healthy
			}
			if r.b.Registration.KeepsDisabled && !o.enabled {
				fresh.enabled = false
			}
			if r.b.Registration.KeepsID {
				fresh.id = o.id
			}
			if !r.b.Registration.Refreshes {
				fresh.beat = o.beat
			}
		}
	}
	return append(next, fresh)
}

// removeOtherServices removes what a connection publishes for other services, on release lines that allow only one.
func (r *Registry) removeOtherServices(c *client, s *service) {
	if r.b.Registration.ManyServices || c.kind != Connection {
		return
	}
	for _, p := range slices.Clone(c.publications) {
		if p.service != s {
			r.withdraw(c, p, r.b.Push.OnDeregistration)
		}
	}
}

// replaces reports whether the registration of in replaces old, which the same client has registered.
func (r *Registry) replaces(kind Kind, in, old record) bool {
	if in.is(old.ip, int(old.port)) && in.cluster == old.cluster {
		return true
	}
	if kind == Connection {
		return r.b.Registration.ReplacesPublication
	}
	return r.b.Registration.ReplacesAcrossClusters
}

// put replaces the client's publication for a service.
func (r *Registry) put(c *client, s *service, p *publication) {
	old := c.publication(s)
	if old != nil {
		p.sequence = old.sequence
	} else {
		r.sequence++
		p.sequence = r.sequence
	}
	if s.publishers == nil {
		s.publishers = map[*client]*publication{}
	}
	c.replace(old, p)
	s.publishers[c] = p
	s.onlyInOldMode = false
	s.countClusters(c, p)
	if c.kind == Persistent || c.kind == Ephemeral && r.b.HealthChecks.ProbesEphemeral {
		r.watch(c, old, p)
	}
	if old == nil && len(s.publishers) == 1 {
		r.notifyWatchers(s, true)
	}
	c.updated = r.clock.Now()
	if !r.b.Metadata.OutlivesRegistration {
		s.overlays = nil
	}
	if r.b.Metadata.RegistrationCancelsExpiry && !p.batch && len(s.overlays) > 0 {
		for _, in := range p.instances {
			r.cancelExpiry(expiredMetadata{s, in.overlayID()})
		}
	}
	r.touched(c)
	r.changed(s, r.b.Push.OnRegistration)
}

func (r *Registry) unpublish(c *client, s *service) {
	c.updated = r.clock.Now()
	if r.b.Deregister.Delay == 0 {
		r.unpublishNow(c, s)
		return
	}
	r.clock.After(r.b.Deregister.Delay, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.unpublishNow(c, s)
	})
}

func (r *Registry) unpublishNow(c *client, s *service) {
	if p := c.publication(s); p != nil && r.b.Deregister.Removes {
		r.withdraw(c, p, r.b.Push.OnDeregistration)
	}
}

// withdraw removes a publication.
func (r *Registry) withdraw(c *client, p *publication, pushes bool) {
	r.expireInstanceMetadata(p)
	c.drop(p)
	r.dropPublisher(p.service, c)
	r.touched(c)
	r.changed(p.service, pushes)
}

// withdrawAll removes all publications of a client.
func (r *Registry) withdrawAll(c *client) {
	for _, p := range slices.Clone(c.publications) {
		r.withdraw(c, p, r.b.Push.OnDeregistration)
	}
}

// published returns the record of an instance that is registered now.
func (r *Registry) published(in Instance) published {
	if java.IsBlank(in.Cluster) {
		in.Cluster = r.b.Registration.DefaultCluster
	}
	if r.b.Registration.CutsAtColon {
		in.IP, _, _ = strings.Cut(in.IP, ":")
	}
	in.Weight = r.bounded(in.Weight)
	return published{record: newRecord(in), beat: r.uptime()}
}
