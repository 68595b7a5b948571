package details

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/match"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
)

// pushes returns the scenarios about who gets pushes over UDP, and for what.
func pushes() []scenario {
	return []scenario{{
		ID:          "details.pushes",
		Description: "Clients with usual and unusual versions subscribe a service over UDP. An instance registers, and an unknown one deregisters.",
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("pushes"))
			s.Register(prepare, i)
			s.Receive("usual").Subscribe("subscribe", i.Service)
			major, snapshot := s.Receive("major"), s.Receive("snapshot")
			major.Agent, snapshot.Agent = "Nacos-Java-Client:v2", "Nacos-Java-Client:v0.1.0.1"
			major.Subscribe("subscribe", i.Service)
			snapshot.Subscribe("subscribe", i.Service)
			s.Sleep(settle)
			s.Register("register", i.With("weight", "2"))
			s.Sleep(pushed)
			s.Deregister("deregister", s.NewNeighbour("unknown", i))
			s.Sleep(pushed)
			s.Mark("end")
		},
		Checks: []suites.Check{
			pushedAsRequired("major-version", "major", "register", "deregister"),
			pushedAsRequired("snapshot-version", "snapshot", "register", "deregister"),
			pushedAsRequired("unknown-deregistration", "usual", "deregister", "end"),
		},
	}}
}

// pushed is how long scenarios wait for a push, which comes after 1.1 s at the latest.
const pushed = 3 * time.Second

// pushedAsRequired returns a check for the number of pushes between two steps.
func pushedAsRequired(name, receiver, since, until string) suites.Check {
	return suites.NewCheck(name+".udp", func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(match.ReceiveMessage("usual.push").Since("register").Within(engine.Window{Until: pushed}))
		g.Expect(h).To(match.ReceiveMessages(receiver+".push", suites.Number(h, "pushes"), since, until))
	})
}
