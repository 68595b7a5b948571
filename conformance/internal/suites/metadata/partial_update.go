package metadata

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// partialUpdate changes the metadata of an instance, then its weight, then its metadata again.
func partialUpdate() scenario {
	return scenario{
		ID:          "metadata.partial-update",
		Description: "An operator changes only the metadata of an instance, then only its weight, then only its metadata again.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("partial"))
			s.Register("register", i.With("metadata", `{"a":"1","b":"1"}`).With("weight", "5"))
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("metadata-first", s.API.PartialUpdate(i.With("metadata", `{"b":"2","c":"3"}`)))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Metadata("c", "3")))
			s.List("first", i.Service)
			s.Send("weight", s.API.PartialUpdate(i.With("weight", "7")))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Weight(7)))
			s.List("weighed", i.Service)
			s.Send("metadata", s.API.PartialUpdate(i.With("metadata", `{"c":"4"}`)))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Metadata("c", "4")))
			s.List("changed", i.Service)
		},
		Checks: []suites.Check{
			check("partial-update-keeps-metadata", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("weight").Succeeding())
				g.Expect(h).To(match.HaveResponse("weighed").ShowingWeight(h, "instance", 7))
				g.Expect(h).To(match.HaveResponse("weighed").ShowingMetadata(h, "instance", h.Value("metadata")))
			}),
			check("partial-update-keeps-weight", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("metadata").Succeeding())
				g.Expect(h).To(match.HaveResponse("changed").ShowingMetadata(h, "instance", h.Value("metadata")))
				g.Expect(h).To(match.HaveResponse("changed").ShowingWeight(h, "instance", 7))
			}),
			check("first-partial-update-keeps-weight", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("metadata-first").Succeeding())
				g.Expect(h).To(match.HaveResponse("first").ShowingWeight(h, "instance", 5))
			}),
		},
	}
}
