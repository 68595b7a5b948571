package auth

import (
	"cmp"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// cloning is not a row of the table of operations, because it needs a namespace that was created, and the id of a configuration.
func cloning(v *api.Version) scenario {
	verify := func(name string, expectations ...*match.ResponseMatcher) suites.Check {
		return check(name, func(g gomega.Gomega, h engine.History) {
			inScope(h, []operation{{request: v.CloneConfig("0", api.Config{})}})
			g.Expect(h).To(match.ServeConfig("admin.publish-read", original))
			for _, expectation := range expectations {
				g.Expect(h).To(expectation)
			}
		})
	}
	return scenario{
		ID:          "auth.clone",
		Description: "A configuration is cloned within its namespace: without a token, by a user who may read, and by one who may write.",
		Run: func(s *client.Session) {
			on := findScopes(s)
			assumeAdministrator(s)
			config := api.Config{Namespace: s.NewNamespace("clone"), Group: group, DataID: s.Name("config")}
			s.PrepareNamespace("create", config.Namespace)
			reader := newUser(s, "reader")
			writer := newUser(s, "writer")
			for _, u := range []user{reader, writer} {
				s.Assume(!u.create(s).LacksRoute(), "the check creates accounts, for which the server has no API")
			}
			reader.grant(s, config.Namespace+":*:*", "r")
			writer.grant(s, config.Namespace+":*:*", "rw")
			createAccount(s, api.Permission, writer.permission(readable, "r")) // the last change, which awaitPermission sees
			writing := awaitPermission(s, writer, on, s.Now().Add(cacheTime))
			reading := reader.logIn(s, "login").AccessToken
			s.Require(reading != "" && writing != "", "logins of the new users are needed")

			configs := s.SetUp().Configs("admin", v)
			configs.Put("publish", config, original)
			id := cmp.Or(s.Send("details", v.GetConfigDetails(config)).ConfigID(), "0")
			clone := func(step string, as *client.Session) api.Config {
				target := api.Config{Namespace: config.Namespace, Group: group, DataID: s.Name(step)}
				s.DeleteConfigAtEnd(target)
				as.Send(step, v.CloneConfig(id, target))
				return target
			}
			clone("anonymous", s.As(nil))
			clone("reader", s.As(reading))
			configs.Await("cloned", clone("writer", s.As(writing)), original)
		},
		Checks: []suites.Check{
			verify("clone-permitted", served("writer"), match.ServeConfig("admin.cloned", original)),
			verify("clone-protected", refused("anonymous"), refused("reader")),
		},
	}
}
