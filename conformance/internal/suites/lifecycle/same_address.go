package lifecycle

import (
	"fmt"
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// oneAddress registers one address in three services that differ in one part of their identity, and an instance at another
// port. It reads the services in every way and deregisters the address from one.
func oneAddress() scenario {
	in := func(n int) func(match.Host) bool {
		return func(x match.Host) bool { return x.Metadata["place"] == fmt.Sprint(n) }
	}
	return scenario{
		ID:          "lifecycle.one-address",
		Description: "One address registers in services of one name in two groups and two namespaces; they are read in every way, and it is deregistered in the first.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			first := s.NewServiceIn(s.Name("ns"), "places")
			group := s.Name("other-group")
			namespace := s.OtherNamespace("other-ns")
			all := []api.Service{
				first,
				s.CleanUpAfter(api.Service{Namespace: first.Namespace, Group: group, Name: first.Name}),
				s.CleanUpAfter(api.Service{Namespace: namespace, Group: first.Group, Name: first.Name}),
			}
			i := s.NewInstance(first)
			for n, place := range all {
				i.Service = place
				s.Register("register", i.With("metadata", fmt.Sprintf(`{"place":"%d"}`, n)))
			}
			second := api.Instance{Service: first, IP: i.IP, Port: i.Port + 1}
			s.RecordValue("second", second.Address())
			s.Register("register", second)
			addNeighbour := func(fact string, place api.Service) {
				neighbour := s.CleanUpAfter(s.ServiceBeside(place, fact))
				s.RecordValue(fact, neighbour.Name)
				s.Register("register", s.NewInstanceAs("neighbour", neighbour))
			}
			addNeighbour("in-other-group", api.Service{Namespace: first.Namespace, Group: group})
			addNeighbour("in-other-namespace", api.Service{Namespace: namespace, Group: first.Group})
			s.WaitOutVisibilityLimit() // nothing may appear in another service
			for n, place := range all {
				i.Service = place
				s.List(fmt.Sprint("list-", n), place)
				s.Send(fmt.Sprint("detail-", n), s.API.GetInstance(i))
				s.Send(fmt.Sprint("statuses-", n), s.API.ListAllInstances(place))
			}
			i.Service = api.Service{Namespace: namespace, Group: group, Name: first.Name}
			s.Send("detail-nowhere", s.API.GetInstance(i))
			s.Send("statuses-nowhere", s.API.ListAllInstances(i.Service))
			s.Send("detail-no-port", s.API.GetInstance(api.Instance{Service: first, IP: i.IP, Port: i.Port + 2}))
			s.ServiceNames("names", first)
			i.Service = first
			s.Deregister("deregister", i)
			s.WaitOutVisibilityLimit() // the other instances must stay
			for n, place := range all {
				s.List(fmt.Sprint("after-", n), place)
			}
		},
		Checks: []suites.Check{
			check("reads-of-one-service", func(g gomega.Gomega, h engine.History) {
				for n := range 3 {
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("list-", n)).Showing(h, "instance", fmt.Sprint("that of place ", n), in(n)))
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("detail-", n)).WithStatus(http.StatusOK).Showing(h, "instance", fmt.Sprint("that of place ", n), in(n)))
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("statuses-", n)).WithStatus(http.StatusOK).ShowingAs(h, "instance", api.Healthy))
				}
				g.Expect(h).To(match.HaveResponse("detail-nowhere").Rejecting())
				g.Expect(h).To(match.HaveResponse("detail-no-port").Rejecting())
				g.Expect(h).To(match.HaveResponse("statuses-nowhere").Satisfying("no such instance, or an error", func(a match.Answer) bool {
					return a.Status != http.StatusOK || a.State(match.Fact(h, "instance")) == api.Absent
				}))
			}),
			expect("unknown-instance-status",
				match.HaveResponse("detail-nowhere").WithStatus(http.StatusNotFound),
				match.HaveResponse("detail-no-port").WithStatus(http.StatusNotFound)),
			check("services-of-one-group", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("names").Naming(h, "service").
					NotNaming(h, "in-other-group").NotNaming(h, "in-other-namespace"))
			}),
			check("deregistration-of-one-instance", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("deregister").Succeeding())
				g.Expect(h).To(match.HaveResponse("after-0").ShowingOnly(h, "second"))
				g.Expect(h).To(match.HaveResponse("after-1").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("after-2").ShowingOnly(h, "instance"))
			}),
		},
	}
}
