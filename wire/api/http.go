package api

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// V1 is the API of Nacos 1.x. Servers have it up to 3.1.
var V1 = versionBefore3("v1", "http.v1", "http.v1.admin")

// V2 is the API that 2.x added. Its beats name the group and the service in one parameter.
var V2 = func() *Version {
	v := versionBefore3("v2", "http.v2", "http.v2")
	v.routes = routesV2
	renew, renewFully := v.Beat, v.FullBeat
	v.Beat = func(i Instance) Request { return groupedName(renew(i), i.Service) }
	v.FullBeat = func(i Instance, change map[string]any) Request { return groupedName(renewFully(i, change), i.Service) }
	v.ListInstances = func(s Service, clusters ...string) Request {
		return v.listInstances("/v2/ns", "clusterName", s, clusters)
	}
	v.ListAllInstances = func(s Service) Request {
		return v.admin(http.MethodGet, "/v2/ns/instance/statuses/"+url.PathEscape(statusKey(s)), nil)
	}
	v.ListCluster = nil
	v.SummarizeServices = nil
	v.ListSelectorTypes = nil
	v.UpdateCluster = nil
	v.PartialUpdate = nil // it needs all parameters
	v.answerInEnvelopes()
	return v
}()

// V3 is the API of Nacos 3.x: one part for clients, one for administrators.
var V3 = func() *Version {
	const client, admin = "/v3/client/ns", "/v3/admin/ns"
	v := &Version{Name: "v3", Client: "http.v3", Admin: "http.v3.admin", BeatAccepted: 0, BeatUnknown: 21003, routes: routesV3}
	v.answerInEnvelopes()
	v.Register = v.registration(http.MethodPost, client+"/instance")
	v.Deregister = v.registration(http.MethodDelete, client+"/instance")
	v.Beat = func(i Instance) Request { return v.Register(i).With("heartBeat", "true") }
	v.ListInstances = func(s Service, clusters ...string) Request {
		return v.listInstances(client, "clusterName", s, clusters)
	}
	v.ListAllInstances = func(s Service) Request { return v.admin(http.MethodGet, admin+"/instance/list", s.Query()) }
	v.administer(admin)
	v.PartialUpdate = v.instances(v.admin, http.MethodPut, admin+"/instance/partial")
	v.ListServices = func(s Service) Request {
		s = s.withDefaults()
		return v.admin(http.MethodGet, admin+"/service/list", firstPage(url.Values{"namespaceId": {s.Namespace}, "groupNameParam": {s.Group}}))
	}
	v.SummarizeServices = v.ListServices
	v.ListCluster = func(s Service, cluster string) Request { return v.ListAllInstances(s).With("clusterName", cluster) }
	v.GetSwitches, v.SetSwitch = v.switches(admin + "/ops/switches")
	v.GetClient, v.ListPublishers = v.getClient(admin), v.instances(v.admin, http.MethodGet, admin+"/client/service/publisher/list")
	v.ResetClient = v.resetClient(http.MethodPost, "/v3/admin/core")
	return v
}()

// AnyHTTP stands for V1 or V3 until it is known which one a server has: its features are those that any version serves. It has
// only the operations that both have. Its requests are for planning and cannot be sent.
var AnyHTTP = func() *Version {
	v := versionBefore3("http", "http", "http.admin")
	v.FullBeat = nil
	listServices := v.ListServices
	v.ListServices = func(s Service) Request { // over v3, only administrators list services
		r := listServices(s)
		r.Feature = v.Admin
		return r
	}
	return v
}()

func versionBefore3(name, client, admin string) *Version {
	root := "/" + name + "/ns"
	v := &Version{Name: name, Client: client, Admin: admin, BeatAccepted: 10200, BeatUnknown: 20404, Success: Result{Text: "ok"}, readResult: resultInStatus}
	v.routes = routesV1
	v.Register = v.registration(http.MethodPost, root+"/instance")
	v.Deregister = v.registration(http.MethodDelete, root+"/instance")
	v.Beat = v.instances(v.client, http.MethodPut, root+"/instance/beat")
	v.FullBeat = func(i Instance, change map[string]any) Request { return v.Beat(i).With("beat", i.description(change)) }
	v.ListInstances = func(s Service, clusters ...string) Request { return v.listInstances(root, "clusters", s, clusters) }
	v.ListAllInstances = func(s Service) Request {
		return v.admin(http.MethodGet, root+"/instance/statuses", url.Values{"key": {statusKey(s)}})
	}
	v.administer(root)
	v.PartialUpdate = v.instances(v.admin, http.MethodPatch, root+"/instance")
	v.ListServices = func(s Service) Request {
		q := firstPage(s.Query())
		q.Del("serviceName")
		return v.client(http.MethodGet, root+"/service/list", q)
	}
	v.SummarizeServices = func(s Service) Request {
		s = s.withDefaults()
		return v.admin(http.MethodGet, root+"/catalog/services", firstPage(url.Values{"namespaceId": {s.Namespace}, "groupNameParam": {s.Group}}))
	}
	v.ListCluster = func(s Service, cluster string) Request {
		return v.admin(http.MethodGet, root+"/catalog/instances", firstPage(s.Query())).With("clusterName", cluster)
	}
	v.GetSwitches, v.SetSwitch = v.switches(root + "/operator/switches")
	v.GetClient, v.ListPublishers = v.getClient("/v2/ns"), v.instances(v.admin, http.MethodGet, "/v2/ns/client/service/publisher/list") // not below /v1
	v.ResetClient = v.resetClient(http.MethodGet, "/v2/core")
	return v
}

// answerInEnvelopes configures a version whose answers are objects with code, message and data.
func (v *Version) answerInEnvelopes() {
	v.HasCodes = true
	v.Success = Result{Message: "success", Text: "ok"}
	v.readResult = resultInEnvelope
}

// administer sets the operations of administrators whose paths differ only in the root.
func (v *Version) administer(root string) {
	v.Update = v.instances(v.admin, http.MethodPut, root+"/instance")
	v.GetInstance = v.instances(v.admin, http.MethodGet, root+"/instance")
	v.UpdateMetadata, v.DeleteMetadata = v.metadata(http.MethodPut, root), v.metadata(http.MethodDelete, root)
	settings := func(method string) func(Service, map[string]string) Request {
		return func(s Service, settings map[string]string) Request {
			q := s.Query()
			for k, value := range settings {
				q.Set(k, value)
			}
			return v.admin(method, root+"/service", q).of(ServiceItem)
		}
	}
	v.CreateService, v.UpdateService = settings(http.MethodPost), settings(http.MethodPut)
	v.GetService = func(s Service) Request { return v.admin(http.MethodGet, root+"/service", s.Query()) }
	v.DeleteService = func(s Service) Request { return v.admin(http.MethodDelete, root+"/service", s.Query()).of(ServiceItem) }
	v.ListSelectorTypes = func() Request { return v.admin(http.MethodGet, root+"/service/selector/types", nil) }
	v.ListSubscribers = func(s Service) Request { // 2.0.0 has no defaults for the page
		return v.admin(http.MethodGet, root+"/service/subscribers", s.Query()).With("pageNo", "1").With("pageSize", "1000")
	}
	v.UpdateCluster = func(s Service, cluster string, checks HealthChecks) Request {
		return v.admin(http.MethodPut, root+"/cluster", checks.query(s, cluster))
	}
	v.SetHealth = func(i Instance, healthy bool) Request {
		return v.admin(http.MethodPut, root+"/health/instance", i.Query()).With("healthy", strconv.FormatBool(healthy))
	}
}

func (v *Version) client(method, path string, query url.Values) Request {
	return Request{HTTPRequest: wire.HTTPRequest{Method: method, Path: path, Query: query}, Feature: v.Client}
}

func (v *Version) admin(method, path string, query url.Values) Request {
	return Request{HTTPRequest: wire.HTTPRequest{Method: method, Path: path, Query: query}, Feature: v.Admin}
}

func (v *Version) instances(send func(string, string, url.Values) Request, method, path string) func(Instance) Request {
	return func(i Instance) Request { return send(method, path, i.Query()) }
}

// metadata returns a request that changes metadata of several instances.
func (v *Version) metadata(method, root string) func(Service, string, ...Instance) Request {
	return func(s Service, metadata string, instances ...Instance) Request {
		q := s.Query()
		q.Set("metadata", metadata)
		if len(instances) > 0 {
			q.Set("instances", addresses(instances))
		}
		return v.admin(method, root+"/instance/metadata/batch", q)
	}
}

// listInstances sets healthyOnly=false, because some servers omit unhealthy instances by default.
func (v *Version) listInstances(root, parameter string, s Service, clusters []string) Request {
	q := s.Query()
	q.Set("healthyOnly", "false")
	if len(clusters) > 0 {
		q.Set(parameter, strings.Join(clusters, ","))
	}
	return v.client(http.MethodGet, root+"/instance/list", q)
}

func (v *Version) switches(path string) (func() Request, func(entry, value string) Request) {
	return func() Request { return v.admin(http.MethodGet, path, nil) },
		func(entry, value string) Request {
			return v.admin(http.MethodPut, path, url.Values{"entry": {entry}, "value": {value}, "debug": {"true"}})
		}
}

func (v *Version) getClient(root string) func(string) Request {
	return func(id string) Request { return v.admin(http.MethodGet, root+"/client", url.Values{"clientId": {id}}) }
}

func (v *Version) resetClient(method, root string) func(id, address string) Request {
	return func(id, address string) Request {
		q := url.Values{"connectionId": {id}}
		if address != "" {
			q.Set("redirectAddress", address)
		}
		return v.admin(method, root+"/loader/reloadClient", q)
	}
}

func groupedName(r Request, s Service) Request {
	return r.With("serviceName", s.Grouped()).Without("groupName")
}

func statusKey(s Service) string { return s.withDefaults().Namespace + "##" + s.Grouped() }

func firstPage(q url.Values) url.Values {
	q.Set("pageNo", "1")
	q.Set("pageSize", "500")
	return q
}
