package protection

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// lasting keeps an instance healthy without heartbeats. On a slow server, scenarios take longer than the default of 15 s.
func lasting(i api.Instance) api.Instance {
	return i.With("metadata", `{"preserved.heart.beat.timeout":"90000","preserved.ip.delete.timeout":"90000"}`)
}

// register registers instances in four clusters, of which half, all, none and half are healthy. In the last one, two disabled
// instances are healthy too. Of all enabled instances, half are healthy. It returns an unhealthy one of the first cluster.
func register(s *client.Session, service api.Service) (unhealthy api.Instance) {
	var all []func()
	add := func(name, cluster, parameter, value string) api.Instance {
		i := lasting(s.NewInstanceAs(name, service)).With("clusterName", cluster).With(parameter, value)
		all = append(all, func() { s.Register("register", i) })
		return i
	}
	unhealthy = add("unhealthy", "half", "healthy", "false")
	enabled := []api.Instance{
		unhealthy,
		add("healthy", "half", "healthy", "true"),
		add("first", "all", "healthy", "true"),
		add("second", "all", "healthy", "true"),
		add("third", "none", "healthy", "false"),
		add("fourth", "none", "healthy", "false"),
		add("enabled", "mixed", "healthy", "true"),
		add("enabled-unhealthy", "mixed", "healthy", "false"),
	}
	disabled1 := add("disabled-1", "mixed", "enabled", "false")
	disabled2 := add("disabled-2", "mixed", "enabled", "false")
	s.Parallel(all...)
	s.AwaitVisible(until.Listed(s.List, enabled...), until.Registered(s, disabled1), until.Registered(s, disabled2))
	return unhealthy
}

// protect sets the protection threshold of the service. Lists show the effect at once.
func protect(s *client.Session, service api.Service, threshold string) {
	s.Send("set-"+threshold, s.API.UpdateService(service, map[string]string{"protectThreshold": threshold}))
	s.Sleep(300 * time.Millisecond)
}

// read reads clusters of the service with different thresholds. The function list reads them, and healthyOnly the healthy
// instances of one.
func read(s *client.Session, service api.Service, list func(step string, clusters ...string), healthyOnly func(step, cluster string)) {
	unhealthy := register(s, service)
	list("without-settings", "none")
	protect(s, service, "0")
	list("none-at-0", "none")
	protect(s, service, "-1")
	list("none-at-minus-1", "none")
	protect(s, service, "0.5")
	list("half", "half")
	list("half-and-all", "half", "all")
	list("half-and-none", "half", "none")
	list("mixed", "mixed")
	list("unknown", "unknown")
	healthyOnly("healthy-only", "half")
	s.Send("detail", s.API.GetInstance(unhealthy))
	s.Send("statuses", s.API.ListAllInstances(service).With("clusterName", "half"))
	protect(s, service, "1")
	list("all-at-1", "all")
	protect(s, service, "0.4")
	list("half-at-0.4", "half")
}

const thresholds = "It is read before it has settings, and with the protection thresholds 0, -1, 0.5, 1 and 0.4."

func lists() scenario {
	return scenario{
		ID:          "protection.lists",
		Description: "A service has clusters with healthy, unhealthy and disabled instances. " + thresholds,
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "protected")
			read(s, service,
				func(step string, clusters ...string) { s.List(step, service, clusters...) },
				func(step, cluster string) {
					s.Send(step, s.API.ListInstances(service, cluster).With("healthyOnly", "true"))
				})
		},
		Checks: checks(""),
	}
}

func queries() scenario {
	return scenario{
		ID:          "protection.queries",
		Description: "A service has clusters with healthy, unhealthy and disabled instances. " + thresholds,
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "queried")
			c := s.Connect("a")
			read(s, service,
				func(step string, clusters ...string) { c.Query(step, service, clusters...) },
				func(step, cluster string) {
					c.Request(step, wire.ServiceQueryRequest{
						Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: service.Ref(), Cluster: new(wire.Text(cluster)), HealthyOnly: true,
					})
				})
		},
		Checks: checks("a."),
	}
}

// withInfo are the versions whose lists have more than instances. The others neither report that the threshold is reached nor
// apply healthyOnly.
var withInfo = []*api.Version{api.V1, api.V2, api.GRPC}

// checks returns the checks of lists, whose steps have the prefix.
func checks(prefix string) []suites.Check {
	list := func(step string) *match.ResponseMatcher { return match.HaveResponse(prefix + step) }
	// at returns a check of lists that were read with a threshold.
	at := func(threshold, name string, verify func(g gomega.Gomega, h engine.History)) suites.Check {
		return check(name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("set-" + threshold).Succeeding())
			verify(g, h)
		})
	}
	return []suites.Check{
		at("0.5", "threshold-reached", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("half").ShowingOnly(h, "healthy", "unhealthy").ShowingAs(h, "unhealthy", api.Healthy))
			g.Expect(h).To(list("half-and-none").ShowingAs(h, "unhealthy", api.Healthy).ShowingAs(h, "third", api.Healthy).ShowingAs(h, "fourth", api.Healthy))
		}),
		at("0.5", "threshold-not-reached", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("half-and-all").ShowingOnly(h, "healthy", "unhealthy", "first", "second").ShowingAs(h, "unhealthy", api.Unhealthy))
		}),
		at("0.5", "disabled-not-counted", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("mixed").ShowingOnly(h, "enabled", "enabled-unhealthy").ShowingAs(h, "enabled-unhealthy", api.Healthy))
		}),
		at("0.5", "healthy-only-first", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("half").ShowingAs(h, "unhealthy", api.Healthy))
			g.Expect(h).To(list("healthy-only").ShowingOnly(h, "healthy"))
		}).Over(withInfo),
		at("0", "threshold-zero", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("none-at-0").ShowingAs(h, "third", api.Healthy).ShowingAs(h, "fourth", api.Healthy))
		}),
		at("-1", "threshold-negative", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("none-at-minus-1").ShowingAs(h, "third", api.State(h.Value("state"))))
		}),
		check("settings-needed", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("without-settings").ShowingAs(h, "third", api.Unhealthy).ShowingAs(h, "fourth", api.Unhealthy))
		}),
		at("1", "threshold-reported", func(g gomega.Gomega, h engine.History) {
			const reported = "reachProtectionThreshold"
			g.Expect(h).To(list("half").WithContent(reported, true))
			g.Expect(h).To(list("half-and-all").WithContent(reported, false))
			g.Expect(h).To(list("unknown").ShowingOnly(h).WithContent(reported, false))
			g.Expect(h).To(list("all-at-1").WithContent(reported, true))
		}).Over(withInfo),
		at("0.4", "health-kept", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("half").ShowingAs(h, "unhealthy", api.Healthy))
			g.Expect(h).To(match.HaveResponse("detail").ShowingAs(h, "unhealthy", api.Unhealthy))
			g.Expect(h).To(match.HaveResponse("statuses").ShowingAs(h, "unhealthy", api.Unhealthy))
			g.Expect(h).To(list("half-at-0.4").ShowingAs(h, "unhealthy", api.Unhealthy))
		}),
	}
}
