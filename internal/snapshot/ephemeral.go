package snapshot

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// ephemeralOf returns the ephemeral instances of a service by their addresses, without those that are about to expire.
func ephemeralOf(s seed.Service) map[string]seed.Instance {
	instances := s.EphemeralBeside
	if s.Ephemeral {
		instances = s.Instances
	}
	alive := map[string]seed.Instance{}
	for _, i := range instances {
		if or(i.Healthy, true) {
			alive[memberOf(i)] = i
		}
	}
	return alive
}

func (s Snapshot) servicesByKey() map[Key]seed.Service {
	services := map[Key]seed.Service{}
	for _, each := range s.Services {
		services[serviceKey(Service, each, "")] = each
	}
	return services
}

// compareEphemeral compares the settings of the ephemeral instances that both snapshots have, and names the addresses that are gone.
// No API says whether a client or an operator has made a setting.
func (d *Diff) compareEphemeral(before, after Snapshot) {
	current := after.servicesByKey()
	gone := map[Key][]string{}
	for _, s := range before.Services {
		old := ephemeralOf(s)
		now := ephemeralOf(current[serviceKey(Service, s, "")])
		for _, member := range slices.Sorted(maps.Keys(old)) {
			if is, stays := now[member]; stays {
				d.compareSettings(serviceKey(EphemeralSettings, s, member), instanceAttributes(old[member]), instanceAttributes(is))
				continue
			}
			key := serviceKey(Ephemeral, s, "")
			gone[key] = append(gone[key], member)
		}
	}
	for i, c := range d.Changes {
		if addresses := gone[c.Key]; len(addresses) > 0 && c.How != New {
			d.Changes[i].Detail += "; gone: " + some(addresses)
		}
	}
}

func (d *Diff) compareSettings(key Key, was, is attributes) {
	if len(was)+len(is) == 0 {
		return
	}
	d.Compared[EphemeralSettings]++
	if maps.Equal(was, is) {
		return
	}
	c := Change{Key: key, How: Changed, Count: 1, Detail: differences(was, is)}
	maps.DeleteFunc(is, func(name, _ string) bool { return was[name] == "" && strings.HasPrefix(name, metadataPrefix) })
	if maps.Equal(was, is) {
		c.Excuse = "it has only gained metadata, as when its client is deployed again"
		c.isOfUse = true
	}
	d.Changes = append(d.Changes, c)
}

// ephemeralAddresses returns the hosts and ports of all healthy ephemeral instances. One client can have its address in many services.
func (s Snapshot) ephemeralAddresses() map[string]bool {
	addresses := map[string]bool{}
	for _, service := range s.Services {
		for _, i := range ephemeralOf(service) {
			addresses[addressOf(i)] = true
		}
	}
	return addresses
}
