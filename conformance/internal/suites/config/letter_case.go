package config

import (
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// letterCase reads from the storage, not from the cache that clients get. The cache of Nacos hides for a while that one row has
// replaced the other, and its files collide on macOS and Windows whatever the storage does.
func letterCase(v *api.Version) scenario {
	parts := []struct {
		name   string
		change func(*api.Config)
	}{
		{"namespace", func(c *api.Config) { c.Namespace = withCapitals(c.Namespace) }},
		{"group", func(c *api.Config) { c.Group = withCapitals(c.Group) }},
		{"data-id", func(c *api.Config) { c.DataID = withCapitals(c.DataID) }},
	}
	var checks []suites.Check
	for _, part := range parts {
		checks = append(checks, expect("case-sensitive."+part.name+"-*",
			published(part.name+"-small", first), acknowledged(part.name+"-capital"),
			stores(part.name+"-capital-stored", second), stores(part.name+"-small-stored", first)))
	}
	return scenario{
		ID:          "config.letter-case",
		Description: "Pairs of configurations are published whose namespaces, groups or data ids differ only in the case of letters.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			for _, part := range parts {
				small := s.NewConfig("config-" + part.name)
				capital := small
				part.change(&capital)
				c.Put(part.name+"-small", small, first)
				c.Put(part.name+"-capital", capital, second)
				s.Send(part.name+"-capital-stored", v.GetConfigDetails(capital))
				s.Send(part.name+"-small-stored", v.GetConfigDetails(small))
			}
		},
		Checks: checks,
	}
}

// stores also accepts the bare content. A server that ignores show=all answers so, which is the subject of config.details.
func stores(step, content string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(http.StatusOK).Satisfying("the content "+content, func(a match.Answer) bool {
		return a.Content()["content"] == content || a.Body == content
	})
}

// withCapitals leaves the prefix alone by which the names of a run are recognised.
func withCapitals(name string) string { return strings.Replace(name, "config", "CONFIG", 1) }
