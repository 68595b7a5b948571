package naming

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/javahash"
)

// On release lines where an address can be in several clusters of a service, each write to the ephemeral instances of the service
// copies health and beat between the clusters of an address, from the last cluster in the order of a hash table. The written
// instance keeps its beat.
// Source: nacos 1.4.8 naming/src/main/java/com/alibaba/nacos/naming/core/ServiceManager.java:788-866; measured.

// mergeClusterBeats copies them. Call it before a write to the ephemeral instances of a service.
func (r *Registry) mergeClusterBeats(s *service) {
	if s == nil || !r.b.Registration.SharesBeats {
		return
	}
	for c := range s.multiClusterPublishers {
		instances := s.publishers[c].instances
		last := 0
		for i := range instances {
			if s.compareInTable(instances[i].cluster, instances[last].cluster) > 0 {
				last = i
			}
		}
		for i := range instances {
			instances[i].healthy, instances[i].beat = instances[last].healthy, instances[last].beat
		}
	}
}

// countClusters records whether a client's address is in several clusters.
func (s *service) countClusters(c *client, p *publication) {
	if len(p.instances) > 1 && c.kind == Ephemeral {
		if s.multiClusterPublishers == nil {
			s.multiClusterPublishers = map[*client]bool{}
		}
		s.multiClusterPublishers[c] = true
	}
}

// compareInTable orders clusters as a Java hash table does: by their index, and then by their age.
func (s *service) compareInTable(a, b string) int {
	return cmp.Or(cmp.Compare(s.tableIndex(a), s.tableIndex(b)), cmp.Compare(slices.Index(s.clusters, a), slices.Index(s.clusters, b)))
}

// tableIndex is the index of a cluster in a Java hash table of the service's clusters.
func (s *service) tableIndex(cluster string) uint32 {
	size := uint32(16)
	for float64(len(s.clusters)) > 0.75*float64(size) {
		size *= 2
	}
	hash := uint32(javahash.String(cluster))
	return (hash ^ hash>>16) & (size - 1)
}

// sortHosts puts the hosts of a cluster together, persistent ones first.
func (s *service) sortHosts(hosts []record) {
	place := map[string]uint32{}
	for _, name := range s.clusters {
		place[name] = s.tableIndex(name)
	}
	slices.SortStableFunc(hosts, func(a, b record) int {
		byCluster := cmp.Or(cmp.Compare(place[a.cluster], place[b.cluster]), cmp.Compare(a.cluster, b.cluster))
		switch {
		case byCluster != 0 || a.ephemeral == b.ephemeral:
			return byCluster
		case b.ephemeral:
			return -1
		}
		return 1
	})
}
