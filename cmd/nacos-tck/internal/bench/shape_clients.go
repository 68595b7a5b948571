package bench

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// showsClients reports whether the connections were read. A server of 1.x has only one generation.
func showsClients(s snapshot.Snapshot) bool {
	about := s.About()
	lacksConnections := slices.ContainsFunc(about.Unread, func(u seed.Unread) bool {
		return u.Part == snapshot.PartClients && (u.Name == "" || u.Name == snapshot.ClientsWithConnections)
	})

	return snapshot.IsBefore(s.Version(), "2.0.0") || (!lacksConnections && (about.Inventory != nil || len(about.Clients) > 0))
}

// recognizesMost reports whether at least half of the applications were seen as clients, and not only as addresses of instances.
func recognizesMost(s snapshot.Snapshot, applications int) bool {
	of1x, of2x := countClients(s)
	return snapshot.IsBefore(s.Version(), "2.0.0") || (showsClients(s) && 2*(of1x+of2x) >= applications)
}

// addClients sets the number of applications, their generations, and what each follows. providers counts the addresses of instances.
func addClients(shape *result.Shape, s snapshot.Snapshot, providers int) (notes []string) {
	of1x, of2x := countClients(s)

	// Applications that only subscribe or listen have no address in a service.
	shape.Deployment = max(providers, of1x+of2x)
	unexplained := shape.Deployment - of1x - of2x
	switch {
	case snapshot.IsBefore(s.Version(), "2.0.0"):
		shape.Share1x = 1
	case !showsClients(s):
	case s.About().Inventory == nil && unexplained > 0: // an older file has no trace of a provider over HTTP
		shape.Share1x = float64(of1x+unexplained) / float64(shape.Deployment)
		notes = append(notes, fmt.Sprintf("assumed: %d of %d applications have no gRPC connection, so they count as clients of 1.x; "+
			"--old-clients sets another share", unexplained, shape.Deployment))
	case of1x+of2x > 0:
		shape.Share1x = float64(of1x) / float64(of1x+of2x)
		notes = append(notes, fmt.Sprintf("seen: applications over HTTP %d, over gRPC %d", of1x, of2x))
		if unexplained > 0 {
			notes = append(notes, fmt.Sprintf("assumed: %d applications whose client was not seen have the same mix", unexplained))
		}
	}

	return append(notes, addFollowed(shape, s)...)
}

// countClients returns the applications of each generation.
func countClients(s snapshot.Snapshot) (of1x, of2x int) {
	byProtocol := map[string]int{}
	for _, c := range s.About().Clients {
		if !strings.HasPrefix(c.Version, "Nacos-Server") { // older files have the connections of the nodes too
			byProtocol[c.Protocol] += c.Count
		}
	}

	// Instances can have another address than the connection of their client, so the two numbers for gRPC do not add up.
	var overHTTP, connected, providing int
	for _, h := range s.ClientHosts() {
		switch {
		case h.Protocol == snapshot.OverHTTP:
			overHTTP += h.Count
		case len(h.Versions) > 0:
			connected += h.Count
			providing += len(h.Ports)
		default:
			providing += len(h.Ports)
		}
	}

	// An application of 2.x has up to two connections.
	return max(overHTTP, byProtocol["udp"]), max(connected, providing, (byProtocol[snapshot.OverGRPC]+1)/2)
}

// addFollowed sets the subscriptions and the listeners of an application. It rounds up, so that the fleet is no lighter than the deployment.
func addFollowed(shape *result.Shape, s snapshot.Snapshot) (notes []string) {
	inventory := s.About().Inventory
	if inventory == nil {
		return []string{fmt.Sprintf("assumed: %d subscriptions and %d listeners for each application, which a new snapshot would count",
			shape.Subscriptions, shape.Listeners)}
	}

	listeners := 0
	for _, h := range inventory.Hosts {
		listeners += h.Count * len(h.Listens) // servers show one listener for all clients of a host
	}
	listeners = listeners * inventory.Configs.Of / max(inventory.Configs.Read, 1)

	for _, each := range []struct {
		name  string
		total int
		mean  *int
	}{{"subscriptions", inventory.Subscriptions, &shape.Subscriptions}, {"listeners", listeners, &shape.Listeners}} {
		if each.total == 0 {
			notes = append(notes, fmt.Sprintf("assumed: %d %s for each application, because none was seen", *each.mean, each.name))
			continue
		}

		*each.mean = int(math.Ceil(float64(each.total) / float64(shape.Deployment)))
		notes = append(notes, fmt.Sprintf("seen: %s %d", each.name, each.total))
	}

	for _, reason := range s.UnseenClients() {
		notes = append(notes, "the clients are an estimate: "+reason)
	}

	return notes
}
