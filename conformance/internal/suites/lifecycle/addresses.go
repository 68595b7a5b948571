package lifecycle

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// otherAddresses registers instances without an IPv4 address. They are ephemeral, so the server does not connect to them.
func otherAddresses() scenario {
	return scenario{
		ID:          "lifecycle.connection.addresses",
		Description: "gRPC connections register an IPv6 address and a host name.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewService("addresses")
			register := func(name, host string) api.Instance {
				i := api.Instance{Service: service, IP: host, Port: 8080}
				s.RecordValue(name, i.Address())
				s.Connect(name).Register("register", i)
				return i
			}
			ipv6 := register("ipv6", "::1")
			named := register("named", "localhost")
			s.AwaitVisible(until.Listed(s.List, ipv6, named))
			s.List("list", service)
		},
		Checks: []suites.Check{
			expect("distinct-ids", match.HaveResponse("list").ShowingDistinctIDs()),
			check("any-address", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("list").ShowingOnly(h, "ipv6", "named"))
			}),
		},
	}
}

// addressOfBothAPIs registers an address as an application does whose client library is upgraded.
func addressOfBothAPIs() scenario {
	return scenario{
		ID:          "lifecycle.connection.both-apis",
		Description: "An address registers over gRPC, and with other metadata over HTTP. The connection closes.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("both"))
			c := s.Connect("a")
			c.Register("register", i.With("metadata", `{"api":"grpc"}`))
			s.Register("register", i.With("metadata", `{"api":"http"}`))
			s.AwaitVisible(until.ListedOnly(s.List, i.Service, i, i))
			s.List("both", i.Service)
			c.Close()
			s.WaitOutVisibilityLimit() // the other instance must stay
			s.List("closed", i.Service)
		},
		Checks: []suites.Check{
			check("apis-stand-apart", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("both").ShowingOnly(h, "instance", "instance"))
				g.Expect(h).To(match.HaveResponse("closed").ShowingOnly(h, "instance").ShowingMetadata(h, "instance", "api=http"))
			}),
		},
	}
}

// addressInTwoClusters uses a batch, because single registrations of a client replace each other.
func addressInTwoClusters() scenario {
	return scenario{
		ID:          "lifecycle.connection.two-clusters",
		Description: "A gRPC connection registers a batch with one address in two clusters.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("clusters"))
			c := s.Connect("a")
			c.RegisterBatch("register", i.Service, i.With("clusterName", "one"), i.With("clusterName", "two"))
			s.AwaitVisible(until.ListedOnly(c.Query, i.Service, i, i))
			c.Query("all", i.Service)
		},
		Checks: []suites.Check{
			check("clusters-stand-apart", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.all").ShowingOnly(h, "instance", "instance"))
			}),
		},
	}
}
