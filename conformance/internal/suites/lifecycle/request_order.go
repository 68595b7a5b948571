package lifecycle

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const quickRequests = "Without a pause, an instance registers, deregisters and registers again. Another one registers and deregisters."

func requestOrder() scenario {
	return scenario{
		ID:          "lifecycle.request-order",
		Description: quickRequests,
		APIs:        suites.HTTP,
		Run:         func(s *client.Session) { sendQuickly(s, s.NewService("stopped"), s.NewService("restarted"), s) },
		Checks:      []suites.Check{check("requests-in-order", lastRequestWins)},
	}
}

func requestOrderOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.request-order.grpc",
		Description: quickRequests,
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			sendQuickly(s, s.NewService("stopped"), s.NewService("restarted"), s.Connect("a"))
		},
		Checks: []suites.Check{check("requests-in-order", lastRequestWins)},
	}
}

func sendQuickly(s *client.Session, first, second api.Service, r client.Registrar) {
	stopped := s.NewInstanceAs("stopped", first)
	restarted := s.NewInstance(second)
	for _, i := range []api.Instance{stopped, restarted} {
		r.Register("register", i)
		r.Deregister("deregister", i)
	}
	r.Register("register-again", restarted)
	s.WaitOutVisibilityLimit() // an earlier request must not undo the last one
	s.WaitOutVisibilityLimit() // even if the server applies it late
	s.List("after-restart", restarted.Service)
	s.List("after-stop", stopped.Service)
}

func lastRequestWins(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("after-restart").ShowingOnly(h, "instance"))
	g.Expect(h).To(match.HaveResponse("after-stop").ShowingOnly(h))
}
