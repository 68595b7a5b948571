package lifecycle

import (
	"fmt"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// defaults registers with a service name, an address and a port only, and reads with all names given.
func defaults() scenario {
	shows := func(requirement, text string, test func(match.Host) bool) suites.Check {
		return check(requirement, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("listed").Showing(h, "instance", text, test))
		})
	}
	return scenario{
		ID:          "lifecycle.defaults",
		Description: "An instance is registered with service, address and port alone, and read with all names given.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("defaults")
			i := s.NewInstance(service)
			s.RecordValue("grouped", service.Grouped())
			s.WithoutInstanceDefaults().Register("register", i)
			untilListed(s, i)
			s.List("listed", service)
			s.WithoutDefaults().List("implicit", service)
			s.List("explicit", api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: service.Name})
		},
		Checks: []suites.Check{
			check("default-namespace-and-group", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("explicit").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("implicit").ShowingOnly(h, "instance"))
			}),
			shows("default-cluster", "cluster DEFAULT", isInDefaultCluster),
			shows("default-ephemeral", "an ephemeral instance", func(x match.Host) bool { return x.Ephemeral }),
			shows("default-weight", "weight 1", func(x match.Host) bool { return x.Weight == 1 }),
			shows("default-enabled", "an enabled instance", func(x match.Host) bool { return x.Enabled }),
			shows("default-metadata", "no metadata", func(x match.Host) bool { return x.Raw["metadata"] != nil && len(x.Metadata) == 0 }),
			check("instance-id.v1", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("listed").Showing(h, "instance", "an id of address, cluster and service", hasID(h)))
			}),
			shows("instance-id-absent", "no id", func(x match.Host) bool { return x.InstanceID == "" }).Over([]*api.Version{api.V2, api.V3}),
		},
	}
}

func isInDefaultCluster(x match.Host) bool { return x.Cluster == api.DefaultCluster }

// defaultType registers an instance without type while the switch for it says persistent.
func defaultType() scenario {
	return scenario{
		ID:          "lifecycle.default-type",
		Description: "The switch defaultInstanceEphemeral is set to false, and an instance registers without type.",
		APIs:        []*api.Version{api.V1, api.V3},
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("default-type"))
			err := s.UndoAtEnd("deregister a persistent instance of a test", s.API.Deregister(i.With("ephemeral", "false")))
			s.Require(err == nil, "a change that can be undone is needed: %v", err)
			s.SetSwitch("set", client.DefaultEphemeral, "false")
			s.WithoutInstanceDefaults().Register("register", i)
			untilListed(s, i)
			s.List("listed", i.Service)
		},
		Checks: []suites.Check{
			check("default-ephemeral-switch", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("listed").Showing(h, "instance", "a persistent instance", func(x match.Host) bool { return !x.Ephemeral }))
			}),
		},
	}
}

// hasID tests for the id that servers derive: ip#port#cluster#group@@service.
func hasID(h engine.History) func(match.Host) bool {
	return func(x match.Host) bool {
		ip, port, _ := strings.Cut(x.Address, ":")
		return x.InstanceID == fmt.Sprintf("%s#%s#%s#%s", ip, port, x.Cluster, match.Fact(h, "grouped"))
	}
}
