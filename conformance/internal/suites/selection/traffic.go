package selection

import (
	"fmt"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const trafficChanges = "An instance registers with the weights 0, 2.25 and 1, as disabled and as enabled. An operator sets the weights 0 and 1."

func traffic() scenario {
	return scenario{
		ID:          "selection.traffic",
		Description: trafficChanges,
		APIs:        suites.HTTP,
		Run:         func(s *client.Session) { changeTraffic(s, s, s.List, s.NewService("traffic")) },
		Checks:      trafficChecks(""),
	}
}

func trafficOverGRPC() scenario {
	return scenario{
		ID:          "selection.traffic.grpc",
		Description: trafficChanges + " Its gRPC connection has subscribed the service.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			service := s.NewService("traffic")
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			changeTraffic(s, c, c.Query, service, c)
		},
		Checks: append(trafficChecks("a."),
			check("weight-pushed.grpc-registered", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushedWeight(h, 2.25).Since("a.register-2.25"))
			}),
			check("weight-pushed.grpc-updated", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update-0").Succeeding())
				g.Expect(h).To(pushedWeight(h, 0).Since("update-0"))
			}),
		),
	}
}

// changeTraffic changes one value at a time. Some are the zero value or the default, which a server may mistake for no value.
func changeTraffic(s *client.Session, r client.Registrar, read reader, service api.Service, subscribers ...until.Subscriber) {
	i := s.NewInstance(service)
	setWeight := func(send func(string, api.Instance) api.Answer, step string, weight float64) {
		write := send(step, i.With("weight", fmt.Sprint(weight)))
		s.AwaitVisible(until.RefusedOr(write, until.ListedWith(read, i, until.Weight(weight))))
		for _, subscriber := range subscribers { // or the next change could be merged into this push
			s.AwaitVisible(until.RefusedOr(write, until.PushedWith(subscriber, i, until.Weight(weight))))
		}
		read("after-"+step, service)
	}
	setWeight(r.Register, "register-0", 0)
	setWeight(r.Register, "register-2.25", 2.25)
	setWeight(r.Register, "register-1", 1)

	r.Register("disable", i.With("enabled", "false"))
	s.AwaitVisible(until.Gone(read, i))
	read("after-disable", service)
	r.Register("enable", i.With("enabled", "true"))
	s.AwaitVisible(until.Listed(read, i))
	read("after-enable", service)

	setWeight(s.Update, "update-0", 0)
	setWeight(s.Update, "update-1", 1)
}

// trafficChecks returns the checks of changeTraffic. The prefix is that of the steps of a gRPC connection.
func trafficChecks(prefix string) []suites.Check {
	after := func(step string) *match.ResponseMatcher { return match.HaveResponse(prefix + "after-" + step) }
	return []suites.Check{
		check("registered-weight", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(after("register-0").ShowingWeight(h, "instance", 0))
			g.Expect(h).To(after("register-2.25").ShowingWeight(h, "instance", 2.25))
			g.Expect(h).To(after("register-1").ShowingWeight(h, "instance", 1))
		}),
		check("registration-disables", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(after("disable").ShowingOnly(h))
			g.Expect(h).To(after("enable").ShowingOnly(h, "instance"))
		}),
		check("updated-weight", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update-0").Succeeding())
			g.Expect(h).To(after("update-0").ShowingWeight(h, "instance", 0))
			g.Expect(h).To(after("update-1").ShowingWeight(h, "instance", 1))
		}),
	}
}

func pushedWeight(h engine.History, weight float64) *match.MessageMatcher {
	return match.ReceiveMessage("a.push").Where(fmt.Sprintf("with the weight %g", weight),
		match.Having(h, "instance", func(x match.Host) bool { return x.Raw["weight"] == weight }))
}

// formerParameter disables an instance as clients of Nacos 1.x do.
func formerParameter() scenario {
	return scenario{
		ID:          "selection.former-parameter",
		Description: "Instances register over v1 with enable=true and with enable=false.",
		Run: func(s *client.Session) {
			service := s.NewService("enable")
			s.Register("register", s.NewInstanceAs("enabled", service).With("enable", "true"))
			s.Register("register", s.NewInstanceAs("disabled", service).With("enable", "false"))
			s.WaitOutVisibilityLimit() // the disabled instance must not appear
			s.List("list", service)
		},
		Checks: []suites.Check{
			check("parameter-enable", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("list").ShowingOnly(h, "enabled"))
			}),
		},
	}
}
