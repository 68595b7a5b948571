package operator

import (
	"net/http"
	"strconv"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clients reads which clients a server has, and what they have registered and subscribed.
func clients() scenario {
	return scenario{
		ID:          "operator.clients",
		Description: "An instance registers over HTTP, and a gRPC connection subscribes its service. An operator reads the clients of the server and of the service, also after the connection has closed.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "clients"))
			s.Register("register", i)
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			s.AwaitVisible(until.Listed(s.List, i))
			registered, _ := c.Request("id", wire.ServerCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}).JSON()["connectionId"].(string)
			s.RecordValue("connection", registered)

			inspect := s.API.InspectClients
			ofInstance := [2]string{"clientId", i.Address() + "#true"}
			ofConnection := [2]string{"clientId", registered}
			subscribers := inspect("/service/subscriber/list").With("groupName", i.Service.Group).With("serviceName", i.Service.Name)
			s.AwaitVisible(until.Answered(s, subscribers, func(a api.Answer) bool { return a.Mentions(registered) }))
			all := read(s, "all", inspect("/list")) // it has no pages
			s.Require(all.IsMissing() || all.Err == "", "a list of all clients that can be read is needed: %s", all.Err)
			read(s, "of-instance", inspect(""), ofInstance)
			read(s, "of-connection", inspect(""), ofConnection)
			read(s, "registered", inspect("/publish/list"), ofInstance)
			read(s, "subscribed", inspect("/subscribe/list"), ofConnection)
			group := [2]string{"groupName", i.Service.Group}
			name := [2]string{"serviceName", i.Service.Name}
			read(s, "publishers", inspect("/service/publisher/list"), group, name, [2]string{"ip", i.IP}, [2]string{"port", strconv.Itoa(i.Port)})
			read(s, "all-publishers", inspect("/service/publisher/list"), group, name)
			read(s, "subscribers", subscribers)
			c.Close()
			s.AwaitVisible(until.Disconnected(c))
			read(s, "all-after", inspect("/list"))
			read(s, "of-connection-after", inspect(""), ofConnection)
		},
		Checks: []suites.Check{
			check("clients-listed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(mentioning("all", match.Fact(h, "instance")+"#true").Containing(match.Fact(h, "connection")))
				g.Expect(h).To(match.HaveResponse("of-instance").WithStatus(http.StatusOK).WithContent("clientType", "ipPort"))
				g.Expect(h).To(match.HaveResponse("of-connection").WithStatus(http.StatusOK).WithContent("clientType", "connection"))
			}),
			check("services-of-client", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(mentioning("registered", match.Fact(h, "service")))
				g.Expect(h).To(mentioning("subscribed", match.Fact(h, "service")))
			}),
			check("clients-of-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(mentioning("publishers", match.Fact(h, "instance")+"#true"))
				g.Expect(h).To(mentioning("subscribers", match.Fact(h, "connection")))
			}),
			check("all-publishers", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(mentioning("all-publishers", match.Fact(h, "instance")+"#true"))
			}),
			check("closed-client-gone", func(g gomega.Gomega, h engine.History) {
				connection := match.Fact(h, "connection")
				g.Expect(h).To(mentioning("all", connection))
				g.Expect(h).To(match.HaveResponse("all-after").WithStatus(http.StatusOK).Satisfying("a list without "+connection, func(a match.Answer) bool {
					return !a.Mentions(connection)
				}))
				g.Expect(h).To(match.HaveResponse("of-connection-after").WithStatus(http.StatusNotFound))
			}),
		},
	}
}

func mentioning(step, text string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(http.StatusOK).Containing(text)
}

// responsibleServer asks which node of a cluster is responsible for an address.
func responsibleServer() scenario {
	return scenario{
		ID:          "operator.responsible-server",
		Description: "An operator asks twice which server is responsible for the client at an address.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			const port = 8080
			ip := [2]string{"ip", s.IP(port)}
			request := s.API.GetResponsible()
			for _, step := range []string{"first", "second"} {
				read(s, step, request, ip, [2]string{"port", strconv.Itoa(port)})
			}
		},
		Checks: []suites.Check{
			check("responsible-server", func(g gomega.Gomega, h engine.History) {
				server := ""
				g.Expect(h).To(match.HaveResponse("first").WithStatus(http.StatusOK).Satisfying("the address of a server", func(a match.Answer) bool {
					server, _ = a.Content()["responsibleServer"].(string)
					return server != ""
				}))
				g.Expect(h).To(match.HaveResponse("second").WithContent("responsibleServer", server))
			}),
		},
	}
}
