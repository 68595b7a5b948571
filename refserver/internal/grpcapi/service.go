package grpcapi

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// query returns the view of a service, even if the service does not exist.
func (s *Server) query(c call, r *wire.ServiceQueryRequest) (any, *errorResponse) {
	if !s.b.StrangersRead && !s.naming.HasClient(c.id) {
		return nil, thrownResponse(naming.CodeClientDisconnected, "this connection is not a naming client")
	}
	if no := s.readable(r.ServiceRef); no != nil {
		return nil, no
	}
	info := s.view(r.ServiceRef, naming.Selection{Clusters: text(r.Cluster), HealthyOnly: bool(r.HealthyOnly)})
	return wire.QueryServiceResponse{Response: wire.OK(), ServiceInfo: info}, nil
}

// list returns a page of the service names of a group. Page numbers below 1 return the first page.
func (s *Server) list(_ call, r *wire.ServiceListRequest) (any, *errorResponse) {
	if r.Namespace == nil {
		return nil, nullPointer("the namespace")
	}
	names := s.naming.ServiceNames(text(r.Namespace), text(r.GroupName))
	count, page, err := naming.ServicePage(s.line.Services, names, int(r.PageNo), int(r.PageSize))
	if err != nil {
		return nil, domainErrorResponse(err)
	}
	return wire.ServiceListResponse{Response: wire.OK(), Count: wire.Int(count), ServiceNames: page}, nil
}

// subscribe adds or removes the subscription of a connection, and returns the current view.
func (s *Server) subscribe(c call, r *wire.SubscribeServiceRequest) (any, *errorResponse) {
	if no := refuseBlankNames(r.ServiceRef, cmp.Or(s.b.BlankSubscriptionCode, s.b.BlankNameCode)); no != nil {
		return nil, no
	}
	if no := s.readable(r.ServiceRef); no != nil {
		return nil, no
	}
	selection := naming.Selection{
		Clusters: text(r.Clusters), WithDisabled: s.line.Requests.SubscribingListsDisabled, HealthyOnly: s.line.View.SubscribingOmitsUnhealthy,
	}
	answer := wire.SubscribeServiceResponse{Response: wire.OK(), ServiceInfo: s.view(r.ServiceRef, selection)}
	answer.Message = new(wire.Text("success"))
	answer.ServiceInfo.Clusters = r.Clusters
	key := s.keyOf(r.ServiceRef)
	if r.Namespace == nil && s.subscribes(c.id, key) {
		return nil, nullPointer("the namespace")
	}
	if !r.Subscribe {
		return s.outcome(s.naming.Unsubscribe(c.id, key), answer)
	}
	client := c.client()
	app, ok := c.headers["app"]
	if !ok {
		app = "unknown"
	}
	if s.line.V3.SubscribersHaveAppLabel && client.App != "-" && client.App != "" {
		app = client.App
	}
	return s.outcome(s.naming.Subscribe(c.id, key, naming.Subscriber{
		Clusters: text(r.Clusters), App: app, Agent: client.Version, IP: client.ClientIP,
	}), answer)
}

// subscribes reports whether a connection subscribes to a service.
func (s *Server) subscribes(id string, key naming.ServiceKey) bool {
	return slices.ContainsFunc(s.naming.Subscriptions(id), func(sub naming.Subscription) bool { return sub.Service == key })
}

// view returns the view of a service. Names that the request omits are omitted there too.
func (s *Server) view(r wire.ServiceRef, sel naming.Selection) *wire.ServiceInfo {
	info := s.naming.View(s.keyOf(r), sel)
	if r.ServiceName == nil {
		info.Name = nil
	}
	if r.GroupName == nil {
		info.GroupName = nil
	}
	return &info
}

// readable rejects null names if the service exists with empty names, or a client tried to write it: a real server then
// finds both in a hash table and compares them.
func (s *Server) readable(r wire.ServiceRef) *errorResponse {
	if r.Namespace != nil && r.ServiceName != nil && r.GroupName != nil {
		return nil
	}
	key := s.keyOf(r)
	s.mu.Lock()
	written := s.unnamedServices[key]
	s.mu.Unlock()
	if _, known := s.naming.Service(key); known || written {
		if r.Namespace == nil {
			return nullPointer("the namespace")
		}
		return nullPointer("a name")
	}
	return nil
}
