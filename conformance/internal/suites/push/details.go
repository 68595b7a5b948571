package push

import (
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
)

// details returns the scenarios about who gets pushes over UDP, and for what.
func details() []scenario {
	return []scenario{{
		ID:          "details.pushes",
		Description: "Clients with usual and unusual versions subscribe a service over UDP. An instance registers, and an unknown one deregisters.",
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("pushes"))
			s.Register(exact.Prepare, i)
			s.Receive("usual").Subscribe("subscribe", i.Service)
			major := s.Receive("major")
			snapshot := s.Receive("snapshot")
			major.Agent = "Nacos-Java-Client:v2"
			snapshot.Agent = "Nacos-Java-Client:v0.1.0.1"
			major.Subscribe("subscribe", i.Service)
			snapshot.Subscribe("subscribe", i.Service)
			s.WaitOutVisibilityLimit() // earlier pushes would be counted below
			s.Register("register", i.With("weight", "2"))
			s.Sleep(exact.PushTime)
			s.Deregister("deregister", s.NewNeighbour("unknown", i))
			s.Sleep(exact.PushTime)
			s.Mark("end")
		},
		Checks: []suites.Check{
			exact.Pushes("major-version", "major", "register", "deregister"),
			exact.Pushes("snapshot-version", "snapshot", "register", "deregister"),
			exact.Pushes("unknown-deregistration", "usual", "deregister", "end"),
		},
	}}
}
