package details

import (
	"net/url"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// services returns the scenarios about services, their clusters and their subscribers.
func services() []scenario {
	return []scenario{
		overV1("unknown-service", "An unknown service is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(inUnknownService(s, i).Service)
			}),
		overV1("invalid-service", "A service with a slash in its name is created.",
			func(s *client.Session, i api.Instance) api.Request {
				i.Service.Name += "/a"
				return s.API.CreateService(s.CleanUpAfter(i.Service), nil)
			}),
		overHTTP([]*api.Version{api.V1, api.V3}, "cluster-of-unknown-service", "A cluster of an unknown service is changed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.UpdateCluster(inUnknownService(s, i).Service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`})
			}),
		overV1("empty-group", "A service is read whose grouped name has no group.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(api.Service{Name: "@@" + i.Service.Name})
			}),
		overV1("second-separator", "A service is read by its grouped name with a third part.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(api.Service{Name: i.Service.Grouped() + "@@more"})
			}),
		overV1("selector-format", "A service without selector is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(i.Service)
			}),
		overV1("grouped-names", "The names of the services that contain an expression are read.",
			func(_ *client.Session, i api.Instance) api.Request {
				return get("/service/names", url.Values{"namespaceId": {"public"}, "expr": {i.Service.Name}})
			}),
		overV1("names-of-unknown-namespace", "The names of the services of an unused namespace are read.",
			func(s *client.Session, _ api.Instance) api.Request {
				return get("/service/names", url.Values{"namespaceId": {s.Name("unused")}})
			}),
		overV1("subscriber-format", "The subscribers of a service are read.",
			func(s *client.Session, i api.Instance) api.Request {
				subscribe(s, i, api.DefaultCluster)
				return s.API.ListSubscribers(i.Service)
			}),
		overV1("subscriber-identity", "A client subscribes two clusters one after the other, and the subscribers are read.",
			func(s *client.Session, i api.Instance) api.Request {
				subscribe(s, i, "other", api.DefaultCluster)
				return s.API.ListSubscribers(i.Service)
			}),
		overV1("subscribers-by-prefix", "The subscribers of a service are read with the beginning of its namespace.",
			func(s *client.Session, i api.Instance) api.Request {
				subscribe(s, i, api.DefaultCluster)
				return s.API.ListSubscribers(i.Service).With("namespaceId", "pub")
			}),
	}
}

// subscribe subscribes each cluster with one UDP port, and waits for a push.
func subscribe(s *client.Session, i api.Instance, clusters ...string) {
	r := s.Receive("a")
	for _, cluster := range clusters {
		r.Subscribe("subscribe", i.Service, cluster)
	}
	s.Register(prepare, i.With("weight", "2"))
	s.Sleep(settle)
}
