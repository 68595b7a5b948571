package metadata

import (
	"net/http"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// batch changes metadata of one of two instances, then of both, and removes keys.
func batch() scenario {
	return scenario{
		ID:          "metadata.batch",
		Description: "An operator sets a metadata key of one of two instances, then a key of all instances of the service, and removes a key of both kinds.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("batch")
			named := s.NewInstanceAs("named", service)
			other := s.NewInstanceAs("other", service)
			s.Register("register", named.With("metadata", "a=1"))
			s.Register("register", other.With("metadata", "a=1"))
			s.AwaitVisible(until.Listed(s.List, named, other))
			s.Send("set", s.API.UpdateMetadata(service, "x=1,y=1", named))
			s.WaitOutVisibilityLimit() // the other instance must not change
			s.List("set-for-one", service)
			s.Send("set-all", s.API.UpdateMetadata(service, "z=1"))
			s.WaitOutVisibilityLimit() // some releases change nothing
			s.List("set-for-all", service)
			s.Send("delete", s.API.DeleteMetadata(service, `{"a":"","x":""}`, named))
			s.AwaitVisible(until.ListedWith(s.List, named, until.Metadata("x", "")))
			s.List("deleted", service)
		},
		Checks: []suites.Check{
			check("batch-changes-named-instances", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set").WithStatus(http.StatusOK))
				g.Expect(h).To(match.HaveResponse("set-for-one").ShowingMetadata(h, "named", "a=1,x=1,y=1"))
				g.Expect(h).To(match.HaveResponse("set-for-one").ShowingMetadata(h, "other", "a=1"))
			}),
			check("batch-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(updating(h, "set", "named"))
				g.Expect(h).To(updating(h, "delete", "named"))
			}),
			check("batch-without-instances", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(updating(h, "set-all", "named", "other"))
				g.Expect(h).To(match.HaveResponse("set-for-all").ShowingMetadata(h, "named", "a=1,x=1,y=1,z=1"))
				g.Expect(h).To(match.HaveResponse("set-for-all").ShowingMetadata(h, "other", "a=1,z=1"))
			}),
			check("batch-removes-keys", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete").WithStatus(http.StatusOK))
				g.Expect(h).To(match.HaveResponse("set-for-one").ShowingMetadata(h, "named", "a=1,x=1,y=1"))
				g.Expect(h).To(match.HaveResponse("deleted").ShowingMetadata(h, "named", h.Value("metadata")))
			}),
		},
	}
}

// updating matches a response that lists exactly these instances as changed.
func updating(h engine.History, step string, instances ...string) *match.ResponseMatcher {
	var want []string
	for _, name := range instances {
		want = append(want, match.Fact(h, name)+":unknown:DEFAULT:ephemeral")
	}
	slices.Sort(want)
	return match.HaveResponse(step).WithStatus(http.StatusOK).Satisfying("updated: "+strings.Join(want, ", "), func(a match.Answer) bool {
		var found []string
		list, _ := a.Content()["updated"].([]any)
		for _, item := range list {
			text, _ := item.(string)
			found = append(found, text)
		}
		slices.Sort(found)
		return slices.Equal(found, want)
	})
}
