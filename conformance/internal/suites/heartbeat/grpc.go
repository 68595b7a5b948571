package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// neverBeating registers instances over gRPC, which need no beats. A connection can have one instance in a service.
func neverBeating() scenario {
	const length = lastRead
	return scenario{
		ID:          "heartbeat.never-beating",
		Description: "Four connections register an instance each: a plain one, one with timeouts of 1 s, an unhealthy one, and one that gets a light beat.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			plain := s.NewInstanceAs("plain", s.NewService("connected"))
			timed := s.NewInstanceAs("timed", plain.Service).With("metadata", timeouts("500", "1000", "2000"))
			ill := s.NewInstanceAs("ill", plain.Service).With("healthy", "false")
			beating := s.NewInstanceAs("beating", plain.Service) // on some servers, the beat adds an instance that expires
			parts := []func(){func() { watch(s, plain.Service, time.Second, length) }}
			names := []string{"plain", "timed", "ill", "beating"}
			for n, i := range []api.Instance{plain, timed, ill, beating} {
				c := s.Connect(names[n])
				c.Register("register", i)
				parts = append(parts, func() { c.KeepAlive(5*time.Second, length) })
			}
			s.Beat("beat", beating)
			s.Parallel(parts...)
		},
		Checks: []suites.Check{
			expect("grpc-needs-no-beat", match.StayHealthy("plain").Since("plain.register").In("list")),
			expect("grpc-ignores-timeouts", match.StayHealthy("timed").Since("timed.register").In("list")),
			expect("grpc-keeps-registered-health", match.StayUnhealthy("ill").Since("ill.register").In("list")),
			expect("light-beat-for-grpc-instance", match.HaveResponse("beat").ForUnknownInstance()),
		},
	}
}
