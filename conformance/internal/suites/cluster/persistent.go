package cluster

import (
	"net/http"
	"strconv"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// newPersistentService returns a service without health checks, which would change its instances.
func newPersistentService(s *client.Session, stem string) api.Service {
	service := s.NewService(stem)
	s.CreateService("create", service, map[string]string{"ephemeral": "false"})
	a := s.Send("no-checks", s.API.UpdateCluster(service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`}))
	s.Require(a.Status == http.StatusOK, "a service without health checks is needed: the server answered %d %q %s", a.Status, a.Body, a.Err)
	return service
}

func persistent() scenario {
	return scenario{
		ID:          "cluster.persistent",
		Description: "At each node, a persistent instance of the same service registers and deregisters.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			instances := all.newInstances(newPersistentService(s, "persistent"))
			for n, i := range instances {
				instances[n] = i.With("ephemeral", "false")
			}
			all.registerAndDeregister(instances)
		},
		Checks: []suites.Check{
			replicated("persistent-replicated.register", at, "register", match.Appear),
			replicated("persistent-replicated.deregister", at, "deregister", match.Disappear),
			sameData("same-data.persistent"),
		},
	}
}

// Scenarios about order write this many versions, far enough apart for reads to see them.
const (
	versions        = 5
	versionInterval = 700 * time.Millisecond
)

// writeVersions writes at one node after the other, while all are read as the series "version".
func (all nodes) writeVersions(read api.Request, write func(s *client.Session, version string)) {
	all[0].Parallel(func() {
		for v := range versions {
			write(all[v%len(all)], strconv.Itoa(v+1))
			all[0].Sleep(versionInterval)
		}
	}, func() {
		all.await("version", read, versions*versionInterval+patience, func(api.Answer) bool { return false })
	})
}

func persistentOrder() scenario {
	return scenario{
		ID:          "cluster.persistent-order",
		Description: "A persistent instance registers at one node after the other, each time with a higher weight.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			i := s.NewInstance(newPersistentService(all[0], "ordered")).With("ephemeral", "false")
			all.writeVersions(s.API.ListInstances(i.Service), func(s *client.Session, version string) { s.Register("register", i.With("weight", version)) })
		},
		Checks: []suites.Check{
			perNode("writes-in-order.persistent", func(g gomega.Gomega, h engine.History, n int) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.ReceiveInOrder(at("version", n), "weight", func(a match.Answer) (int, bool) {
					host, listed := a.Host(match.Fact(h, "instance"))
					return int(host.Weight), listed
				}))
			}),
		},
	}
}

func serviceSettings() scenario {
	hasSettings := func(a api.Answer) bool { return a.Content()["protectThreshold"] == 0.5 }
	return scenario{
		ID:          "cluster.service",
		Description: "At each node, an administrator creates a service with a protection threshold.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			all.each(func(n int, s *client.Session) {
				service := s.NewService("settings-" + strconv.Itoa(n+1))
				s.CreateService(at("create", n), service, map[string]string{"protectThreshold": "0.5"})
				all.await(at("service", n), s.API.GetService(service), patience, hasSettings)
			})
		},
		Checks: []suites.Check{
			perPair("persistent-replicated.service", func(g gomega.Gomega, h engine.History, writer, reader int) {
				g.Expect(h).To(match.HaveResponse(at("create", writer)).Succeeding())
				g.Expect(h).To(match.ReceiveMessage(at(at("service", writer), reader)).Since(at("create", writer)).
					Where("with the threshold 0.5", func(a match.Answer) bool { return hasSettings(a.Answer) }))
			}),
		},
	}
}
