package naming

import (
	"cmp"
	"slices"
)

// snapshot is the view of a service as one push task or first read made it.
type snapshot struct {
	hosts []record
	// ephemeral is the kind that the hosts report.
	ephemeral bool
	clusters  []string
	// rendered is what the last reader got, nil before the first.
	rendered *hostList
}

type publisherEntry struct {
	client      *client
	publication *publication
}

// ordered returns the publishers in order of registration.
func (s *service) ordered() []publisherEntry {
	entries := make([]publisherEntry, 0, len(s.publishers))
	for c, p := range s.publishers {
		entries = append(entries, publisherEntry{c, p})
	}
	slices.SortFunc(entries, func(a, b publisherEntry) int { return cmp.Compare(a.publication.sequence, b.publication.sequence) })
	return entries
}

// rebuild computes the view of a service and caches it for readers. That of a missing service is empty.
func (r *Registry) rebuild(s *service) *snapshot {
	if !s.exists {
		return &snapshot{ephemeral: true}
	}
	snap := &snapshot{ephemeral: s.ephemeral || s.assumesEphemeral}
	entries, n := s.ordered(), 0
	for _, e := range entries {
		n += len(e.publication.instances)
	}
	snap.hosts = make([]record, 0, n)
	seen := make(map[endpoint]int, n) // to the first host there
	for _, e := range entries {
		for i := range e.publication.instances {
			in := r.withMetadata(s, e.publication.instances[i].record)
			if n > 1 && snap.contains(seen, in, r.b.View.OneHostPerAddress) {
				continue
			}
			snap.hosts = append(snap.hosts, in)
			if !slices.Contains(snap.clusters, in.cluster) {
				snap.clusters = append(snap.clusters, in.cluster)
			}
		}
	}
	if r.b.View.KindOfInstance {
		s.sortHosts(snap.hosts)
	}
	if most := r.b.View.MaxHosts; most > 0 && len(snap.hosts) > most {
		snap.hosts = snap.hosts[:most]
	}
	s.cache = snap
	return snap
}

// RebuildViews computes the view of every service again, with its real kind, as the metrics of an upgrade do.
// Source: nacos 2.0.4 N/controllers/UpgradeOpsController.java:183.
func (r *Registry) RebuildViews() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range r.services {
		s.assumesEphemeral = false
		r.rebuild(s)
	}
}

// endpoint is the address of an instance.
type endpoint struct {
	ip   string
	port int32
}

// contains reports whether the snapshot has an equal host or, if byAddress is true, one with the same address.
func (v *snapshot) contains(seen map[endpoint]int, in record, byAddress bool) bool {
	at := endpoint{in.ip, in.port}
	first, ok := seen[at]
	if !ok {
		seen[at] = len(v.hosts)
		return false
	}
	return byAddress || slices.ContainsFunc(v.hosts[first:], in.equal)
}

// current returns the view that readers of a key get.
func (r *Registry) current(key ServiceKey) *snapshot {
	if r.b.Services.ReadingCreates {
		r.create(key, true)
	}
	s := r.services[r.identity(key)]
	if s == nil {
		return &snapshot{ephemeral: true}
	}
	if s.cache != nil {
		return s.cache
	}
	snap := r.rebuild(s)
	snap.ephemeral = snap.ephemeral || r.b.View.AssumesEphemeral
	return snap
}
