package service

import (
	"maps"
	"net/http"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// recreated deletes a service with settings, which a registration creates again.
func recreated() scenario {
	return scenario{
		ID:          "service.recreated",
		Description: "A service with settings is deleted. Then an instance registers in it.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "recreated"))
			s.PrepareService("create", i.Service, map[string]string{"protectThreshold": "0.5", "metadata": `{"a":"1"}`})
			s.AwaitVisible(until.Threshold(s, i.Service, 0.5))
			s.Send("created", s.API.GetService(i.Service))
			s.DeleteService("delete", i.Service, client.VisibleWithin())
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("recreated", s.API.GetService(i.Service))
		},
		Checks: []suites.Check{
			check("settings-deleted", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("created").WithContent("protectThreshold", 0.5))
				g.Expect(h).To(match.HaveResponse("delete").Succeeding())
				g.Expect(h).To(match.HaveResponse("recreated").WithStatus(http.StatusOK).
					WithContent("protectThreshold", 0).WithContent("metadata", map[string]string{}))
			}),
		},
	}
}

// subscribed deletes a service that has a subscriber.
func subscribed() scenario {
	return scenario{
		ID:          "service.subscribed",
		Description: "A gRPC connection subscribes a service. The service is deleted, then an instance registers in it.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "subscribed"))
			s.PrepareService("create", i.Service, nil)
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			s.WaitOutVisibilityLimit() // the push for the subscription must come before the deletion
			s.Send("delete", s.API.DeleteService(i.Service))
			s.AwaitVisible(until.ServiceDeleted(s, i.Service))
			s.Register("register", i)
			s.AwaitVisible(until.Pushed(c, i))
		},
		Checks: []suites.Check{
			check("subscription-kept", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete").Succeeding())
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register").Where("with the instance", func(a match.Answer) bool {
					return a.State(match.Fact(h, "instance")).IsPresent()
				}))
			}),
		},
	}
}

// clusters reads the settings of a service while it has instances in two clusters, and after one of them has deregistered.
func clusters() scenario {
	return scenario{
		ID:          "service.clusters",
		Description: "The settings of a service are read while it has instances in two clusters, and after one of them has deregistered.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "clusters")
			stays := s.NewInstanceAs("stays", service).With("clusterName", "one")
			leaves := s.NewInstanceAs("leaves", service).With("clusterName", "two")
			s.Register("register", stays)
			s.Register("register", leaves)
			s.AwaitVisible(until.Listed(s.List, stays, leaves))
			s.List("list", service) // some servers show only clusters that were read
			s.Send("both", s.API.GetService(service))
			s.Deregister("deregister", leaves)
			s.WaitOutVisibilityLimit() // some releases keep the empty cluster
			s.Send("one", s.API.GetService(service))
		},
		Checks: []suites.Check{
			check("clusters-shown", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(showingClusters("both", "one", "two"))
			}),
			check("empty-cluster", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("deregister").Succeeding())
				if h.Value("clusters") == "all" {
					g.Expect(h).To(showingClusters("one", "one", "two"))
					return
				}
				g.Expect(h).To(showingClusters("one", "one"))
			}),
		},
	}
}

// showingClusters matches the settings of a service with exactly these clusters, which have TCP health checks.
func showingClusters(step string, names ...string) *match.ResponseMatcher {
	want := map[string]any{}
	for _, name := range names {
		want[name] = "TCP"
	}
	return match.HaveResponse(step).WithStatus(http.StatusOK).Satisfying("the clusters and their health checks by TCP", func(a match.Answer) bool {
		return maps.Equal(healthChecks(a), want)
	})
}

// healthChecks returns the types of the health checks in the settings of a service, by cluster.
func healthChecks(a match.Answer) map[string]any {
	clusters := map[string]any{}
	list, _ := a.Content()["clusters"].([]any)
	byName, _ := a.Content()["clusterMap"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list = append(list, byName[name])
	}

	for _, item := range list {
		cluster, _ := item.(map[string]any)
		checker, _ := cluster["healthChecker"].(map[string]any)
		name, _ := cluster["name"].(string)
		if name == "" {
			name, _ = cluster["clusterName"].(string)
		}
		clusters[name] = checker["type"]
	}
	return clusters
}

// disabledInstance deletes a service whose only instance is disabled.
func disabledInstance() scenario {
	return scenario{
		ID:          "service.disabled-instance",
		Description: "A service is deleted while its only instance is disabled.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "disabled")).With("enabled", "false")
			s.Register("register", i)
			s.AwaitVisible(until.Registered(s, i))
			s.Send("delete", s.API.DeleteService(i.Service))
			s.WaitOutVisibilityLimit() // some releases delete the service
			s.ServiceNames("names", i.Service)
			s.Register("register-other", s.NewNeighbour("other", i))
			s.WaitOutVisibilityLimit() // the instance of a deleted service must not return
			s.Send("again", s.API.ListAllInstances(i.Service))
		},
		Checks: []suites.Check{
			check("delete-counts-disabled", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete").Rejecting())
				g.Expect(h).To(match.HaveResponse("names").Naming(h, "service"))
			}),
			check("delete-removes-instances", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete").Succeeding())
				g.Expect(h).To(match.HaveResponse("names").NotNaming(h, "service"))
				g.Expect(h).To(match.HaveResponse("again").ShowingAs(h, "instance", api.Absent))
			}).Over([]*api.Version{api.V1}),
		},
	}
}
