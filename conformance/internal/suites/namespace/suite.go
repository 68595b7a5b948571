// Package namespace is the suite of its area: the list of namespaces, and what they keep apart.
package namespace

import (
	"net/http"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var (
	expect = suites.Expect
	check  = suites.NewCheck
)

// Suite returns the suite.
func Suite() engine.Suite[*fixtures.Target] {
	scenarios := slices.Concat(
		[]scenario{lifecycle()}, suites.Over(api.Versions(), isolation), suites.Over(api.Versions(), public), defaultNamespace())
	suite := suites.NewSuite("namespace", scenarios)
	return suites.WritingConfigs(suite, "namespace.isolation.", "namespace.public.", "namespace.default-configs-")
}

// find returns the entry of a namespace in a list, or the zero value.
func find(a api.Answer, id string) api.Namespace {
	for _, n := range a.Namespaces() {
		if n.ID == id {
			return n
		}
	}
	return api.Namespace{}
}

// awaitEntry reads the list until the entry of the namespace passes the test.
func awaitEntry(s *client.Session, series, id string, test func(api.Namespace) bool) {
	s.AwaitVisible(func() bool {
		list := s.Sample(series, s.API.ListNamespaces())
		return list.Status != http.StatusOK || test(find(list, id))
	})
}

func lifecycle() scenario {
	const newName, description = "新名字 of a test", "a description"
	return scenario{
		ID:          "namespace.lifecycle",
		Description: "Two namespaces are created, and one with an invalid id. The first is renamed and deleted twice.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			id := s.NewNamespace("first")
			other := s.NewNamespace("other")
			s.CreateNamespace("create", other)
			s.CreateNamespace("create", id)
			s.CreateNamespace("invalid", id+"/a b")
			awaitEntry(s, "created", id, func(n api.Namespace) bool { return n.ID != "" })
			s.Send("rename", s.API.RenameNamespace(id, newName, description))
			awaitEntry(s, "renamed", id, func(n api.Namespace) bool { return n.Name == newName })
			s.Send("details", s.API.GetNamespace(id))
			s.Send("delete", s.API.DeleteNamespace(id))
			awaitEntry(s, "deleted", id, func(n api.Namespace) bool { return n.ID == "" })
			s.Send("delete-again", s.API.DeleteNamespace(id))
		},
		Checks: []suites.Check{
			check("created", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Acknowledge("create"))
				g.Expect(h).To(match.ListNamespace("created", match.Fact(h, "first"), true))
			}),
			check("renamed", func(g gomega.Gomega, h engine.History) {
				id := match.Fact(h, "first")
				other := match.Fact(h, "other")
				g.Expect(h).To(match.HaveLastResponse("renamed").Satisfying("the new name only for "+id, func(a match.Answer) bool {
					return find(a.Answer, id).Name == newName && find(a.Answer, other).Name == other
				}))
			}),
			expect("details", match.HaveResponse("details").WithContent("namespaceShowName", newName).WithContent("namespaceDesc", description)),
			check("deleted", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Acknowledge("delete"))
				g.Expect(h).To(match.ListNamespace("deleted", match.Fact(h, "first"), false))
				g.Expect(h).To(match.ListNamespace("deleted", match.Fact(h, "other"), true))
			}),
			expect("deletion-of-nothing", match.Acknowledge("create"), match.Acknowledge("delete-again")),
			expect("invalid-id", match.Acknowledge("create"), match.NotAcknowledge("invalid")),
		},
	}
}

func isolation(v *api.Version) scenario {
	namespaces := []string{"first", "second"}
	return scenario{
		ID:          "namespace.isolation",
		Description: "Two new namespaces get a service and a configuration of the same names. The second is then deleted.",
		Run: func(s *client.Session) {
			admin := s.Administration()
			configs := s.SetUp().Configs("client", v)
			config := s.NewConfig("config")
			register := s.Register
			list := func(step string, service api.Service) api.Answer {
				return s.Send("a."+step, s.API.ListInstances(service))
			}
			if v == api.GRPC {
				c := s.Connect("a")
				register = c.Register
				list = func(step string, service api.Service) api.Answer { return c.Query(step, service) }
			}
			instances := map[string]api.Instance{}
			for _, name := range namespaces {
				config.Namespace = s.NewNamespace(name)
				admin.PrepareNamespace("create", config.Namespace)
				configs.Put(name, config, name)
				i := s.NewInstanceAs(name+"-instance", s.CleanUpAfter(api.Service{Namespace: config.Namespace, Name: s.Name("service")}))
				instances[name] = i
			}
			for _, name := range namespaces { // after the configurations, for which a busy server needs longer than instances live
				register("register", instances[name])
			}
			for _, name := range namespaces {
				s.AwaitVisible(func() bool { return list(name, instances[name].Service).State(instances[name].Address()).IsPresent() })
			}
			config.Namespace = instances["first"].Service.Namespace
			admin.Send("count", admin.API.ListNamespaces())
			admin.Send("delete", admin.API.DeleteNamespace(instances["second"].Service.Namespace))
			configs.ReadLater("kept", config)
			list("kept", instances["first"].Service)
		},
		Checks: []suites.Check{
			expect("isolation.config-*", match.HaveResponse("delete"), // a server may refuse to delete a namespace with data
				match.ServeConfig("client.second-read", "second"), match.ServeConfig("client.kept", "first")),
			check("isolation.naming-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete"))
				g.Expect(h).To(match.HaveLastResponse("a.second").ShowingOnly(h, "second-instance"))
				g.Expect(h).To(match.HaveResponse("a.kept").ShowingOnly(h, "first-instance"))
			}),
			check("configs-counted", func(g gomega.Gomega, h engine.History) {
				id := match.Fact(h, "first")
				g.Expect(h).To(match.HaveResponse("count").Satisfying("the configCount 1 for "+id, func(a match.Answer) bool {
					return find(a.Answer, id).Configs == 1
				}))
			}).Over([]*api.Version{api.V1, api.V3}),
		},
	}
}

// public only reads with the name: older releases would store a publication with it where no request finds it again.
func public(v *api.Version) scenario {
	const content = "namespace=default"
	return scenario{
		ID:          "namespace.public",
		Description: "A configuration is published without a namespace, and read in the namespace public.",
		Run: func(s *client.Session) {
			c := s.Configs("client", v)
			config := s.NewConfig("config")
			config.Namespace = ""
			c.Put("publish", config, content)
			config.Namespace = api.DefaultNamespace
			c.Send("public", v.GetConfig(config))
			if v == api.GRPC {
				c.Listen("listen", api.KnownConfig{Config: config, MD5: api.MD5(content)})
			}
		},
		Checks: []suites.Check{
			expect("public", match.ServeConfig("client.public", content)),
			expect("public-listener", match.ServeConfig("client.publish-read", content), match.Acknowledge("client.listen").
				Satisfying("no changed configuration", func(a match.Answer) bool { return len(a.ChangedConfigs()) == 0 })).Over(suites.GRPC),
		},
	}
}
