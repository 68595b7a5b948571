package capture

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subscriber is a client that gets pushes over UDP. Other clients of HTTP leave no trace of their version.
type subscriber struct {
	IP, Agent string
	Port      int
}

// mostSubscribed limits the services whose subscribers are read. For each request, a server goes through all subscriptions.
const mostSubscribed = 500

// readSubscribers asks only the first node, which collects those of the others.
func (r *reader) readSubscribers(ctx context.Context) {
	services := r.state.Services
	seen := map[subscriber]bool{}
	asked := min(len(services), mostSubscribed)
	for i := range asked {
		s := services[i*len(services)/asked]
		id := api.Service{Namespace: snapshot.NamespaceID(s.Namespace), Name: snapshot.ServiceKey(snapshot.Service, s, "").Name}
		var found struct{ Subscribers []subscriber }
		if err := r.Get(ctx, api.V1.ListSubscribers(id).With("pageSize", "100000"), &found); err != nil {
			r.unread(seed.Unread{Part: snapshot.PartClients}, err)
			return
		}
		for _, each := range found.Subscribers {
			if each.Port != 0 && !seen[each] { // those without a port use gRPC
				seen[each] = true
				r.about.Clients = addClients(r.about.Clients, seed.Clients{Version: cmp.Or(each.Agent, "unknown"), Protocol: "udp", Count: 1})
			}
		}
	}
}

func (r *reader) readClients(ctx context.Context) {
	if r.isFirst && !r.IsV3() {
		r.readSubscribers(ctx)
	}
	if release.Is1x(r.about.Nodes[0].Version) {
		return
	}
	var connections map[string]struct{ MetaInfo struct{ Version string } }
	r.unread(seed.Unread{Part: snapshot.PartClients}, r.Get(ctx, r.API.ListConnections(), &connections))
	for _, c := range connections {
		r.about.Clients = addClients(r.about.Clients, seed.Clients{Version: cmp.Or(c.MetaInfo.Version, "unknown"), Protocol: "grpc", Count: 1})
	}
}

// addClients adds to a sorted list.
func addClients(all []seed.Clients, more ...seed.Clients) []seed.Clients {
	for _, c := range more {
		i, found := slices.BinarySearchFunc(all, c, func(a, b seed.Clients) int {
			return cmp.Or(strings.Compare(a.Version, b.Version), strings.Compare(a.Protocol, b.Protocol))
		})
		if found {
			all[i].Count += c.Count
		} else {
			all = slices.Insert(all, i, c)
		}
	}
	return all
}
