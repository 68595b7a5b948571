package grpcapi

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/fuzzy"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// permission is the permission that a request type needs.
type permission struct {
	// kind is the kind of resource, action is r or w.
	kind, action string
	// hardened permissions are needed only on hardened servers.
	hardened bool
}

// permissions are the protected types. Other types need no permission: health checks, and requests between servers, which the
// port for clients rejects. Source: the annotation Secured of the request handlers of nacos 2.0.4, 2.5.1 and 3.0.3; measured
// 2.5.1, 3.0.3.
var permissions = map[string]permission{
	"InstanceRequest":           {kind: "naming", action: "w"},
	"PersistentInstanceRequest": {kind: "naming", action: "w"},
	"BatchInstanceRequest":      {kind: "naming", action: "w"},
	"ServiceQueryRequest":       {kind: "naming", action: "r"},
	"ServiceListRequest":        {kind: "naming", action: "r"},
	"SubscribeServiceRequest":   {kind: "naming", action: "r"},
	"NamingFuzzyWatchRequest":   {kind: "naming", action: "r"},
	"ConfigQueryRequest":        {kind: "config", action: "r"},
	"ConfigPublishRequest":      {kind: "config", action: "w"},
	"ConfigRemoveRequest":       {kind: "config", action: "w"},
	"ConfigBatchListenRequest":  {kind: "config", action: "r"},
	"ConfigFuzzyWatchRequest":   {kind: "config", action: "r"},
	"LockOperationRequest":      {kind: "lock", action: "w", hardened: true},
	"QueryMcpServerRequest":     {kind: "ai", action: "r"},
	"McpServerEndpointRequest":  {kind: "ai", action: "w"},
	"ReleaseMcpServerRequest":   {kind: "ai", action: "w"},
	"QueryAgentCardRequest":     {kind: "ai", action: "r"},
	"ReleaseAgentCardRequest":   {kind: "ai", action: "w"},
	"AgentEndpointRequest":      {kind: "ai", action: "w"},
	"BatchAgentEndpointRequest": {kind: "ai", action: "w"},
}

// isServer reports whether a request has the identity header of servers. It is only for requests between servers.
func (s *Server) isServer(headers map[string]string) bool {
	if s.accounts == nil {
		return false
	}
	set := s.accounts.Settings()
	return set.IdentityKey != "" && set.IdentityValue != "" && headers[set.IdentityKey] == set.IdentityValue
}

// asksIdentity reports whether requests between servers need the identity header.
func (s *Server) asksIdentity() bool {
	return s.line.Requests.AsksIdentity || s.line.Auth.GuardsAll && s.accounts != nil && s.accounts.Settings().Open
}

// authorize rejects callers without permission. Credentials are in the headers of the message or of its body. The identity
// header of servers gives no permission.
func (s *Server) authorize(p *grpcpb.Payload, r any, inBody map[string]string) *errorResponse {
	if s.accounts == nil || !s.accounts.Settings().Open {
		return nil
	}
	needed, protected := permissions[p.GetMetadata().GetType()]
	if needed.hardened && !s.line.Auth.GuardsAll || !protected {
		return nil
	}
	header := func(name string) string {
		if value, given := s.header(p.GetMetadata().GetHeaders(), name); given {
			return value
		}
		value, _ := s.header(inBody, name)
		return value
	}
	credentials := accounts.Credentials{Token: header("accessToken"), User: header("username"), Password: header("password")}
	if token, ok := strings.CutPrefix(header("Authorization"), "Bearer "); ok {
		credentials.Token = token
	}
	caller, err := s.accounts.Authenticate(credentials)
	if err != nil {
		return s.deniedResponse(err)
	}
	for _, resource := range s.resourcesOf(needed.kind, r) {
		resource.Literal = s.line.Auth.LiteralNamespaceOverGRPC
		if s.line.Auth.ClassicOverGRPC {
			resource = s.v1Resource(resource)
		}
		if err := s.accounts.Authorize(caller.User, resource, needed.action); err != nil {
			return s.deniedResponse(err)
		}
	}
	return nil
}

// OpenTypes returns the request types that need no permission although authentication is on, except for connections and health
// checks. On hardened servers it returns none.
func (s *Server) OpenTypes() (open []string) {
	if s.accounts == nil || !s.accounts.Settings().On() || s.line.Auth.GuardsAll {
		return nil
	}
	for name := range s.handlers {
		needed, protected := permissions[name]
		rejected := slices.Contains(s.line.Requests.BetweenServers, name)
		if name != "HealthCheckRequest" && !rejected && (!protected || needed.hardened || !s.accounts.Settings().Open) {
			open = append(open, name)
		}
	}
	slices.Sort(open)
	return open
}

// header returns a header. On some lines its name is not case-sensitive.
func (s *Server) header(headers map[string]string, name string) (value string, given bool) {
	if value, given = headers[name]; given || !s.line.Auth.ClassicOverGRPC {
		return value, given
	}
	for _, other := range slices.Sorted(maps.Keys(headers)) {
		if strings.EqualFold(other, name) {
			return headers[other], true
		}
	}
	return "", false
}

// deniedResponse returns the response to a caller without permission.
func (s *Server) deniedResponse(err error) *errorResponse {
	var refusal *accounts.Refusal
	switch {
	case errors.As(err, &refusal) && s.line.Auth.WrapsRefusals:
		return newErrorResponse(http.StatusForbidden, fmt.Sprintf("Code: %d, Message: %s.", refusal.Status, refusal.Reason))
	case errors.As(err, &refusal):
		return newErrorResponse(http.StatusForbidden, refusal.Reason)
	default:
		return newErrorResponse(http.StatusInternalServerError, "caused: "+err.Error()+";")
	}
}

// resourcesOf returns the resources that a request needs permission for. For a batch of listeners this is the namespace of the
// first, on hardened servers the namespaces of all.
func (s *Server) resourcesOf(kind string, r any) []accounts.Resource {
	switch r := r.(type) {
	case *wire.ConfigBatchListenRequest:
		all := []accounts.Resource{}
		for _, context := range r.ConfigListenContexts {
			all = append(all, accounts.Resource{Kind: kind, Namespace: text(context.Tenant)})
		}
		switch {
		case len(all) == 0:
			return []accounts.Resource{{Kind: kind}}
		case s.line.Auth.GuardsAll:
			return all
		}
		return all[:1]
	case *wire.NamingFuzzyWatchRequest:
		return s.watchedIn(accounts.Resource{Kind: kind, Namespace: text(r.Namespace)}, text(r.GroupKeyPattern))
	case *wire.ConfigFuzzyWatchRequest:
		return s.watchedIn(accounts.Resource{Kind: kind}, text(r.GroupKeyPattern))
	case *wire.LockOperationRequest:
		return []accounts.Resource{{Name: "nacos/lock"}}
	case *mcpRequest, *mcpReleaseRequest:
		return []accounts.Resource{{Name: "public:*:/*"}} // a real server has no parser for them and uses the empty resource
	}
	if ref, ok := serviceOf(r); ok {
		return []accounts.Resource{{Kind: kind, Namespace: text(ref.Namespace), Group: text(ref.GroupName), Name: text(ref.ServiceName)}}
	}
	ref := configOf(r)
	return []accounts.Resource{{Kind: kind, Namespace: text(ref.Tenant), Group: text(ref.Group), Name: text(ref.DataID)}}
}

// v1Resource returns the resource as older servers read it: the service name can start with the group.
func (s *Server) v1Resource(r accounts.Resource) accounts.Resource {
	if r.Kind != "naming" || java.IsBlank(r.Name) {
		return r
	}
	group, name, grouped := strings.Cut(r.Name, "@@")
	if !grouped {
		group = s.naming.Behaviour().Registration.DefaultGroup
		name = r.Name
	}
	if r.Name = name; java.IsBlank(r.Group) {
		r.Group = group
	}
	return r
}

// watchedIn returns the resource of a fuzzy watch. Hardened servers use the namespace of the pattern, not of the request.
func (s *Server) watchedIn(requested accounts.Resource, pattern string) []accounts.Resource {
	if s.line.Auth.GuardsAll {
		requested.Namespace = fuzzy.Parse(pattern).Namespace()
	}
	return []accounts.Resource{requested}
}

func serviceOf(r any) (wire.ServiceRef, bool) {
	switch r := r.(type) {
	case *wire.InstanceRequest:
		return r.ServiceRef, true
	case *wire.PersistentInstanceRequest:
		return r.ServiceRef, true
	case *wire.BatchInstanceRequest:
		return r.ServiceRef, true
	case *wire.ServiceQueryRequest:
		return r.ServiceRef, true
	case *wire.ServiceListRequest:
		return r.ServiceRef, true
	case *wire.SubscribeServiceRequest:
		return r.ServiceRef, true
	}
	return wire.ServiceRef{}, false
}

// configOf returns the configuration in a request, empty for other requests.
func configOf(r any) wire.ConfigRef {
	switch r := r.(type) {
	case *wire.ConfigQueryRequest:
		return r.ConfigRef
	case *wire.ConfigPublishRequest:
		return r.ConfigRef
	case *wire.ConfigRemoveRequest:
		return r.ConfigRef
	}
	return wire.ConfigRef{}
}
