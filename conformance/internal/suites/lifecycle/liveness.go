package lifecycle

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// keptAlive sends health checks as the SDKs do, and no beats.
func keptAlive() scenario {
	const watched = 39 * time.Second
	return scenario{
		ID:          "lifecycle.connection.kept-alive",
		Description: "A gRPC client sends a health check every five seconds and no beat; its instance has short beat timeouts.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "kept-alive")).With("metadata",
				`{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"6000"}`)
			c := s.Connect("a")
			c.Register("register", i)
			s.Parallel(
				func() { c.KeepAlive(5*time.Second, watched) },
				func() {
					s.WatchEvery(time.Second, watched, func() bool { s.SampleList(i.Service); return false })
				},
			)
		},
		Checks: []suites.Check{
			expect("health-checks-keep",
				match.StayListed().Since("a.register").In("list").From(client.VisibleWithin()).Until(watched),
				doneOverGRPC("a.health-check", "HealthCheckResponse")),
			expect("active-client-not-questioned",
				match.ReceiveNoMessage("a.detection", "a.register"),
				match.StayListed().Since("a.register").In("list").From(client.VisibleWithin()).Until(watched)),
		},
	}
}
