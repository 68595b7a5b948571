package service

import (
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	labels        = "CONSUMER.label.zone = PROVIDER.label.zone"
	labelSelector = `{"type":"label","expression":"` + labels + `"}`
)

// settings creates a service with all settings, and updates it with a part of them.
func settings() scenario {
	return scenario{
		ID:          "service.settings",
		Description: "A service is created with a protection threshold, metadata and a selector. Then only its threshold is updated, then only its metadata.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "settings")
			s.CreateService("create", service, map[string]string{"protectThreshold": "0.5", "metadata": `{"a":"1"}`, "selector": labelSelector})
			s.AwaitVisible(until.Threshold(s, service, 0.5))
			s.Send("created", s.API.GetService(service))
			s.Send("update-threshold", s.API.UpdateService(service, map[string]string{"protectThreshold": "0.25"}))
			s.AwaitVisible(until.Threshold(s, service, 0.25))
			s.Send("threshold-updated", s.API.GetService(service))
			s.Send("update-metadata", s.API.UpdateService(service, map[string]string{"metadata": `{"b":"2"}`}))
			s.WaitOutVisibilityLimit() // only some versions of the API accept the update
			s.Send("metadata-updated", s.API.GetService(service))
		},
		Checks: []suites.Check{
			check("selector-kept", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(selecting("created", "label").Satisfying("the expression "+labels, func(a match.Answer) bool {
					return selector(a)["expression"] == labels
				}))
			}),
			check("update-replaces-all", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update-threshold").Succeeding())
				g.Expect(h).To(selecting("threshold-updated", "none").WithContent("protectThreshold", 0.25).WithContent("metadata", map[string]string{}))
			}),
			check("omitted-threshold", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update-metadata").Rejecting())
				g.Expect(h).To(match.HaveResponse("metadata-updated").WithContent("protectThreshold", 0.25).WithContent("metadata", map[string]string{}))
			}).Over([]*api.Version{api.V1}),
			check("omitted-threshold.v2", thresholdReset),
			check("omitted-threshold.v3", thresholdReset),
		},
	}
}

func thresholdReset(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("update-metadata").Succeeding())
	g.Expect(h).To(match.HaveResponse("metadata-updated").WithContent("protectThreshold", 0).WithContent("metadata", map[string]string{"b": "2"}))
}

// selecting matches the settings of a service with a selector of the type.
func selecting(step, kind string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(http.StatusOK).Satisfying("a selector of type "+kind, func(a match.Answer) bool {
		return selector(a)["type"] == kind
	})
}

func selector(a match.Answer) map[string]any {
	selector, _ := a.Content()["selector"].(map[string]any)
	return selector
}

// selectors creates services with invalid selectors.
func selectors() scenario {
	return scenario{
		ID:          "service.selectors",
		Description: "Services are created with a selector of an unknown type, and with a selector whose expression has no meaning.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "unselected")
			s.CreateService("create-unknown-type", service, map[string]string{"selector": `{"type":"zone"}`})
			s.CreateService("create-without-meaning", service, map[string]string{"selector": `{"type":"label","expression":"near"}`})
			s.WaitOutVisibilityLimit() // no service may appear
			s.ServiceNames("names", service)
			if s.API != api.V2 { // which has no such list
				s.Send("types", s.API.ListSelectorTypes())
			}
		},
		Checks: []suites.Check{
			check("selector-checked", func(g gomega.Gomega, h engine.History) {
				for _, step := range []string{"create-unknown-type", "create-without-meaning"} {
					g.Expect(h).To(match.HaveResponse(step).Rejecting())
				}
				g.Expect(h).To(match.HaveResponse("names").NotNaming(h, "service"))
			}),
			check("selector-type-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.Refused(h, "create-unknown-type", 21006))
			}),
			check("selector-expression-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.Refused(h, "create-without-meaning", 30000))
			}),
			check("selector-types.v1", selectorTypes),
			check("selector-types.v3", selectorTypes),
		},
	}
}

func selectorTypes(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("types").WithStatus(http.StatusOK).Containing("label").Containing("none"))
}

// sameNames changes one of three services of the same name, and deletes another one.
func sameNames() scenario {
	return scenario{
		ID:          "service.same-names",
		Description: "Services of the same name are created in two groups and in another namespace. One is updated and one deleted.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			one := s.NewServiceIn("", "namesake")
			group := s.CleanUpAfter(api.Service{Group: s.Name("other-group"), Name: one.Name})
			namespace := s.CleanUpAfter(api.Service{Namespace: s.OtherNamespace("namespace"), Group: one.Group, Name: one.Name})
			s.CreateService("create", one, map[string]string{"protectThreshold": "0.1"})
			s.CreateService("create", group, map[string]string{"protectThreshold": "0.2"})
			s.CreateService("create", namespace, map[string]string{"protectThreshold": "0.3"})
			s.Send("update", s.API.UpdateService(one, map[string]string{"protectThreshold": "0.4"}))
			s.Send("delete", s.API.DeleteService(group))
			s.WaitOutVisibilityLimit() // the service in the other namespace must not change
			s.Send("updated", s.API.GetService(one))
			s.Send("deleted", s.API.GetService(group))
			s.Send("unchanged", s.API.GetService(namespace))
		},
		Checks: []suites.Check{
			check("settings-apart", func(g gomega.Gomega, h engine.History) {
				for _, step := range []string{"create", "update", "delete"} {
					g.Expect(h).To(match.HaveResponse(step).Succeeding())
				}
				g.Expect(h).To(match.HaveResponse("updated").WithStatus(http.StatusOK).WithContent("protectThreshold", 0.4))
				g.Expect(h).To(match.HaveResponse("unchanged").WithStatus(http.StatusOK).WithContent("protectThreshold", 0.3))
				g.Expect(h).To(match.HaveResponse("deleted").Rejecting())
			}),
		},
	}
}
