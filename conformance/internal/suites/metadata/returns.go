package metadata

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func reconnected() scenario {
	return returning("grpc-reconnected", suites.GRPC, "Its gRPC connection closes, and it registers on a new one 30 s later.",
		func(s *client.Session, i api.Instance, update func(api.Instance)) (client.Registrar, api.Instance) {
			old := s.Connect("old")
			old.Register("register", i)
			update(i)
			old.Close()
			s.Sleep(30 * time.Second) // the start of an application, and half of the time for which servers keep an update
			return s.Connect("new"), i
		})
}

func expired() scenario {
	return returning("expired", suites.AnyHTTP, "It is removed for missing heartbeats, and registers again.",
		func(s *client.Session, i api.Instance, update func(api.Instance)) (client.Registrar, api.Instance) {
			const removed = 35 * time.Second // the delete timeout, and the interval at which the server checks it
			start := s.Now()
			s.Register("register", i)
			update(i)
			s.SleepUntil(start, removed)
			return s, i
		})
}

func persistent() scenario {
	return returning("persistent", suites.AnyHTTP, "It is persistent, deregisters and registers again.",
		func(s *client.Session, i api.Instance, update func(api.Instance)) (client.Registrar, api.Instance) {
			i = i.With("ephemeral", "false")
			s.PrepareService("create", i.Service, nil)
			s.Send("unchecked", s.API.UpdateCluster(i.Service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`}))
			s.Register("register", i)
			update(i)
			s.Deregister("deregister", i)
			return s, i
		})
}

// departure registers an instance, calls update and makes the instance disappear. It returns how it registers again.
type departure func(s *client.Session, i api.Instance, update func(api.Instance)) (client.Registrar, api.Instance)

// returning returns a scenario in which an updated instance disappears and registers again.
func returning(variant string, apis []*api.Version, description string, depart departure) scenario {
	return scenario{
		ID:          "metadata." + variant,
		Description: "An operator updates an instance. " + description,
		APIs:        apis,
		Run: func(s *client.Session) {
			r, i := depart(s, s.NewInstance(s.NewService("returning")).With("metadata", `{"a":"1"}`), func(i api.Instance) {
				s.AwaitVisible(until.Listed(s.List, i))
				s.Update("update", override(i))
			})
			s.WaitOutVisibilityLimit() // the server must keep the update while the instance is away
			s.List("gone", i.Service)
			r.Register("return", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("returned", i.Service)
		},
		Checks: []suites.Check{
			check("return-keeps-update."+variant, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(match.HaveResponse("gone").ShowingOnly(h))
				g.Expect(h).To(overridden(h, "returned"))
			}),
		},
	}
}
