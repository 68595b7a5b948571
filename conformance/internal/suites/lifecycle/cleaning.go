package lifecycle

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// slow is the group of scenarios that wait for the server to clean up.
const slow = "clean-60s"

// cleaned is how long an empty service may exist, plus the grace of the matchers and one more read.
const cleaned = 122500 * time.Millisecond

// cleanedAtLast is the same for lines whose cleaner needs several passes.
const cleanedAtLast = 172500 * time.Millisecond

func slowScenario(s scenario) scenario {
	s.Group = slow
	return s
}

// untilCleaned reads the service names of the group until the service is gone.
func untilCleaned(s *client.Session, v api.Service) {
	s.AwaitVisible(until.ServicesListed(s, v))
	s.WatchEvery(time.Second, cleanedAtLast, func() bool {
		return s.SampleServiceNames(v).State(v.Name) == api.Absent
	})
}

// emptied deregisters the only instance of a service.
func emptied() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.emptied",
		Description: "The only instance of a service is deregistered, and the names of services are read until the service is not among them.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "emptied"))
			s.Register("register", i)
			untilListed(s, i)
			s.Deregister("deregister", i)
			untilCleaned(s, i.Service)
		},
		Checks: []suites.Check{
			expect("empty-service-cleaned.emptied", match.Disappear("service").Since("deregister").In("services")),
		},
	})
}

// neverUsed creates a service and does not use it.
func neverUsed() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.never-used",
		Description: "A service is created and never used, and the names of services are read until it is not among them.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			v := s.NewServiceIn("", "never-used")
			s.CreateService("create", v, nil)
			untilCleaned(s, v)
		},
		Checks: []suites.Check{
			expect("empty-service-cleaned.never-used", match.Disappear("service").Since("create").In("services")),
		},
	})
}

// neverUsedButSubscribed creates a service with a subscriber and without instances.
func neverUsedButSubscribed() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.subscribed",
		Description: "A service without instances is subscribed by a client that stays, and the names of services are read until it is not among them.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			v := s.NewServiceIn("public", "subscribed-only")
			c := s.Connect("a")
			s.CreateService("create", v, nil)
			c.Subscribe("subscribe", v, true)
			s.AwaitVisible(until.ServicesListed(s, v))
			s.WatchEvery(3500*time.Millisecond, cleaned, func() bool {
				c.HealthCheck("health-check")
				return s.SampleServiceNames(v).State(v.Name) == api.Absent
			})
			s.SampleSubscribers(v)
		},
		Checks: []suites.Check{
			expect("subscribed-service-cleaned",
				match.Disappear("service").Since("create").In("services"),
				match.ReceiveMessage("subscribers").Since("a.subscribe").Within(engine.Window{Until: cleaned}).
					Where("with one subscriber", subscribers(1))),
		},
	})
}

// recreatedService registers in a service not long after it was cleaned.
func recreatedService() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.revived",
		Description: "A service with settings is cleaned, and an instance is registered in it twenty seconds later.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			i := createdAndCleaned(s, "revived")
			s.Sleep(20 * time.Second)
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("revived", s.API.GetService(i.Service))
		},
		Checks: []suites.Check{
			check("service-metadata-outlives", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("services").Since("create").Within(engine.Window{Until: cleaned}).Where("without the service", withoutService(h)))
				g.Expect(h).To(match.HaveResponse("revived").WithProperty("data.protectThreshold", 0.5).WithProperty("data.ephemeral", true))
			}),
		},
	})
}

// metadataLife is how long metadata outlives its instance or service, plus the cleaner's interval and some grace.
const metadataLife = 66000 * time.Millisecond

// expiredMetadata registers in a service long after it was cleaned.
func expiredMetadata() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.forgotten",
		Description: "A service with settings is cleaned, and an instance is registered in it more than a minute later.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			i := createdAndCleaned(s, "forgotten")
			s.Sleep(metadataLife)
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("forgotten", s.API.GetService(i.Service))
		},
		Checks: []suites.Check{
			check("service-metadata-expires", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("services").Since("create").Within(engine.Window{Until: cleaned}).Where("without the service", withoutService(h)))
				g.Expect(h).To(match.HaveResponse("forgotten").WithProperty("data.protectThreshold", 0))
			}),
		},
	})
}

// createdAndCleaned creates a service with a threshold and waits until the server has cleaned it.
func createdAndCleaned(s *client.Session, stem string) api.Instance {
	i := s.NewInstance(s.NewServiceIn("", stem))
	s.CreateService("create", i.Service, map[string]string{"ephemeral": "true", "protectThreshold": "0.5"})
	untilCleaned(s, i.Service)
	return i
}

func withoutService(h engine.History) func(match.Answer) bool {
	return func(a match.Answer) bool { return a.State(match.Fact(h, "service")) == api.Absent }
}

// instanceMetadata registers two instances again, one before and one after their operational metadata expires.
func instanceMetadata() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.instance-metadata",
		Description: "Two instances with operational metadata leave; one comes back after fifty seconds, the other after more than sixty-five.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			v := s.NewService("operational")
			soon := s.NewInstanceAs("soon", v)
			late := s.NewInstanceAs("late", v)
			s.Register("register", soon)
			s.Register("register", late)
			s.AwaitVisible(until.Listed(s.List, soon, late))
			s.Update("update", soon.With("metadata", `{"by":"operator"}`))
			s.Update("update", late.With("metadata", `{"by":"operator"}`))
			byOperator := until.Metadata("by", "operator")
			s.AwaitVisible(until.ListedWith(s.List, soon, byOperator), until.ListedWith(s.List, late, byOperator))
			s.List("updated", v)
			start := s.Now()
			s.Deregister("deregister", soon)
			s.Deregister("deregister", late)
			s.SleepUntil(start, 50*time.Second)
			s.Register("register-soon", soon)
			s.AwaitVisible(until.Listed(s.List, soon))
			s.List("back-soon", v)
			s.SleepUntil(start, metadataLife)
			s.Register("register-late", late)
			s.AwaitVisible(until.Listed(s.List, late))
			s.List("back-late", v)
		},
		Checks: []suites.Check{
			check("instance-metadata-outlives", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				operators := func(x match.Host) bool { return x.Metadata["by"] == "operator" }
				g.Expect(h).To(match.HaveResponse("updated").Showing(h, "soon", "the operator's metadata", operators))
				g.Expect(h).To(match.HaveResponse("back-soon").Showing(h, "soon", "the operator's metadata", operators))
				g.Expect(h).To(match.HaveResponse("back-late").Showing(h, "soon", "the operator's metadata still", operators))
			}),
			check("instance-metadata-expires", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(match.HaveResponse("back-late").Showing(h, "late", "no metadata of the operator", func(x match.Host) bool {
					return x.Metadata["by"] == ""
				}))
			}),
		},
	})
}

// persistentMetadata is instanceMetadata for a persistent instance.
func persistentMetadata() scenario {
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.persistent-metadata",
		Description: "A persistent instance whose weight an operator has changed leaves, and comes back after more than sixty-five seconds.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("operational")).With("ephemeral", "false")
			s.Register("register", s.NewNeighbour("staying", i))
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Update("update", i.With("weight", "2"))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Weight(2)))
			s.List("updated", i.Service)
			s.Deregister("deregister", i)
			s.Sleep(metadataLife)
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("back", i.Service)
		},
		Checks: []suites.Check{
			check("persistent-metadata-expires", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(match.HaveResponse("updated").ShowingWeight(h, "instance", 2))
				g.Expect(h).To(match.HaveResponse("back").ShowingWeight(h, "instance", 1))
			}),
		},
	})
}

// settingsBesideMetadata lets the last operational metadata of a service expire, while another instance keeps the service in use.
func settingsBesideMetadata() scenario {
	const beatInterval = 5 * time.Second
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.settings",
		Description: "An instance that an operator has changed leaves a service with a protect threshold, which is read after its metadata expires.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			leaving := s.NewInstance(s.NewService("settings"))
			staying := s.NewNeighbour("staying", leaving)
			s.Register("register", staying)
			s.Register("register", leaving)
			s.AwaitVisible(until.Listed(s.List, staying, leaving))
			s.Send("set", s.API.UpdateService(leaving.Service, map[string]string{"protectThreshold": "0.25"}))
			s.Update("update", leaving.With("weight", "2"))
			s.AwaitVisible(until.ListedWith(s.List, leaving, until.Weight(2)), until.Threshold(s, leaving.Service, 0.25))
			s.Send("before", s.API.GetService(leaving.Service))
			s.Deregister("deregister", leaving)
			s.Repeat(beatInterval, metadataLife+beatInterval, func() { s.Beat("beat", staying) })
			s.Send("after", s.API.GetService(leaving.Service))
		},
		Checks: []suites.Check{
			expect("settings-outlive-instance-metadata", match.HaveResponse("update").Succeeding(),
				match.HaveResponse("before").WithContent("protectThreshold", 0.25), match.HaveResponse("after").WithContent("protectThreshold", 0.25)),
		},
	})
}
