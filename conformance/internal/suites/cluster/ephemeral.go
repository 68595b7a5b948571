package cluster

import (
	"net/http"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// registerAndDeregister writes an instance at each node over HTTP, and reads them at all.
func (all nodes) registerAndDeregister(instances []api.Instance) {
	service := instances[0].Service
	all.each(func(n int, s *client.Session) { s.Register(at("register", n), instances[n]) })
	all.awaitHosts(service, len(all))
	all.readCopies(service)
	all.each(func(n int, s *client.Session) { s.Deregister(at("deregister", n), instances[n]) })
	all.awaitHosts(service, 0)
}

func ephemeral() scenario {
	return scenario{
		ID:          "cluster.ephemeral",
		Description: "At each node, an instance for which it is responsible registers and deregisters.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			if s.API != api.V1 { // only v1 is forwarded
				all.each(func(_ int, s *client.Session) { s.RequireOwner() })
			}
			all.registerAndDeregister(all.newInstances(s.NewService("replicated")))
		},
		Checks: []suites.Check{
			replicated("registration-replicated", at, "register", match.Appear),
			sameData("same-data"),
			replicated("deregistration-replicated", at, "deregister", match.Disappear),
		},
	}
}

// shortLived is the metadata of instances that are unhealthy after 5 s without a beat, and removed after 14 s.
const shortLived = `{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"5000","preserved.ip.delete.timeout":"14000"}`

func forwarding() scenario {
	const beating = 15 * time.Second // without beats, all nodes would show the instances as unhealthy by then
	return scenario{
		ID:          "cluster.forwarding",
		Description: "At each node, an instance for which another node is responsible registers, sends heartbeats and deregisters.",
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			service := s.NewService("forwarded")
			instances := slices.Concat(all[1:], all[:1]).newInstances(service)
			all.each(func(n int, s *client.Session) {
				s.Register(at("register", n), instances[n].With("metadata", shortLived))
			})
			all.each(func(n int, s *client.Session) {
				s.Repeat(time.Second, beating, func() {
					s.Beat(at("beat", n), instances[n])
					s.Sample(at("list", n), s.API.ListInstances(service))
				})
			})
			all.each(func(n int, s *client.Session) { s.Deregister(at("deregister", n), instances[n]) })
			all.awaitHosts(service, 0)
		},
		Checks: []suites.Check{
			replicated("writes-at-any-node.register-*", at, "register", match.Appear),
			replicated("writes-at-any-node.deregister-*", at, "deregister", match.Disappear),
			perPair("beats-at-any-node", func(g gomega.Gomega, h engine.History, writer, reader int) {
				g.Expect(h).To(succeed(at("register", writer)))
				g.Expect(h).To(match.HaveResponse(at("beat", writer)).WithStatus(http.StatusOK))
				g.Expect(h).To(match.StayHealthy(at("instance", writer)).Since(at("register", writer)).In(at("list", reader)).
					From(patience).Until(beating - time.Second))
			}),
		},
	}
}

func newerForwarding() scenario {
	return scenario{
		ID:          "cluster.newer-forwarding",
		Description: "At each node, an instance for which another node is responsible registers over v2 or v3.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			all[0].RequireOwner()
			service := s.NewService("forwarded")
			instances := slices.Concat(all[1:], all[:1]).newInstances(service)
			all.each(func(n int, s *client.Session) { s.Register(at("register", n), instances[n]) })
			all.awaitHosts(service, len(all))
			// A node that has kept an instance for itself never lets it expire.
			all.each(func(n int, s *client.Session) { s.Deregister(at("deregister", n), instances[n]) })
		},
		Checks: []suites.Check{replicated("newer-writes-at-any-node", at, "register", match.Appear)},
	}
}

func ownership() scenario {
	return scenario{
		ID:          "cluster.ownership",
		Description: "The same registration is sent to each node, marked as one that was forwarded already.",
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			i := s.NewInstance(s.NewService("owned"))
			all[0].Register("register", i)
			forwarded := s.API.Register(i)
			forwarded.Header = map[string]string{"User-Agent": "Nacos-Server"}
			all.each(func(n int, s *client.Session) { s.Send(at("forwarded", n), forwarded) })
			all[0].Deregister("deregister", i)
			all.awaitHosts(i.Service, 0)
		},
		Checks: []suites.Check{
			perNode("one-owner", func(g gomega.Gomega, h engine.History, n int) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				if slices.Index(accepting(h, at, "forwarded"), n) != 0 { // the owner may be a node that was not named
					g.Expect(h).To(match.HaveResponse(at("forwarded", n)).WithStatus(http.StatusBadRequest))
				}
			}),
		},
	}
}

func expiry() scenario {
	return scenario{
		ID:          "cluster.expiry",
		Description: "At each node, an instance with short timeouts registers and sends no heartbeat.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			service := s.NewService("expiring")
			instances := all.newInstances(service)
			all.each(func(n int, s *client.Session) {
				if s.API == api.V3 {
					s.RequireOwner()
				}
				s.Register(at("register", n), instances[n].With("metadata", shortLived))
			})
			all.awaitHosts(service, len(all))
			all.each(func(n int, s *client.Session) {
				s.Repeat(time.Second, 24*time.Second, func() { s.Sample(at("statuses", n), s.API.ListAllInstances(service)) })
			})
		},
		Checks: []suites.Check{
			perPair("unhealthy-replicated.statuses", func(g gomega.Gomega, h engine.History, writer, reader int) {
				g.Expect(h).To(match.TurnUnhealthy(at("instance", writer)).Since(at("register", writer)).In(at("statuses", reader)))
			}),
			perPair("expiry-replicated.statuses", func(g gomega.Gomega, h engine.History, writer, reader int) {
				g.Expect(h).To(match.Disappear(at("instance", writer)).Since(at("register", writer)).In(at("statuses", reader)))
			}),
		},
	}
}
