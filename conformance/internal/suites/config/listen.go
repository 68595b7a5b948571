package config

import (
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/fields"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// arrivalTime lets a long poll reach the server before the change that it waits for.
const arrivalTime = 500 * time.Millisecond

// listenerCase is what happens to a configuration while a client listens to it.
type listenerCase struct {
	requirement, variant string
	// stored is the content on the server at first, and known the one that the client has.
	stored, known string
	inDefault     bool
	// harmless must cause no notification, change must cause one. Without a change, the listener is outdated from the start.
	harmless, change func(*client.Configs, api.Config)
}

func update(c *client.Configs, config api.Config) { c.Publish("change", config, second) }

var listenerCases = []listenerCase{
	{requirement: "outdated-listener", variant: "content", stored: second, known: first},
	{requirement: "outdated-listener", variant: "removed", stored: none, known: first},
	{requirement: "outdated-listener", variant: "created", stored: first, known: none},
	{requirement: "notified", variant: "update", stored: difficultText, known: difficultText, change: update},
	{requirement: "notified", variant: "default-namespace", stored: first, known: first, inDefault: true, change: update},
	{requirement: "notified", variant: "creation", stored: none, known: none, change: update},
	{
		requirement: "notified", variant: "removal", stored: first, known: first,
		change: func(c *client.Configs, config api.Config) { c.Remove("change", config) },
	},
	{
		requirement: "not-notified", variant: "same-content", stored: difficultText, known: difficultText, change: update,
		harmless: func(c *client.Configs, config api.Config) { c.Publish("harmless", config, difficultText) },
	},
	{
		requirement: "not-notified", variant: "other-namespace", stored: first, known: first, change: update,
		harmless: func(c *client.Configs, config api.Config) {
			c.Publish("harmless", api.Config{Group: config.Group, DataID: config.DataID}, third)
		},
	},
	{
		requirement: "cas-conflict-silent", variant: "listener", stored: first, known: first, change: update,
		harmless: func(c *client.Configs, config api.Config) {
			c.PublishWith("harmless", config, api.Publication{Content: third, CASMD5: api.MD5(second)})
		},
	},
}

func listeners() (scenarios []scenario) {
	for _, k := range listenerCases {
		scenarios = append(scenarios, suites.Over(listening, k.scenario)...)
	}
	return scenarios
}

// scenario also listens to a configuration that does not change, which no notification may name.
func (k listenerCase) scenario(v *api.Version) scenario {
	return scenario{
		ID:          "config." + k.requirement + "-" + k.variant,
		Description: "A client listens to two configurations, of which one differs or changes: " + k.variant + ".",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			config := k.place(s.NewConfig("config"))
			if k.stored != none {
				c.Put("publish", config, k.stored)
			}
			c.Listen("listen", api.KnownConfig{Config: s.NewConfig("idle")}, api.KnownConfig{Config: config, MD5: api.MD5(k.known)})
			switch {
			case k.change == nil && v == api.GRPC: // the response has named it
			case k.change == nil:
				c.AwaitChange(func() {})
			default:
				s.Sleep(arrivalTime)
				if k.harmless != nil {
					k.harmless(c, config)
					s.WaitOutVisibilityLimit() // no notification may come
				}
				c.AwaitChange(func() { k.change(c, config) })
				c.Send("after", v.GetConfig(config))
			}
		},
		Checks: []suites.Check{check(k.requirement+"."+k.variant+"-*", func(g gomega.Gomega, h engine.History) { k.verify(g, h, v) })},
	}
}

func (k listenerCase) place(config api.Config) api.Config {
	if k.inDefault {
		config.Namespace = ""
	}
	return config
}

func (k listenerCase) verify(g gomega.Gomega, h engine.History, v *api.Version) {
	config := k.place(configOf(h))
	message := notification(v)
	switch {
	case k.change == nil && v == api.GRPC:
		g.Expect(h).To(naming(config, step("listen")).Since(step("listen")))
		return
	case k.change == nil:
		g.Expect(h).To(naming(config, message).Since(step("listen")))
		return
	case k.harmless != nil:
		g.Expect(h).To(match.ReceiveNoMessage(message, step("listen"), step("change")))
	}
	g.Expect(h).To(naming(config, message).Since(step("change")))
	if v == api.GRPC {
		g.Expect(h).To(match.HaveResponse(step("listen")).Satisfying("no changed configuration", namesNothing))
	}
	if k.variant == "update" { // clients read at once, and would keep the old content
		g.Expect(h).To(serves("after", second))
	}
}

// notification returns the name of the events with which the listener learns of changes.
func notification(v *api.Version) string {
	if v == api.GRPC {
		return step(client.ConfigChange)
	}
	return step(client.PollAnswer)
}

// naming matches if a message names the configuration as the client did, and no other.
func naming(config api.Config, message string) *match.MessageMatcher {
	return match.ReceiveMessage(message).Where("with only "+config.DataID, func(a match.Answer) bool {
		return slices.Equal(a.ChangedConfigs(), []api.Config{config})
	})
}

func namesNothing(a match.Answer) bool { return a.Acknowledged() && len(a.ChangedConfigs()) == 0 }

func hold() scenario {
	const timeout = 12 * time.Second // servers hold for at least 10 s
	empty := func(poller string) *match.MessageMatcher {
		return match.ReceiveMessage(poller+"."+client.PollAnswer).Since(poller+".poll").
			Where("with status 200 and no body", func(a match.Answer) bool { return a.Type == "HTTP 200" && strings.TrimSpace(a.Body) == "" })
	}
	return scenario{
		ID:          "config.hold",
		Description: "Two long polls name the current MD5 of a configuration. One asks not to be held.",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, api.V1)
			hasty := s.Configs("hasty", api.V1)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			poll := func() api.Request { return api.LongPoll(timeout, api.KnownConfig{Config: config, MD5: api.MD5(first)}) }
			atOnce := poll()
			atOnce.Header["Long-Pulling-Timeout-No-Hangup"] = "true"
			hasty.Poll("poll", atOnce)
			c.Poll("poll", poll())
			c.AwaitChange(func() { s.Sleep(timeout - time.Second) })
			hasty.AwaitChange(func() {}) // if the server holds both polls, chance decides which one ends first
		},
		Checks: []suites.Check{
			expect("poll-held", published("publish", first), empty(name).Reporting("the long poll ended")),
			expect("poll-not-held", published("publish", first), empty("hasty")),
		},
	}
}

// speed waits until the server is quiet, because the writes of the other scenarios would delay its own.
func speed(v *api.Version) scenario {
	return scenario{
		ID:          "config.speed",
		Description: "A configuration is published, while a client listens to it if the API can.",
		Class:       engine.Quiet,
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			config := s.NewConfig("config")
			if !slices.Contains(listening, v) {
				c.Put("publish", config, first)
				return
			}
			c.Listen("listen", api.KnownConfig{Config: config})
			s.Sleep(arrivalTime)
			c.AwaitChange(func() { c.Put("publish", config, first) })
		},
		Checks: []suites.Check{
			expect("visible-in-time", match.ReceiveMessage(step("publish-read")).Since(step("publish")).Reporting("the content was served").
				Where("with the content", func(a match.Answer) bool { return a.Config().Content == first })),
			check("notified-in-time", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(configOf(h), notification(v)).Since(step("publish")).Reporting("the listener was notified"))
			}).Over(listening),
			fields.Check("config-change", step(client.ConfigChange)),
		},
	}
}
