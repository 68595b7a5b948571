package service

import (
	"net/url"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// details returns the scenarios about services, their clusters and their subscribers.
func details() []scenario {
	return []scenario{
		exact.OverV1("unknown-service", "An unknown service is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(exact.InUnknownService(s, i).Service)
			}),
		exact.OverV1("invalid-service", "A service with a slash in its name is created.",
			func(s *client.Session, i api.Instance) api.Request {
				i.Service.Name += "/a"
				return s.API.CreateService(s.CleanUpAfter(i.Service), nil)
			}),
		exact.OverHTTP([]*api.Version{api.V1, api.V3}, "cluster-of-unknown-service", "A cluster of an unknown service is changed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.UpdateCluster(exact.InUnknownService(s, i).Service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`})
			}),
		exact.OverV1("empty-group", "A service is read whose grouped name has no group.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(api.Service{Name: "@@" + i.Service.Name})
			}),
		exact.OverV1("second-separator", "A service is read by its grouped name with a third part.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(api.Service{Name: i.Service.Grouped() + "@@more"})
			}),
		exact.OverV1("selector-format", "A service without selector is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(i.Service)
			}),
		exact.OverV1("grouped-names", "The names of the services that contain an expression are read.",
			func(_ *client.Session, i api.Instance) api.Request {
				return exact.Get("/service/names", url.Values{"namespaceId": {"public"}, "expr": {i.Service.Name}})
			}),
		exact.OverV1("names-of-unknown-namespace", "The names of the services of an unused namespace are read.",
			func(s *client.Session, _ api.Instance) api.Request {
				return exact.Get("/service/names", url.Values{"namespaceId": {s.Name("unused")}})
			}),
		exact.OverV1("subscriber-format", "The subscribers of a service are read.",
			func(s *client.Session, i api.Instance) api.Request {
				subscribe(s, i, api.DefaultCluster)
				return s.API.ListSubscribers(i.Service)
			}),
		exact.OverV1("subscriber-identity", "A client subscribes two clusters one after the other, and the subscribers are read.",
			func(s *client.Session, i api.Instance) api.Request {
				subscribe(s, i, "other", api.DefaultCluster)
				return s.API.ListSubscribers(i.Service)
			}),
		exact.OverV1("subscribers-by-prefix", "The subscribers of a service are read with the beginning of its namespace.",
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
	s.Register(exact.Prepare, i.With("weight", "2"))
	s.WaitOutVisibilityLimit() // releases differ in which subscription gets the push
}
