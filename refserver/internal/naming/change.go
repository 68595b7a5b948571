package naming

import (
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Change is a change of the stored services, namespaces or switches.
//
// Other state is not stored: ephemeral instances, services that only they have created, subscriptions, and the start of the expiry
// of metadata.
type Change interface {
	apply(r *Registry, at time.Time)
}

// PersistentPut replaces the persistent instances at an address of a service. It creates the service if necessary.
type PersistentPut struct {
	Service   ServiceKey
	IP        string
	Port      int
	Instances []Instance
}

func (c PersistentPut) apply(r *Registry, at time.Time) {
	s := r.createAt(c.Service, false, at)
	r.setKind(s, false)
	p := &publication{service: s, instances: make([]published, len(c.Instances))}
	for i, in := range c.Instances {
		p.instances[i] = published{record: newRecord(in), beat: at.Sub(r.epoch)}
		_ = r.addCluster(s, in.Cluster) // checked before
	}
	client := r.connect(AddressID(c.IP, c.Port, false), Persistent, Attributes{})
	r.put(client, s, p)
	client.updated = at
}

// PersistentRemoved removes the persistent instances at an address of a service.
type PersistentRemoved struct {
	Service ServiceKey
	IP      string
	Port    int
}

func (c PersistentRemoved) apply(r *Registry, at time.Time) {
	client := r.clients[AddressID(c.IP, c.Port, false)]
	if client == nil {
		return
	}
	if p := client.publication(r.services[r.identity(c.Service)]); p != nil {
		r.withdraw(client, p, r.b.Push.OnDeregistration)
	}
	client.updated = at
	if len(client.publications) == 0 {
		r.disconnect(client)
	}
}

// ServicePut replaces the metadata of a service. If the service does not exist, it is created with this kind.
type ServicePut struct {
	Service   ServiceKey
	Ephemeral bool
	Metadata  ServiceMetadata
}

func (c ServicePut) apply(r *Registry, at time.Time) {
	s := r.createAt(c.Service, c.Ephemeral, at)
	m := c.Metadata.clone()
	r.setMetadata(s, &m)
	for _, name := range slices.Sorted(maps.Keys(m.Clusters)) {
		_ = r.addCluster(s, name) // checked before
	}
	r.invalidateView(s)
}

// ServiceRemoved deletes a service with its metadata. If persistent instances were registered after the check that found none, it
// deletes only the metadata.
type ServiceRemoved struct {
	Service ServiceKey
}

func (c ServiceRemoved) apply(r *Registry, _ time.Time) {
	s := r.services[r.identity(c.Service)]
	if s == nil {
		return
	}
	if r.b.Services.DeleteForgetsSettings {
		r.setMetadata(s, nil)
	}
	if r.b.Services.DeleteEndsSubscriptions {
		r.endSubscriptions(s)
	}
	if r.b.Services.DeleteWithdraws {
		r.withdrawEphemeral(s)
	}
	delete(r.marks, expiredMetadata{service: s})
	for client := range s.publishers {
		if client.kind == Persistent {
			return
		}
	}
	r.remove(s)
}

// InstanceMetadataPut replaces the operational metadata of an instance. It creates the service if necessary, so that a restart
// restores an ephemeral service whose instances have operational metadata.
// Source: nacos 2.5.1 N/core/v2/metadata/InstanceMetadataProcessor.java:88-94; measured 2.5.1 (killed and started again).
type InstanceMetadataPut struct {
	Service ServiceKey
	// ID is the MetadataID of the instance.
	ID      string
	Overlay InstanceMetadata
}

func (c InstanceMetadataPut) apply(r *Registry, at time.Time) {
	s := r.createAt(c.Service, true, at)
	if s.overlays == nil {
		s.overlays = map[string]*InstanceMetadata{}
	}
	s.overlays[c.ID] = c.Overlay.clone()
	if r.expiresWithRestart(behaviour.MetadataCleaner, s) {
		r.marks[expiredMetadata{s, c.ID}] = time.Time{}
	}
	r.changed(s, r.b.Push.OnMetadata)
	s.assumesEphemeral = r.b.View.AssumesEphemeral
}

// InstanceMetadataRemoved deletes the operational metadata of an instance.
type InstanceMetadataRemoved struct {
	Service ServiceKey
	// ID is the MetadataID of the instance.
	ID string
}

func (c InstanceMetadataRemoved) apply(r *Registry, _ time.Time) {
	s := r.services[r.identity(c.Service)]
	if s == nil {
		return
	}
	delete(r.marks, expiredMetadata{s, c.ID})
	delete(s.overlays, c.ID)
	if r.b.Metadata.RemovalDropsSettings && len(s.overlays) == 0 {
		r.setMetadata(s, nil)
	}
	r.release(s)
}

// SwitchesPut replaces all switches.
type SwitchesPut struct {
	Switches Switches
}

func (c SwitchesPut) apply(r *Registry, _ time.Time) { r.useSwitches(c.Switches) }
