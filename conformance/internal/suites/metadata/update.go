package metadata

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// registerAndUpdate registers an instance and lets an operator update it.
func registerAndUpdate(s *client.Session, r client.Registrar, i api.Instance, read until.Reader) {
	r.Register("register", i.With("metadata", `{"a":"1","b":"1"}`).With("weight", "5"))
	s.WaitOutVisibilityLimit() // the push for the registration must not be merged with the next one
	s.Update("update", i.With("metadata", `{"b":"2","c":"3"}`).With("weight", "2"))
	s.AwaitVisible(until.ListedWith(read, i, until.Weight(2)))
	read("updated", i.Service)
}

// registerAgainAndRestart registers the updated instance again with other data, and then restarts it.
func registerAgainAndRestart(s *client.Session, r client.Registrar, i api.Instance, read until.Reader) {
	r.Register("register-again", i.With("metadata", `{"b":"9","d":"4"}`).With("weight", "6"))
	s.AwaitVisible(until.ListedWith(read, i, until.Metadata("d", "4")))
	read("registered-again", i.Service)
	r.Deregister("deregister", i)
	s.WaitOutVisibilityLimit() // the server must keep the update while the instance is away
	read("gone", i.Service)
	r.Register("return", i.With("metadata", `{"e":"5"}`).With("weight", "7"))
	s.AwaitVisible(until.Listed(read, i))
	read("returned", i.Service)
}

// overrideChecks returns the checks of the two functions above. The prefix is that of the steps of a gRPC connection.
func overrideChecks(prefix string) []suites.Check {
	return []suites.Check{
		check("update-overrides-metadata", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			g.Expect(h).To(match.HaveResponse(prefix+"updated").ShowingMetadata(h, "instance", h.Value("metadata")))
		}),
		check("update-overrides-weight", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			g.Expect(h).To(match.HaveResponse(prefix+"updated").ShowingWeight(h, "instance", 2))
		}),
		check("registration-keeps-metadata", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			g.Expect(h).To(match.HaveResponse(prefix+"registered-again").ShowingMetadata(h, "instance", "b=2,c=3,d=4"))
		}),
		check("registration-keeps-weight", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			g.Expect(h).To(match.HaveResponse(prefix+"registered-again").ShowingWeight(h, "instance", 2))
		}),
		check("restart-keeps-update", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			g.Expect(h).To(match.HaveResponse(prefix + "gone").ShowingOnly(h))
			g.Expect(h).To(match.HaveResponse(prefix+"returned").ShowingMetadata(h, "instance", "b=2,c=3,e=5"))
			g.Expect(h).To(match.HaveResponse(prefix+"returned").ShowingWeight(h, "instance", 2))
		}),
	}
}

// update overrides an instance that is registered over HTTP.
func update() scenario {
	return scenario{
		ID:          "metadata.update",
		Description: "An operator changes weight and metadata of an instance; the instance registers again, restarts, and is changed a second time.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("updated"))
			registerAndUpdate(s, s, i, s.List)
			registerAgainAndRestart(s, s, i, s.List)
			s.Update("update-again", i.With("weight", "3"))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Weight(3)))
			s.List("updated-again", i.Service)
		},
		Checks: append(overrideChecks(""),
			check("last-writer-wins", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(match.HaveResponse("updated").ShowingMetadata(h, "instance", "b=2,c=3"))
				g.Expect(h).To(match.HaveResponse("registered-again").ShowingMetadata(h, "instance", "b=9,d=4"))
				g.Expect(h).To(match.HaveResponse("registered-again").ShowingWeight(h, "instance", 6))
			}).Over([]*api.Version{api.V1}),
			check("update-replaces-update", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update-again").Succeeding())
				g.Expect(h).To(match.HaveResponse("updated-again").ShowingMetadata(h, "instance", h.Value("metadata")))
				g.Expect(h).To(match.HaveResponse("updated-again").ShowingWeight(h, "instance", 3))
			}),
		),
	}
}

// updateOverGRPC overrides an instance that belongs to a gRPC connection, which has subscribed to the service.
func updateOverGRPC() scenario {
	return scenario{
		ID:          "metadata.update-over-grpc",
		Description: "An operator changes weight and metadata of an instance of a subscribed gRPC connection; the instance registers again, restarts, and is disabled.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("updated"))
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			registerAndUpdate(s, c, i, c.Query)
			s.AwaitVisible(until.PushedWith(c, i, until.Weight(2)))
			registerAgainAndRestart(s, c, i, c.Query)
			s.AwaitVisible(until.PushedWith(c, i, until.Metadata("e", "5")))
			s.Update("disable", i.With("enabled", "false"))
			s.AwaitVisible(until.RemovalPushed(c, i))
		},
		Checks: append(overrideChecks("a."),
			check("update-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("update").Where("with the registered metadata and that of the operator", func(a match.Answer) bool {
					host, shown := a.Host(match.Fact(h, "instance"))
					return shown && host.Metadata["a"] == "1" && host.Metadata["c"] == "3"
				}))
			}),
			check("update-pushed.grpc-disabled", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.returned").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("disable").Where("without the instance", func(a match.Answer) bool {
					hosts, isList := a.Hosts()
					return isList && len(hosts) == 0
				}))
			}),
		),
	}
}
