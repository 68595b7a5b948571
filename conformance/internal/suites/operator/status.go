package operator

import (
	"net/http"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// status reads what a server reports about itself.
func status() scenario {
	return scenario{
		ID:          "operator.status",
		Description: "The liveness, readiness, version and metrics of a server with an instance are read.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("counted"))
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			read(s, "liveness", s.API.GetLiveness())
			read(s, "readiness", s.API.GetReadiness())
			readMetrics(s)
			read(s, "metrics-by-default", s.API.GetMetrics())
			if s.API != api.V2 {
				read(s, "state", s.API.GetState())
			}
			if s.API == api.V1 {
				read(s, "pushes", api.GetPushState())
			}
		},
		Checks: []suites.Check{
			check("ready", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(healthy("liveness"))
				g.Expect(h).To(healthy("readiness"))
				g.Expect(h).To(match.HaveResponse("metrics").WithContent("status", "UP"))
			}),
			check("status-reported", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("metrics").WithStatus(http.StatusOK).WithContent("status", "UP"))
			}),
			check("instances-counted", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("metrics").Satisfying("an instanceCount of 1 or more", func(a match.Answer) bool {
					count, _ := a.Content()["instanceCount"].(float64)
					return count >= 1
				}))
			}),
			check("metrics-by-default", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("metrics-by-default").WithStatus(http.StatusOK).Satisfying("the metrics: "+h.Value("metrics"), func(a match.Answer) bool {
					_, all := a.Content()["instanceCount"]
					return a.Content()["status"] == "UP" && all == (h.Value("metrics") == "all")
				}))
			}),
			check("pushes-counted.v1", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("pushes").WithStatus(http.StatusOK).Satisfying("the numbers total and succeed", func(a match.Answer) bool {
					_, total := a.Content()["total"].(float64)
					_, succeed := a.Content()["succeed"].(float64)
					return total && succeed
				}))
			}),
			check("version-reported.v1", versionReported),
			check("version-reported.v3", versionReported),
		},
	}
}

// readMetrics reads all metrics. Nacos fails if a client of another scenario disconnects at that moment, so it tries again.
func readMetrics(s *client.Session) {
	s.SendUntil("metrics", s.API.GetMetrics().With("onlyStatus", "false"), func(a api.Answer) bool {
		return a.Status != http.StatusInternalServerError
	})
}

// healthy matches the positive response to a health check: OK over v1, code 0 over v2 and v3.
func healthy(step string) *match.ResponseMatcher {
	return match.HaveResponse(step).Satisfying("OK, or code 0 and ok", isHealthy)
}

func isHealthy(a match.Answer) bool {
	result := a.API.Result(a.Answer)
	return result.Code == 0 && (result.Text == "OK" || result.Text == "ok")
}

func versionReported(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("state").WithStatus(http.StatusOK).Satisfying("a version", func(a match.Answer) bool {
		version, _ := a.Content()["version"].(string)
		return version != ""
	}))
}

// statusDelay is longer than the 5 s within which a status that an operator has set takes effect.
const statusDelay = 7 * time.Second

// forcedStatus changes the status of the server, which refuses requests over v1 then. It does so over v2 or v3, which stay open.
func forcedStatus() scenario {
	return scenario{
		ID:          "operator.forced-status",
		Description: "An operator sets the status of the server to DOWN, for v1 also to READ_ONLY, and back. Each time, instances are read and registered.",
		APIs:        []*api.Version{api.V1, api.V3},
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			operator := s
			statuses := []string{"DOWN", "null"}
			if s.API == api.V1 {
				operator = s.Over(api.V2)
				statuses = []string{"DOWN", "READ_ONLY", "null"}
			}
			i := s.NewInstance(s.NewService("status"))
			s.Register("register", i)
			s.AwaitServiceAtEnd()
			for _, status := range statuses {
				operator.SetSwitch("set-"+status, client.ServerStatus, status)
				if status == "null" && s.API == api.V3 { // only readiness shows the status
					s.Watch(statusDelay, func() bool { return s.Sample("ready-again", s.API.GetReadiness()).Acknowledged() })
				} else {
					s.Sleep(statusDelay)
				}
				s.List("list-"+status, i.Service)
				s.Register("register-"+status, i)
				read(s, "liveness-"+status, s.API.GetLiveness())
				read(s, "readiness-"+status, s.API.GetReadiness())
			}
		},
		Checks: []suites.Check{
			check("down-rejects", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(unavailable("list-DOWN"))
				g.Expect(h).To(unavailable("register-DOWN"))
				g.Expect(h).To(match.HaveResponse("list-null").WithStatus(http.StatusOK))
				g.Expect(h).To(match.HaveResponse("register-null").Succeeding())
			}).Over([]*api.Version{api.V1}),
			check("read-only", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("list-READ_ONLY").WithStatus(http.StatusOK))
				g.Expect(h).To(unavailable("register-READ_ONLY"))
			}).Over([]*api.Version{api.V1}),
			check("down-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(unavailable("list-DOWN").WithText("server is DOWNnow, please try again later!"))
			}).Over([]*api.Version{api.V1}),
			check("down-serves.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("list-DOWN").WithStatus(http.StatusOK))
				g.Expect(h).To(match.HaveResponse("register-DOWN").Succeeding())
			}),
			check("down-not-ready", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(healthy("liveness-DOWN"))
				g.Expect(h).To(match.HaveResponse("readiness-DOWN").Satisfying("an error", func(a match.Answer) bool { return !isHealthy(a) }))
				g.Expect(h).To(healthy("readiness-null"))
			}),
		},
	}
}

// writeOnly makes the server refuse reads over v1.
func writeOnly() scenario {
	return scenario{
		ID:          "operator.write-only",
		Description: "An operator sets the status of the server to WRITE_ONLY and back. Instances are read and registered.",
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("write-only"))
			s.Register("register", i)
			s.AwaitServiceAtEnd()
			s.SetSwitch("set", client.ServerStatus, "WRITE_ONLY")
			s.Sleep(statusDelay)
			s.List("list", i.Service)
			s.Register("register-again", i)
			s.Send("reset", s.API.SetSwitch(client.ServerStatus.Entry, "null"))
			s.Sleep(statusDelay)
			s.List("list-after", i.Service)
		},
		Checks: []suites.Check{
			check("write-only", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(unavailable("list"))
				g.Expect(h).To(match.HaveResponse("register-again").Succeeding())
				g.Expect(h).To(match.HaveResponse("list-after").WithStatus(http.StatusOK))
			}),
		},
	}
}

func unavailable(step string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(http.StatusServiceUnavailable)
}
