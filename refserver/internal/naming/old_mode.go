package naming

import (
	"maps"
	"slices"
	"time"
)

// A member of line 2.0 is in 1.x mode while its cluster is upgraded from 1.x, or back. Like a member of 1.x, it then shares
// instances service by service, keeps empty services, and has no operational metadata and no instances of connections.
// Source: nacos 2.0.4 N/core/v2/upgrade/UpgradeJudgement.java, N/web/DistroTagGeneratorImpl.java:57; measured 2.0.4.

// InOldMode reports whether the registry is in 1.x mode.
func (r *Registry) InOldMode() bool { return r.oldMode.Load() }

// SharesServices reports whether instances are shared service by service now, and not client by client.
func (r *Registry) SharesServices() bool { return r.b.Cluster.SharesServices || r.InOldMode() }

// DoubleWrites reports whether the line can write the data model of 1.x too, and the switch for that is on.
func (r *Registry) DoubleWrites() bool {
	on := r.Switches().DoubleWriteEnabled
	return r.b.Upgrade.DoubleWrites && (on == nil || *on)
}

// EnterOldMode changes to 1.x mode. The instances of connections disappear, and their clients are not told.
func (r *Registry) EnterOldMode() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.oldMode.Store(true)
	r.hidden = map[string]hiddenShare{}
	for _, c := range r.clients {
		if c.kind == Connection {
			r.withdrawAll(c)
		}
	}
	r.refreshAll()
}

// LeaveOldMode changes to 2.0 mode. Services that only the model of 1.x has are lost, and hidden shares appear.
func (r *Registry) LeaveOldMode() {
	r.mu.Lock()
	r.oldMode.Store(false)
	for _, s := range r.services {
		if s.onlyInOldMode {
			r.expireServiceMetadata(s)
			r.remove(s)
		}
	}
	r.refreshAll()
	shares := r.hiddenShares()
	r.hidden = nil
	r.mu.Unlock()
	for _, s := range shares {
		r.Accept(s)
	}
}

// refreshAll counts as a beat of all instances, because other members become responsible for them.
func (r *Registry) refreshAll() {
	for _, c := range r.clients {
		if c.kind != Ephemeral {
			continue
		}
		c.updated = r.clock.Now()
		for _, p := range c.publications {
			r.refresh(p)
		}
	}
}

// hiddenShare is the share of a client from a member in 2.0 mode. Only the model of 2.x has it, so readers do not see it.
type hiddenShare struct {
	Share
	received time.Time
}

// hide keeps the share of a client for the time after 1.x mode.
func (r *Registry) hide(s Share) {
	if len(s.Publications) == 0 {
		delete(r.hidden, s.ID)
		return
	}
	r.hidden[s.ID] = hiddenShare{Share: s, received: r.clock.Now()}
}

// hiddenShares returns the hidden shares that have not expired.
func (r *Registry) hiddenShares() (all []Share) {
	for _, id := range slices.Sorted(maps.Keys(r.hidden)) {
		if h := r.hidden[id]; r.clock.Now().Sub(h.received) <= r.b.Cleaning.ClientExpiry {
			all = append(all, h.Share)
		}
	}
	return all
}

// Difference is what only one data model has in 1.x mode.
type Difference struct {
	// OnlyOld are the empty services, which the model of 2.x has removed.
	OnlyOld []ServiceKey
	// OnlyNew has the number of instances that connections have registered at members in 2.0 mode, by service.
	OnlyNew map[ServiceKey]int
}

// Difference compares the data models in memory.
func (r *Registry) Difference() Difference {
	r.mu.Lock()
	defer r.mu.Unlock()
	d := Difference{OnlyNew: map[ServiceKey]int{}}
	for key, s := range r.services {
		if s.onlyInOldMode {
			d.OnlyOld = append(d.OnlyOld, key)
		}
	}
	for _, s := range r.hiddenShares() {
		for _, p := range s.Publications {
			if s.Kind == Connection {
				d.OnlyNew[p.Service] += len(p.Instances)
			}
		}
	}
	return d
}

// commitMetadata writes operational metadata. In 1.x mode it changes the instances themselves.
func (r *Registry) commitMetadata(puts ...InstanceMetadataPut) error {
	var changes []Change
	for _, put := range puts {
		if !r.InOldMode() {
			changes = append(changes, put)
			continue
		}
		for _, e := range r.edited(put) {
			changes = append(changes, r.republish(e.client, e.publication, e.next)...)
		}
	}
	return r.writes.Commit(changes...)
}

// editedPublication is a publication with the instances that replace its own.
type editedPublication struct {
	publisherEntry
	next []published
}

// edited returns the publications that have the instance of operational metadata, with that metadata applied.
func (r *Registry) edited(put InstanceMetadataPut) (all []editedPublication) {
	s := r.existing(put.Service)
	if s == nil {
		return nil
	}
	for _, e := range s.ordered() {
		at := slices.IndexFunc(e.publication.instances, func(in published) bool { return in.overlayID() == put.ID })
		if at >= 0 {
			next := slices.Clone(e.publication.instances)
			next[at].record = put.Overlay.over(next[at].record)
			all = append(all, editedPublication{publisherEntry: e, next: next})
		}
	}
	return all
}

// ForOldModel returns the changes that do in the model of 1.x what a change does in that of 2.x: there, operational metadata is
// part of the persistent instances.
func (r *Registry) ForOldModel(change Change) (changes []Change) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch c := change.(type) {
	case InstanceMetadataPut:
		for _, e := range r.edited(c) {
			if e.client.kind == Persistent {
				changes = append(changes, r.republish(e.client, e.publication, e.next)...)
			}
		}
		return changes
	case InstanceMetadataRemoved:
		return nil
	case PersistentPut:
		if s := r.existing(c.Service); s != nil && len(s.overlays) > 0 {
			c.Instances = slices.Clone(c.Instances)
			for i, in := range c.Instances {
				c.Instances[i] = r.withMetadata(s, newRecord(in)).instance()
			}
		}
		return []Change{c}
	}
	return []Change{change}
}
