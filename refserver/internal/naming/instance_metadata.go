package naming

import (
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// InstanceMetadata is operational metadata of an instance: what operators wrote, as opposed to what was registered.
type InstanceMetadata struct {
	Weight   float64
	Enabled  bool
	Metadata map[string]string
}

// metadataOf returns the operational metadata of an instance, or nil. Most services have none.
func (s *service) metadataOf(in record) *InstanceMetadata {
	if len(s.overlays) == 0 {
		return nil
	}
	return s.overlays[in.overlayID()]
}

// metadataAt returns the operational metadata of any instance with the IP address, or nil.
func (s *service) metadataAt(ip string) *InstanceMetadata {
	for id, o := range s.overlays {
		if strings.HasPrefix(id, ip+":") {
			return o
		}
	}
	return nil
}

func newInstanceMetadata() *InstanceMetadata {
	return &InstanceMetadata{Weight: 1, Enabled: true, Metadata: map[string]string{}}
}

func (o *InstanceMetadata) clone() *InstanceMetadata {
	return &InstanceMetadata{o.Weight, o.Enabled, maps.Clone(o.Metadata)}
}

// MetadataID names an instance within its service, whoever publishes it.
func MetadataID(ip string, port int, cluster string) string {
	return ip + ":" + strconv.Itoa(port) + ":" + cluster
}

// expiredMetadata is metadata whose owner is gone: of an instance, or of the service when overlay is empty.
type expiredMetadata struct {
	service *service
	overlay string
}

func (m expiredMetadata) cluster() string { return m.overlay[strings.LastIndex(m.overlay, ":")+1:] }

// startExpiry starts the time after which metadata is removed, unless it runs already.
func (r *Registry) startExpiry(m expiredMetadata) {
	if _, ok := r.marks[m]; !ok {
		r.marks[m] = r.clock.Now()
	}
}

func (r *Registry) cancelExpiry(m expiredMetadata) {
	if len(m.service.overlays) > 0 {
		delete(r.marks, m)
	}
}

// expireInstanceMetadata marks the overlays of a publication that ends. Those of a batch are never marked, nor are those of
// persistent instances where they stay for good.
func (r *Registry) expireInstanceMetadata(p *publication) {
	s := p.service
	if p.batch || len(s.overlays) == 0 || !s.ephemeral && !r.b.Metadata.PersistentExpires {
		return
	}
	for _, in := range p.instances {
		if id := in.overlayID(); s.overlays[id] != nil {
			r.startExpiry(expiredMetadata{s, id})
		}
	}
}

// dropExpiredMetadata removes metadata whose owner is gone for too long.
func (r *Registry) dropExpiredMetadata() {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.clock.Now()
	var expired []Change
	for m, since := range r.marks {
		switch {
		case now.Sub(since) <= r.b.Cleaning.MetadataExpiry:
		case r.skipsInJob(behaviour.MetadataCleaner, m.service, m.cluster()):
		case m.overlay == "":
			expired = append(expired, ServiceRemoved{m.service.key})
		default:
			expired = append(expired, InstanceMetadataRemoved{m.service.key, m.overlay})
		}
	}
	_ = r.writes.Commit(expired...) // after an error the marks remain, and the next run tries again
}

// withMetadata is an instance with its operational metadata applied.
func (r *Registry) withMetadata(s *service, in record) record {
	if !r.b.Metadata.Overlays {
		return in
	}
	o := s.metadataOf(in)
	if o == nil && r.b.Metadata.IgnoresPort {
		o = s.metadataAt(in.ip)
	}
	if o == nil {
		return in
	}
	in.healthy = in.healthy || r.b.Metadata.MakesHealthy
	return o.over(in)
}

// over returns an instance with the operational metadata applied.
func (o *InstanceMetadata) over(in record) record {
	in.weight = o.Weight
	in.enabled = o.Enabled
	if len(o.Metadata) > 0 {
		in.metadata = in.metadata.merged(o.Metadata)
	}
	return in
}

// Update writes operational metadata for an address, whether an instance is there or not. The service must exist.
func (r *Registry) Update(key ServiceKey, in Instance, ephemeral bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.CheckLegal(in); err != nil {
		return err
	}
	defer r.writes.LockKey(key)()
	if r.existing(key) == nil {
		return checked(http.StatusBadRequest, CodeInstance,
			"service not found, namespace: %s, service: Service{namespace='%s', group='%s', name='%s', ephemeral=%t, revision=0}",
			key.Namespace, key.Namespace, key.Group, key.Name, ephemeral)
	}
	id := MetadataID(in.IP, in.Port, in.Cluster)
	o := newInstanceMetadata()
	if !r.b.Metadata.UpdateReplaces {
		o = r.existing(key).overlayCopy(id)
	}
	o.Weight = in.Weight
	o.Enabled = in.Enabled
	maps.Copy(o.Metadata, in.Metadata)
	if err := r.commitMetadata(InstanceMetadataPut{key, id, *o}); err != nil {
		return err
	}
	if r.b.Metadata.UpdateRegisters {
		if _, findErr := r.find(key, in.Cluster, in.IP, in.Port); findErr != nil {
			return r.register(key, in, ephemeral, Attributes{})
		}
	}
	if r.b.Heartbeat.UpdateRefreshes {
		if p := r.clients[AddressID(in.IP, in.Port, true)].publication(r.existing(key)); p != nil {
			r.refresh(p)
		}
	}
	return nil
}

// Patch is a change of operational metadata; nil members stay as they are.
type Patch struct {
	Weight   *float64
	Enabled  *bool
	Metadata map[string]string
	// Healthy, App and NoMetadata cannot be operational: only instances themselves take them.
	Healthy    *bool
	App        string
	NoMetadata bool
	// Refusal is why the patch fails, once what it says is in force; nil when it does not.
	Refusal error
}

// Patch changes the operational metadata of an instance that readers see, or the instance itself where there is none.
func (r *Registry) Patch(key ServiceKey, cluster, ip string, port int, p Patch) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.b.Metadata.Operational {
		return r.patchInstance(key, cluster, ip, port, p)
	}
	defer r.writes.LockKey(key)()
	in, err := r.find(key, cluster, ip, port)
	if err != nil {
		return err
	}
	id := in.overlayID()
	o := newInstanceMetadata()
	if r.b.Metadata.PartialUpdateKeeps {
		o = r.existing(key).overlayCopy(id)
	}
	if p.Metadata != nil {
		o.Metadata = maps.Clone(p.Metadata)
	}
	if p.Enabled != nil {
		o.Enabled = *p.Enabled
	}
	if p.Weight != nil {
		o.Weight = *p.Weight
	}
	return r.commitMetadata(InstanceMetadataPut{key, id, *o})
}

func (s *service) overlayCopy(id string) *InstanceMetadata {
	if o := s.overlays[id]; o != nil {
		return o.clone()
	}
	return newInstanceMetadata()
}

// Target names an instance in a batch of metadata changes. Ephemeral is only echoed.
type Target struct {
	IP        string
	Port      int
	Cluster   string
	Ephemeral bool
}

// EditMetadata applies edit to the operational metadata of the targets that readers see, of all instances when there
// are no targets, and returns the targets that it found.
func (r *Registry) EditMetadata(key ServiceKey, targets []Target, edit func(map[string]string)) ([]Target, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.writes.LockKey(key)()
	var found []Target
	if !r.b.Metadata.BatchObeysTargets {
		targets = nil
	}
	if len(targets) == 0 {
		snap := r.current(key)
		for _, in := range snap.hosts {
			found = append(found, Target{in.ip, int(in.port), in.cluster, snap.ephemeral})
		}
	}
	for _, t := range targets {
		if _, err := r.find(key, t.Cluster, t.IP, t.Port); err == nil {
			found = append(found, t)
		}
	}
	edited := map[string]*InstanceMetadata{}
	for _, t := range found {
		id := MetadataID(t.IP, t.Port, t.Cluster)
		if edited[id] == nil {
			edited[id] = r.existing(key).overlayCopy(id)
		}
		edit(edited[id].Metadata)
	}
	var puts []InstanceMetadataPut
	for _, id := range slices.Sorted(maps.Keys(edited)) {
		puts = append(puts, InstanceMetadataPut{key, id, *edited[id]})
	}
	if err := r.commitMetadata(puts...); err != nil {
		return nil, err
	}
	return found, nil
}

// refresh counts as a beat of all instances of a publication.
func (r *Registry) refresh(p *publication) {
	for i := range p.instances {
		p.instances[i].beat = r.uptime()
	}
}

// millis is a duration in milliseconds.
func millis(n int64) time.Duration { return time.Duration(n) * time.Millisecond }
