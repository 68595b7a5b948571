package snapshot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The protocols in seed.ClientHost.
const (
	OverHTTP = "http"
	OverGRPC = "grpc"
)

// ClientsWithConnections is the name in seed.Unread if a node did not list its connections.
const ClientsWithConnections = "with gRPC connections"

// InventoryName returns a service or a configuration as seed.ClientHost names it.
func InventoryName(key Key) string { return RealNamespace(key.Namespace) + "/" + key.Name }

// ShortName leaves the default namespace and the default group out of an InventoryName.
func ShortName(name string) string {
	namespace, grouped, _ := strings.Cut(name, "/")
	short := strings.TrimPrefix(grouped, api.DefaultGroup+"@@")
	if namespace == api.DefaultNamespace {
		return short
	}

	return short + " in " + namespace
}

// ClientHosts returns the hosts of the inventory with some protocols, or with any for none.
func (s Snapshot) ClientHosts(protocols ...string) []seed.ClientHost {
	inventory := s.About().Inventory
	if inventory == nil {
		return nil
	}

	isOther := func(h seed.ClientHost) bool { return len(protocols) > 0 && !slices.Contains(protocols, h.Protocol) }

	return deleted(inventory.Hosts, isOther)
}

// UnseenClients says why the inventory may lack clients that the server could have shown. It is empty for a complete inventory.
func (s Snapshot) UnseenClients() (reasons []string) {
	inventory := s.About().Inventory
	if inventory == nil {
		return []string{"the clients were not read"}
	}

	for _, u := range s.About().Unread {
		if u.Part == PartClients || u.Part == PartAll || u.Part == PartServices {
			reasons = append(reasons, DescribeUnread(u))
		}
	}
	if sample := inventory.Services; sample.Read < sample.Of {
		reasons = append(reasons, fmt.Sprintf("subscribers were read for %d of %d services", sample.Read, sample.Of))
	}
	if sample := inventory.Configs; sample.Read < sample.Of {
		reasons = append(reasons, fmt.Sprintf("listeners were read for %d of %d configurations", sample.Read, sample.Of))
	}

	return reasons
}

// DescribeHost returns "10.0.0.7 over HTTP (web, Nacos-Java-Client:v1.4.8): provides web; listens to app.yaml".
func DescribeHost(h seed.ClientHost) string {
	const most = 3

	text := h.Address + " over " + map[string]string{OverHTTP: "HTTP", OverGRPC: "gRPC"}[h.Protocol]
	if reported := slices.Concat(h.Applications, h.Versions); len(reported) > 0 {
		text += " (" + plaintext.List(reported, ", ", 2*most) + ")"
	}

	var parts []string
	add := func(verb string, names []string, end string) {
		var short []string
		for _, name := range names {
			short = append(short, ShortName(name))
		}
		if len(short) > 0 {
			parts = append(parts, verb+" "+plaintext.List(short, ", ", most)+end)
		}
	}

	var addresses []string
	for _, port := range h.Ports {
		addresses = append(addresses, AddressOf(seed.Instance{IP: h.Address, Port: port}))
	}
	add("provides", h.Provides, " at "+plaintext.List(addresses, ", ", most))
	add("subscribes to", h.Subscribes, "")
	add("listens to", h.Listens, "")
	if len(parts) == 0 {
		return text + ": is connected"
	}

	return text + ": " + strings.Join(parts, "; ")
}
