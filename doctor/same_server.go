package doctor

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// listingDelay is how long a server may take to list a new connection.
const listingDelay = time.Second

// sameServer asks the main port whether it has the gRPC connection of the client. A node lists only its own connections, so this
// proves nothing in a cluster. Source: ServerLoaderController.
func (x *examination) sameServer(ctx context.Context) {
	const subject = "whether both ports lead to one server"
	if x.conn == nil || x.conn.ID == "" {
		return
	}
	// Other implementations may have the route, and always answer with an empty list.
	if len(x.members) != 1 || !x.target.IsRelease {
		x.skipped(subject)
		return
	}
	if x.has("load-balancer") || x.has("grpc-port") || x.has("long-connection") { // these also explain a missing connection
		return
	}
	var isReadable, isListed bool
	poll.Until(ctx, listingDelay, listingDelay/4, func() bool {
		var r response
		r, isReadable = x.administer(ctx, (*api.Version).ListConnections)
		_, isListed = r.Content()[x.conn.ID]
		return isListed || !isReadable
	})
	if !isReadable {
		x.skipped(subject)
		return
	}
	if isListed {
		return
	}
	// A connection that has ended in between is not listed either.
	check := x.send(ctx, api.Request{Payload: wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}})
	if check.Type == "HealthCheckResponse" {
		x.unlistedConnection(ctx)
	}
}

// unlistedConnection is a problem only if the ports also have different data, because a server or a proxy can filter or cache the list.
func (x *examination) unlistedConnection(ctx context.Context) {
	evidence := "The server at " + x.target.HTTP + " has no other members, and does not list a connection that is open on the gRPC port."
	for _, s := range x.Services {
		if x.isOnlyAtMainPort(ctx, s.Service) {
			x.otherServerOnGRPC(evidence + " Only the main port has instances of " + model.DescribeService(s.Service) + ".")
			return
		}
	}
	x.addUncertain("grpc-port", "The gRPC port "+x.target.GRPC+" may lead to another server than the main port.",
		evidence+" It may also hide connections, or list them late.",
		"Look for another process that had the port first, or for a wrong forwarding. With --service or --data-id, doctor compares both ports.")
}

func (x *examination) isOnlyAtMainPort(ctx context.Context, s api.Service) bool {
	r, _ := x.administer(ctx, func(v *api.Version) api.Request { return v.ListInstances(s) })
	overHTTP, _ := r.Hosts()
	_, overGRPC, listed := x.readService(ctx, s)
	return listed && len(overGRPC) == 0 && slices.ContainsFunc(overHTTP, func(h api.Host) bool { return h.Enabled && h.Healthy })
}
