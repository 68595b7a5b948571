package snapshot

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// EphemeralOf returns the ephemeral instances of a service by their addresses, without those that are about to expire.
func EphemeralOf(s seed.Service) map[string]seed.Instance {
	instances := s.EphemeralBeside
	if s.Ephemeral {
		instances = s.Instances
	}
	alive := map[string]seed.Instance{}
	for _, i := range instances {
		if generic.Deref(i.Healthy, true) {
			alive[memberOf(i)] = i
		}
	}
	return alive
}

// ServicesByKey returns the services.
func (s Snapshot) ServicesByKey() map[Key]seed.Service {
	services := map[Key]seed.Service{}
	for _, each := range s.Services {
		services[ServiceKey(Service, each, "")] = each
	}
	return services
}

// EphemeralAddresses returns the hosts and ports of all healthy ephemeral instances. One client can have its address in many services.
func (s Snapshot) EphemeralAddresses() map[string]bool {
	addresses := map[string]bool{}
	for _, service := range s.Services {
		for _, i := range EphemeralOf(service) {
			addresses[AddressOf(i)] = true
		}
	}
	return addresses
}

// isChecked reports whether a health check decides the health of a persistent instance.
func isChecked(s seed.Service, i seed.Instance) bool {
	return !slices.ContainsFunc(s.Clusters, func(c seed.Cluster) bool {
		return c.Name == cmp.Or(i.Cluster, api.DefaultCluster) && c.Checker.Type == "NONE"
	})
}

// hasInstances reports whether a cluster has any. Since 2.0, servers do not show the others.
func hasInstances(s seed.Service, c seed.Cluster) bool {
	return slices.ContainsFunc(s.Instances, func(i seed.Instance) bool { return cmp.Or(i.Cluster, api.DefaultCluster) == c.Name })
}

// CountHealthy leaves out ephemeral instances that are about to expire.
func CountHealthy(instances []seed.Instance) (count int) {
	for _, i := range instances {
		if generic.Deref(i.Healthy, true) {
			count++
		}
	}
	return count
}

// IDOfService returns a service as requests name it.
func IDOfService(s seed.Service) api.Service {
	return api.Service{Namespace: NamespaceID(s.Namespace), Group: cmp.Or(s.Group, api.DefaultGroup), Name: s.Name}
}

// EphemeralSettings returns the settings of each healthy ephemeral instance. Items leaves them out, because clients come and go.
func (s Snapshot) EphemeralSettings() Items {
	all := Items{}
	for _, service := range s.Services {
		for member, i := range EphemeralOf(service) {
			all.add(ServiceKey(EphemeralSettings, service, member), InstanceAttributes(i))
		}
	}

	return all
}
