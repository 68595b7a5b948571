package lifecycle

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// final is how long a deregistered instance must stay absent.
const final = 10 * time.Second

// deregistration deregisters one of two instances and watches both.
func deregistration() scenario {
	return scenario{
		ID:          "lifecycle.deregistration",
		Description: "One of two instances is deregistered and both are watched for ten seconds.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("leaves"))
			other := api.Instance{Service: i.Service, IP: s.IP(i.Port), Port: i.Port} // only the IP differs
			s.RecordValue("other", other.Address())
			s.Register("register", i)
			s.Register("register", other)
			untilListed(s, other)
			s.List("before", i.Service)
			s.Deregister("deregister", i)
			s.Watch(final, func() bool { s.SampleList(i.Service); return false })
		},
		Checks: []suites.Check{
			expect("deregistration-visible", match.Disappear().Since("deregister").In("list")),
			expect("deregistration-final",
				match.StayListed("other").Since("deregister").In("list"),
				match.StayAbsent().Since("deregister").In("list").From(client.VisibleWithin()).Until(final)),
			expect("deregistration-spares-others", match.StayListed("other").Since("deregister").In("list")),
			check("deregistration-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("before").ShowingOnly(h, "instance", "other"))
				g.Expect(h).To(match.HaveResponse("deregister").SucceedingExactly())
			}),
		},
	}
}

// deregistrationOverGRPC deregisters the instance of one connection while another one reads.
func deregistrationOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.deregistration.grpc",
		Description: "One of two connections deregisters its instance of a service, which is watched for ten seconds.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "leaves"))
			other := s.NewInstanceAs("other", i.Service)
			a := s.Connect("a")
			b := s.Connect("b")
			a.Register("register", i)
			b.Register("register", other)
			s.Watch(client.VisibleWithin(), func() bool {
				answer := b.SampleQuery(i.Service)
				return answer.State(i.Address()).IsPresent() && answer.State(other.Address()).IsPresent()
			})
			a.Query("before", i.Service)
			a.Deregister("deregister", i)
			s.Watch(final, func() bool { b.SampleQuery(i.Service); return false })
			a.Deregister("deregister-again", i)
		},
		Checks: []suites.Check{
			expect("deregistration-visible", match.Disappear().Since("a.deregister").In("b.query")),
			expect("deregistration-final",
				match.StayListed("other").Since("a.deregister").In("b.query"),
				match.StayAbsent().Since("a.deregister").In("b.query").From(client.VisibleWithin()).Until(final)),
			expect("deregistration-spares-others", match.StayListed("other").Since("a.deregister").In("b.query")),
			check("deregistration-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.before").ShowingOnly(h, "instance", "other"))
				g.Expect(h).To(doneOverGRPC("a.deregister", "InstanceResponse"))
			}),
			expect("answer-names-type.deregister-grpc", match.HaveResponse("a.deregister").WithProperty("type", "deregisterInstance")),
			check("deregistration-of-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.before").ShowingOnly(h, "instance", "other"))
				g.Expect(h).To(doneOverGRPC("a.deregister-again", "InstanceResponse"))
			}),
		},
	}
}

// deregistrationOfNothing deregisters unknown instances, and known ones with another type or cluster.
func deregistrationOfNothing() scenario {
	harmless := func(requirement, step string) suites.Check {
		return expect(requirement,
			match.HaveResponse(step).Succeeding(),
			match.StayListed().Since(step).In("list").Until(client.VisibleWithin()))
	}
	return scenario{
		ID:          "lifecycle.deregistration-of-nothing",
		Description: "Beside an instance that stays, unknown instances and services, the instance itself as the other kind and a second one under another cluster are deregistered.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("stays"))
			elsewhere := s.NewInstanceAs("elsewhere", i.Service)
			s.Register("register", elsewhere)
			s.Register("register", i)
			untilListed(s, i)
			s.Deregister("unknown-instance", s.NewNeighbour("unknown", i))
			s.Deregister("unknown-service", api.Instance{Service: s.ServiceBeside(i.Service, "unknown"), IP: i.IP, Port: i.Port})
			s.Watch(client.VisibleWithin(), func() bool { s.SampleList(i.Service); return false })
			s.Deregister("wrong-kind", i.With("ephemeral", "false"))
			s.Watch(client.VisibleWithin(), func() bool { s.SampleList(i.Service); return false })
			s.Deregister("wrong-cluster", elsewhere.With("clusterName", "elsewhere"))
			untilGone(s, elsewhere)
		},
		Checks: []suites.Check{
			harmless("deregistration-of-nothing", "unknown-instance"),
			harmless("deregistration-of-unknown-service", "unknown-service"),
			harmless("deregistration-of-other-kind", "wrong-kind"),
			expect("deregistration-ignores-cluster",
				match.HaveResponse("wrong-cluster").Succeeding(),
				match.Disappear("elsewhere").Since("wrong-cluster").In("list")),
		},
	}
}
