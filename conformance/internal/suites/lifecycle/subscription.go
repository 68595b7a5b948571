package lifecycle

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// subscription subscribes to an unknown service before its first instance registers.
func subscription() scenario {
	const quiet = 4 * time.Second
	return scenario{
		ID:          "lifecycle.subscription",
		Description: "A gRPC connection subscribes to an unknown service; an instance is registered and deregistered over HTTP; then the subscription ends.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "subscribed"))
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			c.AwaitCount("NotifySubscriberRequest", 1, client.VisibleWithin())
			s.Sleep(time.Second)
			c.ServiceNames("names", i.Service)
			s.Register("register", i)
			c.AwaitCount("NotifySubscriberRequest", 2, client.VisibleWithin())
			s.Sleep(time.Second)
			c.Subscribe("subscribe-again", i.Service, true)
			s.WaitOutVisibilityLimit() // no push may come
			s.Mark("left-alone")
			s.Deregister("deregister", i)
			s.AwaitVisible(until.RemovalPushed(c, i))
			c.Subscribe("unsubscribe", i.Service, false)
			s.WaitOutVisibilityLimit() // a push that is under way must not count as a later one
			s.Register("register-unwatched", i)
			s.Sleep(quiet)
			c.Query("after", i.Service)
		},
		Checks: []suites.Check{
			check("subscribing-creates-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.subscribe", "SubscribeServiceResponse"))
				g.Expect(h).To(match.HaveResponse("a.names").NotNaming(h, "service"))
			}),
			check("subscription-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.subscribe", "SubscribeServiceResponse").ShowingOnly(h))
				g.Expect(h).To(doneOverGRPC("a.subscribe-again", "SubscribeServiceResponse").ShowingOnly(h, "instance"))
			}),
			expect("first-subscription-pushed", match.ReceiveMessage("a.push").Since("a.subscribe").Where("without instances", empty)),
			check("registration-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register").Where("with the instance", with(h, "instance")))
			}),
			expect("registration-push-delayed", match.ReceiveMessage("a.push").Since("register")),
			expect("deregistration-pushed", match.ReceiveMessage("a.push").Since("deregister").Where("without instances", empty)),
			check("second-subscription-not-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe-again").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.ReceiveNoMessage("a.push", "a.subscribe-again", "left-alone"))
			}),
			check("unsubscription-silences", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.unsubscribe", "SubscribeServiceResponse"))
				g.Expect(h).To(match.HaveResponse("a.after").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.ReceiveNoMessage("a.push", "register-unwatched"))
			}),
		},
	}
}
