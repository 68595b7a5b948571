// Package api has a value for each version of the Nacos API. All versions build requests for the same operations and
// read their answers, so that tests can run over every version.
//
//	request := api.V3.Register(api.Instance{Service: api.Service{Name: "orders"}, IP: "10.0.0.1", Port: 8080})
//	exchange := client.Do(ctx, request.HTTPRequest)
//	result := api.V3.Result(api.Answer{Status: exchange.Status, Body: exchange.Body})
package api

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Version is a version of the API. Naming operations are fields, and nil if it lacks them. The operations on configurations,
// namespaces, accounts and the server itself are methods, for the HTTP versions only.
type Version struct {
	// Name is "v1", "v2", "v3" or "grpc".
	Name string
	// Client and Admin are the features of a server for the requests of clients and of administrators.
	Client, Admin string

	// Register creates an instance or replaces it, Deregister removes it.
	Register, Deregister func(Instance) Request
	// Update changes what operators may change: weight, metadata, and whether the instance is enabled.
	Update func(Instance) Request
	// PartialUpdate is Update for the given parameters only.
	PartialUpdate func(Instance) Request
	// UpdateMetadata sets metadata keys of the instances, or of all instances of the service if none is given. DeleteMetadata
	// removes them.
	UpdateMetadata, DeleteMetadata func(s Service, metadata string, instances ...Instance) Request
	// GetInstance reads one instance.
	GetInstance func(Instance) Request
	// Beat renews an instance. FullBeat also contains its data, so that it registers an unknown instance. Values in change
	// replace properties of the data; nil removes them.
	Beat     func(Instance) Request
	FullBeat func(i Instance, change map[string]any) Request
	// ListInstances reads the enabled instances of a service in the clusters. Without clusters, v3 reads the cluster DEFAULT and
	// other versions read all.
	ListInstances func(s Service, clusters ...string) Request
	// ListAllInstances reads the health of all instances, including disabled ones.
	ListAllInstances func(Service) Request
	// ListCluster reads all instances of a cluster with their data, including disabled ones.
	ListCluster func(s Service, cluster string) Request

	// CreateService and UpdateService take settings: ephemeral, protectThreshold, metadata …
	CreateService, UpdateService func(s Service, settings map[string]string) Request
	GetService, DeleteService    func(Service) Request
	// ListServices reads the names of the services in the group and namespace of s.
	ListServices func(s Service) Request
	// SummarizeServices is ListServices with the numbers of clusters and instances of each service.
	SummarizeServices func(s Service) Request
	// ListSelectorTypes reads the types that the selector of a service can have.
	ListSelectorTypes func() Request
	// ListSubscribers reads the subscribers of a service.
	ListSubscribers func(Service) Request

	// UpdateCluster sets how the persistent instances of a cluster are checked.
	UpdateCluster func(s Service, cluster string, checks HealthChecks) Request
	// SetHealth sets the health of an instance by hand.
	SetHealth func(i Instance, healthy bool) Request

	// GetSwitches reads the settings of the whole server. SetSwitch changes one, on this cluster node only.
	GetSwitches func() Request
	SetSwitch   func(entry, value string) Request

	// ListPublishers reads which clients have registered the instance.
	ListPublishers func(Instance) Request
	// GetClient reads what a gRPC client has said about itself, by its connection id. ResetClient asks a client to reconnect, to
	// another address (host:port) if that is not empty.
	GetClient   func(connectionID string) Request
	ResetClient func(connectionID, address string) Request

	// BeatAccepted and BeatUnknown are the codes in answers to beats for a known and for an unknown instance.
	BeatAccepted, BeatUnknown int
	// Success is the result of a write that succeeded.
	Success Result
	// HasCodes reports whether errors have codes in addition to the HTTP status.
	HasCodes bool

	routes     routes
	readResult func(Answer) Result
}

// Request is a gRPC request if it has a payload, otherwise an HTTP request.
type Request struct {
	wire.HTTPRequest
	Payload any
	// Feature is the feature that a server needs for the request.
	Feature string
	// Item is the kind of data that the request deletes. It is also set if the request creates an instance or a service.
	Item Item
}

// IsEphemeral reports whether a request registers, renews or removes ephemeral instances. Clusters keep all other data with Raft.
func IsEphemeral(r Request) bool {
	if r.Payload != nil {
		return wire.TypeOf(r.Payload) != "PersistentInstanceRequest"
	}
	switch {
	case strings.HasSuffix(r.Path, "/instance/beat"):
		return true
	case strings.HasSuffix(r.Path, "/instance"):
		return r.Method != http.MethodPut && r.Method != http.MethodPatch && r.Query.Get("ephemeral") != "false" && r.Form.Get("ephemeral") != "false"
	}
	return false
}

// InForm returns the request with its parameters in the body.
func (r Request) InForm() Request {
	r.Form = r.Query
	r.Query = nil
	return r
}

// With returns the request with a parameter of the query set.
func (r Request) With(name string, value ...string) Request {
	r = r.Without(name)
	r.Query[name] = value
	return r
}

// Without returns the request without some parameters of the query.
func (r Request) Without(names ...string) Request {
	query := url.Values{}
	maps.Copy(query, r.Query)
	for _, name := range names {
		query.Del(name)
	}
	r.Query = query
	return r
}

// Versions returns all versions, oldest first.
func Versions() []*Version { return []*Version{V1, V2, V3, GRPC} }

// Of returns the HTTP version to which a URL or path belongs, or nil.
func Of(address string) *Version {
	path, _, _ := strings.Cut(address, "?")
	var found *Version
	last := -1
	for _, v := range []*Version{V1, V2, V3} {
		if at := strings.LastIndex(path, "/"+v.Name+"/"); at > last { // the context path comes first
			found = v
			last = at
		}
	}
	return found
}

// IsAdmin reports whether only administrators can use a feature.
func IsAdmin(feature string) bool {
	return slices.ContainsFunc(append(Versions(), AnyHTTP), func(v *Version) bool { return feature == v.Admin && feature != v.Client })
}
