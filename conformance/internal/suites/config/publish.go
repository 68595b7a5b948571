package config

import (
	"maps"
	"slices"
	"strings"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func lifecycle(v *api.Version) scenario {
	return scenario{
		ID:          "config.lifecycle",
		Description: "A configuration is published, replaced several times without a pause, removed twice and published again.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			c.Send("unknown", v.GetConfig(config))
			c.Put("publish", config, first)
			c.Publish("replace", config, second)
			c.Put("replace-again", config, third)
			c.Remove("remove", config)
			c.Await("removed", config, none)
			c.Remove("remove-again", config)
			c.Put("publish-again", config, third)
		},
		Checks: []suites.Check{
			expect("published", acknowledged("publish"), published("publish", first)),
			expect("not-found", published("publish", first), match.ReportNoConfig(step("unknown"))),
			expect("replaced", acknowledged("replace"), acknowledged("replace-again"), published("replace-again", third)),
			expect("removed", published("publish", first), acknowledged("remove"), serves("removed", none), published("publish-again", third)),
			expect("removal-of-nothing", serves("removed", none), acknowledged("remove-again")),
		},
	}
}

// identity gives each neighbour other content, so that a read shows whose it has got.
func identity(v *api.Version) scenario {
	neighbours := []struct {
		part   string
		change func(*api.Config)
	}{
		{"namespace", func(c *api.Config) { c.Namespace = "" }},
		{"group", func(c *api.Config) { c.Group += "-other" }},
		{"data-id", func(c *api.Config) { c.DataID += ".yaml" }},
	}
	var checks []suites.Check
	for _, n := range neighbours {
		checks = append(checks, expect("identity."+n.part+"-*", published("publish", first),
			serves(n.part+"-unknown", none), published(n.part, n.part), serves(n.part+"-removed", none), serves("kept", first)))
	}
	return scenario{
		ID:          "config.identity",
		Description: "Beside a configuration, three that differ in namespace, group or data id are published and removed.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			for _, n := range neighbours {
				other := config
				n.change(&other)
				c.Send(n.part+"-unknown", v.GetConfig(other))
				c.Put(n.part, other, n.part)
				c.Remove("remove", other)
				c.Await(n.part+"-removed", other, none)
			}
			c.Send("kept", v.GetConfig(config))
		},
		Checks: checks,
	}
}

// acrossAPIs returns a scenario for each ordered pair of versions that one server can have.
func acrossAPIs() (scenarios []scenario) {
	for _, pair := range [][2]*api.Version{{api.V1, api.V2}, {api.V1, api.V3}, {api.V1, api.GRPC}, {api.V2, api.GRPC}, {api.V3, api.GRPC}} {
		scenarios = append(scenarios, across(pair[0], pair[1]), across(pair[1], pair[0]))
	}
	return scenarios
}

func across(from, to *api.Version) scenario {
	variant := from.Name + "-to-" + to.Name
	return scenario{
		ID:          "config.across." + variant,
		Description: "Configurations in the default and in another namespace are written over one API and read over another.",
		APIs:        []*api.Version{from},
		Run: func(s *client.Session) {
			writer := s.Configs("writer", from)
			reader := s.Configs(name, to)
			named := s.NewConfig("config")
			unnamed := api.Config{Group: named.Group, DataID: named.DataID}
			writer.Publish("publish", named, difficultText)
			writer.Publish("publish", unnamed, second)
			reader.Await("named", named, difficultText)
			reader.Await("default", unnamed, second)
			writer.Remove("remove", named)
			reader.Await("removed", named, none)
		},
		Checks: []suites.Check{
			expect("across-apis."+variant, serves("named", difficultText), serves("default", second), serves("removed", none)),
		},
	}
}

// difficultText has what gets lost when a server trims, escapes, decodes twice or assumes another character set.
const difficultText = "  name: 配置 é €\r\n\tquery: a=1&b=%2F+c%\nmarkup: <a href=\"x\">'\\n'</a> ${HOME}\n\n"

// emojiText may be refused: the official schema for MySQL has the character set utf8, which lacks characters of four bytes.
const emojiText = "mood=😀"

// verifyUnlessRefused is for a write that a server may refuse, but must not acknowledge and lose.
func verifyUnlessRefused(g gomega.Gomega, h engine.History, write string, effect types.GomegaMatcher) {
	if accepted, _ := acknowledged(write).Match(h); accepted {
		g.Expect(h).To(effect)
	}
}

func contents(v *api.Version) scenario {
	const unknownType = "cobol"
	hasType := func(read, want string) types.GomegaMatcher {
		return match.HaveLastResponse(step(read)).Satisfying("the type "+want, func(a match.Answer) bool { return a.Config().Type == want })
	}
	hasMD5 := func(read, content string) types.GomegaMatcher {
		want := api.MD5(content)
		return serves(read, content).Satisfying("the MD5 "+want, func(a match.Answer) bool { return a.Config().MD5 == want })
	}
	text := strings.Repeat(difficultText, 200) // several buffers long, so that characters cross their ends
	return scenario{
		ID:          "config.contents",
		Description: "Configurations are published with difficult text, with a type, with an unknown type and with a long data id.",
		Run: func(s *client.Session) {
			const longestDataID = 255
			c := s.Configs(name, v)
			typed := s.NewConfig("typed")
			untyped := s.NewConfig("untyped")
			long := s.NewConfig("long")
			long.DataID += "_.:" + strings.Repeat("X", longestDataID-len(long.DataID)-len("_.:"))
			c.PublishWith("publish", typed, api.Publication{Content: text, Type: "yaml"})
			c.PublishWith("publish", untyped, api.Publication{Content: first, Type: unknownType})
			c.Put("long", long, first)
			c.Await("typed", typed, text)
			c.Await("untyped", untyped, first)
			if c.PublishWith("emoji", untyped, api.Publication{Content: emojiText}).Acknowledged() {
				c.Await("emoji-read", untyped, emojiText)
			}
		},
		Checks: []suites.Check{
			check("content-kept", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(serves("typed", text))
				verifyUnlessRefused(g, h, "emoji", serves("emoji-read", emojiText))
			}),
			expect("md5", hasMD5("typed", text), hasMD5("untyped", first)),
			expect("type", hasType("typed", "yaml")),
			expect("unknown-type", hasType("untyped", "text")),
			expect("valid-names", published("long", first)),
			expect("content-type", serves("typed", text).Satisfying("text/plain", func(a match.Answer) bool {
				return strings.HasPrefix(a.Header["Content-Type"], "text/plain")
			})).Over([]*api.Version{api.V1}),
		},
	}
}

// tooLong is one more than descriptions and the names of applications may have.
const tooLong = 129

func invalid(v *api.Version) scenario {
	type publication struct {
		api.Config
		api.Publication
	}
	cases := []struct {
		requirement, step string
		change            func(*publication)
	}{
		{"invalid-names", "data-id", func(p *publication) { p.DataID += "/a b" }},
		{"invalid-names", "group", func(p *publication) { p.Group += "/a b" }},
		{"blank-content", "blank", func(p *publication) { p.Content = " " }},
		{"field-lengths", "description", func(p *publication) { p.Description = strings.Repeat("d", tooLong) }},
		{"field-lengths", "tags", func(p *publication) { p.Tags = "a,b,c,d,e,f" }},
	}
	expectations := map[string][]types.GomegaMatcher{}
	for _, k := range cases {
		expectations[k.requirement] = append(expectations[k.requirement], rejected(k.step))
	}
	var checks []suites.Check
	for _, requirement := range slices.Sorted(maps.Keys(expectations)) {
		checks = append(checks, expect(requirement, append(expectations[requirement], published("publish", first))...))
	}
	return scenario{
		ID:          "config.invalid",
		Description: "Configurations are published with invalid names, blank content and fields that are too long.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			for _, k := range cases {
				p := publication{config, api.Publication{Content: second}}
				k.change(&p)
				if c.Send(k.step, v.Publish(p.Config, p.Publication)).Acknowledged() {
					c.Remove("remove", p.Config) // over the same API, because the clean-up over HTTP may reject the name
				}
			}
		},
		Checks: checks,
	}
}

func oversized(v *api.Version) scenario {
	return scenario{
		ID:          "config.oversized",
		Description: "A configuration is published with a longer application name than Nacos can store.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			c.Remove("remove", config)
			if c.PublishWith("oversized", config, api.Publication{Content: second, App: strings.Repeat("a", tooLong)}).Acknowledged() {
				c.Await("stored", config, second)
			}
		},
		Checks: []suites.Check{
			check("acknowledged-is-stored", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(published("publish", first))
				verifyUnlessRefused(g, h, "oversized", serves("stored", second))
			}),
		},
	}
}

func largeContent(v *api.Version) scenario {
	text := strings.Repeat("key=value.", 100_000)
	return scenario{
		ID:          "config.large",
		Description: "A configuration of 1 MB is published.",
		Class:       engine.Destructive, // it stays in the history
		Repeatable:  true,
		Run:         func(s *client.Session) { s.Configs(name, v).Put("publish", s.NewConfig("config"), text) },
		Checks:      []suites.Check{expect("large-content", published("publish", text))},
	}
}

// StoredData is the id of the scenario that needs a server with a data directory.
const StoredData = "config.stored-data"

func storedData() scenario {
	return scenario{
		ID:          StoredData,
		Description: "The server restarts after configurations were published, replaced and removed, and a namespace was created.",
		APIs:        suites.AnyHTTP,
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, s.API)
			kept := s.NewConfig("kept")
			removed := s.NewConfig("removed")
			s.CreateNamespace("create", s.NewNamespace("namespace"))
			c.Publish("publish", kept, first)
			c.Publish("publish", removed, first)
			c.Remove("remove", removed)
			c.Put("replace", kept, difficultText)
			s.RestartServer()
			s.AwaitLoaded(func() bool { return c.Sample("loading", c.API.GetConfig(kept)).Content != "" })
			c.Await("kept", kept, difficultText)
			c.Await("removed", removed, none)
			s.Send("namespaces", s.API.ListNamespaces())
		},
		Checks: []suites.Check{
			expect("stored.restart", serves("kept", difficultText), serves("removed", none)),
			check("stored.restart", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(serves("kept", difficultText))
				g.Expect(h).To(match.ListNamespace("namespaces", match.Fact(h, "namespace"), true))
			}).Of("namespace"),
		},
	}
}
