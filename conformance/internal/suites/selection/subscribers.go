package selection

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subscribers subscribes different clusters of one service.
func subscribers() scenario {
	return scenario{
		ID:          "selection.subscribers",
		Description: "A cluster has a healthy, an unhealthy and a disabled instance. One gRPC connection subscribes it, another one two other clusters. An instance registers in each cluster.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewService("subscribed")
			in := func(cluster, name string) api.Instance {
				return s.NewInstanceAs(name, service).With("clusterName", cluster)
			}
			a, b := s.Connect("a"), s.Connect("b")
			healthy := in("one", "healthy")
			unhealthy := in("one", "unhealthy").With("healthy", "false")
			disabled := in("one", "disabled").With("enabled", "false")
			s.Register("register", healthy)
			s.Register("register", unhealthy)
			s.Register("register", disabled)
			s.AwaitVisible(until.Registered(s, disabled), until.Listed(a.Query, healthy, unhealthy))
			a.Subscribe("subscribe", service, true, "one")
			b.Subscribe("subscribe", service, true, "two", "three")
			s.WaitOutVisibilityLimit() // the pushes for the subscriptions must not be merged with the next ones
			first := in("one", "first")
			second := in("two", "second")
			third := in("three", "third")
			s.Register("register-first", first.With("weight", "3").With("metadata", `{"zone":"x"}`))
			s.Register("register-second", second)
			s.Register("register-third", third)
			s.AwaitVisible(until.Pushed(a, first), until.Pushed(b, second, third))
		},
		Checks: []suites.Check{
			check("subscription-has-unhealthy", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe").ShowingAs(h, "healthy", api.Healthy).ShowingAs(h, "unhealthy", api.Unhealthy))
			}),
			check("subscription-omits-disabled", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe").ShowingAs(h, "healthy", api.Healthy).ShowingAs(h, "disabled", api.Absent))
			}),
			check("clusters-of-each-subscriber", func(g gomega.Gomega, h engine.History) {
				const own = "with the instances of its clusters"
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-first").Where(own, match.Only(h, "healthy", "unhealthy", "first")))
				g.Expect(h).To(match.ReceiveMessage("b.push").Since("register-third").Where(own, match.Only(h, "second", "third")))
			}),
			check("clusters-named", func(g gomega.Gomega, h engine.History) {
				const subscribed = "two,three"
				g.Expect(h).To(match.HaveResponse("b.subscribe").WithContent("clusters", subscribed))
				g.Expect(h).To(match.ReceiveMessage("b.push").Since("register-third").
					Where("with the clusters "+subscribed, func(a match.Answer) bool { return a.Content()["clusters"] == subscribed }))
			}),
			check("data-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-first").
					Where("with all data of the instance", match.Having(h, "first", func(x match.Host) bool {
						return x.Weight == 3 && x.Healthy && x.Enabled && x.Ephemeral && x.Cluster == "one" && x.Metadata["zone"] == "x"
					})))
			}),
		},
	}
}
