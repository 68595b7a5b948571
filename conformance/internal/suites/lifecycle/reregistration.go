package lifecycle

import (
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// reregistration registers the same address again: with other values, with none, then in another cluster.
func reregistration() scenario {
	isChanged := func(a api.Answer) bool {
		hosts, _ := a.Hosts()
		return slices.ContainsFunc(hosts, func(x api.Host) bool { return x.Metadata["generation"] == "2" })
	}
	return scenario{
		ID:          "lifecycle.reregistration",
		Description: "An instance registers again, first with another weight and other metadata, then with nothing but its address, then in another cluster.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("again"))
			s.Register("register", i.With("metadata", `{"generation":"1","first":"yes"}`))
			untilListed(s, i)
			changed := i.With("metadata", `{"generation":"2"}`).With("weight", "2")
			s.Register("register-again", changed)
			s.Watch(client.VisibleWithin(), func() bool { return isChanged(s.SampleList(i.Service)) })
			s.List("changed", i.Service)
			s.Register("register-bare", i)
			s.AwaitVisible(until.ListedWith(s.List, i, until.Weight(1)))
			s.List("bare", i.Service)
			s.Register("register-elsewhere", changed.With("clusterName", "elsewhere"))
			s.Watch(client.VisibleWithin(), func() bool { s.SampleList(i.Service); return false })
			s.List("moved", i.Service, api.DefaultCluster, "elsewhere")
		},
		Checks: []suites.Check{
			expect("read-after-write", match.ReceiveMessage("list").Since("register-again").
				Where("with the new metadata", func(a match.Answer) bool { return isChanged(a.Answer) })),
			check("reregistration-replaces", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("changed").ShowingOnly(h, "instance").
					Showing(h, "instance", "weight 2", func(x match.Host) bool { return x.Weight == 2 }).
					Showing(h, "instance", "the new metadata alone", func(x match.Host) bool {
						return len(x.Metadata) == 1 && x.Metadata["generation"] == "2"
					}))

				// The name of the default cluster is not the subject of this check, so it comes from the first answer.
				list, _ := h.Named("changed").First()
				before, _ := match.Read(list).Host(match.Fact(h, "instance"))
				g.Expect(h).To(match.HaveResponse("bare").ShowingOnly(h, "instance").
					Showing(h, "instance", "the defaults", func(x match.Host) bool {
						return x.Weight == 1 && x.Cluster == before.Cluster && len(x.Metadata) == 0
					}))
			}),
			check("cluster-move-replaces", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("moved").ShowingOnly(h, "instance").
					Showing(h, "instance", "the new cluster", func(x match.Host) bool { return x.Cluster == "elsewhere" }))
			}),
		},
	}
}

// listedInstance registers an instance as lists show it, with a service name of its own. Tools that copy instances do so.
func listedInstance() scenario {
	return scenario{
		ID:          "lifecycle.connection.listed-instance",
		Description: "A gRPC connection registers an instance whose data contains the grouped name of its service.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("listed"))
			data := i.Payload()
			data.ServiceName = new(wire.Text(i.Service.Grouped()))
			c := s.Connect("a")
			c.Request("register", wire.InstanceRequest{
				Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: i.Service.Ref(), Type: new(wire.Text(wire.VerbRegister)), Instance: &data,
			})
			s.WaitOutVisibilityLimit() // the instance must stay in this service
			s.WaitOutVisibilityLimit() // also when it has reached the other nodes of a cluster
			c.Query("query", i.Service)
		},
		Checks: []suites.Check{
			check("service-of-request", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.query").ShowingOnly(h, "instance"))
			}),
		},
	}
}
