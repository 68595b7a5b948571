package connection

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// silent is the only scenario with a silent client: a server that waits for one silent client detects others later.
func silent() scenario {
	const watched = 36 * time.Second
	return scenario{
		ID:          "connection.silent",
		Description: "A gRPC client with instances in two services falls silent without closing its connection, as if its process were paused. Another connection registers one of the instances again. Half a minute later the first client resumes.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "silent"))
			again := s.NewInstanceAs("registered-again", s.NewServiceIn("public", "registered-again"))
			a := s.Connect("a")
			a.Register("register-other", again)
			a.Register("register", i)
			s.AwaitVisible(func() bool { return s.SampleList(i.Service).State(i.Address()).IsPresent() })
			a.HealthCheck("last-sign")
			a.StopResponding()
			b := s.Connect("b")
			b.Register("register", again)
			s.Parallel(
				func() {
					s.WatchEvery(500*time.Millisecond, watched, func() bool { return s.SampleList(i.Service).State(i.Address()) == api.Absent })
				},
				func() { s.Repeat(500*time.Millisecond, watched, func() { b.SampleQuery(again.Service) }) },
			)
			b.Query("left", again.Service)
			a.Resume()
			a.AwaitEnd(client.VisibleWithin())
			a.HealthCheck("resumed-check")
		},
		Checks: []suites.Check{
			expect("silent-client-removed", match.Disappear().Since("a.silent").In("list")).Of("lifecycle"),
			expect("removed-client-notices",
				match.ReceiveMessage("a.stream-end").Since("a.resumed"),
				match.NotSucceed("a.resumed-check")),
			check("old-connection-removed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.StayListed("registered-again").Since("b.register").In("b.query"))
				g.Expect(h).To(match.HaveResponse("b.left").ShowingOnly(h, "registered-again"))
			}).Of("redo"),
		},
	}
}
