package lifecycle

import (
	"net/http"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Codes of errors where the API has codes.
const (
	codeServiceExists   = 21007
	codeServiceUnknown  = 21008
	codeServiceNotEmpty = 21009
	codeServerError     = 30000
)

// refused matches a refusal with the status and the text of the line, in which the name of the service is filled in.
func refused(h engine.History, step string, code int, pairs ...string) *match.ResponseMatcher {
	return suites.Refused(h, step, code, append(pairs, "{grouped}", match.Fact(h, "grouped"))...)
}

// serviceSettings creates, updates and deletes a service without instances.
func serviceSettings() scenario {
	return scenario{
		ID:          "lifecycle.service",
		Description: "A service is read, updated and deleted before it exists, then created, created again, updated, listed and deleted.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			x := s.NewServiceIn("", "service")
			s.RecordValue("grouped", x.Grouped())
			s.Send("get-unknown", s.API.GetService(x))
			s.Send("update-unknown", s.API.UpdateService(x, map[string]string{"protectThreshold": "0.1"}))
			s.Send("delete-unknown", s.API.DeleteService(x))
			s.CreateService("create", x, map[string]string{"protectThreshold": "0.5", "metadata": `{"stage":"1","first":"yes"}`})
			s.AwaitVisible(until.Threshold(s, x, 0.5), until.ServicesListed(s, x))
			s.Send("created", s.API.GetService(x))
			s.ServiceNames("names-created", x)
			s.CreateService("create-again", x, map[string]string{"protectThreshold": "0.7"})
			s.Send("update", s.API.UpdateService(x, map[string]string{"protectThreshold": "0.25", "metadata": `{"stage":"2"}`}))
			s.AwaitVisible(until.Threshold(s, x, 0.25))
			s.Send("updated", s.API.GetService(x))
			s.Send("delete", s.API.DeleteService(x))
			s.AwaitVisible(until.ServiceDeleted(s, x)) // Nacos 1 deletes a service after its response
			s.Send("deleted", s.API.GetService(x))
			s.ServiceNames("names-deleted", x)
		},
		Checks: []suites.Check{
			check("service-create", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(settings(h, "created", 0.5, map[string]string{"stage": "1", "first": "yes"}))
				g.Expect(h).To(match.HaveResponse("names-created").Naming(h, "service"))
			}),
			expect("service-create-existing", match.HaveResponse("create-again").Rejecting(), match.HaveResponse("create").Succeeding()),
			check("service-create-existing-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "create-again", codeServiceExists))
			}),
			check("service-update", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(settings(h, "updated", 0.25, map[string]string{"stage": "2"}))
			}),
			check("service-delete", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("names-created").Naming(h, "service"))
				g.Expect(h).To(match.HaveResponse("delete").Succeeding())
				g.Expect(h).To(match.HaveResponse("names-deleted").NotNaming(h, "service"))
				g.Expect(h).To(match.HaveResponse("deleted").Rejecting())
			}),
			expect("service-get-unknown", match.HaveResponse("get-unknown").Rejecting(), match.HaveResponse("created").WithStatus(http.StatusOK)),
			check("service-get-unknown-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "get-unknown", codeServiceUnknown))
			}),
			expect("service-update-unknown", match.HaveResponse("update-unknown").Rejecting(), match.HaveResponse("update").Succeeding()),
			check("service-update-unknown-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "update-unknown", codeServiceUnknown))
			}),
			expect("service-delete-unknown", match.HaveResponse("delete-unknown").Rejecting(), match.HaveResponse("delete").Succeeding()),
			check("service-delete-unknown-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "delete-unknown", codeServiceUnknown))
			}),
		},
	}
}

// settings matches an answer that shows the service with a threshold and metadata.
func settings(h engine.History, step string, threshold float64, metadata map[string]string) *match.ResponseMatcher {
	group, _, _ := strings.Cut(match.Fact(h, "grouped"), "@@")
	return match.HaveResponse(step).WithStatus(http.StatusOK).
		Satisfying("the settings of the service", func(a match.Answer) bool { return a.ServiceName() == match.Fact(h, "service") }).
		WithContent("groupName", group).WithContent("protectThreshold", threshold).WithContent("metadata", metadata)
}

// serviceWithInstance tries to delete a service that has an instance, and one whose instance is deregistered.
func serviceWithInstance() scenario {
	return scenario{
		ID:          "lifecycle.service-with-instance",
		Description: "Two services with an instance each are deleted, one before and one after its instance is deregistered.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "occupied"))
			s.RecordValue("grouped", i.Service.Grouped())
			leaves := api.Instance{Service: s.CleanUpAfter(s.ServiceBeside(i.Service, "emptied")), IP: s.IP(i.Port), Port: i.Port}
			s.RecordValue("emptied", leaves.Service.Name)
			s.Register("register", i)
			s.Register("register", leaves)
			s.AwaitVisible(until.Listed(s.List, i, leaves), until.ServicesListed(s, i.Service, leaves.Service))
			s.ServiceNames("names-occupied", i.Service)
			s.Send("delete-occupied", s.API.DeleteService(i.Service))
			s.Watch(client.VisibleWithin(), func() bool { s.SampleList(i.Service); return false })
			s.Deregister("deregister", leaves)
			s.AwaitVisible(until.Gone(s.List, leaves))
			s.Send("delete-empty", s.API.DeleteService(leaves.Service))
			s.AwaitVisible(until.ServiceDeleted(s, leaves.Service)) // Nacos 1 deletes a service after its response
			s.ServiceNames("names-deleted", i.Service)
		},
		Checks: []suites.Check{
			check("service-delete-occupied", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete-occupied").Rejecting())
				g.Expect(h).To(match.StayListed().Since("delete-occupied").In("list").Until(client.VisibleWithin()))
			}),
			check("service-delete-occupied-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "delete-occupied", codeServiceNotEmpty))
			}),
			check("service-delete-emptied", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("names-occupied").Naming(h, "emptied"))
				g.Expect(h).To(match.HaveResponse("delete-empty").Succeeding())
				g.Expect(h).To(match.HaveResponse("names-deleted").NotNaming(h, "emptied"))
			}),
		},
	}
}
