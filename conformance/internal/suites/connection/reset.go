package connection

import (
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/fields"
)

// reset makes the server ask a client to reconnect, which the client does not do.
func reset() scenario {
	const watched = 5 * time.Second
	return scenario{
		ID:          "connection.reset",
		Description: "An administrator asks a gRPC client to reconnect. The client agrees, but keeps its connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "reset"))
			c := s.Connect("a")
			c.Register("register", i)
			s.AwaitVisible(func() bool { return s.SampleList(i.Service).State(i.Address()).IsPresent() })
			c.Reset("reset")
			s.Repeat(client.PollInterval, watched, func() { s.SampleList(i.Service) })
			c.HealthCheck("kept")
		},
		Checks: []suites.Check{
			check("reset-request", func(g gomega.Gomega, h engine.History) {
				ip, port, _ := strings.Cut(match.Fact(h, "address"), ":")
				g.Expect(h).To(match.ReceiveMessage("a.ConnectResetRequest").Since("reset").Where("with the address", func(a match.Answer) bool {
					return a.JSON()["serverIp"] == ip && a.JSON()["serverPort"] == port
				}))
			}),
			fields.Check("reset", "a.ConnectResetRequest"),
			expect("reset-keeps-client",
				match.StayListed().Since("reset").In("list").Until(watched),
				suites.DoneOverGRPC("a.kept", "HealthCheckResponse")).Of("lifecycle"),
		},
	}
}
