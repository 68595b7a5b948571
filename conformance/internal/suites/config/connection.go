package config

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// listenOverGRPC publishes a configuration and listens to it.
func listenOverGRPC(s *client.Session) (*client.Configs, api.KnownConfig) {
	c := s.SetUp().Configs(name, api.GRPC)
	known := api.KnownConfig{Config: s.NewConfig("config"), MD5: api.MD5(first)}
	c.Put("publish", known.Config, first)
	c.Listen("listen", known)
	return c, known
}

var push = notification(api.GRPC)

func unlisten() scenario {
	return scenario{
		ID:          "config.unlisten",
		Description: "A client is notified twice, and then stops listening before a third change.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c, known := listenOverGRPC(s)
			for _, content := range []string{second, third} {
				c.AwaitChange(func() { c.Publish(content, known.Config, content) })
				known.MD5 = api.MD5(content)
				c.Listen("listen-again", known)
			}
			c.Send("unlisten", api.Listen(false, known))
			s.WaitOutVisibilityLimit() // no read shows on all releases that the client has stopped listening
			c.Publish("change", known.Config, first)
			c.Await("after", known.Config, first)
			s.WaitOutVisibilityLimit() // no notification may come
			s.Mark("end")
		},
		Checks: []suites.Check{
			check("notified.again-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(configOf(h), push).Since(step(third)))
			}),
			expect("push-without-content", match.HaveResponse(push).Satisfying("no content", func(a match.Answer) bool {
				return len(a.ChangedConfigs()) > 0 && !a.Mentions("version=")
			})),
			expect("unlisten", acknowledged("unlisten"), serves("after", first), match.ReceiveNoMessage(push, step("change"))),
		},
	}
}

func unacknowledged() scenario {
	return scenario{
		ID:          "config.unacknowledged",
		Description: "A client does not acknowledge a notification.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			const usualPause = 4 * time.Second
			c, known := listenOverGRPC(s)
			c.Connection.SetAcks(wire.AckNone)
			c.AwaitChange(func() { update(c, known.Config) })
			c.AwaitChange(func() {
				s.Mark("ignored")
				s.Sleep(usualPause)
			})
		},
		Checks: []suites.Check{
			check("push-repeated", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(configOf(h), push).Since("ignored").Reporting("the notification came again"))
			}),
		},
	}
}

func noChecksum() scenario {
	return scenario{
		ID:          "config.no-checksum",
		Description: "A client that has no content yet listens without an MD5, and the configuration changes.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Configs(name, api.GRPC)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			c.Send("listen", api.Listen(true, api.KnownConfig{Config: config}).WithoutChecksums())
			c.AwaitChange(func() { c.Publish("change", config, second) })
		},
		Checks: []suites.Check{
			check("listen-without-md5", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(configOf(h), step("listen")).Since(step("listen")))
				g.Expect(h).To(naming(configOf(h), push).Since(step("change")))
			}),
		},
	}
}

func reconnection() scenario {
	lists := func(series, text string, listed bool) types.GomegaMatcher {
		return match.HaveLastResponse(series).Satisfying(text, func(a match.Answer) bool {
			return a.Status == http.StatusOK && a.JSON() != nil && a.Mentions(api.MD5(first)) == listed
		})
	}
	return scenario{
		ID:          "config.reconnection",
		Description: "A configuration changes while its listener is disconnected, and again after it has listened on a new connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Configs(name, api.GRPC)
			known := api.KnownConfig{Config: s.NewConfig("config"), MD5: api.MD5(first)}
			awaitListed := func(series string, listed bool) (a api.Answer) {
				s.AwaitVisible(func() bool {
					a = s.Sample(series, s.API.ListListeners(known.Config))
					return a.Status != http.StatusOK || a.Mentions(known.MD5) == listed
				})
				return a
			}
			c.Put("publish", known.Config, first)
			old := s.Configs("old", api.GRPC)
			old.Listen("listen", known)
			readListened(s, known.Config, awaitListed("listeners", true))
			old.Connection.Close()
			awaitListed("listeners-after", false)
			c.Put("missed", known.Config, second)
			c.Listen("listen", known)
			c.Listen("listen-again", api.KnownConfig{Config: known.Config, MD5: api.MD5(second)})
			c.AwaitChange(func() { c.Publish("change", known.Config, third) })
		},
		Checks: []suites.Check{
			check("listener-restored.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(configOf(h), step("listen")).Since(step("listen")))
				g.Expect(h).To(naming(configOf(h), push).Since(step("change")))
			}),
			expect("listeners-listed", lists("listeners", "a listener with its MD5", true), lists("listeners-after", "no listener", false)),
			check("listened-listed", verifyListened),
		},
	}
}

func fuzzyWatch() scenario {
	const sync, change = "ConfigFuzzyWatchSyncRequest", "ConfigFuzzyWatchChangeNotifyRequest"
	about := func(h engine.History, message, config string, kinds ...string) *match.MessageMatcher {
		dataID := match.Fact(h, config)
		return match.ReceiveMessage(step(message)).Where(fmt.Sprintf("with %s for %s", kinds[0], dataID), func(a match.Answer) bool {
			return a.Mentions(dataID+"+") && slices.ContainsFunc(kinds, a.Mentions)
		})
	}
	return scenario{
		ID:          "config.fuzzy-watch",
		Description: "A client watches a pattern of data ids, while configurations are published and removed.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Configs(name, api.GRPC)
			s.Assume(c.Connection.Announces("fuzzyWatch"), "the server does not announce the ability fuzzyWatch")
			existing := s.NewConfig("existing")
			other := s.NewConfig("other")
			added := existing
			added.DataID += "-added"
			s.RecordValue("added", added.DataID)
			c.Put("publish", existing, first)
			c.Connection.Request("watch", wire.ConfigFuzzyWatchRequest{
				Request: wire.NewRequest(wire.ModuleConfig), WatchType: new(wire.Text(wire.WatchServices)), Initializing: true,
				GroupKeyPattern: new(wire.Text(existing.Namespace + ">>" + existing.Group + ">>" + existing.DataID + "*")),
			})
			c.Connection.AwaitCount(sync, 2, s.ConfigPatience()) // the matches, and the end of them
			c.Put("other", other, first)
			c.Connection.AwaitNext(change, s.ConfigPatience(), func() { c.Publish("add", added, first) })
			c.Connection.AwaitNext(change, s.ConfigPatience(), func() { c.Remove("remove", existing) })
		},
		Checks: []suites.Check{
			check("fuzzy-watch", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(about(h, sync, "existing", wire.ConfigAdded).Since(step("watch")))
				g.Expect(h).To(about(h, change, "added", wire.ConfigAdded, wire.ConfigChanged).Since(step("add")))
				g.Expect(h).To(about(h, change, "existing", wire.ConfigDeleted).Since(step("remove")))
				other := match.Fact(h, "other")
				g.Expect(h).To(match.HaveResponse(step(change)).Satisfying("only matches", func(a match.Answer) bool { return !a.Mentions(other) }))
			}),
		},
	}
}

func application() scenario {
	const outage = 2 * time.Second
	got := func(message, content string) *match.MessageMatcher {
		return match.ReceiveMessage("app."+message).Where("with the content", func(a match.Answer) bool { return a.Body == content })
	}
	return scenario{
		ID:          "config.application",
		Description: "An application with a client library publishes, reads and listens. It loses its connection during one change.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			config := s.NewConfig("config")
			c := s.Configs(name, api.GRPC)
			app := s.StartConfigApplication("app")
			app.Publish("publish", config, difficultText)
			c.Await("published", config, difficultText)
			s.Mark("reading")
			app.Get("get", config)
			app.Listen("listen", config)
			update(c, config)
			app.Await(second)
			s.Parallel(func() { app.Interrupt(outage) }, func() {
				s.Sleep(outage / 2)
				c.Publish("missed", config, third)
			})
			app.Await(third)
		},
		Checks: []suites.Check{
			expect("sdk.grpc-publish", serves("published", difficultText)),
			expect("sdk.grpc-get", got("get", difficultText).Since("reading")),
			expect("sdk.grpc-listen", got("changed", second).Since(step("change"))),
			expect("sdk.grpc-reconnect", got("changed", third).Since(step("missed"))),
		},
	}
}
