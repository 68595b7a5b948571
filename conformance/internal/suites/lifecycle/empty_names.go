package lifecycle

import (
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The scenarios of this file can damage a server: if it accepts a service without a name or group, it no longer removes empty
// services until that service is deleted.

func withoutGroup() scenario {
	return scenario{
		ID:          "lifecycle.nameless.group",
		Description: "A service without a group is created over v1, and the services of its namespace are listed.",
		Class:       engine.Destructive,
		Run: func(s *client.Session) {
			namespace := createWithoutGroup(s)
			allNames(s, namespace)
		},
		Checks: []suites.Check{listsStill("v1")},
	}
}

func withoutName() scenario {
	return scenario{
		ID:          "lifecycle.nameless.name",
		Description: "An instance of a service without a name is registered over v2, and the services of its namespace are listed.",
		Class:       engine.Destructive,
		APIs:        []*api.Version{api.V2},
		Run: func(s *client.Session) {
			namespace := s.Name("nameless")
			deleteAtEnd(s, api.Service{Namespace: namespace, Group: api.DefaultGroup})
			nameless := api.Instance{Service: api.Service{Namespace: namespace, Name: "@@x"}, IP: s.IP(8080), Port: 8080}
			s.RegisterAs("register", s.API.Register(nameless))
			allNames(s.Over(api.V1), namespace)
		},
		Checks: []suites.Check{listsStill("v2")},
	}
}

func withoutNameOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.nameless.grpc",
		Description: "An instance of a service without a name is registered over gRPC.",
		Class:       engine.Destructive,
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			nameless := api.Service{Namespace: s.Name("nameless"), Group: s.Name("group")}
			deleteAtEnd(s, nameless)
			instance := api.Instance{Service: nameless, IP: s.IP(8080), Port: 8080}
			s.Connect("a").Register("no-name", instance)
		},
		Checks: []suites.Check{
			expect("missing-parameter-text", match.HaveResponse("a.no-name").WithProperty("resultCode", 500).WithProperty("errorCode", 500).
				WithProperty("message", "Param 'serviceName' is illegal, serviceName is blank").WithType("ErrorResponse")),
		},
	}
}

// cleaningBesideNameless creates many services, because a cleaner that fails has already removed some of them.
func cleaningBesideNameless() scenario {
	const many = 16
	return slowScenario(scenario{
		ID:          "lifecycle.nameless.cleaning",
		Description: "A service without a group is created over v1 beside services that are created and never used.",
		Class:       engine.Destructive,
		Run: func(s *client.Session) {
			service := api.Service{Namespace: createWithoutGroup(s), Group: s.Name("group")}
			for n := range many {
				service.Name = s.Name(fmt.Sprint("beside-", n))
				s.CreateService("create", s.CleanUpAfter(service), nil)
			}
			s.AwaitVisible(until.ServicesListed(s, service))
			s.WatchEvery(time.Second, cleaned, func() bool {
				names, isList := s.SampleServiceNames(service).ServiceNames()
				return isList && len(names) == 0
			})
		},
		Checks: []suites.Check{
			expect("nameless-service-stops-no-cleaning",
				match.HaveResponse("create").WithStatus(http.StatusOK),
				match.ReceiveMessage("services").Since("create").Where("without any of them", func(a match.Answer) bool {
					names, isList := a.ServiceNames()
					return isList && len(names) == 0
				})),
		},
	})
}

// createWithoutGroup creates a service without a group in a new namespace.
func createWithoutGroup(s *client.Session) (namespace string) {
	service := api.Service{Namespace: s.Name("nameless"), Name: "@@x"}
	deleteAtEnd(s, service)
	s.CreateService("create-nameless", service, nil)
	return service.Namespace
}

func deleteAtEnd(s *client.Session, service api.Service) {
	err := s.UndoAtEnd("delete a service without a name or group", s.API.DeleteService(service))
	s.Require(err == nil, "a change that can be undone is needed: %v", err)
}

// allNames lists all services of the namespace, of every group, and those of an unused namespace.
func allNames(s *client.Session, namespace string) {
	list := func(step, namespace string) {
		s.Send(step, api.Request{Feature: s.API.Admin, HTTPRequest: wire.HTTPRequest{
			Method: http.MethodGet, Path: "/v1/ns/service/names", Query: url.Values{"namespaceId": {namespace}},
		}})
	}

	list("names", namespace)
	list("names-elsewhere", s.Name("elsewhere"))
}

func listsStill(variant string) suites.Check {
	return check("nameless-service-breaks-no-list."+variant, func(g gomega.Gomega, h engine.History) {
		for _, step := range []string{"names-elsewhere", "names"} {
			g.Expect(h).To(match.HaveResponse(step).WithStatus(http.StatusOK).WithProperty("count", 0))
		}
	})
}
