package redo

import (
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// redoTime is how long scenarios wait until a client library has restored its data.
const redoTime = 12 * time.Second

// application tests how the client library of the run restores an instance and a subscription. The matcher tests when the
// instance is back, and reports that with the given text.
func application(way string, class engine.Class, description string, disturb func(*client.Session, *client.Application, api.Instance), back func(h engine.History, text string) types.GomegaMatcher) scenario {
	return scenario{
		ID:          "redo.application-" + way,
		Description: description,
		APIs:        suites.GRPC,
		Class:       class,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "application"))
			other := s.NewInstanceAs("other", s.NewServiceIn("public", "followed"))
			a := s.StartApplication("app")
			a.Register(i)
			a.Subscribe(other.Service)
			s.AwaitVisible(func() bool { return s.SampleList(i.Service).State(i.Address()).IsPresent() })
			disturb(s, a, i)
			s.Watch(redoTime, func() bool { return s.SampleList(i.Service).State(i.Address()).IsPresent() })
			s.WaitOutVisibilityLimit() // the instance must stay when the old connection is removed
			s.List("after", i.Service)
			s.Register("register-other", other)
			s.AwaitVisible(until.Pushed(a, other))
		},
		Checks: []suites.Check{
			check("application-restores.*-"+way, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.ReceiveMessage("app.changed").Since("register-other").Within(engine.Window{Until: client.VisibleWithin()}).
					Where("with the instance", func(a match.Answer) bool { return a.State(match.Fact(h, "other")).IsPresent() }))
				g.Expect(h).To(back(h, match.Fact(h, client.LibraryFact)+" had its instance back"))
			}),
		},
	}
}

func applicationWithoutServer() scenario {
	const outage = 3 * time.Second
	return application("lost-connection", engine.Shared,
		"The server is unreachable for three seconds for an application that has an instance and a subscription.",
		func(_ *client.Session, a *client.Application, _ api.Instance) { a.Interrupt(outage) },
		func(_ engine.History, text string) types.GomegaMatcher {
			return match.Appear().Since("app.reachable").In("list").Reporting(text)
		})
}

func applicationAtRestart() scenario {
	return application("restart", engine.Exclusive,
		"The server restarts while an application has an instance and a subscription.",
		func(s *client.Session, _ *client.Application, _ api.Instance) { s.RestartServer() },
		func(_ engine.History, text string) types.GomegaMatcher {
			return match.Appear().Since("restarted").In("list").Reporting(text)
		})
}

func applicationAtReset() scenario {
	return application("reset", engine.Shared,
		"An administrator asks an application to reconnect, which has an instance and a subscription.",
		func(s *client.Session, a *client.Application, i api.Instance) {
			old := publisher(s.Send("old-publisher", s.API.ListPublishers(i)))
			s.Require(old != "", "a server that shows which connection has registered an instance is needed")
			s.RecordValue("old", old)
			a.Reset("reset", old)
			s.Watch(redoTime, func() bool {
				id := publisher(s.Sample("publisher", s.API.ListPublishers(i)))
				return id != "" && id != old
			})
		},
		func(h engine.History, text string) types.GomegaMatcher {
			return match.ReceiveMessage("publisher").Since("reset").Reporting(text).Where("on a new connection", func(a match.Answer) bool {
				id := publisher(a.Answer)
				return id != "" && id != match.Fact(h, "old")
			})
		})
}

// publisher returns the id of the connection that has registered the instance, empty if there is none.
func publisher(a api.Answer) string {
	hosts, _ := a.Content()["hosts"].([]any)
	for _, host := range hosts {
		if fields, isObject := host.(map[string]any); isObject {
			id, _ := fields["clientId"].(string)
			return id
		}
	}
	return ""
}
