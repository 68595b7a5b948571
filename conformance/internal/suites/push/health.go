package push

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// health lets instances fall silent that clients of Nacos 1.x have subscribed. The area heartbeat does so over gRPC.
func health() scenario {
	const (
		length   = 16500 * time.Millisecond
		revival  = 10 * time.Second
		interval = 3 * time.Second
	)
	return scenario{
		ID:          "push.health",
		Description: "Two clients subscribe a service each over UDP. An instance of one service becomes unhealthy after 3 s without heartbeats and is removed after 9 s; one of the other service becomes unhealthy and sends a heartbeat.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			silent := s.NewInstanceAs("silent", s.NewService("silent"))
			revived := s.NewInstanceAs("revived", s.NewService("revived"))
			a, b := s.Receive("a"), s.Receive("b")
			for _, i := range []api.Instance{silent, revived} { // if no instance is healthy, lists show all as healthy
				s.Register("register-healthy", s.NewInstanceAs("healthy", i.Service).With("metadata", lasting))
			}
			s.Register("register-revived", revived.With("metadata", expiring(3*time.Second, time.Minute)))
			s.Register("register", silent.With("metadata", expiring(3*time.Second, 9*time.Second)))
			s.Parallel(
				func() {
					s.Repeat(interval, length, func() {
						a.Subscribe("subscribe", silent.Service)
						b.Subscribe("subscribe", revived.Service)
					})
				},
				func() {
					s.Sleep(revival)
					s.Beat("beat", revived)
				},
			)
		},
		Checks: []suites.Check{
			check("unhealthy-pushed.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the unhealthy instance", in(h, "silent", api.Unhealthy)).Since("register"))
			}),
			check("removal-pushed.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "without the instance", in(h, "silent", api.Absent)).Since("register"))
			}),
			check("change-pushed.recovery-udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("b", "with the unhealthy instance", in(h, "revived", api.Unhealthy)).Since("register-revived").
					Within(engine.Window{Until: revival}))
				g.Expect(h).To(pushed("b", "with the healthy instance", in(h, "revived", api.Healthy)).Since("beat"))
			}),
		},
	}
}
