package cluster

import (
	"strconv"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// registerOverGRPC registers an instance on a connection to each node, and waits until all nodes list them.
func (all nodes) registerOverGRPC(service api.Service) ([]*client.Connection, []api.Instance) {
	conns := all.connect()
	instances := all.newInstances(service)
	all.each(func(n int, _ *client.Session) { conns[n].Register("register", instances[n]) })
	all.awaitHosts(service, len(all))
	return conns, instances
}

func connected() scenario {
	return scenario{
		ID:          "cluster.connected",
		Description: "At each node, an instance registers and deregisters over gRPC.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			service := s.NewService("connected")
			conns, instances := all.registerOverGRPC(service)
			all.readCopies(service)
			all.each(func(n int, _ *client.Session) { conns[n].Deregister("deregister", instances[n]) })
			all.awaitHosts(service, 0)
		},
		Checks: []suites.Check{
			replicated("registration-replicated", overGRPC, "register", match.Appear),
			sameData("same-data"),
			replicated("deregistration-replicated", overGRPC, "deregister", match.Disappear),
		},
	}
}

func connectionEnd() scenario {
	return scenario{
		ID:          "cluster.connection-end",
		Description: "At each node, a client with an instance closes its connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			service := s.NewService("closed")
			conns, _ := all.registerOverGRPC(service)
			all.each(func(n int, _ *client.Session) { conns[n].Close() })
			all.awaitHosts(service, 0)
		},
		Checks: []suites.Check{
			perPair("connection-end-replicated", func(g gomega.Gomega, h engine.History, writer, reader int) {
				g.Expect(h).To(match.Disappear(at("instance", writer)).Since(overGRPC("closed", writer)).In(at("list", reader)))
			}),
		},
	}
}

// subscribers has a service for each node, so that no local change causes the push of a remote one.
func subscribers() scenario {
	return scenario{
		ID:          "cluster.subscribers",
		Description: "At each node, an instance registers in a service that has subscribers at all nodes.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			conns := all.connect()
			all.each(func(n int, s *client.Session) {
				service := s.NewService("subscribed-" + strconv.Itoa(n+1))
				for _, c := range conns {
					c.Subscribe("subscribe", service, true)
				}
				s.Sleep(time.Second) // the push that follows a subscription
				conns[n].Register("register", s.NewInstanceAs(at("instance", n), service))
			})
			s.Sleep(patience)
			all.each(func(n int, _ *client.Session) { conns[n].Close() })
			s.Sleep(2 * time.Second) // a service can be deleted once its instances are gone
		},
		Checks: []suites.Check{
			perPair("remote-change-pushed", func(g gomega.Gomega, h engine.History, writer, reader int) {
				address := match.Fact(h, at("instance", writer))
				g.Expect(h).To(match.ReceiveMessage(overGRPC("push", reader)).Since(overGRPC("register", writer)).
					Where("with "+address, func(a match.Answer) bool { return a.State(address) == api.Healthy }))
			}),
		},
	}
}
