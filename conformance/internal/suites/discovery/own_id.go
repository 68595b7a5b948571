package discovery

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ownID registers an instance with an id that its application has chosen.
func ownID() scenario {
	const id = "orders-7"
	return scenario{
		ID:          "discovery.own-id",
		Description: "An instance registers over gRPC with an id of its own.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "own-id"))
			registration := api.GRPC.Register(i).Payload.(wire.InstanceRequest)
			registration.Instance.InstanceID = new(wire.Text(id))
			c := s.Connect("a")
			c.Request("register", registration)
			s.AwaitVisible(func() bool { return c.SampleQuery(i.Service).State(i.Address()).IsPresent() })
			c.Query("list", i.Service)
		},
		Checks: []suites.Check{
			check("own-instance-id", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.DoneOverGRPC("a.register", "InstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.list").Showing(h, "instance", "the id "+id, func(x match.Host) bool { return x.InstanceID == id }))
			}),
		},
	}
}
