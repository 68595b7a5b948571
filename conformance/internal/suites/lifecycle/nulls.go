package lifecycle

import (
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/nulls"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var kindsWithNulls = []nulls.Kind{
	{Name: "registration", OfClient: func(c official.Client) string { return c.Register }, Prepare: prepareRegistration},
	{Name: "deregistration", OfClient: func(c official.Client) string { return c.Deregister }, Prepare: prepareDeregistration},
	{Name: "subscription", OfClient: func(c official.Client) string { return c.Subscribe }, Prepare: preparingRead(subscriptionOf)},
	{Name: "query", OfClient: func(c official.Client) string { return c.Query }, Prepare: preparingRead(queryOf)},
}

func nullProperties() scenario {
	return scenario{
		ID:          "lifecycle.null-properties",
		Description: "A client registers, deregisters, subscribes and queries with null for optional properties. If that has no effect, each null is sent alone.",
		APIs:        suites.GRPC,
		Run:         func(s *client.Session) { nulls.Search(s, kindsWithNulls) },
		Checks:      []suites.Check{check("null-properties", nulls.Verify(kindsWithNulls)).NamedByViolation()},
	}
}

func subscriptionOf(service api.Service) api.Request { return api.Subscribe(service, true) }

func queryOf(service api.Service) api.Request { return api.GRPC.ListInstances(service) }

func prepareRegistration(s *client.Session, name string) nulls.Trial {
	c := s.Connect(name)
	i := s.NewInstanceAs(name, s.NewService(name))
	return nulls.Trial{Connection: c, Request: api.GRPC.Register(i), HasEffect: awaiting(s, until.Listed(c.Query, i))}
}

func prepareDeregistration(s *client.Session, name string) nulls.Trial {
	c, i, isListed := registeredOverGRPC(s, name)
	isGone := awaiting(s, until.Gone(c.Query, i))
	return nulls.Trial{Connection: c, Request: api.GRPC.Deregister(i), HasEffect: func(a api.Answer) bool { return isListed && isGone(a) }}
}

func preparingRead(readOf func(api.Service) api.Request) func(*client.Session, string) nulls.Trial {
	return func(s *client.Session, name string) nulls.Trial {
		c, i, _ := registeredOverGRPC(s, name)

		return nulls.Trial{Connection: c, Request: readOf(i.Service), HasEffect: func(a api.Answer) bool {
			_, isListed := a.Host(i.Address())
			return isListed
		}}
	}
}

func registeredOverGRPC(s *client.Session, name string) (_ *client.Connection, _ api.Instance, isListed bool) {
	c := s.Connect(name)
	i := s.NewInstanceAs(name, s.NewService(name))
	return c, i, awaiting(s, until.Listed(c.Query, i))(c.Register("register", i))
}

// awaiting returns a function that waits for the effect of a write, and reports whether it has come.
func awaiting(s *client.Session, isDone until.Condition) func(api.Answer) bool {
	return func(write api.Answer) bool {
		s.AwaitVisible(until.RefusedOr(write, isDone))
		return isDone()
	}
}
