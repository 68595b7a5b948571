package naming

import (
	"encoding/binary"
	"hash"
	"hash/fnv"
	"math"
	"slices"
	"strings"
)

// Share is the part of the ephemeral instances that servers exchange as a whole: those of a client or, on release lines that share
// services, those of a service.
type Share struct {
	// ID is that of the client or service.
	ID string
	// OfService is set for the share of a service.
	OfService bool
	// Kind and Attributes are those of the client.
	Kind         Kind
	Attributes   Attributes
	Publications []Publication
	// Health is that of the persistent instances of a service, which only its responsible member probes.
	Health map[string]bool
}

// Sharing connects a registry to those of the other members of a cluster.
type Sharing interface {
	// Owns reports whether this server is responsible for an ip:port or for a grouped service name.
	Owns(tag string) bool
	// Changed is called after a share has changed that this server is responsible for, or has ended. The registry is locked.
	Changed(id string)
}

// SetSharing makes the registry that of a member of a cluster. Call it before the first write.
func (r *Registry) SetSharing(s Sharing) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sharing = s
}

// shareSeparator is between namespace and grouped name in the id of a service's share.
const shareSeparator = "##"

func serviceShare(key ServiceKey) string { return key.Namespace + shareSeparator + key.Grouped() }

// HasOwnerTag reports whether the responsible member follows from the id. Otherwise it is the one with the client's connection.
func (s Share) HasOwnerTag() bool { return strings.Contains(s.ID, "#") }

// OwnerTag returns what decides which member is responsible for a share of an HTTP client or a service.
func OwnerTag(id string) string {
	if _, name, ok := strings.Cut(id, shareSeparator); ok {
		return name
	}
	address, _, _ := strings.Cut(id, "#")
	return address
}

func (r *Registry) ownsClient(c *client) bool {
	switch {
	case r.sharing == nil || c.kind == Persistent:
		return true
	case c.kind == Connection:
		return !c.copied
	case c.ownedHere:
		return true
	}
	return r.owns(OwnerTag(c.id))
}

// owns is true for everything while the switch distro is off.
func (r *Registry) owns(tag string) bool { return !r.switches.DistroEnabled || r.sharing.Owns(tag) }

// Owns reports whether this member of a cluster is responsible for an ip:port or for a grouped service name.
func (r *Registry) Owns(tag string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.owns(tag)
}

func (r *Registry) ownsService(s *service) bool {
	return r.sharing == nil || s.ownedHere || r.owns(s.key.Grouped())
}

// touched tells the other members that a client has changed what it publishes.
func (r *Registry) touched(c *client) {
	if r.sharing == nil || r.accepting || r.SharesServices() || c.kind != Ephemeral && c.kind != Connection || !r.ownsClient(c) {
		return
	}
	r.sharing.Changed(c.id)
}

// announce tells the other members that a service has changed.
func (r *Registry) announce(s *service) {
	if r.sharing != nil && r.SharesServices() && !r.accepting && r.ownsService(s) {
		r.sharing.Changed(serviceShare(s.key))
	}
}

// Keep makes this server responsible for the instance at an address, because it sends the beats itself.
func (r *Registry) Keep(key ServiceKey, ip string, port int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.clients[AddressID(ip, port, true)]
	s := r.existing(key)
	if r.sharing == nil || c == nil || s == nil {
		return
	}
	c.ownedHere = true
	s.ownedHere = true
	r.touched(c)
	r.announce(s)
}

// Share returns the ephemeral instances of a share. It returns false if there are none.
func (r *Registry) Share(id string) (Share, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.share(id, r.SharesServices())
	return s, len(s.Publications) > 0
}

func (r *Registry) share(id string, ofService bool) Share {
	share := Share{ID: id, OfService: ofService, Kind: Ephemeral}
	if ofService {
		for _, e := range r.sharedService(id).ordered() {
			if e.client.kind == Ephemeral {
				share.Publications = append(share.Publications, e.publication.snapshot(e.client))
			}
		}
		share.Health = r.sharedService(id).persistentHealth()
		return share
	}
	c := r.clients[id]
	if c == nil {
		return share
	}
	info := c.info()
	share.Kind = c.kind
	share.Attributes = info.Attributes
	for _, p := range c.publications {
		share.Publications = append(share.Publications, p.snapshot(c))
	}
	return share
}

// sharedService returns the service of a share, an empty one if it does not exist.
func (r *Registry) sharedService(id string) *service {
	namespace, grouped, _ := strings.Cut(id, shareSeparator)
	group, name, _ := strings.Cut(grouped, "@@")
	if s := r.services[r.identity(ServiceKey{namespace, group, name})]; s != nil {
		return s
	}
	return &service{}
}

// Shares returns all shares: those of services, or those of clients.
func (r *Registry) Shares(ofServices bool) []Share {
	r.mu.Lock()
	defer r.mu.Unlock()
	var all []Share
	for id := range r.shareIDs(ofServices, false) {
		if s := r.share(id, ofServices); len(s.Publications) > 0 {
			all = append(all, s)
		}
	}
	return all
}

// shareIDs returns the ids of all shares, or of those that this server is responsible for.
func (r *Registry) shareIDs(ofServices, owned bool) map[string]bool {
	ids := map[string]bool{}
	if ofServices {
		for key, s := range r.services {
			if len(s.publishers) > 0 && (!owned || r.ownsService(s)) {
				ids[serviceShare(key)] = true
			}
		}
		return ids
	}
	for id, c := range r.clients {
		if (c.kind == Ephemeral || c.kind == Connection) && len(c.publications) > 0 && (!owned || r.ownsClient(c)) {
			ids[id] = true
		}
	}
	return ids
}

// Revisions returns a number for each share, or only for those that this server is responsible for. It changes with the instances.
func (r *Registry) Revisions(owned bool) map[string]uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := map[string]uint64{}
	for id := range r.shareIDs(r.SharesServices(), owned) {
		all[id] = r.revision(id)
	}
	return all
}

// Renew compares the shares of another member with the copies here. Those that are equal count as heard from. It returns the
// others.
func (r *Registry) Renew(revisions map[string]uint64) (differ []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, revision := range revisions {
		if r.b.Cluster.Verifies && r.revision(id) != revision {
			differ = append(differ, id)
			continue
		}
		if r.InOldMode() {
			for c := range r.sharedService(id).publishers {
				c.updated = r.clock.Now()
			}
		}
		if c := r.clients[id]; c != nil {
			c.updated = r.clock.Now()
			for _, p := range c.publications {
				for i := range p.instances {
					p.instances[i].beat = r.uptime()
				}
			}
		}
	}
	slices.Sort(differ)
	return differ
}

// revision is the sum of the hashes of all publications of a share, so that their order does not matter. It is 0 for none.
func (r *Registry) revision(id string) (sum uint64) {
	add := func(c *client, p *publication) {
		h := fnv.New64a()
		writeTexts(h, c.id, p.service.key.Namespace, p.service.key.Group, p.service.key.Name)
		for i := range p.instances {
			p.instances[i].hash(h)
		}
		sum += h.Sum64()
	}
	if r.SharesServices() {
		for c, p := range r.sharedService(id).publishers {
			if c.kind == Ephemeral {
				add(c, p)
			}
		}
		return sum + hashOfHealth(r.sharedService(id).persistentHealth())
	}
	if c := r.clients[id]; c != nil {
		for _, p := range c.publications {
			add(c, p)
		}
	}
	return sum
}

func writeTexts(h hash.Hash64, texts ...string) {
	for _, text := range texts {
		h.Write([]byte(text))
		h.Write([]byte{0xff})
	}
}

func (r *record) hash(h hash.Hash64) {
	writeTexts(h, r.id, r.ip, r.cluster, r.app.Value())
	var flags uint64
	for i, flag := range []bool{r.healthy, r.enabled, r.noIP} {
		if flag {
			flags |= 1 << i
		}
	}
	for _, n := range []uint64{math.Float64bits(r.weight), uint64(r.port), flags} {
		h.Write(binary.LittleEndian.AppendUint64(nil, n))
	}
	for _, p := range r.metadata {
		writeTexts(h, p.key, p.value)
	}
}

// Accept replaces a share with that of another member. One without publications has ended. Members that share services and those
// that share clients do not understand each other.
func (r *Registry) Accept(s Share) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.accepting = true
	defer func() { r.accepting = false }()
	switch {
	case s.OfService && r.SharesServices():
		r.acceptService(s)
	case s.OfService:
	case r.InOldMode():
		r.hide(s)
	case !r.SharesServices():
		r.acceptClient(s)
	}
}

func (r *Registry) acceptService(s Share) {
	service := r.sharedService(s.ID)
	old := service.ordered()
	r.acceptHealth(service, s.Health)
	for _, p := range s.Publications {
		r.acceptPublication(r.connect(p.Client, Ephemeral, Attributes{}), p)
	}
	for _, e := range old {
		listed := func(p Publication) bool { return p.Client == e.client.id }
		if e.client.kind == Ephemeral && !slices.ContainsFunc(s.Publications, listed) {
			r.acceptRemoval(e.client, e.publication)
		}
	}
}

func (r *Registry) acceptClient(s Share) {
	c := r.clients[s.ID]
	switch {
	case c == nil && len(s.Publications) == 0, c != nil && c.kind == Connection && !c.copied:
		return // it has ended here too, or its connection is here
	case c == nil:
		c = r.connect(s.ID, s.Kind, s.Attributes)
		c.copied = s.Kind == Connection
	}
	for _, p := range s.Publications {
		r.acceptPublication(c, p)
	}
	for _, p := range slices.Clone(c.publications) {
		if !slices.ContainsFunc(s.Publications, func(n Publication) bool { return n.Service == p.service.key }) {
			r.acceptRemoval(c, p)
		}
	}
	c.updated = r.clock.Now()
	if len(c.publications)+len(c.subscriptions) == 0 {
		r.disconnect(c)
	}
}

func (r *Registry) acceptRemoval(c *client, p *publication) {
	if r.b.Cluster.SyncsRemovals {
		r.withdraw(c, p, r.b.Push.OnDeregistration)
	}
}

// acceptPublication makes p what a client publishes for its service. Equal instances keep the time of their last beat.
func (r *Registry) acceptPublication(c *client, p Publication) {
	s := r.create(p.Service, true)
	old := c.publication(s)
	next := &publication{service: s, batch: p.Batch, instances: make([]published, len(p.Instances))}
	changed := old == nil || len(old.instances) != len(next.instances)
	for i, in := range p.Instances {
		if !r.b.Cluster.SyncsAttributes {
			in.Weight = 1
			in.Metadata = nil
		}
		next.instances[i] = published{record: newRecord(in), beat: r.uptime()}
		next.instances[i].ephemeral = r.b.View.KindOfInstance
		if !changed && old.instances[i].equal(next.instances[i].record) {
			next.instances[i].beat = old.instances[i].beat
		} else {
			changed = true
		}
		_ = r.addCluster(s, in.Cluster) // the other member has checked it
	}
	if changed {
		r.put(c, s, next)
	}
}

// Drop removes copies of shares that other members no longer have: those for which gone returns true.
func (r *Registry) Drop(gone func(id string) bool) {
	for _, s := range r.Shares(r.SharesServices()) {
		if gone(s.ID) {
			r.Accept(Share{ID: s.ID, OfService: s.OfService, Kind: s.Kind})
		}
	}
}
