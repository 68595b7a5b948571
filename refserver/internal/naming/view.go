package naming

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/wire"
)

// View is what a reader sees of a service, existing or not. Name is plain: HTTP puts the group in front. Readers share the hosts,
// and must not change them.
func (r *Registry) View(key ServiceKey, sel Selection) wire.ServiceInfo {
	return r.EncodedView(key, sel).ServiceInfo
}

// EncodedView is View with the JSON of the hosts.
func (r *Registry) EncodedView(key ServiceKey, sel Selection) wire.EncodedServiceInfo {
	r.mu.Lock()
	defer r.mu.Unlock()
	snap := r.current(key)
	info, chosen := r.viewWithoutHosts(key, snap, sel)
	if len(chosen) == 0 {
		return wire.EncodedServiceInfo{ServiceInfo: info}
	}
	query := hostQuery{key: key, selection: sel, protected: bool(info.ReachProtectionThreshold)}
	if !snap.rendered.answers(query) {
		snap.rendered = r.hostLists.add(query, r.renderHosts(query, chosen, snap.ephemeral))
	}
	info.Hosts = snap.rendered.hosts
	return wire.EncodedServiceInfo{ServiceInfo: info, EncodedHosts: snap.rendered.encoded}
}

// selectView is View for a push, which may change the hosts.
func (r *Registry) selectView(key ServiceKey, snap *snapshot, sel Selection) wire.ServiceInfo {
	info, chosen := r.viewWithoutHosts(key, snap, sel)
	if len(chosen) > 0 {
		query := hostQuery{key: key, selection: sel, protected: bool(info.ReachProtectionThreshold)}
		info.Hosts = r.renderHosts(query, chosen, snap.ephemeral)
	}
	return info
}

// viewWithoutHosts returns the other fields of a view, and the instances for renderHosts.
func (r *Registry) viewWithoutHosts(key ServiceKey, snap *snapshot, sel Selection) (wire.ServiceInfo, []*record) {
	info := r.emptyView(key, sel.Clusters)
	chosen, count := r.choose(snap.hosts, sel)
	s := r.services[r.identity(key)]
	if !r.b.View.ListsUnknown && key.Group != r.b.Registration.DefaultGroup && r.existing(key) == nil {
		info.Hosts = nil
	}
	if !r.b.View.NamesService {
		info.Name = nil
		info.GroupName = nil
	}
	info.ReachProtectionThreshold = wire.Bool(s != nil && r.protects(s, count))
	return info, chosen
}

func (r *Registry) renderHosts(query hostQuery, chosen []*record, ephemeral bool) []wire.Instance {
	hosts := make([]wire.Instance, 0, len(chosen))
	render := r.renderer(query.key, len(chosen))
	for _, in := range chosen {
		if query.selection.HealthyOnly && r.b.View.HealthyOnly && !in.healthy && !query.protected {
			continue
		}
		host := render(in, ephemeral)
		host.Healthy = host.Healthy || wire.Bool(query.protected)
		hosts = append(hosts, host)
	}
	return hosts
}

func (r *Registry) emptyView(key ServiceKey, clusters string) wire.ServiceInfo {
	texts := &[3]wire.Text{wire.Text(key.Name), wire.Text(key.Group), wire.Text(clusters)}
	info := wire.ServiceInfo{
		Name: &texts[0], GroupName: &texts[1], Clusters: &texts[2], CacheMillis: wire.Int(r.switches.DefaultPushCacheMillis), Hosts: []wire.Instance{},
		LastRefTime: wire.Int(r.clock.Now().UnixMilli()), Valid: true,
	}
	if !r.b.View.TellsTime {
		info.LastRefTime = 0
	}
	if r.b.View.CamelAllIPs {
		info.AllIps = new(wire.Bool)
	} else {
		info.AllIPs = new(wire.Bool)
	}
	return info
}

// count is what the ratio of the protection threshold is made of.
type count struct{ healthy, total int }

// choose applies the filters that come before the protection threshold, and counts what counts for it.
func (r *Registry) choose(hosts []record, sel Selection) (chosen []*record, n count) {
	chosen = make([]*record, 0, len(hosts))
	wanted := r.clusterFilter(sel.Clusters)
	early := sel.HealthyOnly && r.b.View.HealthyOnly && r.b.View.HealthyOnlyBeforeProtection
	for i := range hosts {
		in := &hosts[i]
		selected := wanted(in.cluster)
		if !selected && r.b.View.ProtectsByCluster || early && !in.healthy {
			continue
		}
		hidden := !in.enabled && !sel.WithDisabled && r.b.View.HidesDisabled
		if !hidden || r.b.View.CountsDisabled {
			n.total++
			if in.healthy && !(r.b.View.ProtectionNeedsWeight && in.weight == 0) {
				n.healthy++
			}
		}
		if selected && !hidden {
			chosen = append(chosen, in)
		}
	}
	return chosen, n
}

// clusterFilter returns a function that reports whether a cluster is in a comma list. An empty list contains all.
func (r *Registry) clusterFilter(list string) func(cluster string) bool {
	list = strings.TrimRight(list, ",")
	if java.IsBlank(list) || !r.b.View.ClusterFilter {
		return func(string) bool { return true }
	}
	if r.b.View.MatchesClusterParts {
		return func(cluster string) bool { return strings.Contains(list, cluster) }
	}
	clusters := strings.Split(list, ",")
	return func(cluster string) bool { return slices.Contains(clusters, cluster) }
}

// isProtected reports whether the whole service has reached its protection threshold.
func (r *Registry) isProtected(s *service) bool {
	_, n := r.choose(r.current(s.key).hosts, Selection{})
	return r.protects(s, n)
}

// protects reports whether so few of the hosts are healthy that all must be shown as healthy.
func (r *Registry) protects(s *service, n count) bool {
	if !r.b.View.Protects || n.total == 0 {
		return false
	}
	var threshold float32
	if s.metadata != nil {
		threshold = s.metadata.ProtectThreshold
		if r.b.View.NegativeThresholdIsZero {
			threshold = max(threshold, 0)
		}
	} else if r.b.View.ProtectionNeedsMetadata {
		return false
	}
	threshold += r.b.View.ProtectionMargin
	ratio := float32(n.healthy) / float32(n.total)
	return ratio < threshold || ratio == threshold && r.b.View.ProtectionInclusive
}
