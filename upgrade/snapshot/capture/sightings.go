package capture

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire"
)

// sightings are what nodes have shown of their clients. The only thing that all lists have of a client is its IP address.
type sightings struct {
	connections []connection
	subscribers []subscriber
	listeners   []listener
	// httpProviders has each as ip:port. It is complete if listsHTTPProviders.
	httpProviders      []string
	listsHTTPProviders bool
	// reportedSubscriptions is the sum of the counters of the nodes.
	reportedSubscriptions int
}

// connection is a gRPC connection. A client has one for naming, and one for configurations.
type connection struct {
	ClientIP, RemoteIP, Version, AppName string
	Labels                               map[string]string
}

// subscriber is one subscription. Its udpPort is empty over gRPC.
type subscriber struct{ ip, udpPort, agent, application, service string }

type listener struct{ ip, config string }

func (all *sightings) add(more sightings) {
	all.connections = append(all.connections, more.connections...)
	all.subscribers = append(all.subscribers, more.subscribers...)
	all.listeners = append(all.listeners, more.listeners...)
	all.httpProviders = append(all.httpProviders, more.httpProviders...)
	all.listsHTTPProviders = all.listsHTTPProviders || more.listsHTTPProviders
	all.reportedSubscriptions += more.reportedSubscriptions
}

// countByVersion returns the value of seed.Snapshot.Clients.
func (all *sightings) countByVersion() (sorted []seed.Clients) {
	counts := map[seed.Clients]int{}
	for _, c := range all.connections {
		counts[seed.Clients{Version: cmp.Or(c.Version, "unknown"), Protocol: snapshot.OverGRPC}]++
	}

	isCounted := map[string]bool{}
	for _, s := range all.subscribers {
		if address := s.ip + " " + s.udpPort; s.udpPort != "" && !isCounted[address] {
			isCounted[address] = true
			counts[seed.Clients{Version: cmp.Or(s.agent, "unknown"), Protocol: "udp"}]++
		}
	}

	for c, count := range counts {
		c.Count = count
		sorted = append(sorted, c)
	}
	slices.SortFunc(sorted, func(a, b seed.Clients) int {
		return cmp.Or(strings.Compare(a.Version, b.Version), strings.Compare(a.Protocol, b.Protocol))
	})

	return sorted
}

// host is a seed.ClientHost while its lists grow.
type host struct {
	listed seed.ClientHost
	// connections counts by module.
	connections map[string]int
	udpPorts    map[string]bool
}

type hostID struct{ ip, protocol string }

type hosts map[hostID]*host

func (all hosts) at(ip, protocol string) *host {
	id := hostID{ip: ip, protocol: protocol}
	if all[id] == nil {
		all[id] = &host{listed: seed.ClientHost{Address: ip, Protocol: protocol}, connections: map[string]int{}, udpPorts: map[string]bool{}}
	}

	return all[id]
}

// protocolOf returns gRPC if an address has a connection that is not for the other module.
func (all hosts) protocolOf(ip, otherModule string) string {
	if h := all[hostID{ip: ip, protocol: snapshot.OverGRPC}]; h != nil {
		for module := range h.connections {
			if module != otherModule {
				return snapshot.OverGRPC
			}
		}
	}

	return snapshot.OverHTTP
}

// hosts joins the sightings with the ephemeral instances of a snapshot.
func (all *sightings) hosts(s snapshot.Snapshot) (sorted []seed.ClientHost) {
	found := hosts{}
	for _, c := range all.connections { // they come first, because they decide the protocol of providers and listeners
		h := found.at(cmp.Or(c.ClientIP, c.RemoteIP), snapshot.OverGRPC)
		h.connections[c.Labels["module"]]++
		h.reports(c.AppName, c.Version)
	}

	for _, each := range all.subscribers {
		h := found.at(each.ip, protocolIf(each.udpPort != ""))
		h.listed.Subscribes = append(h.listed.Subscribes, each.service)
		h.udpPorts[each.udpPort] = true
		h.reports(each.application, each.agent)
	}
	for _, each := range all.listeners {
		h := found.at(each.ip, found.protocolOf(each.ip, wire.ModuleNaming))
		h.listed.Listens = append(h.listed.Listens, each.config)
	}
	all.addProviders(found, s)

	for _, h := range found {
		sorted = append(sorted, h.complete())
	}
	slices.SortFunc(sorted, func(a, b seed.ClientHost) int {
		return cmp.Or(strings.Compare(a.Address, b.Address), strings.Compare(a.Protocol, b.Protocol))
	})

	return sorted
}

func protocolIf(usesHTTP bool) string {
	if usesHTTP {
		return snapshot.OverHTTP
	}

	return snapshot.OverGRPC
}

func (all *sightings) addProviders(found hosts, s snapshot.Snapshot) {
	usesHTTP := map[string]bool{}
	for _, address := range all.httpProviders {
		usesHTTP[address] = true
	}

	for _, service := range s.Services {
		name := snapshot.InventoryName(snapshot.ServiceKey(snapshot.Service, service, ""))
		for _, i := range snapshot.EphemeralOf(service) {
			protocol := found.protocolOf(i.IP, wire.ModuleConfig)
			if all.listsHTTPProviders {
				protocol = protocolIf(usesHTTP[fmt.Sprint(i.IP, ":", i.Port)])
			}

			h := found.at(i.IP, protocol)
			h.listed.Provides = append(h.listed.Provides, name)
			h.listed.Ports = append(h.listed.Ports, i.Port)
		}
	}
}

// reports leaves out the names that servers and clients give to an application without a name.
func (h *host) reports(application, version string) {
	if !slices.Contains([]string{"", "-", "unknown"}, application) {
		h.listed.Applications = append(h.listed.Applications, application)
	}
	if version != "" {
		h.listed.Versions = append(h.listed.Versions, version)
	}
}

func (h *host) complete() seed.ClientHost {
	c := h.listed
	for _, list := range []*[]string{&c.Applications, &c.Versions, &c.Provides, &c.Subscribes, &c.Listens} {
		*list = generic.SortedSet(*list)
	}
	slices.Sort(c.Ports)
	c.Ports = slices.Compact(c.Ports)

	c.Count = max(1, len(c.Ports), len(h.udpPorts))
	if len(h.connections) > 0 {
		c.Count = slices.Max(slices.Collect(maps.Values(h.connections)))
	}

	return c
}
