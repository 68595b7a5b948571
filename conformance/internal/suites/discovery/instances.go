package discovery

import (
	"maps"
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// register registers instances in two clusters: one without weight, an unhealthy one and a disabled one in the first, one in the
// second. It waits until all can be read.
func register(s *client.Session, service api.Service) (disabled api.Instance) {
	s.RecordValue("grouped", service.Grouped())
	add := func(name, cluster, parameter, value string) api.Instance {
		i := s.NewInstanceAs(name, service).With("clusterName", cluster).With(parameter, value)
		s.Register("register", i.With("metadata", `{"zone":"x"}`))
		return i
	}
	weightless := add("weightless", "one", "weight", "0")
	unhealthy := add("unhealthy", "one", "healthy", "false")
	disabled = add("disabled", "one", "enabled", "false")
	elsewhere := add("elsewhere", "two", "weight", "1")
	s.AwaitVisible(until.Registered(s, disabled), until.Listed(s.List, weightless, unhealthy, elsewhere))
	return disabled
}

// instances reads a service in every way that selects instances.
func instances() scenario {
	return scenario{
		ID:          "discovery.instances",
		Description: "A service has an instance without weight, an unhealthy and a disabled one in a cluster, and one in another cluster. It is read by cluster, by health, as administrators read it, and with a selector.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "instances")
			disabled := register(s, service)
			s.List("one-cluster", service, "one")
			s.List("two-clusters", service, "one", "two")
			s.List("unknown-cluster", service, "three")
			healthy := s.API.ListInstances(service, "one")
			if s.API == api.V3 { // only its list for administrators has the filter
				healthy = s.API.ListCluster(service, "one")
			}
			s.Send("healthy-only", healthy.With("healthyOnly", "true"))
			if s.API != api.V2 { // which has no such lists
				s.Send("for-administrators", s.API.ListCluster(service, "one"))
				s.Send("disabled-instance", s.API.GetInstance(disabled))
				s.Send("summary", s.API.SummarizeServices(service))
			}
			s.Send("select", s.API.UpdateService(service, map[string]string{
				"protectThreshold": "0", "selector": `{"type":"label","expression":"CONSUMER.label.zone = PROVIDER.label.zone"}`,
			}))
			s.WaitOutVisibilityLimit() // the selector must remove no instance
			s.Send("selected", s.API.ListInstances(service, "one", "two").With("clientIP", "127.0.0.1"))
		},
		Checks: []suites.Check{
			check("clusters-selected", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("one-cluster").ShowingOnly(h, "weightless", "unhealthy"))
				g.Expect(h).To(match.HaveResponse("two-clusters").ShowingOnly(h, "weightless", "unhealthy", "elsewhere"))
				g.Expect(h).To(match.HaveResponse("unknown-cluster").ShowingOnly(h))
			}),
			check("healthy-only", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("healthy-only").ShowingOnly(h, "weightless"))
			}).Over(suites.Legacy),
			check("healthy-only.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("healthy-only").ShowingOnly(h, "weightless", "disabled"))
			}),
			check("label-selector", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("select").Succeeding())
				g.Expect(h).To(match.HaveResponse("selected").ShowingOnly(h, "weightless", "unhealthy", "elsewhere"))
			}),
			check("instance-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("one-cluster").Showing(h, "weightless", "all its data", complete(h)))
			}),
			check("list-time", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("one-cluster").Satisfying("its time in milliseconds and a cache duration", timed))
			}).Over(suites.Legacy),
			check("disabled-for-administrators.v1", forAdministrators),
			check("disabled-for-administrators.v3", forAdministrators),
			check("service-summary.v1", summarized),
			check("service-summary.v3", summarized),
		},
	}
}

// complete tests for the data of the instance without weight.
func complete(h engine.History) func(match.Host) bool {
	return func(x match.Host) bool {
		return x.Raw["weight"] == 0.0 && x.Healthy && x.Enabled && x.Ephemeral && x.Cluster == "one" && x.Service == match.Fact(h, h.Value("name")) &&
			maps.Equal(x.Metadata, map[string]string{"zone": "x"})
	}
}

// timed tests for a time that can only be in milliseconds, and a cache duration.
func timed(a match.Answer) bool {
	milliseconds, _ := a.Content()["lastRefTime"].(float64)
	duration, _ := a.Content()["cacheMillis"].(float64)
	return milliseconds > 1e11 && duration > 0
}

// forAdministrators expects disabled and unhealthy instances with their state.
func forAdministrators(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("for-administrators").ShowingOnly(h, "weightless", "unhealthy", "disabled").
		Showing(h, "disabled", "a disabled instance", func(x match.Host) bool { return x.Raw["enabled"] == false }).
		Showing(h, "unhealthy", "an unhealthy instance", func(x match.Host) bool { return x.Raw["healthy"] == false }))
	g.Expect(h).To(match.HaveResponse("disabled-instance").ShowingOnly(h, "disabled"))
}

// summarized expects the numbers of clusters and instances in a list of services for administrators.
func summarized(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("summary").WithStatus(http.StatusOK).
		Satisfying("2 clusters and 4 instances, 3 of them healthy", func(a match.Answer) bool {
			for _, key := range []string{"serviceList", "pageItems"} {
				if list, _ := a.Content()[key].([]any); len(list) == 1 {
					service, _ := list[0].(map[string]any)
					return service["name"] == match.Fact(h, "service") && service["clusterCount"] == 2.0 &&
						service["ipCount"] == 4.0 && service["healthyInstanceCount"] == 3.0
				}
			}
			return false
		}))
}

// instancesOverGRPC is instances with queries over gRPC.
func instancesOverGRPC() scenario {
	return scenario{
		ID:          "discovery.instances.grpc",
		Description: "A service has an instance without weight, an unhealthy and a disabled one in a cluster, and one in another cluster. It is queried over gRPC by cluster and by health.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "queried")
			register(s, service)
			c := s.Connect("a")
			c.Query("one-cluster", service, "one")
			c.Query("two-clusters", service, "one", "two")
			c.Query("unknown-cluster", service, "three")
			c.Request("healthy-only", wire.ServiceQueryRequest{
				Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: service.Ref(), Cluster: new(wire.Text("one")), HealthyOnly: true,
			})
		},
		Checks: []suites.Check{
			check("clusters-selected", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.one-cluster").ShowingOnly(h, "weightless", "unhealthy"))
				g.Expect(h).To(match.HaveResponse("a.two-clusters").ShowingOnly(h, "weightless", "unhealthy", "elsewhere"))
				g.Expect(h).To(match.HaveResponse("a.unknown-cluster").ShowingOnly(h))
			}),
			check("healthy-only", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.healthy-only").ShowingOnly(h, "weightless"))
			}),
			check("instance-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.one-cluster").Showing(h, "weightless", "all its data", complete(h)))
			}),
			check("list-time", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.one-cluster").Satisfying("its time in milliseconds and a cache duration", timed))
			}),
		},
	}
}
