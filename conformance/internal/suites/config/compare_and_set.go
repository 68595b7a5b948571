package config

import (
	"fmt"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func compareAndSet(v *api.Version) scenario {
	const writers = 4
	racing := func(writer int) string { return fmt.Sprint("writer=", writer) }
	return scenario{
		ID:          "config.compare-and-set",
		Description: "Publications name the MD5 that they replace: the current one, an old one, and the same one from several writers.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			replace := func(step, old, content string) {
				c.PublishWith(step, config, api.Publication{Content: content, CASMD5: api.MD5(old)})
			}
			replace("create", third, first)
			c.Await("created", config, first)
			c.Put("publish", config, first)
			replace("current", first, second)
			c.Await("replaced", config, second)
			replace("outdated", first, third)
			c.ReadLater("kept", config)
			var race []func()
			for writer := range writers {
				race = append(race, func() { replace(racing(writer), second, racing(writer)) })
			}
			s.Parallel(race...)
			c.AwaitUntil("waiting", v.GetConfig(config), func(served api.ServedConfig) bool { return served.Content != second })
			c.ReadLater("winner", config)
		},
		Checks: []suites.Check{
			expect("cas-creates", acknowledged("create"), serves("created", first)),
			expect("cas-replaces", acknowledged("current"), serves("replaced", second)),
			expect("cas-conflict", serves("replaced", second), serves("kept", second)),
			expect("cas-conflict-reported", acknowledged("current"), serves("replaced", second), rejected("outdated")),
			check("cas-one-winner", func(g gomega.Gomega, h engine.History) {
				var winners []string
				for writer := range writers {
					if won, _ := match.Acknowledge(step(racing(writer))).Match(h); won {
						winners = append(winners, racing(writer))
					}
				}
				g.Expect(h).To(match.HaveResponse(step("winner")).Satisfying(
					"the content of the only writer that was acknowledged; these were: "+match.List(winners),
					func(a match.Answer) bool { return slices.Equal(winners, []string{a.Config().Content}) }))
			}),
		},
	}
}
