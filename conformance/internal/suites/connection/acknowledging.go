package connection

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// acknowledging has a subscriber whose only signs of life are its responses to pushes.
func acknowledging() scenario {
	const interval, length = 9 * time.Second, 27 * time.Second
	return scenario{
		ID:          "connection.acknowledging",
		Description: "A gRPC client subscribes a service that changes every 9 s. It acknowledges the pushes and sends nothing else.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewService("acknowledged")
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			s.Repeat(interval, length, func() { s.Register("register", s.NewInstance(service)) })
			s.Sleep(2 * time.Second) // for the last push
		},
		Checks: []suites.Check{
			suites.Expect("acknowledgements-count",
				match.ReceiveNoMessage("a.detection", "a.subscribe"),
				match.ReceiveMessage("a.push").Since("register")),
		},
	}
}
