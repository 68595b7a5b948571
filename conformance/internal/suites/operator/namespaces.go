package operator

import (
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// namespaces creates a namespace, registers an instance in it, and deletes it.
func namespaces() scenario {
	return scenario{
		ID:          "operator.namespaces",
		Description: "A namespace is created, an instance registers in it, and the namespace is deleted.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			list := s.API.ListNamespaces()
			x := read(s, "before", list)
			s.Require(x.Status != http.StatusNotFound, "namespaces are needed: %s is answered 404", list.Path)
			namespace := s.Name("namespace")
			s.RecordValue("namespace", namespace)
			remove := s.API.DeleteNamespace(namespace)
			_ = s.UndoAtEnd("delete a namespace of a test", remove) // it has a unique name and does not affect others
			// Changes are undone in reverse order, and some servers delete only namespaces without services.
			i := s.NewInstance(s.NewServiceIn(namespace, "kept"))
			create := s.API.CreateNamespace(namespace)
			s.Send("create", create)
			s.Send("create-again", create)
			read(s, "created", list)
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("delete", remove)
			read(s, "deleted", list)
			s.List("instances", i.Service)
		},
		Checks: []suites.Check{
			check("default-namespace", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(mentioning("before", "public"))
			}),
			check("existing-namespace", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").WithStatus(http.StatusOK).Containing("true"))
				g.Expect(h).To(match.HaveResponse("create-again").Satisfying("false or an error", func(a match.Answer) bool {
					return a.Body == "false" || a.API.Result(a.Answer).Code != 0
				}))
			}),
			check("deleted-namespace", func(g gomega.Gomega, h engine.History) {
				namespace := match.Fact(h, "namespace")
				g.Expect(h).To(mentioning("created", namespace))
				g.Expect(h).To(match.HaveResponse("deleted").WithStatus(http.StatusOK).Satisfying("a list without "+namespace, func(a match.Answer) bool {
					return !a.Mentions(namespace)
				}))
				g.Expect(h).To(match.HaveResponse("instances").ShowingOnly(h, "instance"))
			}),
		},
	}
}
